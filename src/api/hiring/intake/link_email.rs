//! Emails the link that confirms an applicant's address.

use greenroom_auth::cluster_secrets::application_link::ApplicationLink;
use greenroom_auth::rate_limiter::ClientNetwork;
use greenroom_domain::hiring::intake::LINK_DAYS;
use greenroom_domain::language::Language;
use greenroom_domain::operations::mail::{EmailTemplate, TemplateValues};
use greenroom_export::message;
use greenroom_services::app::SharedApp;
use greenroom_services::email_content::{EmailContent, TemplateLanguage, base_url};
use greenroom_services::notify::sealed_queue::{self, Sending};
use greenroom_store::Fault;
use greenroom_store::query::Connection;
use greenroom_store::query::hiring::intake::Opening;

pub(super) async fn send(
    app: &SharedApp,
    from: ClientNetwork,
    opening: Opening,
    link: &ApplicationLink,
    reader: Language,
) -> Result<Sending, Fault> {
    let language = opening.language.unwrap_or(reader);
    let position = opening.id;
    // Without the applicant's name: a stranger could put any text there.
    let values = TemplateValues {
        position: opening.title,
        organisation: opening.organisation,
        ..TemplateValues::default()
    };
    let read = move |db: &Connection| {
        let language = TemplateLanguage::of(db, Some(position), language)?;
        EmailContent::from_template(db, language, EmailTemplate::ApplicationConfirmation, &values)
    };
    let url = format!("{}/apply/{}#{}", base_url(app), link.position, link.token(&app.secrets));
    let content =
        app.replica.read(read).await?.button(message!(language, "email-application-continue"), url);
    let content = content.note(message!(language, "email-application-note", days = LINK_DAYS));

    Ok(sealed_queue::send_link(app, from, link.email.as_str(), content).await)
}
