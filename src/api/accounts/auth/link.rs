//! The proof that a first sign-on needs to open an existing account with its address.
//!
//! **Invariant:** every route needs the cookie from `sign_on`, so the caller is a person for whose
//! address a provider has just vouched. Nothing replaces the account's second factor.

use axum::Json;
use axum::extract::State;
use axum::http::{Extensions, HeaderMap};
use greenroom_auth::cluster_secrets::TokenPurpose;
use greenroom_auth::cluster_secrets::sign_on_link::{EmailedLink, PendingLink, SignOnToken};
use greenroom_auth::external_token::ExternalUser;
use greenroom_auth::external_token::claim_rules::ClaimedRole;
use greenroom_auth::rate_limiter::{AuthAttempt, ClientNetwork};
use greenroom_domain::accounts::person::Person;
use greenroom_domain::accounts::sign_in_method::SignInMethodCommand;
use greenroom_domain::command::ExternalSubject;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::PersonId;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::text_validation::Email;
use greenroom_http::audit;
use greenroom_http::auth::credentials::cookie;
use greenroom_http::auth::external_identity::{ClaimedIdentity, disabled, identified};
use greenroom_http::connection::{client_ip, info};
use greenroom_http::error::ApiError;
use greenroom_http::middleware::rate_limit;
use greenroom_http::router::reply::{NoContent, Reply};
use greenroom_http::write::{EmptyBody, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_services::notify::emails::may_recover_by_email;
use greenroom_store::query;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::accounts::auth::account_security::bounded_password;
use crate::accounts::auth::session::{self, Proof};
use crate::accounts::auth::sign_in::{SignInResponse, sign_in_reply};
use crate::accounts::auth::sign_on::{
    LINK_COOKIE, has_identity_at, linkable_accounts, provider_name, set_link_cookie,
};
use crate::accounts::password_reset;
use crate::accounts::second_account::stage_combine;

/// The proof of an account: one of `password`, `token` and `new_account`.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct LinkAccountBody {
    password: Option<String>,
    /// The token of the emailed link, or of an admin's invitation or reset link. The account's
    /// password, sessions and API tokens then end.
    token: Option<String>,
    /// The code of the second factor, or a recovery code.
    code: Option<String>,
    /// Leaves the existing account alone, and creates another. An admin is asked whether both are
    /// one person's.
    new_account: Option<bool>,
}

/// The sign-on that waits for proof in this browser.
#[derive(Serialize, ToSchema)]
pub(crate) struct PendingLinkResponse {
    /// The provider's name.
    provider: String,
    email: Email,
    has_password: bool,
    /// Whether the account has an open invitation.
    is_invited: bool,
    /// Whether the address was only typed on a join page, perhaps by another person.
    is_unconfirmed: bool,
    /// Whether the account signs in with another identity of this provider, which a proof replaces.
    has_entry: bool,
    /// Whether a link can be emailed.
    can_email: bool,
}

/// A pending link with the accounts that it could open.
struct Attempt {
    pending: PendingLink,
    /// With their password hashes.
    accounts: Vec<(Person, Option<String>)>,
    /// The one that an emailed link would open.
    recipient: Option<PersonId>,
    /// Whether one has an open invitation, and no sign-in method yet.
    is_invited: bool,
    /// Whether one has another identity of the same issuer.
    has_entry: bool,
}

impl Attempt {
    async fn load(app: &SharedApp, headers: &HeaderMap) -> Result<Attempt, ApiError> {
        let ended = || {
            let detail = "no sign-on is waiting in this browser; sign in with your provider again";
            Refusal::new(RefusalCode::NotFound, detail)
        };
        let now = app.replica.now();
        let token = cookie(headers, LINK_COOKIE).ok_or_else(ended)?;
        let pending = PendingLink::open(&app.secrets, token, now).ok_or_else(ended)?;
        let sends_mail = app.sends_mail();
        let shared = app.clone();

        let read = move |db: &query::Connection| {
            // The cookie is used up once the identity has an account.
            let ExternalSubject { issuer, subject, .. } = &pending.identity;
            if query::accounts::access_policy::identity(db, issuer, subject)?.is_some() {
                return Ok(None);
            }

            let accounts = linkable_accounts(db, &pending.email, &pending.identity)?;
            let mut recipient = None;
            let (mut is_invited, mut has_entry) = (false, false);
            for (account, _) in &accounts {
                let methods = query::accounts::sign_in_method::list(db, account.id)?;
                is_invited |= account.is_invited(now) && methods.is_empty();

                // The provider may have given a leaver's address, and mailbox, to a namesake.
                let is_connected = has_identity_at(db, account, issuer)?;
                has_entry |= is_connected;
                if sends_mail
                    && !is_connected
                    && may_recover_by_email(db, &shared, account.id)?
                    && query::accounts::sign_in_method::may_link_by_email(db, account, now)?
                {
                    recipient = recipient.or(Some(account.id));
                }
            }

            let has_accounts = !accounts.is_empty();
            Ok(has_accounts.then_some(Attempt {
                pending,
                accounts,
                recipient,
                is_invited,
                has_entry,
            }))
        };
        Ok(app.replica.read(read).await?.ok_or_else(ended)?)
    }

    /// The account with this password. Failures count against the limits of signing in.
    async fn by_password(
        &self,
        app: &SharedApp,
        extensions: &Extensions,
        password: &str,
    ) -> Result<&Person, ApiError> {
        let email = self.pending.email.as_str();
        let from = ClientNetwork::of(client_ip::of(extensions));
        let visitor = ClientNetwork::of(info::rate_limit_address(extensions));
        let limits = [AuthAttempt::password(visitor, email), AuthAttempt::AnyPassword(from)];
        for limit in limits {
            rate_limit::attempt(app, limit)?;
        }

        for (account, hash) in &self.accounts {
            if app.passwords.verify(bounded_password(password), hash.clone()).await? {
                for limit in limits {
                    app.limiter.succeeded(limit);
                }
                return Ok(account);
            }
        }

        audit::failed(app, extensions, from, email.to_owned());
        let detail = "this is not the password of this account";
        Err(Refusal::field("password", detail).with_key(ErrorKey::PasswordWrong).into())
    }

    /// The account of an emailed link, or of an open invitation or reset link.
    async fn by_token(&self, app: &SharedApp, token: &str) -> Result<&Person, ApiError> {
        let now = app.replica.now();
        // The reset link of a typed address proves only the mailbox, and not the account.
        let emailed = match password_reset::proven_account(app, token).await {
            Ok(account) => Some((account.id.0, account.invite_generation)),
            Err(ApiError::Refused(_)) => EmailedLink::open(&app.secrets, token, now)
                .map(|EmailedLink(person, generation)| (person.0, generation)),
            Err(error) => return Err(error),
        };

        // `open_link` refuses guest links, which staff can copy.
        let invited = app.secrets.open_link(TokenPurpose::Invite, token).or_else(|| {
            let claims = app.secrets.open_link_into(TokenPurpose::MemberInvite, token);
            claims.map(|(id, generation, _)| (id, generation))
        });

        let found = self.accounts.iter().map(|(account, _)| account).find(|account| {
            let current = Some((account.id.0, account.invite_generation));
            emailed == current || (invited == current && account.is_invited(now))
        });
        let detail = "this link was used, has expired or is for another account; ask for a new one";
        found.ok_or_else(|| Refusal::field("token", detail).into())
    }

    /// A linked account keeps the address that matched, while the issuer can send mail to it.
    fn identity(&self, is_new_account: bool) -> ClaimedIdentity {
        let mut details = self.pending.details.clone();
        if !is_new_account || !details.has(&self.pending.email) {
            (details.email, details.aliases) = (Some(self.pending.email.clone()), Vec::new());
        }

        let ExternalSubject { issuer, subject, said_at, own_address } =
            self.pending.identity.clone();
        let email = details.email.clone();
        let display_name = self.pending.display_name.clone();
        let user = ExternalUser { subject, email, own_address, display_name, said_at };
        let role = ClaimedRole { role: self.pending.role, gap: None };
        ClaimedIdentity { issuer, user, details, role }
    }
}

pub(crate) async fn check(
    State(app): State<SharedApp>,
    headers: HeaderMap,
    _request: WriteRequest<EmptyBody>,
) -> Result<Json<PendingLinkResponse>, ApiError> {
    let Attempt { pending, accounts, recipient, is_invited, has_entry } =
        Attempt::load(&app, &headers).await?;

    Ok(Json(PendingLinkResponse {
        provider: provider_name(&app, &pending.identity.issuer),
        email: pending.email,
        has_password: accounts.iter().any(|(_, hash)| hash.is_some()),
        is_invited,
        is_unconfirmed: accounts.iter().all(|(account, _)| account.is_unconfirmed()),
        has_entry,
        can_email: recipient.is_some(),
    }))
}

pub(crate) async fn send_email(
    State(app): State<SharedApp>,
    headers: HeaderMap,
    write: WriteRequest<EmptyBody>,
) -> Result<NoContent, ApiError> {
    let write = write.without_key();
    let Some(person) = Attempt::load(&app, &headers).await?.recipient else {
        let detail = "no link can be emailed for this account; ask an admin for a reset link";
        return Err(Refusal::conflict(detail).into());
    };

    let now = app.replica.now();
    let read = app
        .replica
        .read(move |db| query::accounts::sign_in_method::has_link_emails_left(db, person, now));
    if !read.await? {
        let detail = "several links were already sent; use one of them, or try again in an hour";
        return Err(Refusal::conflict(detail).into());
    }

    let command = SignInMethodCommand::SendLink { person }.into();
    Ok(write.run(&app, async || Ok(command)).await?.no_content())
}

/// Links and signs in, in one batch: a wrong second factor leaves the account as it is.
pub(crate) async fn complete(
    State(app): State<SharedApp>,
    headers: HeaderMap,
    extensions: Extensions,
    write: WriteRequest<LinkAccountBody>,
) -> Result<Reply<SignInResponse>, ApiError> {
    let write = write.without_key();
    let body = &write.body;
    let attempt = Attempt::load(&app, &headers).await?;
    let identity = attempt.identity(body.new_account == Some(true));

    let proven = match (&body.password, &body.token, body.new_account == Some(true)) {
        (Some(password), None, false) => {
            Some(attempt.by_password(&app, &extensions, password).await?)
        }
        (None, Some(token), false) => Some(attempt.by_token(&app, token).await?),
        (None, None, true) => None,
        _ => {
            let detail = "send exactly one of `password`, `token` and `new_account`";
            return Err(Refusal::field("password", detail).into());
        }
    };
    let person = match proven {
        Some(account) => {
            let link = SignInMethodCommand::Link {
                person: account.id,
                generation: account.invite_generation,
                identity: Box::new(identity.subject()),
                role: identity.role.role,
                by_password: body.password.is_some(),
            };
            write.staged.before(link.into());
            stage_combine(&app, &write.staged, account, body.code.as_deref()).await?;
            account.id
        }
        None => identified(&app, &identity, true).await?.ok_or_else(disabled)?.id,
    };

    let code = body.code.as_deref();
    let is_directory = attempt.pending.is_directory;
    let proof = if is_directory { Proof::Directory(code) } else { Proof::ProviderLink(code) };
    let command = session::start(&app, person, proof, write.agent()).await?.stage(&write.staged);
    let done = write.run(&app, async || Ok(command)).await?;
    app.limiter.succeeded(AuthAttempt::Code(person));

    // As at every sign-on, this brings the name up to date and proves a typed address.
    identified(&app, &identity, true).await?;
    if is_directory {
        super::ldap::check_now(&app, person).await?;
    }

    let mut response = sign_in_reply(&app, done, None)?;
    set_link_cookie(response.headers_mut(), "");
    Ok(response)
}
