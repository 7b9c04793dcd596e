//! Keeps the pipeline's derived tables current, so that a page does not read every candidate.
//!
//! Triggers add a candidate to `pipeline_stale` when a row about them changes, whichever command
//! changed it. An interview's state has no trigger, which would slow every transcript write.
//!
//! **Invariant:** after each command, the derived rows match the rows that they are derived from,
//! except for the candidates in `pipeline_backlog`.

use greenroom_domain::command::{Command, CvCommand, Envelope, PositionCommand};
use greenroom_domain::id::PersonId;
use greenroom_domain::interviews::event::{Event, EventKind};
use greenroom_domain::schema_version::{DELETIONS, RECRUITING};
use rusqlite::{Connection, params};

use crate::apply::{Applied, Fault};
use crate::query;
use crate::query::hiring::position::RoundInterview;
use crate::query::hiring::{pipeline, pipeline_index};

/// The candidates whose rows a bulk command recomputes at once: about 40 ms of work.
const REFRESHED_MAX: usize = 200;

/// Recomputes the rows of the candidates that a command affected.
pub(in crate::apply) fn follow(
    db: &Connection,
    envelope: &Envelope,
    applied: &Applied,
) -> Result<(), Fault> {
    let command = &envelope.command;
    let moved = applied.events.as_ref().filter(|(_, events)| events.iter().any(changes_stage));
    // These frequent commands leave no row out of date.
    let is_unrelated = matches!(
        command,
        Command::Room { .. } | Command::Pad(_) | Command::Cv(CvCommand::SetContext { .. })
    );
    if (is_unrelated && moved.is_none()) || query::schema_version::current(db)? < RECRUITING {
        return Ok(());
    }
    if let Some((interview, _)) = moved {
        db.prepare_cached(
            "INSERT INTO pipeline_stale (person)
             SELECT person FROM interview_candidate WHERE interview = ?1",
        )?
        .execute([interview])?;
    }
    let stale = pipeline_index::stale(db)?;
    if stale.is_empty() {
        return Ok(());
    }
    if stale.len() > REFRESHED_MAX
        && command.parts().any(is_bulk)
        && query::schema_version::current(db)? >= DELETIONS
    {
        db.execute("INSERT OR IGNORE INTO pipeline_backlog SELECT person FROM pipeline_stale", [])?;
    } else {
        for person in stale {
            super::rejection_emails::cancel_void(db, person, envelope.at)?;
            refresh(db, envelope, person)?;
        }
    }
    db.prepare_cached("DELETE FROM pipeline_stale")?.execute([])?;
    Ok(())
}

/// Whether a command adds candidates or edits rounds.
fn is_bulk(command: &Command) -> bool {
    matches!(
        command,
        Command::Position(PositionCommand::Save { .. } | PositionCommand::AddCandidates { .. })
    )
}

/// Marks the next candidates of the backlog as out of date.
pub(in crate::apply) fn mark_backlog(db: &Connection) -> Result<(), Fault> {
    let next = format!("SELECT person FROM pipeline_backlog ORDER BY person LIMIT {REFRESHED_MAX}");
    db.execute(&format!("INSERT INTO pipeline_stale (person) {next}"), [])?;
    db.execute(&format!("DELETE FROM pipeline_backlog WHERE person IN ({next})"), [])?;
    Ok(())
}

fn changes_stage(event: &Event) -> bool {
    matches!(
        event.what,
        EventKind::Started {}
            | EventKind::Reset {}
            | EventKind::Finished {}
            | EventKind::Cancelled {}
            | EventKind::MemberAdded { .. }
            | EventKind::MemberRemoved { .. }
    )
}

fn refresh(db: &Connection, envelope: &Envelope, person: PersonId) -> Result<(), Fault> {
    db.prepare_cached("DELETE FROM pipeline_entry WHERE person = ?1")?.execute([person])?;
    db.prepare_cached("DELETE FROM pipeline_missing_cards WHERE person = ?1")?.execute([person])?;
    // The positions that are hidden from a person are those that they are or were a candidate for.
    for position in query::hiring::applicant_conflicts::hidden_positions(db, person)? {
        let mut interviews = query::hiring::position::round_interviews_of(db, position, person)?;
        if !pipeline::legacy::applies(db)? {
            let status = query::hiring::applicant_status::of(db, position, person)?;
            let has_left = status.is_some_and(|stored| stored.status.has_left());
            // A final decision also ends the wait in the interviews before it.
            let mut decided_until = None;
            for one in interviews.iter().filter(|one| one.decision.is_some()) {
                if query::hiring::final_decisions::exists(db, one.interview)? {
                    decided_until = decided_until.max(Some(one.starts_at));
                }
            }
            interviews.retain(|one| !has_left && Some(one.starts_at) > decided_until);
        }
        let missing: usize = interviews.iter().map(RoundInterview::cards_missing).sum();
        if missing > 0 {
            db.prepare_cached("INSERT INTO pipeline_missing_cards VALUES (?1, ?2, ?3)")?
                .execute(params![position, person, missing as i64])?;
        }
        let Some(application) = pipeline::application(db, position, person)? else { continue };
        let rounds = query::hiring::position::rounds(db, position)?;
        super::funnel::refresh(db, position, &application, &rounds)?;
        super::application_end::follow(db, envelope, position, &application, &rounds)?;
        let stage = query::hiring::offer::stage(&application, &rounds);
        super::offer_state::follow(db, envelope, (position, person), stage)?;
        let version = query::schema_version::current(db)?;
        let entries = pipeline_index::entries(db, &application, &rounds, version)?;
        let (columns, values) = pipeline_index::entries_of_json(version);
        db.prepare_cached(&format!("INSERT INTO pipeline_entry ({columns}) {values}"))?
            .execute(params![position, serde_json::to_string(&entries)?])?;
    }
    Ok(())
}
