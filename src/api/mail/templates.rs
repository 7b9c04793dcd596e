//! Lists, edits and resets the email templates.

use axum::Json;
use axum::extract::{Path, Query, State};
use greenroom_domain::language::Language;
use greenroom_domain::mail::{EmailTemplate, MailCommand, TemplateText};
use greenroom_domain::person::{Person, Role};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::SCREENING;
use greenroom_export::messages::default_template;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::SharedApp;
use greenroom_services::email_content::{TemplateLanguage, organisation};
use greenroom_store::Fault;
use greenroom_store::query::Connection;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The language of the templates.
#[derive(Deserialize)]
pub(crate) struct LanguageQuery {
    #[serde(default)]
    language: Language,
}

/// A template's new text. The default text resets it.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct EmailTemplateBody {
    subject: String,
    text: String,
    /// The text that was edited. The request is refused if the template has changed since.
    #[serde(default)]
    base: Option<TemplateText>,
}

/// The templates that the caller may edit.
#[derive(Serialize, ToSchema)]
pub(crate) struct EmailTemplateListResponse {
    organisation: String,
    items: Vec<EmailTemplateResponse>,
}

/// An email template.
#[derive(Serialize, ToSchema)]
pub(crate) struct EmailTemplateResponse {
    name: EmailTemplate,
    current: TemplateText,
    default: TemplateText,
    /// The names that may appear in braces.
    placeholders: Vec<String>,
}

pub(crate) async fn list(
    State(app): State<SharedApp>,
    caller: Caller,
    Query(LanguageQuery { language }): Query<LanguageQuery>,
) -> Result<Json<EmailTemplateListResponse>, ApiError> {
    let templates = editable_by(caller.person()?);
    let read = move |db: &Connection| {
        let items = templates
            .into_iter()
            .map(|name| Ok(view(language, name, as_sent(language, name).text(db, name)?)));
        let items = items.collect::<Result<_, Fault>>()?;
        Ok(EmailTemplateListResponse { organisation: organisation(db)?, items })
    };
    Ok(Json(app.replica.read(read).await?))
}

pub(crate) async fn save(
    State(app): State<SharedApp>,
    Path(name): Path<String>,
    Query(LanguageQuery { language }): Query<LanguageQuery>,
    write: WriteRequest<EmailTemplateBody>,
) -> Result<Reply<EmailTemplateResponse>, ApiError> {
    let found = editable_by(write.caller.person()?).into_iter().find(|t| t.as_str() == name);
    let template = found.ok_or_else(|| Refusal::not_found("email template"))?;
    let mut current = template.validate(&write.body.subject, &write.body.text)?;
    let source = as_sent(language, template);
    let read =
        move |db: &Connection| Ok((source.edited(db, template)?, source.unedited(db, template)?));
    let (stored, unedited) = app.replica.read(read).await?;
    // A leader of an earlier release would send this placeholder as it is.
    if current != unedited && !app.has_schema(SCREENING).await? {
        for text in [&mut current.subject, &mut current.text] {
            *text = text.replace("{first_name}", "{name}");
        }
    }
    // The default is not stored, so that it can improve with a release.
    let edited = |text: &TemplateText| (*text != unedited).then(|| text.clone());
    let replaces = match &write.body.base {
        Some(base) if Some(base) != stored.as_ref() => edited(base),
        _ => stored,
    };
    let text = edited(&current);
    let command = match language {
        Language::English => MailCommand::SetTemplate { template, text, replaces },
        other => MailCommand::SetTranslation {
            template,
            language: other.code().to_owned(),
            text,
            replaces,
        },
    };
    let done = write.run(&app, async || Ok(command.into())).await?;
    Ok(done.reply(Json(view(language, template, current))))
}

fn as_sent(language: Language, template: EmailTemplate) -> TemplateLanguage {
    if template.is_for_account() {
        TemplateLanguage::OfReader(language)
    } else {
        TemplateLanguage::OfPosition(language)
    }
}

fn editable_by(person: &Person) -> Vec<EmailTemplate> {
    let all = EmailTemplate::ALL.into_iter();
    all.filter(|template| person.role == Role::Admin || !template.is_for_account()).collect()
}

fn view(language: Language, name: EmailTemplate, current: TemplateText) -> EmailTemplateResponse {
    let placeholders = name.placeholders().iter().map(|name| (*name).to_owned()).collect();
    EmailTemplateResponse { name, current, default: default_template(language, name), placeholders }
}
