//! The emailed link that sets a new password.

mod typed_address;

use axum::Json;
use axum::extract::State;
use axum::http::HeaderMap;
use greenroom_auth::cluster_secrets::TokenPurpose;
use greenroom_auth::cluster_secrets::sign_on_link::{SignOnToken, TypedAddressLink};
use greenroom_auth::password::check_strength;
use greenroom_auth::rate_limiter::AuthAttempt;
use greenroom_cluster::fresh;
use greenroom_domain::accounts::person::Person;
use greenroom_domain::command::CommandOutcome;
use greenroom_domain::groups::joining::JoiningCommand;
use greenroom_domain::hiring::name_match::placeholder;
use greenroom_domain::id::{DeliveryId, PersonId};
use greenroom_domain::operations::mail::MailCommand;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::text_validation::{self, Email};
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::{App, SharedApp};
use greenroom_services::notify::emails::{is_link_valid, may_recover_by_email};
use greenroom_store::Fault;
use greenroom_store::query::groups::typed_row;
use greenroom_store::query::{self, Connection};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use self::typed_address::{Opening, TypedAccounts};
use crate::accounts::auth::session::{self, Proof};
use crate::accounts::auth::sign_in::{SignInResponse, signed_in};
use crate::accounts::second_account::has_second_factor;

/// The token of a reset link.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ResetLinkBody {
    token: String,
    /// One of `other_accounts`, in place of the link's own.
    #[serde(default)]
    account_id: Option<PersonId>,
}

/// The account that a reset link belongs to.
#[derive(Serialize, ToSchema)]
pub(crate) struct ResetLinkResponse {
    email: Email,
    /// Empty if the address is unconfirmed, because the account may be another person's.
    display_name: String,
    /// Whether the account has a second factor.
    needs_code: bool,
    /// Whether the address was only typed on a join page, perhaps by another person.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    email_unconfirmed: bool,
    /// Whether such an account holds work that this browser has never opened. The link then leaves
    /// it alone, and creates an account in the same groups.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    leaves_work: bool,
    /// The other accounts for which this address was typed. The link can reset one of them instead.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    other_accounts: Vec<TypedAccount>,
}

/// An account from a join page.
#[derive(Serialize, ToSchema)]
pub(crate) struct TypedAccount {
    id: PersonId,
    /// Always empty, because the account may be another person's.
    display_name: String,
}

/// A new password.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ResetPasswordBody {
    token: String,
    password: String,
    /// The code of the second factor, or a recovery code.
    #[serde(default)]
    code: Option<String>,
    /// The person's name, if the address is unconfirmed. An account with another name is left alone,
    /// and a new one gets this name. Without it, a new one is named as on the class list.
    #[serde(default)]
    new_account_name: Option<String>,
    /// One of `other_accounts`, in place of the link's own.
    #[serde(default)]
    account_id: Option<PersonId>,
}

pub(crate) async fn check(
    State(app): State<SharedApp>,
    headers: HeaderMap,
    request: WriteRequest<ResetLinkBody>,
) -> Result<Json<ResetLinkResponse>, ApiError> {
    let (account, others) = resolve(&app, &request.body.token, request.body.account_id).await?;
    let other_accounts = others
        .iter()
        .map(|other| TypedAccount { id: other.id, display_name: String::new() })
        .collect();

    let email = account.shown_email().clone();
    let email_unconfirmed = account.is_unconfirmed();
    let display_name = if email_unconfirmed { String::new() } else { account.display_name.clone() };
    let (needs_code, leaves_work) = if email_unconfirmed {
        let typed = TypedAccounts::load(&app, &headers, &request.caller, account, others).await?;
        (typed.has_second_factor(), typed.leaves_work())
    } else {
        (has_second_factor(&app, account.id).await?, false)
    };
    Ok(Json(ResetLinkResponse {
        email,
        display_name,
        needs_code,
        email_unconfirmed,
        leaves_work,
        other_accounts,
    }))
}

/// Sets the password and signs in, in one batch: a wrong second factor leaves the account as it is.
pub(crate) async fn reset(
    State(app): State<SharedApp>,
    headers: HeaderMap,
    write: WriteRequest<ResetPasswordBody>,
) -> Result<Reply<SignInResponse>, ApiError> {
    let write = write.without_key();
    let body = &write.body;
    let (account, others) = resolve(&app, &body.token, body.account_id).await?;
    let email = account.shown_email().clone();
    let name =
        text_validation::optional_name("new_account_name", body.new_account_name.as_deref())?;
    let known_name = if account.is_unconfirmed() {
        name.as_deref()
    } else {
        Some(account.display_name.as_str())
    };
    check_strength(&body.password, email.as_str(), known_name.as_slice())?;
    let password_hash = app.passwords.hash(body.password.clone()).await?;

    let code = body.code.as_deref().filter(|code| !code.trim().is_empty());
    let opening = if account.is_unconfirmed() {
        let own = account.clone();
        let typed = TypedAccounts::load(&app, &headers, &write.caller, own, others).await?;
        typed.opening(name.as_deref(), code.is_some())?
    } else {
        Opening::Account(Box::new(account.clone()))
    };

    let person = match opening {
        Opening::Account(account) => {
            let (person, generation) = (account.id, account.invite_generation);
            let reset = MailCommand::ResetPassword { person, generation, password_hash };
            write.staged.before(reset.into());
            person
        }
        Opening::NewAccount { left_behind } => {
            let person = PersonId(fresh());
            let listed = app.replica.read(move |db| typed_row::listed_name(db, &account)).await?;
            let display_name = name.or(listed).unwrap_or_else(|| placeholder(&email).to_owned());
            let owner =
                JoiningCommand::RegisterOwner { person, display_name, email, password_hash };
            write.staged.before(owner.into());

            let ask_admin = |person| JoiningCommand::SetPasswordRequest { person, is_open: true };
            write.staged.after(left_behind.map(|person| ask_admin(person).into()));
            person
        }
    };

    let session = session::start(&app, person, Proof::Password(code), write.agent()).await?;
    let sign_in = session.stage(&write.staged);
    let done = write.run(&app, async || Ok(sign_in)).await?;
    let CommandOutcome::SignedIn { person, session } = &done.outcome else {
        return Err(invalid_link().into());
    };
    app.limiter.succeeded(AuthAttempt::Code(person.id));
    Ok(signed_in(&app, &done, (person, session), None))
}

/// The account that a valid link resets, and the others that its holder may choose.
async fn resolve(
    app: &SharedApp,
    token: &str,
    chosen: Option<PersonId>,
) -> Result<(Person, Vec<Person>), ApiError> {
    let Some(link) = TypedAddressLink::open(&app.secrets, token, app.replica.now()) else {
        return Ok((proven_account(app, token).await?, Vec::new()));
    };

    let shared = app.clone();
    let mut accounts = app.replica.read(move |db| typed_accounts(db, &shared, &link)).await?;
    let index = accounts.iter().position(|account| chosen.is_none_or(|id| id == account.id));
    let account = accounts.remove(index.ok_or_else(invalid_link)?);
    Ok((account, accounts))
}

/// The accounts for which a link's address is typed, with its own first.
fn typed_accounts(
    db: &Connection,
    app: &App,
    TypedAddressLink(own, email): &TypedAddressLink,
) -> Result<Vec<Person>, Fault> {
    // The link would give a second account to a person who has proved the address since.
    if query::accounts::address::owner(db, email.as_str())?.is_some() {
        return Ok(Vec::new());
    }

    let mut accounts = Vec::new();
    for (account, hash) in query::accounts::person::by_sign_in_email(db, email.as_str())? {
        if !account.disabled && hash.is_some() && may_recover_by_email(db, app, account.id)? {
            accounts.push(account);
        }
    }
    accounts.sort_by_key(|account| account.id != *own);
    Ok(accounts)
}

/// The account of a link to a proven address. The token names the email in which it was sent.
pub(crate) async fn proven_account(app: &App, token: &str) -> Result<Person, ApiError> {
    let opened = app.secrets.open_link(TokenPurpose::PasswordReset, token);
    let (id, _) = opened.ok_or_else(invalid_link)?;
    let now = app.replica.now();
    let read = move |db: &Connection| {
        let Some(logged) = query::operations::mail::by_id(db, DeliveryId(id))? else {
            return Ok(None);
        };
        let person = query::accounts::person::by_id(db, logged.email.to)?;
        Ok(person.filter(|person| is_link_valid(&logged, person, now)))
    };
    Ok(app.replica.read(read).await?.ok_or_else(invalid_link)?)
}

fn invalid_link() -> Refusal {
    let detail = "this link was used or has expired; request a new one on the sign-in page";
    Refusal::new(RefusalCode::NotFound, detail)
}
