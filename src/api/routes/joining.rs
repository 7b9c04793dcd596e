//! Routes for a group's join page, a coach's list of people, and help with signing in.

use greenroom_domain::operations::rate_policy::RateClass;
use greenroom_domain::permission::Permission::{ManagePeople, Person, Public};
use greenroom_domain::schema_version::{GROUP_LINKS, LIST_CHECKS};
use greenroom_formats::tables;
use greenroom_http::router::access::{Audit, Tokens};
use greenroom_http::router::query::PAGED;
use greenroom_http::router::{Route, delete, get, patch, post, put};

use crate::accounts::forgot_password;
use crate::groups::joining::{
    account, class_list, confirmation, ended_links, invitations, list_check,
};
use crate::hiring::tasks::password_requests;

const ROW: &str = "/api/v1/groups/{id}/rows/{row}";
const ROW_MEMBER: &str = "/api/v1/groups/{id}/rows/{row}/member";
const LIST_CHECK: &str = "/api/v1/groups/{id}/list-check";

pub(super) fn table() -> Vec<Route> {
    [joining(), rows()].into_iter().flatten().collect()
}

fn rows() -> Vec<Route> {
    vec![
        patch(ROW, Person, class_list::correct)
            .unversioned("it changes only the fields that it names")
            .summary("Correct a row of a class list")
            .access(Tokens::Refused, Audit::Router("group.list_change")),
        delete(ROW, Person, class_list::remove)
            .summary("Remove a row from a class list")
            .access(Tokens::Refused, Audit::Router("group.list_change")),
        put(ROW_MEMBER, Person, class_list::attach)
            .unversioned("it names one member, and the latest decision counts")
            .summary("Attach a member to a row of a class list")
            .access(Tokens::Refused, Audit::Router("group.list_change")),
        delete(ROW_MEMBER, Person, class_list::detach)
            .summary("Detach a member from a row of a class list")
            .access(Tokens::Refused, Audit::Router("group.list_change")),
        get(LIST_CHECK, Person, list_check::show)
            .summary("Get the rows of a class list that may be those of erased members")
            .since(LIST_CHECKS),
        post(LIST_CHECK, Person, list_check::finish)
            .summary("Erase the rows of erased members, and end the task")
            .since(LIST_CHECKS)
            .access(Tokens::Refused, Audit::Router("group.list_change")),
    ]
}

fn joining() -> Vec<Route> {
    vec![
        post("/api/v1/groups/join/check", Public, account::check)
            .summary("Look up a join link")
            .unkeyed("it only reads")
            .rate_class(RateClass::Auth)
            .has_own_credentials()
            .access(Tokens::Allowed, Audit::None),
        post("/api/v1/groups/join/account", Public, account::create)
            .summary("Create an account and join a group")
            .unkeyed("repeating it signs in to the same account")
            .rate_class(RateClass::Auth)
            .has_own_credentials()
            .access(
                Tokens::Allowed,
                Audit::Handler(&["person.add", "person.change", "session.open"]),
            ),
        post("/api/v1/me/email/confirmation", Person, confirmation::send)
            .summary("Email a link that confirms your address")
            .unkeyed("emails to one account are limited")
            .access(Tokens::Refused, Audit::None),
        post("/api/v1/me/email/confirm", Person, confirmation::confirm)
            .summary("Confirm your address")
            .unkeyed("repeating it changes nothing")
            .access(
                Tokens::Refused,
                Audit::Handler(&["person.address", "person.change", "person.combine"]),
            ),
        get("/api/v1/groups/{id}/invitations", Person, invitations::list)
            .summary("List the invited people who have not joined")
            .query(PAGED),
        post("/api/v1/groups/{id}/invitations", Person, invitations::add)
            .summary("Invite a list of people to a group")
            .file_bytes_max(tables::FILE_BYTES_MAX)
            .rate_class(RateClass::Upload)
            .access(Tokens::Refused, Audit::Handler(&["group.invite"])),
        post("/api/v1/groups/{id}/invitations/preview", Person, invitations::preview)
            .summary("Preview who a list would invite")
            .file_bytes_max(tables::FILE_BYTES_MAX)
            .rate_class(RateClass::Write)
            .unkeyed("it writes nothing")
            .access(Tokens::Refused, Audit::None),
        post("/api/v1/groups/{id}/ended-links/send", Person, ended_links::send)
            .summary("Email the invitations that a restore ended again")
            .since(GROUP_LINKS)
            .access(Tokens::Refused, Audit::Handler(&["group.invite"])),
        delete("/api/v1/groups/{id}/invitations/{invitation}", Person, invitations::remove)
            .summary("Remove a person from those invited")
            .access(Tokens::Allowed, Audit::Router("group.uninvite")),
        get("/api/v1/auth/forgot-password", Public, forgot_password::options)
            .summary("Get whether reset links are emailed")
            .has_own_credentials(),
        delete("/api/v1/people/{id}/password-request", ManagePeople, password_requests::dismiss)
            .summary("Dismiss a request for help with signing in")
            .access(Tokens::Refused, Audit::None),
    ]
}
