//! Routes for signing in, a person's own account, and managing people.

use greenroom_domain::permission::Permission::{ManageHiring, ManagePeople, Person, Public, Visit};
use greenroom_domain::revision::RecordKind;
use greenroom_http::router::access::{Audit, Tokens};
use greenroom_http::router::query::{CURSOR, LIMIT, PAGED, Parameter, SEARCH, STALE, flag, text};
use greenroom_http::router::{Route, delete, get, patch, post, put};

use crate::accounts::auth::{
    account_security, cookies, invite, oidc, setup, sign_in, sign_in_policy,
};
use crate::accounts::me::account;
use crate::accounts::people::{accounts, api_tokens, privacy, search};
use crate::accounts::{forgot_password, password_reset};
use crate::operations::mail::time_zone;
use crate::page_language;
use crate::practice::parsed_cv;

const ACCOUNT_CHANGES: &[&str] =
    &["person.address", "person.change", "person.disable", "person.enable"];

const CLASS_ROWS: Parameter =
    flag("class_rows", "`true` also erases the rows in the preview's `class_lists`");

pub(super) fn table() -> Vec<Route> {
    [authentication(), session_rules(), own_account(), people()].into_iter().flatten().collect()
}

fn authentication() -> Vec<Route> {
    vec![
        get("/api/v1/setup", Public, setup::show)
            .summary("Check whether setup is needed")
            .allow_before_setup(),
        post("/api/v1/setup", Public, setup::create)
            .summary("Create the organisation and first admin")
            .allow_before_setup()
            .has_own_credentials()
            .access(Tokens::Allowed, Audit::Handler(&["setup"])),
        post("/api/v1/auth/login", Public, sign_in::login)
            .summary("Sign in")
            .unkeyed("signing in proves itself each time")
            .has_own_credentials()
            .access(Tokens::Allowed, Audit::Handler(&["session.open", "session.fail"])),
        post("/api/v1/auth/refresh", Public, sign_in::refresh)
            .summary("Refresh an access token")
            .has_own_credentials()
            .access(Tokens::Allowed, Audit::None),
        post("/api/v1/auth/logout", Public, sign_in::logout)
            .summary("Sign out")
            .access(Tokens::Allowed, Audit::None),
        post("/api/v1/auth/invite", Public, invite::show)
            .summary("Look up an invitation")
            .unkeyed("it only reads")
            .has_own_credentials()
            .access(Tokens::Allowed, Audit::None),
        post("/api/v1/auth/accept", Public, invite::accept)
            .summary("Accept an invitation or reset link")
            .has_own_credentials()
            .access(
                Tokens::Allowed,
                Audit::Handler(&[
                    "person.accept",
                    "person.combine",
                    "session.open",
                    "session.recover",
                ]),
            ),
        get("/api/v1/auth/oidc", Public, oidc::list)
            .summary("List single sign-on providers")
            .query(PAGED),
        get("/api/v1/auth/oidc/{name}/start", Public, oidc::start)
            .summary("Start single sign-on")
            .responds(303, &[]),
        get("/api/v1/auth/oidc/{name}/callback", Public, oidc::callback)
            .summary("Complete single sign-on")
            .responds(303, &[])
            .access(Tokens::Allowed, Audit::Handler(&["session.open"])),
        post("/api/v1/auth/forgot-password", Public, forgot_password::request)
            .summary("Email a reset link")
            .unkeyed("the caller is unknown, and emails to one account are limited")
            .has_own_credentials()
            .access(Tokens::Allowed, Audit::None),
        post("/api/v1/auth/reset-password/check", Public, password_reset::check)
            .summary("Look up a reset")
            .unkeyed("it only reads")
            .has_own_credentials()
            .access(Tokens::Allowed, Audit::None),
        post("/api/v1/auth/reset-password", Public, password_reset::reset)
            .summary("Reset a password")
            .unkeyed("the link works once; sign in with the new password")
            .has_own_credentials()
            .access(
                Tokens::Allowed,
                Audit::Handler(&["person.add", "person.change", "person.reset"]),
            ),
    ]
}

fn session_rules() -> Vec<Route> {
    vec![
        post("/api/v1/me/remember", Person, cookies::remember)
            .summary("Keep your session's cookies when the browser closes")
            .unkeyed("it only sets cookies")
            .access(Tokens::Refused, Audit::None),
        get("/api/v1/admin/sign-in-policy", ManagePeople, sign_in_policy::show)
            .record(RecordKind::SignInPolicy)
            .summary("Get the rules for signing in"),
        put("/api/v1/admin/sign-in-policy", ManagePeople, sign_in_policy::save)
            .record(RecordKind::SignInPolicy)
            .summary("Set the rules for signing in")
            .access(Tokens::Refused, Audit::Handler(&["sign_in.policy"])),
    ]
}

fn own_account() -> Vec<Route> {
    vec![
        get("/api/v1/me", Visit, account::show)
            .record(RecordKind::Account)
            .summary("Get your account"),
        patch("/api/v1/me", Person, account::change)
            .record(RecordKind::Account)
            .summary("Update your account")
            .access(Tokens::Allowed, Audit::Handler(&["person.change"])),
        get("/api/v1/languages", Person, page_language::list)
            .summary("List the languages of pages and emails")
            .node_local(),
        get("/api/v1/language", Public, page_language::show)
            .summary("Get the language in which to show a page")
            .query(&[text("page", "Its path. Send the part after `#` in `X-Link-Token`")])
            .allow_before_setup()
            .node_local(),
        get("/api/v1/me/context", Person, account::context)
            .record(RecordKind::PracticeSettings)
            .summary("Get your practice settings"),
        put("/api/v1/me/context", Person, account::set_context)
            .record(RecordKind::PracticeSettings)
            .summary("Update your practice settings")
            .access(Tokens::Allowed, Audit::None),
        get("/api/v1/me/profile", Person, parsed_cv::profile)
            .record(RecordKind::ParsedCv)
            .summary("Get your parsed CV and job description"),
        put("/api/v1/me/profile", Person, parsed_cv::correct)
            .record(RecordKind::ParsedCv)
            .summary("Correct your parsed CV")
            .access(Tokens::Allowed, Audit::None),
        get("/api/v1/me/sessions", Person, account_security::sessions)
            .summary("List your sessions")
            .query(PAGED)
            .access(Tokens::Refused, Audit::None),
        delete("/api/v1/me/sessions", Person, account_security::end_others)
            .summary("Revoke your other sessions")
            .access(Tokens::Refused, Audit::None),
        delete("/api/v1/me/sessions/{id}", Person, account_security::end_session)
            .summary("Revoke a session")
            .access(Tokens::Refused, Audit::None),
        post("/api/v1/me/password", Person, account_security::change_password)
            .summary("Change your password")
            .access(Tokens::Refused, Audit::Handler(&["person.password"])),
        post("/api/v1/me/totp", Person, account_security::begin_totp)
            .summary("Start two-factor setup")
            .unkeyed("a secret that was shown once is not kept to be shown again")
            .access(Tokens::Refused, Audit::None),
        post("/api/v1/me/totp/confirm", Person, account_security::confirm_totp)
            .summary("Confirm two-factor setup")
            .unkeyed("recovery codes that were shown once are not kept to be shown again")
            .access(Tokens::Refused, Audit::Handler(&["totp.add"])),
        delete("/api/v1/me/totp", Person, account_security::remove_totp)
            .summary("Turn off two-factor authentication")
            .access(Tokens::Refused, Audit::Handler(&["totp.remove"])),
        delete("/api/v1/people/{id}/totp", ManagePeople, account_security::reset_totp)
            .summary("Reset a person's two-factor authentication")
            .access(Tokens::Refused, Audit::Handler(&["totp.remove"])),
        put("/api/v1/me/time-zone", Visit, time_zone::report)
            .unversioned("the browser reports it, and the latest report counts")
            .summary("Set the time zone of your emails")
            .access(Tokens::Allowed, Audit::None),
    ]
}

fn people() -> Vec<Route> {
    vec![
        get("/api/v1/me/export", Person, privacy::export)
            .summary("Export your data as a ZIP file")
            .responds(200, &["application/zip"])
            .access(Tokens::Refused, Audit::Handler(&["data.export"])),
        get("/api/v1/me/erasure", Person, privacy::preview_own)
            .summary("Show what erasing your account would end")
            .access(Tokens::Refused, Audit::None),
        get("/api/v1/people/{id}/erasure", ManagePeople, privacy::preview)
            .summary("Show what erasing a person would end")
            .access(Tokens::Refused, Audit::None),
        delete("/api/v1/me", Person, privacy::erase_me)
            .summary("Erase your account and its data")
            .access(Tokens::Refused, Audit::Handler(&["person.erase"])),
        get("/api/v1/people", ManagePeople, accounts::list).summary("List people").query(&[
            LIMIT,
            CURSOR,
            SEARCH,
            flag(
                "staff",
                "`true` lists coaches and all roles but `candidate`, and `false` the rest",
            ),
            STALE,
        ]),
        post("/api/v1/people", ManagePeople, accounts::create).summary("Add a person").access(
            Tokens::Limited("sets no password, adds no admin and gets no link"),
            Audit::Handler(&["person.add"]),
        ),
        get("/api/v1/people/{id}", ManagePeople, accounts::show)
            .record(RecordKind::Person)
            .summary("Get a person"),
        patch("/api/v1/people/{id}", ManageHiring, accounts::change)
            .record(RecordKind::Person)
            .summary("Update a person")
            .access(
                Tokens::Limited("gets no link, changes no address, and promotes within limits"),
                Audit::Handler(ACCOUNT_CHANGES),
            ),
        delete("/api/v1/people/{id}", ManagePeople, privacy::erase_person)
            .summary("Erase a person")
            .query(&[CLASS_ROWS])
            .access(Tokens::Refused, Audit::Handler(&["person.erase"])),
        post("/api/v1/people/{id}/invite", ManagePeople, accounts::invite)
            .summary("Create an invitation or password reset link")
            .optional_body()
            .access(Tokens::Refused, Audit::Handler(&["person.invite"])),
        get("/api/v1/me/tokens", Person, api_tokens::own)
            .summary("List your API tokens")
            .query(PAGED)
            .access(Tokens::Refused, Audit::None),
        post("/api/v1/me/tokens", Person, api_tokens::create_own)
            .summary("Create an API token")
            .access(Tokens::Refused, Audit::Handler(&["token.add"])),
        delete("/api/v1/me/tokens/{token}", Person, api_tokens::remove_own)
            .summary("Revoke an API token")
            .access(Tokens::Refused, Audit::Handler(&["token.remove"])),
        get("/api/v1/people/{id}/tokens", ManagePeople, api_tokens::list)
            .summary("List an account's API tokens")
            .query(PAGED)
            .access(Tokens::Refused, Audit::None),
        post("/api/v1/people/{id}/tokens", ManagePeople, api_tokens::create)
            .summary("Create an API token for a service account")
            .access(Tokens::Refused, Audit::Handler(&["token.add"])),
        delete("/api/v1/people/{id}/tokens/{token}", ManagePeople, api_tokens::remove)
            .summary("Revoke an account's API token")
            .access(Tokens::Refused, Audit::Handler(&["token.remove"])),
        get("/api/v1/search", Person, search::search)
            .summary("Search candidates, positions and people")
            .query(&[SEARCH, LIMIT, STALE]),
    ]
}
