//! Finds a person's mapped groups, also through nested ones, with searches that any server supports.
//!
//! **Invariant:** a group that cannot be read is not a group that the person has left.

use std::collections::{BTreeMap, BTreeSet};

use greenroom_auth::external_token::{self, ExternalClaims};
use greenroom_domain::accounts::person::Role;
use greenroom_domain::limit::directory::GROUPS_MAX;
use ldap3::{Scope, ldap_escape};
use serde::{Deserialize, Serialize};

use super::connection::{Connection, NO_ATTRIBUTES, Search};
use super::entry::is_within;
use super::{Entry, LdapFailure, LdapStep};

/// A person's groups, as keys of the `roles` setting.
#[derive(Serialize, Deserialize)]
pub struct Membership {
    pub(super) groups: Vec<String>,
    unreadable: Vec<String>,
    /// Why some groups could not be read.
    pub failure: Option<LdapFailure>,
}

impl Membership {
    /// The highest mapped role. The `previous` one counts while a group for it cannot be read.
    pub fn role(&self, roles: &BTreeMap<String, Role>, previous: Option<Role>) -> Role {
        let kept = self.unreadable.iter().filter(|group| roles.get(*group).copied() == previous);
        let groups: serde_json::Value = self.groups.iter().chain(kept).cloned().collect();
        let claims = ExternalClaims::from_iter([("groups".to_owned(), groups)]);
        external_token::role(&claims, Some("groups"), roles)
    }
}

pub(super) struct Groups<'a> {
    connection: &'a Connection<'a>,
    base: &'a str,
    /// The server's DN for each key of `roles` that can be read.
    readable: BTreeMap<String, String>,
    pub(super) failure: Option<LdapFailure>,
}

impl<'a> Groups<'a> {
    /// Checks which of the mapped groups can be read.
    pub(super) async fn read(connection: &'a Connection<'a>) -> Groups<'a> {
        let settings = connection.settings;
        let base = settings.group_base_dn.as_deref().unwrap_or(settings.domain_dn());
        let mut groups = Groups { connection, base, readable: BTreeMap::new(), failure: None };
        if !settings.roles.is_empty() {
            groups.failure = groups.resolve_mapped().await.err();
        }
        groups
    }

    async fn resolve_mapped(&mut self) -> Result<(), LdapFailure> {
        let connection = self.connection;
        let base = connection.resolve(LdapStep::Role, self.base).await?;
        if self.search("(member=*)(uniqueMember=*)(memberUid=*)", 1).await?.is_empty() {
            return Err(LdapStep::Role.failed(format!("no group under {base} shows a member")));
        }

        let mut result = Ok(());
        for group in connection.settings.roles.keys() {
            match connection.resolve(LdapStep::Role, group).await {
                Ok(dn) if is_within(&dn, &base) => _ = self.readable.insert(group.clone(), dn),
                Ok(dn) => result = Err(LdapStep::Role.failed(format!("{dn} is not under {base}"))),
                Err(failure) => result = Err(failure),
            }
        }
        result
    }

    pub(super) async fn membership(&self, entry: &Entry) -> Membership {
        let found = self.all_groups(entry).await;
        let failure = found.as_ref().err().or(self.failure.as_ref()).cloned();

        let mut membership = Membership { groups: Vec::new(), unreadable: Vec::new(), failure };
        for group in self.connection.settings.roles.keys() {
            match (&found, self.readable.get(group)) {
                (Ok(found), Some(dn)) if found.contains(dn) => {
                    membership.groups.push(group.clone())
                }
                (Ok(_), Some(_)) => {}
                _ => membership.unreadable.push(group.clone()),
            }
        }
        membership
    }

    /// Searches once per level of nesting. Groups may contain each other.
    async fn all_groups(&self, entry: &Entry) -> Result<BTreeSet<String>, LdapFailure> {
        let mut found = BTreeSet::new();
        if self.readable.is_empty() {
            return Ok(found);
        }

        let mut conditions = has_member(&entry.dn);
        if let Some(uid) = &entry.uid {
            conditions += &format!("(memberUid={})", ldap_escape(uid.as_str()));
        }
        while !conditions.is_empty() {
            let mut level = self.search(&conditions, GROUPS_MAX + 1).await?;
            level.retain(|dn| found.insert(dn.to_lowercase()));
            if found.len() > GROUPS_MAX {
                let why = format!("a person is in more than {GROUPS_MAX} groups");
                return Err(LdapStep::Role.failed(why));
            }
            conditions = level.iter().map(|dn| has_member(dn)).collect();
        }
        Ok(found)
    }

    /// The DNs of the groups that meet any of the conditions.
    async fn search(&self, any: &str, entries_max: usize) -> Result<Vec<String>, LdapFailure> {
        let filter = format!("(|{any})");
        let search = Search {
            base: self.base,
            scope: Scope::Subtree,
            filter: &filter,
            attributes: NO_ATTRIBUTES,
            entries_max,
        };
        let found = self.connection.search(LdapStep::Role, search).await?;
        Ok(found.into_iter().map(|group| group.dn).collect())
    }
}

fn has_member(dn: &str) -> String {
    format!("(member={0})(uniqueMember={0})", ldap_escape(dn))
}
