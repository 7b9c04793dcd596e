//! Queries for screening. Below schema version [`SCREENING`] each is empty.
//!
//! **Invariant:** a colleague's mention, opinion or mark is hidden exactly when their comment is.

pub mod duplicates;
pub mod expectation;
pub mod kept;
pub mod mentions;
pub mod replies;
pub mod told;

use greenroom_domain::id::PersonId;
use greenroom_domain::schema_version::SCREENING;
use greenroom_domain::time::Time;
use rusqlite::Connection;

use super::{candidate_access, interview_start, position_access, scorecard};
use crate::query::interviews::room;
use crate::query::{Fault, schema_version};

/// Whether the schema version stores marks and mentions.
pub fn known(db: &Connection) -> Result<bool, Fault> {
    Ok(schema_version::current(db)? >= SCREENING)
}

/// Hides what colleagues think of a candidate from a viewer who has yet to rate them.
#[derive(Clone, Copy, Debug)]
pub struct OpinionFilter {
    viewer: PersonId,
    /// Since when colleagues could have formed an opinion in an interview that the viewer must rate.
    since: Option<Time>,
}

impl OpinionFilter {
    /// The filter for one candidate, over all their interviews.
    pub fn of(db: &Connection, person: PersonId, viewer: PersonId) -> Result<Self, Fault> {
        let mut since = None;
        for candidacy in candidate_access::candidacies(db, person, viewer)? {
            let id = candidacy.interview;
            let Some(room) = room::load(db, id)? else { continue };
            if scorecard::standing(db, id)?.missing(&room).contains(&viewer)
                && !position_access::hides_interview(db, id, viewer)?
            {
                since = interview_start::time(db, &room)?.into_iter().chain(since).min();
            }
        }
        Ok(OpinionFilter { viewer, since })
    }

    /// Whether the viewer owes a scorecard.
    pub fn is_blind(self, now: Time) -> bool {
        self.since.is_some_and(|since| since <= now)
    }

    /// Whether the viewer may see what this person said at this time.
    pub fn shows(self, by: PersonId, at: Time) -> bool {
        by == self.viewer || self.since.is_none_or(|since| at < since)
    }
}
