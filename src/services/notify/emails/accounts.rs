//! Renders account invitations and password resets.
//!
//! **Invariant:** an invitation link signs in without a second factor, so it is emailed only to an
//! account that has no password. "Forgot password" never gives a single sign-on account one.

use greenroom_auth::cluster_secrets::TokenPurpose;
use greenroom_domain::id::InterviewId;
use greenroom_domain::mail::{EmailTemplate, FORGOT_PASSWORD_MS, PASSWORD_FORGOT};
use greenroom_domain::person::Person;
use greenroom_domain::time::Time;
use greenroom_store::Fault;
use greenroom_store::query::Connection;
use greenroom_store::query::mail::LoggedEmail;
use greenroom_store::query::mail::accounts::{has_password, is_approved};

use crate::app::App;
use crate::email_content::{EmailContent, EmailContext, Rendered, base_url};

/// Whether the link in an email about this account still works.
pub fn is_link_valid(logged: &LoggedEmail, person: &Person, now: Time) -> bool {
    let is_timely = if logged.email.event == PASSWORD_FORGOT {
        // In both directions, because the clock can go back.
        (now.0 - logged.at.0).abs() < FORGOT_PASSWORD_MS
    } else {
        person.is_invited(now)
    };
    is_timely && !person.disabled && logged.email.reference == person.invite_generation.to_string()
}

pub(super) fn render(
    db: &Connection,
    app: &App,
    logged: &LoggedEmail,
    EmailContext { to, values, .. }: &EmailContext,
) -> Result<Rendered, Fault> {
    if !is_link_valid(logged, to, app.replica.now()) {
        return Ok(Err("the link was used or replaced, or has expired"));
    }
    let base_url = base_url(app);
    if !to.joined {
        let token = app.secrets.link(TokenPurpose::Invite, to.id.0, to.invite_generation);
        return Ok(Ok(EmailContent::from_template(db, EmailTemplate::AccountInvitation, values)?
            .button("Accept invitation", format!("{base_url}/invite#{token}"))
            .note("This link works once, within 7 days of your invitation.")));
    }
    if !has_password(db, to.id)? {
        let body = format!(
            "Hello {},\n\nWe received a request to reset your password, but your account at {} has \
             none. Please sign in with single sign-on.",
            values.name, values.organisation
        );
        return Ok(Ok(EmailContent::new("Sign in to Greenroom", body).button("Sign in", base_url)));
    }
    let token = app.secrets.link(TokenPurpose::PasswordReset, logged.id, to.invite_generation);
    let period = if logged.email.event == PASSWORD_FORGOT { "an hour" } else { "7 days" };
    Ok(Ok(EmailContent::from_template(db, EmailTemplate::PasswordReset, values)?
        .button("Choose a new password", format!("{base_url}/reset-password#{token}"))
        .note(format!(
            "This link works once, within {period}. If you did not expect it, ignore this email: \
             your password has not changed."
        ))))
}

/// Adapts the email about an interview for a member who cannot sign in yet and has no guest link.
pub(super) fn for_invited_member(
    db: &Connection,
    app: &App,
    (interview, to): (InterviewId, &Person),
    content: EmailContent,
) -> Result<EmailContent, Fault> {
    if !is_approved(db, to)? {
        return Ok(content.note(
            "You need a password first. Open your invitation to Greenroom, or ask an admin to \
             send you one.",
        ));
    }
    let claims = (to.id.0, to.invite_generation, Some(interview));
    let token = app.secrets.link_into(TokenPurpose::MemberInvite, claims);
    Ok(content
        .button("Open the interview", format!("{}/invite?room={interview}#{token}", base_url(app)))
        .note("The first time, you will choose a password. Please do not forward this email."))
}
