//! Removes an erased person's name and address from the texts that `tables` declares as `Redacted`.
//!
//! Staff and coaches are looked for everywhere. Other people are looked for only in their own
//! interviews and groups: retention erases thousands of them, and an applicant must not be able to
//! edit records about rivals by choosing a name. A coach's saved comments outlast their groups,
//! so all are searched for anyone with an account. A row under a legal hold stays as it is until
//! the hold is released.

mod context;
pub mod name_search;
mod search;

use greenroom_domain::accounts::person::Person;
use greenroom_domain::id::PersonId;
use greenroom_domain::schema_version::{CLASS_ROWS, DELETION_DATES, GROUPS, PLAN_CHANGES, TERMS};
use rusqlite::types::Value;
use rusqlite::{Connection, params, params_from_iter};

use super::names::{Context, Identity};
use crate::Fault;
use crate::query::operations::legal_hold;
use crate::query::schema_version;
use crate::tables::{self, About, Text, has_column};

/// The people in groups, and those who have left one.
const EVER_MEMBERS: &str = "(
    SELECT group_id, person, sort_name, is_renamed, joined_at FROM group_member UNION ALL
    SELECT group_id, person, sort_name, is_renamed, joined_at FROM former_member)";

/// One declared column, or one JSON field in it.
struct Place {
    table: &'static str,
    column: &'static str,
    field: Option<&'static str>,
    about: About,
    author: Option<&'static str>,
}

/// A text that may name the person.
struct Found {
    text: String,
    /// Its JSON path in the column, if any.
    path: Value,
    /// The id of the candidate, interview, group or coach.
    subject: String,
    /// Empty if unknown.
    author: String,
    /// A JSON array of people's ids.
    mentions: String,
    /// When a coach wrote it; zero for other texts.
    written_at: i64,
    /// The row's primary key.
    key: Vec<Value>,
}

/// What the erasure knew about the person's part in the held texts about one subject.
struct Deferred {
    subject: String,
    took_part: bool,
    is_author: bool,
    named_at: i64,
}

struct Redaction<'a> {
    db: &'a Connection,
    version: u32,
    person: String,
    identity: Identity,
    /// The condition that a row of `person` is or was a member of staff or a coach.
    is_staff: String,
    deferred: Option<Deferred>,
    searches_saved_comments: bool,
    /// The subjects to which a finished `name_search` limits the work, as a JSON array.
    subjects: Option<String>,
}

/// Call it while the person's memberships still exist.
pub(super) fn remove_name(db: &Connection, person: PersonId, is_backup: bool) -> Result<(), Fault> {
    let mut redaction = Redaction::new(db, person)?;
    let row = crate::query::accounts::person::by_id(db, person)?;
    // Older nodes keep them, and all nodes must agree. A backup has no peers.
    redaction.searches_saved_comments = (is_backup || redaction.version >= CLASS_ROWS)
        && row.as_ref().is_some_and(|it| !it.is_guest());
    if !is_backup {
        redaction.subjects = name_search::take(db, person)?.filter(|_| redaction.identity.is_staff);
    }

    for name in redaction.names(row) {
        redaction.identity.name = name;
        redact(&redaction)?;
    }
    Ok(())
}

/// Removes the names that a hold has kept. Those that another hold covers are deferred again.
pub(crate) fn remove_held_names(db: &Connection) -> Result<(), Fault> {
    let version = schema_version::current(db)?;
    if version < DELETION_DATES {
        return Ok(());
    }

    let is_staff = staff_condition(db, version)?;
    let waiting: Vec<_> = db
        .prepare("SELECT * FROM held_name ORDER BY person, subject, length(name) DESC, name")?
        .query_map([], |row| {
            let identity = Identity {
                name: row.get("name")?,
                email: row.get("email")?,
                is_staff: row.get("is_staff")?,
            };
            let deferred = Some(Deferred {
                subject: row.get("subject")?,
                took_part: row.get("took_part")?,
                is_author: row.get("is_author")?,
                named_at: row.get("named_at")?,
            });
            let person = row.get("person")?;
            Ok(Redaction {
                db,
                version,
                person,
                identity,
                is_staff: is_staff.clone(),
                deferred,
                searches_saved_comments: false,
                subjects: None,
            })
        })?
        .collect::<Result<_, _>>()?;

    db.execute("DELETE FROM held_name", [])?;
    waiting.iter().try_for_each(redact)
}

fn redact(redaction: &Redaction<'_>) -> Result<(), Fault> {
    let db = redaction.db;
    let mut similar_names = None;

    for place in places() {
        let is_skipped =
            matches!(place.about, About::Coached) && !redaction.searches_saved_comments;
        if is_skipped || !has_column(db, place.table, place.column)? {
            continue;
        }
        let key = primary_key(db, place.table)?;

        for found in redaction.search(&place, &key)? {
            if similar_names.is_none() {
                similar_names = Some(redaction.similar_names()?);
            }
            let similar = similar_names.as_deref().unwrap_or_default();
            let context = redaction.context(place.about, &found, similar)?;
            let text = redaction.identity.redact(&found.text, &context);

            if text == found.text {
                continue;
            }
            if redaction.is_held(place.about, &found)? {
                redaction.defer(&found, &context)?;
            } else {
                store(db, &place, &key, Found { text, ..found })?;
            }
        }
    }
    Ok(())
}

impl Place {
    /// The column with the id of what the text is about.
    fn subject(&self) -> &'static str {
        match self.about {
            About::Candidate | About::Coached => "person",
            About::Chat => "interview",
            About::Interview(column) | About::Group(column) => column,
        }
    }
}

fn places() -> Vec<Place> {
    let mut places = Vec::new();
    for table in tables::all() {
        for text in table.texts {
            let Text::Redacted(_, about, author) = *text else { continue };
            for (column, field) in text.fields() {
                places.push(Place { table: table.name, column, field, about, author });
            }
        }
    }
    places
}

/// The columns of the primary key, as an SQL list for the alias `t`.
fn primary_key(db: &Connection, table: &str) -> Result<String, Fault> {
    let sql = "SELECT group_concat('t.' || name) FROM pragma_table_info(?1) WHERE pk";
    Ok(db.prepare_cached(sql)?.query_row([table], |row| row.get(0))?)
}

fn store(db: &Connection, place: &Place, key: &str, found: Found) -> Result<(), Fault> {
    let Place { table, column, .. } = place;
    let slots = vec!["?"; found.key.len()].join(", ");
    let sql = format!(
        "UPDATE {table} AS t SET {column} = iif(?1 IS NULL, ?2, json_set({column}, ?1, ?2))
         WHERE ({key}) = ({slots})"
    );

    let values = [found.path, Value::Text(found.text)].into_iter().chain(found.key);
    db.prepare_cached(&sql)?.execute(params_from_iter(values))?;
    Ok(())
}

fn staff_condition(db: &Connection, version: u32) -> Result<String, Fault> {
    let mut is_staff = "role <> 'candidate'".to_owned();
    if has_column(db, "person", "demoted_at")? {
        is_staff += " OR demoted_at IS NOT NULL";
    }
    if version >= GROUPS {
        is_staff += " OR id IN (SELECT person FROM coach)
            OR EXISTS (SELECT 1 FROM coach_comment WHERE by = person.id)";
    }
    Ok(is_staff)
}

impl<'a> Redaction<'a> {
    fn new(db: &'a Connection, person: PersonId) -> Result<Self, Fault> {
        let version = schema_version::current(db)?;
        let confirmed = "iif(sign_in_email_confirmed, sign_in_email, email)";
        let email = if version >= GROUPS { confirmed } else { "email" };
        let is_staff = staff_condition(db, version)?;

        let sql = format!("SELECT display_name, {email}, {is_staff} FROM person WHERE id = ?1");
        let identity = db.prepare_cached(&sql)?.query_row([person], |row| {
            Ok(Identity { name: row.get(0)?, email: row.get(1)?, is_staff: row.get(2)? })
        })?;
        Ok(Redaction {
            db,
            version,
            person: person.to_string(),
            identity,
            is_staff,
            deferred: None,
            searches_saved_comments: false,
            subjects: None,
        })
    }

    /// The name and the nickname. The longer goes first, because it may contain the other.
    fn names(&self, account: Option<Person>) -> Vec<String> {
        let mut names = vec![self.identity.name.clone()];
        names.extend(account.and_then(|it| it.nickname).map(String::from));
        names.sort_by_key(String::len);
        names.reverse();
        names
    }

    /// The table of those whom a group's texts may name.
    fn group_members(&self) -> &'static str {
        if self.version < TERMS { "group_member" } else { EVER_MEMBERS }
    }

    /// Keeps what `remove_held_names` needs. An older backup has no place for it.
    fn defer(&self, found: &Found, context: &Context) -> Result<(), Fault> {
        if self.version < DELETION_DATES {
            return Ok(());
        }

        let Identity { name, email, is_staff } = &self.identity;
        let Context { took_part, is_author, .. } = context;
        let subject = &found.subject;
        let named_at = self.named_at(subject)?;
        self.db.execute(
            "INSERT INTO held_name VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8) ON CONFLICT
             DO UPDATE SET took_part = took_part OR ?6, is_author = is_author OR ?7",
            params![self.person, subject, name, email, is_staff, took_part, is_author, named_at],
        )?;
        Ok(())
    }

    fn is_held(&self, about: About, found: &Found) -> Result<bool, Fault> {
        // Only a backup is this old, and it lacks what the query for holds needs.
        if self.version < PLAN_CHANGES {
            return Ok(false);
        }

        let hold =
            |person: &str, interview: &str| legal_hold::newest_on(self.db, person, interview);
        let since = match about {
            About::Candidate => hold(&found.subject, "")?.or(hold(&found.author, "")?),
            About::Interview(_) | About::Chat => hold(&found.author, &found.subject)?,
            About::Group(_) | About::Coached => None,
        };
        Ok(since.is_some())
    }
}
