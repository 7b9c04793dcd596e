//! Finds the texts that may name an erased person.

use greenroom_domain::schema_version::GROUPS;
use greenroom_domain::search::fold;

use super::{Found, Place, Redaction};
use crate::Fault;
use crate::apply::operations::erase::JOINED;
use crate::apply::operations::erase::names::Context;
use crate::tables::{About, has_column};

/// The values of the JSON array `?1`.
const LISTED: &str = "SELECT value FROM json_each(?1)";

impl Redaction<'_> {
    /// The condition that row `t` is searched for person `?1`, if any row is.
    fn scope(&self, place: &Place) -> Option<String> {
        let own_groups = format!("SELECT group_id FROM {} WHERE person = ?1", self.group_members());
        let hand_ins = format!(
            "SELECT interview FROM hand_in WHERE assignment IN (
                 SELECT id FROM assignment WHERE group_id IN ({own_groups}))"
        );
        Some(match place.about {
            About::Chat => format!("t.kind = 'chat.message' AND t.interview IN ({JOINED})"),
            _ if self.identity.is_staff => "?1 = ?1".to_owned(),
            About::Coached => "?1 = ?1".to_owned(),
            About::Candidate => return None,
            About::Group(column) => format!("t.{column} IN ({own_groups})"),
            About::Interview(column) if self.version < GROUPS => {
                format!("t.{column} IN ({JOINED})")
            }
            About::Interview(column) => format!("t.{column} IN ({JOINED} UNION {hand_ins})"),
        })
    }

    /// Reads the texts one by one, and keeps those that could change.
    pub(super) fn search(&self, place: &Place, key: &str) -> Result<Vec<Found>, Fault> {
        let Place { table, column, about, .. } = *place;
        let subject = place.subject();
        let subjects = self.subjects.as_ref().filter(|_| !matches!(about, About::Chat));
        let scope = match (&self.deferred, about) {
            _ if subjects.is_some() => Some(format!("t.{subject} IN ({LISTED})")),
            (None, _) => self.scope(place),
            (Some(_), About::Chat) => Some("t.kind = 'chat.message' AND t.interview = ?1".into()),
            (Some(_), _) => Some(format!("t.{subject} = ?1")),
        };
        let Some(scope) = scope else { return Ok(Vec::new()) };
        let id = self.deferred.as_ref().map_or(&self.person, |it| &it.subject);
        let id = subjects.unwrap_or(id);

        let author = place.author.map_or("NULL".to_owned(), |column| format!("t.{column}"));
        let mentions = if has_column(self.db, table, "mentions")? { "t.mentions" } else { "NULL" };
        let at = match (about, table) {
            (About::Group(_), _) => "t.created_at",
            (_, "coach_comment" | "comment_draft") => "t.at",
            _ => "0",
        };
        let facts =
            format!("t.{subject}, ifnull({author}, ''), ifnull({mentions}, '[]'), {at}, {key}");
        let texts = match place.field {
            None => format!("t.{column}, NULL, {facts} FROM {table} AS t WHERE t.{column} <> ''"),
            Some(field) => format!(
                "j.atom, j.fullkey, {facts} FROM {table} AS t, json_tree(t.{column}) AS j
                 WHERE j.type = 'text' AND j.key GLOB '{field}'"
            ),
        };

        let name = fold(&self.identity.name);
        let email = fold(&self.identity.email);
        let widest = Context { is_author: true, is_mentioned: true, ..Context::default() };
        let sql = format!("SELECT {texts} AND {scope}");
        let mut statement = self.db.prepare_cached(&sql)?;
        let width = statement.column_count();
        let mut rows = statement.query([id])?;

        let mut found = Vec::new();
        while let Some(row) = rows.next()? {
            let text: String = row.get(0)?;
            let folded = fold(&text);
            if (folded.contains(&email) || name.split(' ').any(|word| folded.contains(word)))
                && self.identity.redact(&text, &widest) != text
            {
                found.push(Found {
                    text,
                    path: row.get(1)?,
                    subject: row.get(2)?,
                    author: row.get(3)?,
                    mentions: row.get(4)?,
                    written_at: row.get(5)?,
                    key: (6..width).map(|n| row.get(n)).collect::<Result<_, _>>()?,
                });
            }
        }
        Ok(found)
    }
}
