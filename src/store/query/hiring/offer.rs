//! Queries for offers and their letters.

use greenroom_domain::accounts::person::Person;
use greenroom_domain::hiring::offer::OfferState;
use greenroom_domain::hiring::pipeline::PipelineStage;
use greenroom_domain::hiring::position::Round;
use greenroom_domain::id::{FileId, OfferLetterId, PersonId, PositionId};
use greenroom_domain::schema_version::OFFERS;
use greenroom_domain::time::{Day, Time};
use rusqlite::{Connection, OptionalExtension, Params, params};

use super::pipeline;
use super::position_access::{self, owner};
use crate::Fault;
use crate::query::uploaded_file::{self, StoredFile};
use crate::query::{accounts, schema_version, time, word};

type Application = (PositionId, PersonId);

/// A candidate's offer.
#[derive(Clone, Debug)]
pub struct StoredOffer {
    /// The position.
    pub position: PositionId,
    /// The candidate.
    pub person: PersonId,
    /// When they reached the stage.
    pub at: Time,
    /// Where it stands.
    pub state: OfferState,
    /// Its current letter.
    pub letter: Option<OfferLetterId>,
    /// The last person who was asked to send it.
    pub told: Option<PersonId>,
}

/// A letter that was sent to a candidate.
#[derive(Clone, Debug)]
pub struct StoredLetter {
    /// Its id, which is also its email's.
    pub id: OfferLetterId,
    /// The position and the candidate.
    pub application: Application,
    /// When it was sent, or recorded as sent.
    pub at: Time,
    /// Who did that.
    pub by: PersonId,
    /// The last day for the answer.
    pub answer_by: Day,
    /// Whether Greenroom emailed it.
    pub is_emailed: bool,
    /// Its files.
    pub files: Vec<FileId>,
}

/// Whether the schema version stores offers.
pub fn known(db: &Connection) -> Result<bool, Fault> {
    Ok(schema_version::current(db)? >= OFFERS)
}

/// The stage that an application's offer follows. A further interview does not suspend an offer:
/// only a decision, a move or the end of the application does.
pub(crate) fn stage(application: &pipeline::Application, rounds: &[Round]) -> PipelineStage {
    let stage = application.placement(rounds).stage;
    if stage.is_archived() {
        return stage;
    }

    let decided = application.decided_stage(rounds);
    if decided == PipelineStage::Offer { decided } else { stage }
}

/// The offer of an application.
pub fn of(db: &Connection, application: Application) -> Result<Option<StoredOffer>, Fault> {
    Ok(offers(db, "position = ?1 AND person = ?2", application)?.pop())
}

/// The open offers of a position, oldest first.
pub fn open_in(db: &Connection, position: PositionId) -> Result<Vec<StoredOffer>, Fault> {
    offers(db, "position = ?1 AND state = 'open' ORDER BY at, person", [position])
}

/// The open offers of the positions that a person is in charge of, closed ones too.
pub fn tasks(
    db: &Connection,
    viewer: &Person,
    items_max: usize,
) -> Result<Vec<StoredOffer>, Fault> {
    let mut found = Vec::new();
    if !position_access::manages(db, viewer.id, None)? {
        return Ok(found);
    }

    let sql = "SELECT DISTINCT position FROM offer WHERE state = 'open' ORDER BY position";
    for position in db.prepare_cached(sql)?.query_map([], |row| row.get(0))? {
        let position = position?;
        if found.len() < items_max && owner::is_in_charge(db, position, viewer)? {
            found.extend(open_in(db, position)?);
        }
    }
    found.truncate(items_max);
    Ok(found)
}

/// Whether a person may record or undo the answer without being a decision maker. The owner must
/// be able to end their task.
pub fn is_answered_by(
    db: &Connection,
    application: Application,
    author: PersonId,
) -> Result<bool, Fault> {
    let is_made = of(db, application)?.is_some_and(|offer| offer.state != OfferState::Ended);
    match accounts::person::by_id(db, author)? {
        Some(author) if is_made => owner::is_in_charge(db, application.0, &author),
        _ => Ok(false),
    }
}

/// Who last decided to make the offer.
pub fn decider(db: &Connection, application: Application) -> Result<Option<PersonId>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT d.by FROM interview_candidate AS c CROSS JOIN appointment AS a
         CROSS JOIN decision AS d WHERE c.person = ?2 AND a.interview = c.interview
         AND +a.position = ?1 AND d.interview = c.interview AND d.outcome = 'offer'
         ORDER BY d.at DESC, d.by",
    )?;
    Ok(statement.query_row(application, |row| row.get(0)).optional()?)
}

/// The letter with this id.
pub fn letter(db: &Connection, id: OfferLetterId) -> Result<Option<StoredLetter>, Fault> {
    Ok(select_letters(db, "id = ?1", [id.to_string()])?.pop())
}

/// The letters of an application, newest first.
pub fn letters(db: &Connection, application: Application) -> Result<Vec<StoredLetter>, Fault> {
    select_letters(db, "position = ?1 AND person = ?2 ORDER BY at DESC, id DESC", application)
}

/// A letter's files, without any that an admin deleted as damaged.
pub fn files(db: &Connection, letter: &StoredLetter) -> Result<Vec<StoredFile>, Fault> {
    let mut statement = db.prepare_cached("SELECT * FROM file WHERE id = ?1")?;
    let mut found = Vec::new();
    for file in &letter.files {
        found.extend(statement.query_row(params![file], uploaded_file::of_row).optional()?);
    }
    Ok(found)
}

fn offers(
    db: &Connection,
    condition: &str,
    values: impl Params,
) -> Result<Vec<StoredOffer>, Fault> {
    let mut statement = db.prepare_cached(&format!("SELECT * FROM offer WHERE {condition}"))?;
    let rows = statement.query_map(values, |row| {
        let has_letter = row.get::<_, Option<String>>("letter")?.is_some();
        Ok(StoredOffer {
            position: row.get("position")?,
            person: row.get("person")?,
            at: time(row, "at")?,
            state: word(row, "state")?,
            letter: has_letter.then(|| row.get("letter")).transpose()?,
            told: row.get("told")?,
        })
    })?;
    Ok(rows.collect::<Result<_, _>>()?)
}

fn select_letters(
    db: &Connection,
    condition: &str,
    values: impl Params,
) -> Result<Vec<StoredLetter>, Fault> {
    let sql = format!("SELECT * FROM offer_letter WHERE {condition}");
    let mut statement = db.prepare_cached(&sql)?;
    let mut rows = statement.query(values)?;

    let mut found = Vec::new();
    while let Some(row) = rows.next()? {
        found.push(StoredLetter {
            id: row.get("id")?,
            application: (row.get("position")?, row.get("person")?),
            at: time(row, "at")?,
            by: row.get("by")?,
            answer_by: Day(row.get("answer_by")?),
            is_emailed: row.get("is_emailed")?,
            files: serde_json::from_str(&row.get::<_, String>("files")?)?,
        });
    }
    Ok(found)
}
