//! Routes for email settings, templates and account emails.

use greenroom_domain::permission::Permission::{ManageHiring, Operate, Public, Visit};
use greenroom_http::router::reply::{AddSchema, add_schema};
use greenroom_http::router::{Route, delete, get, post, put};

use crate::mail::{password_reset, server, templates, time_zone};

/// The request bodies of these routes.
pub(super) const BODIES: &[AddSchema] = &[
    add_schema::<crate::people::accounts::AccountLinkBody>,
    add_schema::<server::MailServerBody>,
    add_schema::<time_zone::TimeZoneBody>,
    add_schema::<templates::EmailTemplateBody>,
    add_schema::<password_reset::ForgotPasswordBody>,
    add_schema::<password_reset::ResetLinkBody>,
    add_schema::<password_reset::ResetPasswordBody>,
];

pub(super) fn table() -> Vec<Route> {
    vec![
        get("/api/v1/admin/mail", Operate, server::show, "Get the email settings"),
        put("/api/v1/admin/mail", Operate, server::save, "Set up the mail server")
            .takes("MailServerBody")
            .in_person(),
        delete("/api/v1/admin/mail", Operate, server::remove, "Remove the stored mail server")
            .in_person(),
        post("/api/v1/admin/mail/test", Operate, server::test, "Test unsaved email settings")
            .takes("MailServerBody")
            .unkeyed("it writes nothing")
            .in_person(),
        get("/api/v1/email-templates", ManageHiring, templates::list, "List the email templates"),
        put("/api/v1/email-templates/{name}", ManageHiring, templates::save, "Edit a template")
            .takes("EmailTemplateBody")
            .in_person(),
        put("/api/v1/me/time-zone", Visit, time_zone::report, "Set the time zone of your emails")
            .takes("TimeZoneBody"),
        post("/api/v1/auth/forgot-password", Public, password_reset::forgot, "Email a reset link")
            .takes("ForgotPasswordBody")
            .unkeyed("the caller is unknown, and emails to one account are limited")
            .has_own_credentials(),
        post("/api/v1/auth/reset-password/check", Public, password_reset::check, "Look up a reset")
            .takes("ResetLinkBody")
            .unkeyed("it only reads")
            .has_own_credentials(),
        post("/api/v1/auth/reset-password", Public, password_reset::reset, "Reset a password")
            .takes("ResetPasswordBody")
            .unkeyed("the link works once; sign in with the new password")
            .has_own_credentials(),
    ]
}
