//! Comments that ask colleagues about a candidate, and their replies.
//!
//! **Invariant:** the task and the email both come from [`open`].

use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::screening::Opinion;
use greenroom_domain::time::Time;
use rusqlite::{Connection, Row, params};
use uuid::Uuid;

use super::{OpinionFilter, known};
use crate::Fault;
use crate::query::position_access::owner::active_manager;
use crate::query::{self, time, word};

/// What a comment has besides its text.
#[derive(Clone, Debug, Default)]
pub struct Annotations {
    /// The colleagues whom it asks.
    pub mentions: Vec<PersonId>,
    /// Its author's opinion.
    pub opinion: Option<Opinion>,
}

/// A comment that waits for a colleague's reply.
#[derive(Clone, Debug)]
pub struct Mention {
    /// The position.
    pub position: PositionId,
    /// The candidate.
    pub person: PersonId,
    /// Who asks.
    pub by: PersonId,
    /// When they asked.
    pub at: Time,
    /// The comment's text.
    pub text: String,
}

struct Comment {
    by: PersonId,
    at: Time,
    text: String,
    annotations: Annotations,
}

/// The annotations of one comment.
pub fn annotations(db: &Connection, comment: Uuid) -> Result<Annotations, Fault> {
    if !known(db)? {
        return Ok(Annotations::default());
    }
    let sql = "SELECT mentions, opinion FROM candidate_comment WHERE id = ?1";
    let mut statement = db.prepare_cached(sql)?;
    let found = statement.query_and_then([comment.to_string()], annotations_of)?.next();
    Ok(found.transpose()?.unwrap_or_default())
}

/// Each colleague's latest opinion that the viewer may see; `None` while their reply is awaited.
pub fn opinions(
    db: &Connection,
    application: (PositionId, PersonId),
    viewer: PersonId,
) -> Result<Vec<(PersonId, Option<Opinion>)>, Fault> {
    let mut all: Vec<(PersonId, Option<Opinion>)> = Vec::new();
    for Comment { by, annotations, .. } in visible(db, application, viewer)? {
        let Annotations { mentions, opinion } = annotations;
        all.retain(|(person, given)| *person != by || (given.is_some() && opinion.is_none()));
        all.extend(opinion.map(|_| (by, opinion)));
        for asked in mentions {
            if all.iter().all(|(person, _)| *person != asked) {
                all.push((asked, None));
            }
        }
    }
    Ok(all)
}

/// The last comment that asks this person, if they may read it and have not replied.
pub fn open(
    db: &Connection,
    application @ (position, person): (PositionId, PersonId),
    asked: PersonId,
) -> Result<Option<Mention>, Fault> {
    let newest_first = visible(db, application, asked)?.into_iter().rev();
    let mut unanswered = newest_first.take_while(|comment| comment.by != asked);
    let found = unanswered.find(|comment| comment.annotations.mentions.contains(&asked));
    let Some(Comment { by, at, text, .. }) = found else { return Ok(None) };
    let has_access = active_manager(db, position, asked)?.is_some();
    Ok((has_access && !is_settled(db, application, asked, at)?).then_some(Mention {
        position,
        person,
        by,
        at,
        text,
    }))
}

/// The mentions that wait for this person, oldest first. Closing a position ends earlier ones.
pub fn tasks(db: &Connection, asked: PersonId, items_max: usize) -> Result<Vec<Mention>, Fault> {
    let mut found = Vec::new();
    if !known(db)? {
        return Ok(found);
    }
    let mut statement = db.prepare_cached(
        "SELECT c.position, c.person FROM position AS p
         CROSS JOIN candidate_comment AS c INDEXED BY candidate_comment_asking
         WHERE c.position = p.id AND c.mentions IS NOT NULL AND c.at > coalesce(p.closed_at, 0)
         AND instr(c.mentions, ?1) AND NOT EXISTS (
             SELECT 1 FROM candidate_comment INDEXED BY candidate_comment_of_person
             WHERE person = c.person AND position = c.position AND by = ?1 AND at > c.at)
         AND NOT EXISTS (
             SELECT 1 FROM pipeline_entry INDEXED BY pipeline_entry_of_person
             WHERE person = c.person AND position = c.position AND viewer = ''
             AND hidden_from IS NULL AND archived AND waiting_since >= c.at)
         GROUP BY 1, 2 ORDER BY min(c.at), 1, 2",
    )?;
    let mut rows = statement.query([asked])?;
    while found.len() < items_max
        && let Some(row) = rows.next()?
    {
        found.extend(open(db, (row.get(0)?, row.get(1)?), asked)?);
    }
    Ok(found)
}

/// Whether the application has ended since the question was asked, as far as the viewer may know.
fn is_settled(
    db: &Connection,
    (position, person): (PositionId, PersonId),
    viewer: PersonId,
    asked_at: Time,
) -> Result<bool, Fault> {
    let Some(found) = query::pipeline::application(db, position, person)? else {
        return Ok(true);
    };
    let placement = found.placement_for(viewer, &query::position::rounds(db, position)?);
    Ok(placement.stage.is_archived() && found.waiting_since(viewer, &placement) >= asked_at)
}

/// The comments on exactly this application that the viewer may read, oldest first.
fn visible(
    db: &Connection,
    (position, person): (PositionId, PersonId),
    viewer: PersonId,
) -> Result<Vec<Comment>, Fault> {
    if !known(db)? {
        return Ok(Vec::new());
    }
    let mut comments: Vec<Comment> = db
        .prepare_cached(
            "SELECT * FROM candidate_comment INDEXED BY candidate_comment_of_person
             WHERE person = ?1 AND position = ?2 AND other_positions IS NULL ORDER BY at, id",
        )?
        .query_and_then(params![person, position], |row| {
            let (by, at, text) = (row.get("by")?, time(row, "at")?, row.get("text")?);
            Ok(Comment { by, at, text, annotations: annotations_of(row)? })
        })?
        .collect::<Result<_, Fault>>()?;
    if !comments.is_empty() {
        let filter = OpinionFilter::of(db, person, viewer)?;
        comments.retain(|comment| filter.shows(comment.by, comment.at));
    }
    Ok(comments)
}

fn annotations_of(row: &Row<'_>) -> Result<Annotations, Fault> {
    let mentions: Option<String> = row.get("mentions")?;
    let opinion: Option<String> = row.get("opinion")?;
    Ok(Annotations {
        mentions: serde_json::from_str(mentions.as_deref().unwrap_or("[]"))?,
        opinion: opinion.map(|_| word(row, "opinion")).transpose()?,
    })
}
