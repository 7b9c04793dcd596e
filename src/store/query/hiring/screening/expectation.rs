//! Compares what the author of a decision saw with what they would see now. What is hidden from
//! them is not compared, so a refusal reveals nothing.

use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::hiring::screening::{Expectation, ExpectedCandidate};
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::refusal::Refusal;
use rusqlite::Connection;

use crate::{Fault, query};

/// The refusal of a decision, if it is stale.
pub fn check(
    db: &Connection,
    author: PersonId,
    seen: &Expectation,
) -> Result<Option<Refusal>, Fault> {
    match seen {
        Expectation::Candidates { position, rows } => candidates(db, author, *position, rows),
        Expectation::Decisions { interview, count, sees_others } => {
            let decisions = query::hiring::scorecard::decisions(db, *interview)?;
            let visible = decisions.iter().filter(|one| *sees_others || one.by == author).count();

            let is_stale = u32::try_from(visible) != Ok(*count);
            Ok(is_stale.then(|| stale("expected_decisions", "the list of decisions has changed")))
        }
    }
}

fn candidates(
    db: &Connection,
    author: PersonId,
    position: PositionId,
    rows: &[ExpectedCandidate],
) -> Result<Option<Refusal>, Fault> {
    let Some(planned) = query::hiring::position::by_id(db, position)? else {
        return Ok(Some(Refusal::not_found("position")));
    };

    for row in rows {
        let person = row.person_id;
        let Some(found) = query::hiring::pipeline::application(db, position, person)? else {
            return Ok(Some(stale("expected", &format!("{person} is not in this pipeline"))));
        };

        let placement = found.placement_for(author, &planned.position.rounds);
        let status_at = found.status_for(author).map(|stored| stored.at);
        let is_unchanged = row.stage == placement.stage
            && (row.round.is_none() || row.round == placement.round)
            && (row.status_at.is_none() || row.status_at == status_at)
            && row.not_told.is_none_or(|seen| seen == found.is_not_told(author, &placement));
        if !is_unchanged {
            let stage = serde_json::to_string(&placement.stage)?;
            let cause = format!("the row of {person} has changed, and its stage is {stage}");
            return Ok(Some(stale("expected", &cause)));
        }
    }
    Ok(None)
}

fn stale(field: &str, cause: &str) -> Refusal {
    let detail = format!("{cause}; nothing was saved, so read it again before you decide");
    Refusal::conflict(detail).about(field).with_key(ErrorKey::Stale)
}
