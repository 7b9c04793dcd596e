//! The privacy notice of an application form. The server words it, so that it can store exactly
//! what an applicant was shown.

use greenroom_auth::cluster_secrets::hash_token;
use greenroom_domain::command::Command;
use greenroom_domain::language::{Language, LocaleCommand};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::text_validation::Email;
use greenroom_export::message;
use greenroom_store::query::intake::Opening;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// What a form tells applicants about their data.
#[derive(Serialize, ToSchema)]
pub(crate) struct ApplicationNotice {
    language: Language,
    /// The standard notice, which `privacy_notice` follows.
    text: String,
    /// The label of the checkbox `other_positions`.
    other_positions: String,
    /// The explanation below that label.
    other_positions_about: String,
    /// Covers these texts and `privacy_notice`. Send it with the application to have them stored.
    sha256: String,
}

/// The notice that a form showed. A client with a notice of its own names none.
#[derive(Deserialize)]
pub(crate) struct NoticeQuery {
    pub(super) notice: Option<String>,
}

impl ApplicationNotice {
    pub(super) fn of(opening: &Opening, language: Language) -> ApplicationNotice {
        let name = opening.organisation.as_str();
        let mut sentences = vec![message!(language, "notice-stores", organisation = name)];
        if let Some(days) = opening.retention_days {
            sentences.push(message!(language, "notice-retention", days = days));
        }
        sentences.push(message!(language, "notice-rights", organisation = name));
        let text = sentences.join(" ");
        let other_positions = message!(language, "notice-other-positions");
        let other_positions_about = message!(language, "notice-other-positions-about");
        let own = &opening.page.privacy_notice;
        let sha256 =
            hash_token(&format!("{text}\n{own}\n{other_positions}\n{other_positions_about}"));
        ApplicationNotice { language, text, other_positions, other_positions_about, sha256 }
    }
}

/// The command that stores the notice with this hash beside an application.
pub(super) fn record(
    opening: &Opening,
    sha256: &str,
    email: Email,
    has_agreed: bool,
) -> Result<Command, Refusal> {
    let detail = "the privacy notice has changed; read it again, and then send the application";
    let shown = Language::ALL
        .into_iter()
        .map(|language| ApplicationNotice::of(opening, language))
        .find(|notice| notice.sha256 == sha256)
        .ok_or_else(|| Refusal::conflict(detail).about("notice"))?;
    let agreement = format!("{}\n{}", shown.other_positions, shown.other_positions_about);
    let step = LocaleCommand::RecordNotice {
        position: opening.id,
        email,
        language: shown.language.code().to_owned(),
        text: format!("{}\n\n{}", shown.text, opening.page.privacy_notice).trim_end().to_owned(),
        agreement: has_agreed.then_some(agreement),
    };
    Ok(step.into())
}
