//! Finds out who has the address of an entry that is gone: the same person, or a successor.

use std::collections::BTreeSet;

use greenroom_clients::ldap::{Absence, Answer, Entry, LdapFailure};
use greenroom_domain::accounts::person::Person;
use greenroom_domain::accounts::sign_in_method::SignInMethodCommand;
use greenroom_domain::id::PersonId;
use greenroom_domain::search::fold;
use greenroom_domain::text_validation::Email;
use greenroom_store::query::accounts::directory::DirectoryAccount;
use greenroom_store::query::accounts::{applicant_record, directory, person};
use greenroom_store::query::operations::mail::is_reachable;
use greenroom_store::{Fault, query};

use super::{Directory, account_of, propose};
use crate::app::App;

impl Directory {
    /// The people whose entry has just gone, while another has their address and name. They may be
    /// the last to move to a rebuilt directory, so they are not leavers.
    pub(super) async fn with_new_entries(
        &self,
        app: &App,
        accounts: &[DirectoryAccount],
        answers: &[Answer],
    ) -> Result<Result<BTreeSet<PersonId>, LdapFailure>, Fault> {
        let gone = accounts.iter().zip(answers).filter(|(account, answer)| {
            !account.has_left && matches!(answer, Answer::Missing(Absence::Proven))
        });
        let ids: Vec<PersonId> = gone.map(|(account, _)| account.person).collect();
        let mut found = BTreeSet::new();
        if ids.is_empty() {
            return Ok(Ok(found));
        }

        let people = app.replica.read(move |db| with_addresses(db, &ids)).await?;
        for (person, answer) in people.iter().zip(self.find_holders(&people).await) {
            match answer {
                Answer::ServerDown(failure) => return Ok(Err(failure)),
                Answer::Active(entry, _) if is_namesake(&entry, person) => {
                    found.insert(person.id);
                }
                _ => {}
            }
        }
        Ok(Ok(found))
    }

    /// Frees the address of a leaver who has applications once another person has it. Their emails
    /// would otherwise reach the successor until that person first signs in. An entry with the
    /// leaver's name may be their own new one, and is left to Reconnect.
    pub(super) async fn release_reused_addresses(&self, app: &App) -> Result<(), Fault> {
        let leavers = app.replica.read(leavers_with_applications).await?;
        if leavers.is_empty() {
            return Ok(());
        }

        for (leaver, answer) in leavers.iter().zip(self.find_holders(&leavers).await) {
            let (Answer::Active(entry, _) | Answer::Unreadable(entry, _)) = answer else {
                continue;
            };
            let is_own = account_of(app, &entry).await?.is_some_and(|it| it.person == leaver.id);
            if !is_own && !is_namesake(&entry, leaver) {
                propose(app, SignInMethodCommand::ReleaseAddress { person: leaver.id }).await?;
            }
        }
        Ok(())
    }

    /// The entry that has each person's address.
    async fn find_holders(&self, people: &[Person]) -> Vec<Answer> {
        let addresses: Vec<Email> = people.iter().map(|it| it.shown_email().clone()).collect();
        self.client.find_by_addresses(&addresses).await
    }
}

fn is_namesake(entry: &Entry, person: &Person) -> bool {
    entry.name.as_deref().map(fold) == Some(fold(&person.display_name))
}

fn with_addresses(db: &query::Connection, ids: &[PersonId]) -> Result<Vec<Person>, Fault> {
    let mut people = Vec::new();
    for id in ids {
        people.extend(person::by_id(db, *id)?.filter(is_reachable));
    }
    Ok(people)
}

fn leavers_with_applications(db: &query::Connection) -> Result<Vec<Person>, Fault> {
    let mut leavers = Vec::new();
    for entry in directory::all(db)?.into_iter().filter(|entry| entry.has_left) {
        if !applicant_record::of_account(db, entry.person)?.is_empty() {
            let account = person::by_id(db, entry.person)?;
            leavers.extend(account.filter(|account| account.disabled && is_reachable(account)));
        }
    }
    Ok(leavers)
}
