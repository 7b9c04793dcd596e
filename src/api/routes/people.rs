//! Routes for managing people and for reading the kit catalogue.

use greenroom_domain::permission::Permission::{ManageHiring, ManagePeople, Person};
use greenroom_http::router::{Route, delete, get, patch, post};

use crate::auth::account_security;
use crate::kits::catalog;
use crate::people::{accounts, api_tokens, privacy};

pub(super) fn table() -> Vec<Route> {
    vec![
        get("/api/v1/people", ManagePeople, accounts::list, "List people"),
        post("/api/v1/people", ManagePeople, accounts::create, "Add a person").takes("PersonBody"),
        get("/api/v1/people/{id}", ManagePeople, accounts::show, "Get a person"),
        patch("/api/v1/people/{id}", ManageHiring, accounts::change, "Update a person")
            .takes("ChangeBody"),
        delete("/api/v1/people/{id}", ManagePeople, privacy::erase_person, "Erase a person")
            .in_person(),
        delete(
            "/api/v1/people/{id}/totp",
            ManagePeople,
            account_security::reset_totp,
            "Reset a person's two-factor authentication",
        )
        .in_person(),
        post(
            "/api/v1/people/{id}/invite",
            ManagePeople,
            accounts::invite,
            "Create an invitation or password reset link",
        )
        .takes("AccountLinkBody")
        .in_person(),
        get("/api/v1/me/tokens", Person, api_tokens::own, "List your API tokens").in_person(),
        post("/api/v1/me/tokens", Person, api_tokens::create_own, "Create an API token")
            .takes("TokenBody")
            .in_person(),
        delete("/api/v1/me/tokens/{token}", Person, api_tokens::remove_own, "Revoke an API token")
            .in_person(),
        get(
            "/api/v1/people/{id}/tokens",
            ManagePeople,
            api_tokens::list,
            "List an account's API tokens",
        )
        .in_person(),
        post(
            "/api/v1/people/{id}/tokens",
            ManagePeople,
            api_tokens::create,
            "Create an API token for a service account",
        )
        .takes("TokenBody")
        .in_person(),
        delete(
            "/api/v1/people/{id}/tokens/{token}",
            ManagePeople,
            api_tokens::remove,
            "Revoke an account's API token",
        )
        .in_person(),
        get("/api/v1/modes", Person, catalog::modes, "List scoring modes"),
    ]
}
