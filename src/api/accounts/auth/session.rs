//! Starts sessions.
//!
//! **Invariant:** every sign-in goes through [`start`], so that the second factor, the longest life
//! and the requirement for staff hold on all paths.

use greenroom_auth::cluster_secrets::hash_token;
use greenroom_auth::rate_limiter::AuthAttempt;
use greenroom_auth::totp;
use greenroom_cluster::fresh;
use greenroom_domain::accounts::person::Session;
use greenroom_domain::accounts::sign_in_policy::{SessionMethod, StaffRequirement};
use greenroom_domain::accounts::user_agent::UserAgent;
use greenroom_domain::command::{Batch, Command, SecondFactor, SessionCommand};
use greenroom_domain::id::{PersonId, SessionId};
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::schema_version::SESSION_DEVICES;
use greenroom_http::error::ApiError;
use greenroom_http::middleware::rate_limit;
use greenroom_http::write::StagedCommands;
use greenroom_services::app::SharedApp;
use greenroom_store::query;
use greenroom_store::query::accounts::sign_in_policy;

/// What the caller has verified, with the unverified code of the second factor where it is needed.
#[derive(Clone, Copy)]
pub(crate) enum Proof<'a> {
    /// The account's password, or an emailed link that replaces it.
    Password(Option<&'a str>),
    /// The directory's password.
    Directory(Option<&'a str>),
    /// A provider's identity that is being added to an existing account.
    ProviderLink(Option<&'a str>),
    /// A provider's identity.
    Provider,
    /// An invitation, a guest link or an admin's reset link.
    Invitation,
}

/// A session that is yet to be stored.
pub(crate) struct NewSession {
    pub(crate) session: Session,
    sign_in: Command,
    /// They record how and where it began.
    records: Vec<Command>,
}

impl NewSession {
    /// Returns the request's main command, and stages the rest.
    pub(crate) fn stage(self, staged: &StagedCommands) -> Command {
        staged.after(self.records);
        self.sign_in
    }

    /// The same for a main command that stores the session itself.
    pub(crate) fn stage_embedded(self, staged: &StagedCommands) -> Session {
        staged.after(self.records);
        self.session
    }

    /// One command that applies `before` and signs in.
    pub(crate) fn batch(self, before: Vec<Command>) -> Command {
        Command::Batch(Box::new(Batch { before, main: self.sign_in, after: self.records }))
    }
}

/// Prepares a session that starts now. The account may be created in the same batch.
pub(crate) async fn start(
    app: &SharedApp,
    person: PersonId,
    proof: Proof<'_>,
    agent: UserAgent,
) -> Result<NewSession, ApiError> {
    let factor = match proof {
        Proof::Password(code) | Proof::Directory(code) | Proof::ProviderLink(code) => {
            second_factor(app, person, code).await?
        }
        Proof::Provider | Proof::Invitation => None,
    };

    let policy = app.replica.read(sign_in_policy::current).await?.unwrap_or_default();
    let is_recovery = matches!(proof, Proof::Invitation)
        && policy.staff_requirement != StaffRequirement::None
        && app.replica.read(move |db| sign_in_policy::has_recovery_link(db, person)).await?;
    let method = match proof {
        Proof::Invitation if is_recovery => SessionMethod::Recovery,
        Proof::Password(_) | Proof::Invitation => SessionMethod::Password,
        Proof::Directory(_) => SessionMethod::Directory,
        Proof::Provider | Proof::ProviderLink(_) => SessionMethod::Provider,
    };

    let now = app.replica.now();
    let idle_ms = app.login_seconds * 1_000;
    let session = Session {
        id: SessionId(fresh()),
        person,
        generation: 0,
        created_at: now,
        expires_at: now.plus_ms(idle_ms.min(policy.life_ms(method, idle_ms))),
        revoked_at: None,
    };

    let used_factor = factor.is_some();
    let record = SessionCommand::RecordProof { session: session.id, method, used_factor };
    let mut records: Vec<Command> = vec![record.into()];
    if agent != UserAgent::default() && app.has_schema(SESSION_DEVICES).await? {
        records.push(SessionCommand::RecordAgent { session: session.id, agent }.into());
    }

    let sign_in = match factor {
        Some(factor) => SessionCommand::SignInWithFactor { session: session.clone(), factor },
        None => SessionCommand::SignIn { session: session.clone() },
    };
    Ok(NewSession { session, sign_in: sign_in.into(), records })
}

/// The presented factor, if the account has one. Applying the sign-in verifies and spends it.
async fn second_factor(
    app: &SharedApp,
    person: PersonId,
    code: Option<&str>,
) -> Result<Option<SecondFactor>, ApiError> {
    let found = app.replica.read(move |db| query::accounts::totp::of(db, person)).await?;
    let Some(known) = found.filter(|found| found.confirmed) else { return Ok(None) };
    let Some(code) = code.map(str::trim).filter(|code| !code.is_empty()) else {
        let detail = "this account has a second factor; send its code too";
        return Err(Refusal::new(RefusalCode::AuthSecondFactor, detail).into());
    };

    // The password was already verified, so a stranger cannot exhaust these attempts.
    rate_limit::attempt(app, AuthAttempt::Code(person))?;
    Ok(Some(match totp::step_by(&known.secret, code, app.replica.clocks()) {
        Some(step) => SecondFactor::Step(step),
        None => SecondFactor::Recovery(hash_token(&totp::plain(code))),
    }))
}
