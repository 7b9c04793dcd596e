//! Lists accounts that may belong to one person, and moves a sign-in method between them.

use axum::Json;
use axum::extract::{Query, State};
use greenroom_auth::external_token::is_placeholder;
use greenroom_domain::accounts::person::{Person, Role};
use greenroom_domain::accounts::sign_in_method::{SignInMethod, SignInMethodCommand};
use greenroom_domain::id::PersonId;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::text_validation::Email;
use greenroom_domain::time::Time;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::pagination::{Page, Paging};
use greenroom_http::router::reply::NoContent;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::{App, SharedApp};
use greenroom_store::query::accounts::sign_in_method::duplicates::{self, Match};
use greenroom_store::{Fault, query};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::accounts::auth::sign_on::provider_name;

/// Two accounts that may belong to one person.
#[derive(Serialize, ToSchema)]
pub(crate) struct DuplicatePairResponse {
    /// The older one first.
    accounts: Vec<DuplicateAccount>,
    /// Whether only their names match.
    is_name_only: bool,
    /// Whether a sign-in method was already moved between them.
    is_resolved: bool,
}

/// One account of a pair, and how much it holds.
#[derive(Serialize, ToSchema)]
pub(crate) struct DuplicateAccount {
    id: PersonId,
    display_name: String,
    /// Null if it has only a placeholder.
    #[schema(required)]
    email: Option<Email>,
    /// Whether the address was only typed.
    is_unconfirmed: bool,
    role: Role,
    disabled: bool,
    created_at: Time,
    interviews: u32,
    practices: u32,
    groups: u32,
    methods: Vec<DuplicateMethod>,
}

/// A sign-in method of such an account.
#[derive(Serialize, ToSchema)]
pub(crate) struct DuplicateMethod {
    method: SignInMethod,
    /// The provider's name; null for a password.
    #[schema(required)]
    provider: Option<String>,
    /// Whether the caller may move it to the other account.
    can_move: bool,
}

/// A sign-in method, and the two accounts of a listed pair.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct MoveMethodBody {
    from: PersonId,
    to: PersonId,
    method: SignInMethod,
}

/// Lists the pairs, with the resolved ones last.
pub(crate) async fn list(
    State(app): State<SharedApp>,
    caller: Caller,
    Query(paging): Query<Paging>,
) -> Result<Json<Page<DuplicatePairResponse>>, ApiError> {
    let mut pairs = Vec::from_iter(app.replica.read(duplicates::pairs).await?);
    pairs.sort_by_key(|(_, reason)| *reason == Match::Moved);
    let page = Paging::of(Some(paging.limit()?), paging.cursor()?).paginate(pairs)?;

    let shared = app.clone();
    let by = caller.person_id();
    let read = move |db: &query::Connection| {
        let mut items = Vec::new();
        for ([older, newer], reason) in page.items {
            let Some(older) = query::accounts::person::by_id(db, older)? else { continue };
            let Some(newer) = query::accounts::person::by_id(db, newer)? else { continue };
            items.push(DuplicatePairResponse {
                accounts: vec![
                    describe(db, &shared, &older, &newer, by)?,
                    describe(db, &shared, &newer, &older, by)?,
                ],
                is_name_only: reason == Match::Name,
                is_resolved: reason == Match::Moved,
            });
        }
        Ok(Page { items, next: page.next })
    };
    Ok(Json(app.replica.read(read).await?))
}

fn describe(
    db: &query::Connection,
    app: &App,
    account: &Person,
    other: &Person,
    by: Option<PersonId>,
) -> Result<DuplicateAccount, Fault> {
    let holdings = duplicates::holdings(db, account.id)?;
    let methods = query::accounts::sign_in_method::list(db, account.id)?;
    let methods = methods.into_iter().map(|method| DuplicateMethod {
        provider: method.issuer().map(|issuer| provider_name(app, issuer)),
        can_move: method.check_move(account, other, by).is_ok(),
        method,
    });

    let email = account.shown_email();
    Ok(DuplicateAccount {
        id: account.id,
        display_name: account.display_name.clone(),
        email: (!is_placeholder(email)).then(|| email.clone()),
        is_unconfirmed: account.is_unconfirmed(),
        role: account.role,
        disabled: account.disabled,
        created_at: account.created_at,
        interviews: holdings.interviews,
        practices: holdings.practices,
        groups: holdings.groups,
        methods: methods.collect(),
    })
}

pub(crate) async fn move_method(
    State(app): State<SharedApp>,
    write: WriteRequest<MoveMethodBody>,
) -> Result<NoContent, ApiError> {
    let MoveMethodBody { from, to, .. } = write.body;
    let command = async || {
        let pairs = app.replica.read(duplicates::pairs).await?;
        if !pairs.contains_key(&[from.min(to), from.max(to)]) {
            return Err(Refusal::not_found("pair of duplicate accounts").into());
        }
        Ok(SignInMethodCommand::Move { from, to, method: write.body.method.clone() }.into())
    };
    Ok(write.run(&app, command).await?.no_content())
}
