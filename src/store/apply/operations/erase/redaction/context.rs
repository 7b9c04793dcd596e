//! Collects what shows whether a name in a text means the erased person or another person.

use greenroom_domain::schema_version::{DELETION_DATES, GROUPS};
use greenroom_domain::search::fold;
use rusqlite::params;
use rusqlite::types::Value;
use uuid::Uuid;

use super::{Found, Redaction};
use crate::Fault;
use crate::apply::operations::erase::names::Context;
use crate::tables::About;

impl Redaction<'_> {
    /// The folded names of other accounts that contain the person's full name. A candidate who
    /// shares a colleague's name counts only in the texts about that candidate.
    pub(super) fn similar_names(&self) -> Result<Vec<String>, Fault> {
        let name = fold(&self.identity.name);
        let among = if self.subjects.is_some() {
            "id IN (SELECT value FROM json_each(?2))"
        } else {
            "?2 IS NULL"
        };
        let is_staff = &self.is_staff;
        let sql = format!("SELECT display_name, {is_staff} FROM person WHERE id <> ?1 AND {among}");
        let mut statement = self.db.prepare_cached(&sql)?;
        let mut rows = statement.query(params![self.person, self.subjects])?;

        let mut similar = Vec::new();
        while let Some(row) = rows.next()? {
            let other = fold(&row.get::<_, String>(0)?);
            let is_staff: bool = row.get(1)?;
            if other.contains(&name) && (other != name || is_staff || !self.identity.is_staff) {
                similar.push(other);
            }
        }
        Ok(similar)
    }

    pub(super) fn context(
        &self,
        about: About,
        found: &Found,
        similar: &[String],
    ) -> Result<Context, Fault> {
        let in_group = format!("SELECT person FROM {} WHERE group_id = ?1", self.group_members());
        let coached = format!(
            "SELECT person FROM {} WHERE group_id IN (
                 SELECT group_id FROM group_member WHERE person = ?1 AND is_coach)",
            self.group_members()
        );
        let members = match about {
            About::Candidate => "SELECT ?1",
            About::Interview(_) | About::Chat => "SELECT person FROM member WHERE interview = ?1",
            About::Group(_) => &in_group,
            About::Coached => &coached,
        };
        let nickname = if self.version >= DELETION_DATES { "nickname" } else { "NULL" };
        let sql = format!(
            "SELECT p.id, n.atom
             FROM person AS p, json_each(json_array(display_name, {nickname})) AS n
             WHERE n.atom IS NOT NULL
             AND p.id IN ({members} UNION SELECT ?2 UNION SELECT value FROM json_each(?3))"
        );
        let people: Vec<(String, String)> = self
            .db
            .prepare_cached(&sql)?
            .query_map([&found.subject, &found.author, &found.mentions], |row| row.try_into())?
            .collect::<Result<_, _>>()?;

        // Where the person took part and a namesake did not, the name is the person's.
        let deferred = self.deferred.as_ref();
        let took_part = deferred.is_some_and(|it| it.took_part)
            || people.iter().any(|(id, _)| *id == self.person);
        let name = fold(&self.identity.name);
        let absent = similar.iter().filter(|other| !took_part || **other != name).cloned();
        let present = people.iter().filter(|(id, _)| *id != self.person).map(|(_, it)| fold(it));

        // A group's texts record no author, and only its coaches write them.
        let is_coach = matches!(about, About::Group(_)) && took_part && self.identity.is_staff;
        // The erasure has left their own texts without a known author.
        let was_author = deferred.is_some_and(|it| it.is_author)
            && people.iter().all(|(id, _)| *id != found.author);
        let (written_at, named_at) = match about {
            About::Coached => (time_of_id(&found.key), self.first_named_at()?),
            _ => (found.written_at, self.named_at(&found.subject)?),
        };
        Ok(Context {
            took_part,
            is_author: is_coach || was_author || found.author == self.person,
            is_mentioned: found.mentions.contains(&self.person),
            is_name_doubtful: written_at < named_at,
            needs_evidence: named_at > 0,
            others: present.chain(absent).collect(),
        })
    }

    /// From when the texts of a group or a hand-in can mean a member by their name. Members choose
    /// it themselves, and one who changes it may have taken it from those texts. Zero for staff,
    /// and outside groups.
    pub(super) fn named_at(&self, subject: &str) -> Result<i64, Fault> {
        if let Some(deferred) = &self.deferred {
            return Ok(deferred.named_at);
        }
        if self.identity.is_staff || self.version < GROUPS {
            return Ok(0);
        }

        let members = self.group_members();
        let is_renamed = if self.version >= DELETION_DATES { "is_renamed" } else { "0" };
        let sql = format!(
            "SELECT ifnull(min(iif({is_renamed} OR sort_name <> ?4, ?3, joined_at)), 0)
             FROM {members}
             WHERE person = ?1 AND group_id IN (SELECT ?2 UNION SELECT group_id FROM assignment
                 WHERE id IN (SELECT assignment FROM hand_in WHERE interview = ?2))"
        );
        let values = params![self.person, subject, i64::MAX, fold(&self.identity.name)];
        Ok(self.db.prepare_cached(&sql)?.query_row(values, |row| row.get(0))?)
    }

    /// The same for saved comments. It counts from their account's start, as a group may be gone.
    fn first_named_at(&self) -> Result<i64, Fault> {
        if self.identity.is_staff {
            return Ok(0);
        }

        let members = self.group_members();
        let sql = format!(
            "SELECT iif(min(is_renamed OR sort_name <> ?3), ?2,
                 (SELECT created_at FROM person WHERE id = ?1))
             FROM {members} WHERE person = ?1"
        );
        let values = params![self.person, i64::MAX, fold(&self.identity.name)];
        Ok(self.db.prepare_cached(&sql)?.query_row(values, |row| row.get(0))?)
    }
}

/// The milliseconds with which a row's id begins.
fn time_of_id(key: &[Value]) -> i64 {
    let [Value::Text(id)] = key else { return 0 };
    Uuid::parse_str(id).map_or(0, |id| (id.as_u64_pair().0 >> 16).cast_signed())
}
