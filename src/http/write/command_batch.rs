//! Collects the commands of a request that needs several, so that a refusal leaves none behind.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use greenroom_domain::accounts::person::Person;
use greenroom_domain::command::{AccountCommand, Batch, Command, NewPerson};
use greenroom_domain::limit;
use greenroom_domain::time::Time;

use super::precondition::Precondition;
use super::repeat::UncheckedKey;

/// The commands that wait for a request's main command.
#[derive(Default)]
pub struct StagedCommands {
    before: Mutex<Vec<Command>>,
    after: Mutex<Vec<Command>>,
    /// `If-Match`, if the request has it and the route has a record.
    pub(super) precondition: Option<Arc<Precondition>>,
    /// Shared with the router, if the request has an idempotency key.
    pub(super) unchecked_key: Option<UncheckedKey>,
}

impl StagedCommands {
    pub(super) fn new(
        precondition: Option<Arc<Precondition>>,
        unchecked_key: Option<UncheckedKey>,
    ) -> Self {
        Self { precondition, unchecked_key, ..Self::default() }
    }

    /// Adds a command ahead of all others.
    pub(super) fn first(&self, command: Command) {
        lock(&self.before).insert(0, command);
    }

    /// Adds a command that the main one depends on.
    pub fn before(&self, command: Command) {
        lock(&self.before).push(command);
    }

    /// Adds commands that complete the main one.
    pub fn after(&self, commands: impl IntoIterator<Item = Command>) {
        lock(&self.after).extend(commands);
    }

    /// Adds an account that the main command refers to, and returns it as it will be stored.
    pub fn account(&self, mut new: NewPerson, now: Time) -> Person {
        // A name derived from an email address can be longer than a typed one may be.
        new.display_name.truncate(new.display_name.floor_char_boundary(limit::NAME_BYTES_MAX));
        let person = Person {
            id: new.id,
            email: new.email.clone(),
            display_name: new.display_name.clone(),
            role: new.role,
            disabled: false,
            joined: new.password_hash.is_some() || new.invite_expires_at.is_none(),
            created_at: now,
            invite_expires_at: new.invite_expires_at,
            invite_generation: 0,
            sign_in_email: None,
            nickname: None,
        };
        self.before(AccountCommand::Create { person: Box::new(new) }.into());
        person
    }

    /// Takes the staged commands out, as a batch around `main`; `main` alone if there are none.
    pub(super) fn around(&self, main: Command) -> Command {
        let before = std::mem::take(&mut *lock(&self.before));
        let after = std::mem::take(&mut *lock(&self.after));
        if before.is_empty() && after.is_empty() {
            main
        } else {
            Command::Batch(Box::new(Batch { before, main, after }))
        }
    }
}

fn lock(commands: &Mutex<Vec<Command>>) -> MutexGuard<'_, Vec<Command>> {
    commands.lock().unwrap_or_else(PoisonError::into_inner)
}
