//! Raises and settles the alert about a candidate's chat messages before an interview.

use greenroom_domain::interviews::event::{Event, EventKind};
use greenroom_domain::interviews::interview::{InterviewKind, InterviewState, MemberRole};
use greenroom_domain::interviews::room::Room;
use greenroom_domain::schema_version::EVIDENCE;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::query::hiring::tasks::messages::alert_id;
use crate::query::schema_version;

/// A candidate's message opens the alert. An interviewer's reply settles it, and so does the start.
pub(in crate::apply) fn follow(db: &Connection, room: &Room, events: &[Event]) -> ApplyResult<()> {
    let is_ahead = matches!(room.state, InterviewState::Scheduled | InterviewState::Lobby);
    for event in events.iter().filter(|_| room.plan.kind == InterviewKind::Live) {
        let candidate = match (&event.what, event.by.and_then(|by| room.part(by))) {
            (EventKind::Chat { .. }, Some(MemberRole::Candidate)) if is_ahead => event.by,
            (EventKind::Chat { .. } | EventKind::Started {}, Some(MemberRole::Interviewer)) => None,
            _ => continue,
        };
        if schema_version::current(db)? < EVIDENCE {
            break;
        }
        let interview = room.plan.id.to_string();
        match candidate {
            Some(person) => db.execute(
                "INSERT OR REPLACE INTO alert (id, kind, person, interview, at)
                 VALUES (?1, 'message', ?2, ?3, ?4)",
                params![alert_id(person, room.plan.id), person.to_string(), interview, event.at.0],
            ),
            None => db.execute(
                "UPDATE alert SET done = 1 WHERE interview = ?1 AND kind = 'message'",
                [interview],
            ),
        }?;
    }
    Ok(())
}
