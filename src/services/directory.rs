//! Keeps accounts in sync with the LDAP directory: leavers, returning people and roles.
//!
//! **Invariant:** a check that fails changes no account.

use std::collections::BTreeSet;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use greenroom_auth::external_token::{ExternalClaims, ExternalUser, external_user};
use greenroom_clients::ldap::{Entry, Finding, KnownEntry, LdapClient, LdapFailure};
use greenroom_cluster::{LeaderLocation, fresh};
use greenroom_domain::accounts::directory::{DirectoryStatus, ISSUER};
use greenroom_domain::accounts::person::Role;
use greenroom_domain::command::{
    AccountCommand, Command, Envelope, ExternalSubject, NewPerson, SessionCommand,
};
use greenroom_domain::id::PersonId;
use greenroom_domain::limit::directory as limit;
use greenroom_domain::time::Time;
use greenroom_store::query::accounts::directory::DirectoryAccount;
use greenroom_store::{Fault, query};

use crate::app::{App, SharedApp};

/// The directory, and what is wrong with it.
pub struct Directory {
    /// Its client.
    pub client: LdapClient,
    /// Accounts whose local password the directory has refused, so that it is not sent again.
    pub local_only: tokio::sync::Mutex<BTreeSet<PersonId>>,
    health: Mutex<DirectoryHealth>,
}

/// The problems that this node has seen, until they end.
#[derive(Clone, Default)]
pub struct DirectoryHealth {
    /// Why the latest sign-in, check or test failed.
    pub failure: Option<LdapFailure>,
    /// From the latest check of all accounts.
    pub absent: AbsentAccounts,
}

/// The accounts whose entries a check could neither find nor show to be gone. None is disabled.
#[derive(Clone, Default)]
pub struct AbsentAccounts {
    /// Those that keep their access, because the search itself is in doubt.
    pub unexplained: Vec<PersonId>,
    /// Those that lost their sessions and tokens, because the search finds people elsewhere.
    pub signed_out: Vec<PersonId>,
}

impl Directory {
    /// The current problems.
    pub fn health(&self) -> DirectoryHealth {
        self.lock().clone()
    }

    /// Records a failure, or with `None` that every step worked. Repeats are not logged.
    pub fn set_failure(&self, failure: Option<LdapFailure>) {
        let mut health = self.lock();
        if let Some(why) = failure.as_ref().filter(|_| failure != health.failure) {
            tracing::warn!(%why, fix = why.step.advice(), "a request to the directory failed");
        }
        health.failure = failure;
    }

    /// An entry as the user of an issuer, as of `now`.
    pub fn user(&self, entry: &Entry, now: Time) -> Result<ExternalUser, Fault> {
        let claims: ExternalClaims = serde_json::from_value(serde_json::json!({
            "sub": entry.id,
            "name": entry.name,
            "email": entry.email,
            "email_verified": self.client.settings.trust_email.unwrap_or(true),
        }))?;
        let user = external_user(ISSUER, &claims, now);
        let user = user.map_err(|_| Fault::plain("a directory entry has an invalid id"))?;
        Ok(ExternalUser { said_at: now, ..user })
    }

    /// Looks up these accounts and applies what changed. Returns `None` if the directory failed.
    pub async fn check(
        &self,
        app: &App,
        accounts: &[DirectoryAccount],
    ) -> Result<Option<AbsentAccounts>, Fault> {
        let started_at = app.replica.now();
        let known: Vec<KnownEntry> = accounts.iter().map(known_entry).collect();
        let findings = match self.client.look_up(&known).await {
            Ok(findings) => findings,
            Err(failure) => {
                self.set_failure(Some(failure));
                return Ok(None);
            }
        };

        let is_replaced = is_another_directory(accounts, &findings);
        let is_mass_loss = is_mass_loss(accounts, &findings);
        let active = active_people(accounts, &findings);

        let mut absent = AbsentAccounts::default();
        let mut failure = None;
        for (account, finding) in accounts.iter().zip(findings) {
            match finding {
                Finding::Active(entry, membership) => {
                    record_active(app, account, &entry).await?;
                    let role = membership.role(&self.client.settings.roles, Some(account.role));
                    if role != account.role {
                        set_role(app, self.user(&entry, started_at)?, role).await?;
                    }
                    failure = failure.or(membership.failure);
                }
                // A person whose entry was recreated has two.
                _ if account.has_left || active.contains(&account.person) => {}
                Finding::Unknown => absent.unexplained.push(account.person),
                Finding::Gone | Finding::Missing if is_replaced => {
                    absent.unexplained.push(account.person);
                }
                Finding::Disabled => set_left(app, account).await?,
                Finding::Gone if !is_mass_loss => set_left(app, account).await?,
                Finding::Gone | Finding::Missing => {
                    sign_out(app, account.person).await?;
                    absent.signed_out.push(account.person);
                }
            }
        }

        self.set_failure(failure);
        Ok(Some(absent))
    }

    async fn check_all(&self, app: &App) -> Result<(), Fault> {
        let accounts = app.replica.read(query::accounts::directory::all).await?;
        if accounts.is_empty() {
            self.set_failure(self.client.test(None).await.err());
            self.lock().absent = AbsentAccounts::default();
        } else if let Some(absent) = self.check(app, &accounts).await? {
            self.lock().absent = absent;
        }
        Ok(())
    }

    fn lock(&self) -> MutexGuard<'_, DirectoryHealth> {
        self.health.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Turns on directory sign-in, if it is configured, and starts the periodic check.
pub fn start(app: &SharedApp, client: Option<LdapClient>) {
    if let Some(client) = client {
        let local_only = Default::default();
        app.ldap.get_or_init(|| Directory { client, local_only, health: Mutex::default() });
        tokio::spawn(run(app.clone()));
    }
}

/// Checks every account when the node becomes leader, and then periodically.
async fn run(app: SharedApp) {
    let Some(directory) = app.ldap.get() else { return };
    let seconds = directory.client.settings.check_seconds.unwrap_or(limit::CHECK_SECONDS);
    let mut leader = app.replica.watch_leader_location();

    loop {
        let is_leader = *leader.borrow_and_update() == LeaderLocation::Here;
        if is_leader && let Err(fault) = directory.check_all(&app).await {
            tracing::warn!(%fault, "the directory check is postponed");
        }

        let changed = tokio::time::timeout(Duration::from_secs(seconds), leader.changed()).await;
        if matches!(changed, Ok(Err(_))) {
            return;
        }
    }
}

/// Records that an entry is active and where it is, unless that is known.
pub async fn record_active(
    app: &App,
    account: &DirectoryAccount,
    entry: &Entry,
) -> Result<(), Fault> {
    let container = entry.container();
    if account.has_left || account.container.as_ref() != Some(&container) {
        set_status(app, account, DirectoryStatus::Active { container }).await?;
    }
    Ok(())
}

fn known_entry(account: &DirectoryAccount) -> KnownEntry {
    KnownEntry { id: account.subject.clone(), container: account.container.clone() }
}

/// A rebuilt directory or a test server has the same containers, but none of the known ids.
fn is_another_directory(accounts: &[DirectoryAccount], findings: &[Finding]) -> bool {
    accounts.iter().filter(|account| !account.has_left).count() > limit::LAST_LEAVERS_MAX
        && findings
            .iter()
            .all(|finding| !matches!(finding, Finding::Active(..) | Finding::Disabled))
}

/// Whether at least half have vanished, as while people move over to a rebuilt directory.
fn is_mass_loss(accounts: &[DirectoryAccount], findings: &[Finding]) -> bool {
    let current = || accounts.iter().zip(findings).filter(|(account, _)| !account.has_left);
    let gone = current().filter(|(_, finding)| matches!(finding, Finding::Gone)).count();
    gone > limit::LAST_LEAVERS_MAX && 2 * gone >= current().count()
}

fn active_people(accounts: &[DirectoryAccount], findings: &[Finding]) -> BTreeSet<PersonId> {
    let all = accounts.iter().zip(findings);
    let active = all.filter(|(_, finding)| matches!(finding, Finding::Active(..)));
    active.map(|(account, _)| account.person).collect()
}

async fn set_left(app: &App, account: &DirectoryAccount) -> Result<(), Fault> {
    tracing::info!(person = %account.person, "a person has left the directory");
    set_status(app, account, DirectoryStatus::Left).await
}

/// Ends a person's sessions and API tokens.
async fn sign_out(app: &App, person: PersonId) -> Result<(), Fault> {
    let now = app.replica.now();
    let read =
        app.replica.read(move |db| query::accounts::person::sessions(db, person, now, query::ALL));
    for session in read.await? {
        propose(app, SessionCommand::Revoke { session: session.id }).await?;
    }
    Ok(())
}

async fn set_status(
    app: &App,
    account: &DirectoryAccount,
    status: DirectoryStatus,
) -> Result<(), Fault> {
    let subject = account.subject.clone();
    propose(app, AccountCommand::SetDirectoryStatus { person: account.person, subject, status })
        .await
}

/// The command is refused for an account that was erased after `user.said_at`.
async fn set_role(app: &App, user: ExternalUser, role: Role) -> Result<(), Fault> {
    let ExternalUser { subject, own_address, display_name, said_at, .. } = user;
    let person = Box::new(NewPerson {
        id: PersonId(fresh()),
        email: own_address.clone(),
        display_name,
        role,
        password_hash: None,
        invite_expires_at: None,
    });
    let identity =
        Box::new(ExternalSubject { issuer: ISSUER.into(), subject, said_at, own_address });
    propose(app, AccountCommand::SyncExternal { identity, person }).await
}

/// A refusal means that the account changed in the meantime, which the next check sees.
async fn propose(app: &App, command: impl Into<Command>) -> Result<(), Fault> {
    let envelope = Envelope::own(app.replica.now(), command.into());
    let outcome = app.replica.propose_command(envelope).await;
    outcome.map(drop).map_err(|why| Fault::new("cannot update a directory account", why))
}
