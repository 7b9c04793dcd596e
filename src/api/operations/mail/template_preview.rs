//! Sample data for the template editor's preview, in the template's language.

use greenroom_domain::language::Language;
use greenroom_domain::operations::mail::EmailTemplate;
use greenroom_domain::time::Time;
use greenroom_export::{message, messages};
use serde::Serialize;
use utoipa::ToSchema;

/// 14 January 2030, 10:00 UTC.
const SAMPLE_TIME: Time = Time(1_894_615_200_000);

/// Sample titles, and what an email adds below its template's text.
#[derive(Serialize, ToSchema)]
pub(crate) struct TemplatePreview {
    position: String,
    round: String,
    details: Vec<PreviewDetail>,
    /// The label of its button.
    button: String,
    /// The closing words that follow an unedited text. Empty if there are none.
    sign_off: String,
}

/// A row of an email's table.
#[derive(Serialize, ToSchema)]
pub(crate) struct PreviewDetail {
    label: String,
    value: String,
}

pub(super) fn of(language: Language, template: EmailTemplate, sender: &str) -> TemplatePreview {
    use EmailTemplate as T;
    let position = message!(language, "sample-position");
    let round = message!(language, "sample-round");
    let title = (message!(language, "email-position"), position.clone());
    let step = (message!(language, "email-round"), round.clone());
    let time = messages::time_in_zone(language, SAMPLE_TIME, "UTC");
    let when = (message!(language, "email-when"), time);
    let minutes = message!(language, "email-minutes", minutes = 30_u32);
    let duration = (message!(language, "email-duration"), minutes);
    let panel = (message!(language, "email-interviewers"), sender.to_owned());
    let format = (message!(language, "email-format"), message!(language, "email-format-video"));
    let reply = message!(language, "email-reply", name = sender);
    let (rows, button) = match template {
        T::ApplicationConfirmation => {
            (vec![title], message!(language, "email-application-continue"))
        }
        T::ApplicationReceipt => (vec![title], message!(language, "email-view-application")),
        T::BookingLink => {
            (vec![title, step, duration, format], message!(language, "email-booking-choose"))
        }
        T::Invitation | T::Update | T::Reminder => (
            vec![title, step, when, duration, panel, format],
            message!(language, "email-open-interview"),
        ),
        T::Cancellation => (vec![title, step, when], reply),
        T::NextRound | T::OnHold | T::Offer | T::Rejection => (Vec::new(), reply),
        T::AccountInvitation => (Vec::new(), message!(language, "email-account-accept")),
        T::PasswordReset => (Vec::new(), message!(language, "email-reset-button")),
    };
    let words = message!(language, "email-sign-off");
    let sign_off = match template {
        _ if rows.is_empty() => String::new(),
        T::ApplicationConfirmation | T::ApplicationReceipt => words,
        _ => format!("{words}\n{sender}"),
    };

    let details = rows.into_iter().map(|(label, value)| PreviewDetail { label, value }).collect();
    TemplatePreview { position, round, details, button, sign_off }
}
