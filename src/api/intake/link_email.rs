//! Emails the link that confirms an applicant's address. The email is not stored.

use std::sync::LazyLock;
use std::time::Duration;

use greenroom_auth::cluster_secrets::application_link::ApplicationLink;
use greenroom_domain::intake::LINK_DAYS;
use greenroom_domain::limit::pools;
use greenroom_domain::mail::{EmailTemplate, TemplateValues};
use greenroom_export::message;
use greenroom_runtime::pool::Pool;
use greenroom_services::app::App;
use greenroom_services::email_content::{EmailContent, TemplateLanguage, base_url};
use greenroom_services::notify::emails::send_now;
use greenroom_store::Fault;
use greenroom_store::query::Connection;
use greenroom_store::query::intake::Opening;

static CONNECTIONS: LazyLock<Pool> = LazyLock::new(|| Pool::new(pools::LINK_EMAILS));

/// Less than a request may take, so that the applicant learns of a failure.
const SEND_TIMEOUT: Duration = Duration::from_secs(15);

/// What the mail server did with an email.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Sending {
    Accepted,
    Refused,
    Unavailable,
}

pub(super) async fn send(
    app: &App,
    opening: Opening,
    link: &ApplicationLink,
) -> Result<Sending, Fault> {
    let language = opening.language.unwrap_or_default();
    // Without the applicant's name: a stranger could put any text there.
    let values = TemplateValues {
        position: opening.title,
        organisation: opening.organisation,
        ..TemplateValues::default()
    };
    let read = move |db: &Connection| {
        let language = TemplateLanguage::OfPosition(language);
        EmailContent::from_template(db, language, EmailTemplate::ApplicationConfirmation, &values)
    };
    let url = format!("{}/apply/{}#{}", base_url(app), link.position, link.token(&app.secrets));
    let content =
        app.replica.read(read).await?.button(message!(language, "email-application-continue"), url);
    let content = content.note(message!(language, "email-application-note", days = LINK_DAYS));
    let send = async {
        let _permit = CONNECTIONS.acquire().await.ok()?;
        Some(send_now(app, ("", link.email.as_str()), content).await)
    };
    let why = match tokio::time::timeout(SEND_TIMEOUT, send).await.ok().flatten().transpose()? {
        Some(Err(error)) if error.is_transient => error.why,
        Some(Err(error)) => {
            tracing::info!(why = error.why, "the mail server refused an applicant's link");
            return Ok(Sending::Refused);
        }
        Some(Ok(())) => return Ok(Sending::Accepted),
        None => "the mail server is too slow".to_owned(),
    };
    tracing::warn!(why, "cannot email an applicant's link");
    Ok(Sending::Unavailable)
}
