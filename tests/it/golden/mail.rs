//! Samples of the commands on email settings, templates and account emails.

use greenroom_domain::command::Command;
use greenroom_domain::id::PersonId;
use greenroom_domain::mail::{
    EmailTemplate, MailCommand, MailEncryption, MailLogin, MailSettings, TemplateText,
};
use uuid::Uuid;

/// The number of variants.
pub(super) const KINDS: usize = 5;

pub(super) fn variant_index(step: &MailCommand) -> usize {
    match step {
        MailCommand::SetServer { .. } => 0,
        MailCommand::SetTemplate { .. } => 1,
        MailCommand::ApproveInvitation { .. } => 2,
        MailCommand::ForgotPassword { .. } => 3,
        MailCommand::ResetPassword { .. } => 4,
    }
}

pub(super) fn commands() -> Vec<Command> {
    let person = PersonId(Uuid::from_u128(1));
    let settings = Some(MailSettings {
        host: "mail.example.org".to_owned(),
        port: 587,
        security: MailEncryption::StartTls,
        from: "jobs@example.org".to_owned(),
        login: Some(MailLogin { username: "jobs".to_owned(), password: "sesame".to_owned() }),
        base_url: "https://rooms.example.org".to_owned(),
    });
    let text = Some(TemplateText { subject: "{position}".to_owned(), text: "Hello".to_owned() });
    let password_hash = "hash".to_owned();
    vec![
        MailCommand::SetServer { settings }.into(),
        MailCommand::SetTemplate { template: EmailTemplate::Offer, text, replaces: None }.into(),
        MailCommand::ApproveInvitation { person, send: true }.into(),
        MailCommand::ForgotPassword { person }.into(),
        MailCommand::ResetPassword { person, generation: 1, password_hash }.into(),
    ]
}
