//! The built-in text of each email template. None includes the reason for a decision.

use greenroom_domain::mail::{EmailTemplate, TemplateText};

/// The text of a template that was not edited.
pub fn default_text(template: EmailTemplate) -> TemplateText {
    use EmailTemplate::{ApplicationConfirmation, NextRound, Offer, OnHold, Rejection};
    let message = message(template);
    let text = match template {
        ApplicationConfirmation => format!("Hello,\n\n{message}"),
        NextRound | OnHold | Offer | Rejection => {
            format!(
                "Hello {{first_name}},\n\n{message}\n\nKind regards,\n{{sender}}\n{{organisation}}"
            )
        }
        _ => format!("Hello {{first_name}},\n\n{message}"),
    };
    TemplateText { subject: subject(template).to_owned(), text }
}

fn subject(template: EmailTemplate) -> &'static str {
    match template {
        EmailTemplate::ApplicationConfirmation => "Complete your application for {position}",
        EmailTemplate::ApplicationReceipt => "We received your application for {position}",
        EmailTemplate::BookingLink => "Choose a time with {organisation}: {interview}",
        EmailTemplate::Invitation => "Interview with {organisation}: {interview}",
        EmailTemplate::Update => "Updated: Interview with {organisation}: {interview}",
        EmailTemplate::Reminder => "Reminder: Interview with {organisation}: {interview}",
        EmailTemplate::Cancellation => "Cancelled: Interview with {organisation}: {interview}",
        EmailTemplate::NextRound => "Your next round with {organisation}: {position}",
        EmailTemplate::OnHold => "Still under review: {position} at {organisation}",
        EmailTemplate::Offer => "An offer from {organisation}: {position}",
        EmailTemplate::Rejection => "Your application to {organisation}: {position}",
        EmailTemplate::AccountInvitation => "Join {organisation} on Greenroom",
        EmailTemplate::PasswordReset => "Reset your Greenroom password",
    }
}

fn message(template: EmailTemplate) -> &'static str {
    match template {
        EmailTemplate::ApplicationConfirmation => {
            "One step is left: add your CV to send your application to {organisation}."
        }
        EmailTemplate::ApplicationReceipt => {
            "Thank you for applying to {organisation}. We have your application, and will write to \
             you once we have read it."
        }
        EmailTemplate::BookingLink => {
            "{organisation} would like to invite you to an interview. Please choose a time that \
             suits you."
        }
        EmailTemplate::Invitation => {
            "{organisation} has invited you to an interview. We look forward to meeting you."
        }
        EmailTemplate::Update => {
            "Your interview has been updated. These details replace any earlier invitation."
        }
        EmailTemplate::Reminder => "Your interview is coming up.",
        EmailTemplate::Cancellation => {
            "This interview has been cancelled. If you have any questions, please reply to this \
             email."
        }
        EmailTemplate::NextRound => {
            "Good news: we would like to invite you to the next round for the {position} position. \
             We will be in touch to arrange a time."
        }
        EmailTemplate::OnHold => {
            "Your application for the {position} position is still under review. We will write \
             again as soon as we have decided. Thank you for your patience."
        }
        EmailTemplate::Offer => {
            "Congratulations! We would like to offer you the position of {position} at \
             {organisation}.\n\nWe enjoyed meeting you, and hope that you will join us. We will be \
             in touch shortly with the details."
        }
        EmailTemplate::Rejection => {
            "Thank you for your interest in the {position} position at {organisation}.\n\nAfter \
             careful consideration, we have decided not to move forward with your application. We \
             appreciate the time you put into it, and wish you every success in your search."
        }
        EmailTemplate::AccountInvitation => {
            "{sender} has invited you to Greenroom, which {organisation} uses for interviews. \
             Choose a password to get started."
        }
        EmailTemplate::PasswordReset => {
            "We received a request to reset the password of your account at {organisation}."
        }
    }
}
