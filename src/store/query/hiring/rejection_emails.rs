//! What written emails are for, and whether a rejection email may still go out.

use greenroom_domain::hiring::application_table::{HeldRejection, Row};
use greenroom_domain::id::{DeliveryId, PersonId, PositionId};
use greenroom_domain::operations::mail::WrittenKind;
use greenroom_domain::schema_version::IDENTITY;
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, params};

use crate::Fault;
use crate::query::operations::mail::facts;
use crate::query::{self, optional_time, schema_version, word};

/// What the author of an email said about it.
#[derive(Clone, Copy, Debug)]
pub struct Intent {
    /// What it is for.
    pub kind: WrittenKind,
    /// The time until which it is or was held.
    pub send_at: Option<Time>,
    /// Whether it was stopped before it went out.
    pub is_cancelled: bool,
    application: (PositionId, PersonId),
}

/// Whether the schema version stores what emails are for.
pub fn known(db: &Connection) -> Result<bool, Fault> {
    Ok(schema_version::current(db)? >= IDENTITY)
}

/// `None` if the email's author did not say what it is for.
pub fn intent(db: &Connection, email: DeliveryId) -> Result<Option<Intent>, Fault> {
    if !known(db)? {
        return Ok(None);
    }

    let mut statement = db.prepare_cached(
        "SELECT kind, send_at, cancelled_at, position, person FROM decision_email
         WHERE id = ?1 AND kind IS NOT NULL",
    )?;
    let found = statement.query_row([email.to_string()], |row| {
        Ok(Intent {
            kind: word(row, "kind")?,
            send_at: optional_time(row, "send_at")?,
            is_cancelled: optional_time(row, "cancelled_at")?.is_some(),
            application: (row.get("position")?, row.get("person")?),
        })
    });
    Ok(found.optional()?)
}

/// Whether this is a rejection email that must not be sent any more.
pub fn is_void(db: &Connection, email: DeliveryId) -> Result<bool, Fault> {
    let Some(intent) = intent(db, email)?.filter(|one| one.kind != WrittenKind::Other) else {
        return Ok(false);
    };
    let (position, person) = intent.application;
    let Some(found) = query::hiring::pipeline::application(db, position, person)? else {
        return Ok(true);
    };

    let stage = found.placement(&query::hiring::position::rounds(db, position)?).stage;
    let is_reopened = intent.kind == WrittenKind::Closing
        && intent.send_at.is_some()
        && query::hiring::position::by_id(db, position)?
            .is_none_or(|stored| stored.closed_at.is_none());
    let is_untrue = Row::of(stage).held_rejection == HeldRejection::Cancelled;
    Ok(intent.is_cancelled || is_reopened || is_untrue)
}

/// The rejection emails to a person that are in the outbox, about one position or all.
pub(crate) fn waiting(
    db: &Connection,
    person: PersonId,
    position: Option<PositionId>,
) -> Result<Vec<DeliveryId>, Fault> {
    if !known(db)? {
        return Ok(Vec::new());
    }

    let sql = "SELECT e.id AS id FROM decision_email AS e CROSS JOIN delivery AS d ON d.id = e.id
        WHERE e.person = ?1 AND e.position = coalesce(?2, e.position) AND e.kind <> 'other'
        AND d.again_at IS NOT NULL ORDER BY e.position, e.at, e.id";
    facts::ids(db, sql, params![person, position])
}

/// A condition on `delivery` that leaves out the emails that are held beyond the time `?1`.
pub(crate) fn not_held_sql(db: &Connection) -> Result<&'static str, Fault> {
    let sql = "NOT EXISTS (SELECT 1 FROM decision_email WHERE id = delivery.id AND send_at > ?1)";
    Ok(if known(db)? { sql } else { "1" })
}
