//! Accounts and sessions in memory, so that authenticating a request usually needs no query.
//!
//! **Invariant:** the cache is cleared after the commit of any command that may change an account
//! or a session, and before that command counts as applied. Revocation is therefore immediate.

use std::collections::HashMap;
use std::sync::Mutex;

use greenroom_domain::accounts::person::{Person, Session};
use greenroom_domain::accounts::sign_in_policy::SessionTerms;
use greenroom_domain::command::{ClusterCommand, Command, CvCommand, ScoringCommand};
use greenroom_domain::id::{PersonId, SessionId};

use super::guard;

/// Of each kind; about 2 MB in all. A full cache starts over.
const ENTRIES_MAX: usize = 4_096;

/// Copies of rows, as stored. Callers check expiry and revocation. Missing rows are not cached.
#[derive(Default)]
pub struct AccountCache(Mutex<Entries>);

#[derive(Default)]
struct Entries {
    generation: u64,
    people: HashMap<PersonId, Person>,
    sessions: HashMap<SessionId, (Session, Option<SessionTerms>)>,
}

impl AccountCache {
    pub fn person(&self, id: PersonId) -> Option<Person> {
        guard(&self.0).people.get(&id).cloned()
    }

    pub fn session(&self, id: SessionId) -> Option<(Person, Session, Option<SessionTerms>)> {
        let entries = guard(&self.0);
        let (session, terms) = entries.sessions.get(&id)?;
        Some((entries.people.get(&session.person)?.clone(), session.clone(), *terms))
    }

    /// Take this before the read transaction begins, and pass it to [`AccountCache::insert`].
    pub fn generation(&self) -> u64 {
        guard(&self.0).generation
    }

    /// Stores rows, unless the cache was cleared while they were being read.
    pub fn insert(
        &self,
        generation: u64,
        person: &Person,
        session: Option<(&Session, Option<SessionTerms>)>,
    ) {
        let mut entries = guard(&self.0);
        if entries.generation != generation {
            return;
        }
        if entries.people.len().max(entries.sessions.len()) >= ENTRIES_MAX {
            *entries = Entries { generation, ..Entries::default() };
        }
        entries.people.insert(person.id, person.clone());
        entries.sessions.extend(session.map(|(one, terms)| (one.id, (one.clone(), terms))));
    }

    pub(super) fn clear(&self) {
        let mut entries = guard(&self.0);
        *entries = Entries { generation: entries.generation + 1, ..Entries::default() };
    }
}

/// Lists the frequent commands that never change an account, a session or its terms. Every
/// other command clears the cache, so a new command is safe by default.
pub(super) fn is_invalidated_by(command: &Command) -> bool {
    !matches!(
        command,
        Command::Room { .. }
            | Command::ContentCheck(_)
            | Command::Coaching(_)
            | Command::Question(_)
            | Command::Reminder(_)
            | Command::PracticePrivacy(_)
            | Command::Cluster(ClusterCommand::RecordMetrics(_))
            | Command::Scoring(ScoringCommand::StoreLlmReview(_))
            | Command::Cv(CvCommand::SetContext { .. })
    )
}

#[cfg(test)]
mod tests {
    use greenroom_domain::accounts::person::Role;
    use greenroom_domain::command::{AccountCommand, Envelope, NewPerson};
    use greenroom_domain::text_validation::Email;
    use greenroom_domain::time::Time;

    use super::super::{StateDb, StateEntry, StatePayload};
    use super::*;
    use crate::query;

    #[test]
    fn row_read_before_a_change_is_not_cached_after_it() {
        let dir = tempfile::tempdir().unwrap();
        let state = StateDb::open(&dir.path().join("state.db")).unwrap();
        let apply = |command| {
            let envelope = Envelope::own(Time(1), command);
            state
                .apply_entries(&[StateEntry {
                    log_id: vec![1],
                    what: StatePayload::Command(&envelope),
                }])
                .unwrap();
        };
        let id = PersonId(uuid::Uuid::from_u128(1));
        let person = Box::new(NewPerson {
            id,
            email: Email::new("email", "p@example.org").unwrap(),
            display_name: "P".to_owned(),
            role: Role::Candidate,
            password_hash: None,
            invite_expires_at: None,
        });
        apply(AccountCommand::Create { person }.into());
        let generation = state.accounts.generation();
        let before = state.read(|db| query::accounts::person::by_id(db, id)).unwrap().unwrap();
        state.accounts.insert(generation, &before, None);
        assert!(state.accounts.person(id).is_some());

        let (display_name, email, role) = (None, None, None);
        apply(
            AccountCommand::Update { person: id, display_name, email, role, disabled: Some(true) }
                .into(),
        );
        assert!(state.accounts.person(id).is_none());
        state.accounts.insert(generation, &before, None);
        assert!(state.accounts.person(id).is_none(), "a slow reader must not restore the row");
    }
}
