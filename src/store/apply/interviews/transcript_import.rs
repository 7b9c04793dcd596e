//! Applies the import of a transcript.

use greenroom_domain::budget::room::RoomBudget;
use greenroom_domain::command::{CommandOutcome, Envelope, TranscriptImport};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::interviews::event::{AudioSpan, Event, EventKind};
use greenroom_domain::interviews::room::{self, Room};
use greenroom_domain::interviews::speakers::SpeakerAttribution;
use greenroom_domain::permission::{AccessRequest, RoomPermission, may};
use greenroom_domain::refusal::Refusal;
use rusqlite::Connection;

use super::room_budgets::{self, Charge};
use super::{rooms, transcript_files};
use crate::apply::{Applied, ApplyResult, RoomCache};
use crate::{audit, query};

/// Writes the events. The interview may not have started here, or may be over, and keeps its state.
pub(super) fn apply(
    db: &Connection,
    cache: &mut RoomCache,
    envelope: &Envelope,
    import: &TranscriptImport,
    attributions: &[SpeakerAttribution],
) -> ApplyResult<Applied> {
    let interview = import.interview;
    let mut room = cache.take(db, interview)?.ok_or_else(|| Refusal::not_found("interview"))?;
    check(db, &room, envelope, import)?;
    // The file has only relative times. The meeting cannot have ended after its import.
    let length_ms = import.lines.iter().map(|line| line.to_ms).max().unwrap_or(0);
    let latest = envelope.at.plus_ms(-(length_ms as i64));
    let planned = query::hiring::appointment::of(db, interview)?.map(|it| it.appointment.starts_at);
    let known = [room.started_at, planned.or(room.plan.scheduled_at)].into_iter().flatten();
    let started_at = known.filter(|at| *at <= latest).max().unwrap_or(latest);
    let mut events = Vec::with_capacity(import.lines.len());
    for (n, line) in import.lines.iter().enumerate() {
        let (from_ms, to_ms) = (line.from_ms, line.to_ms);
        let at = started_at.plus_ms(from_ms as i64);
        let spoken = Some(AudioSpan { listen: import.source.clone(), from_ms, to_ms, at });
        let text = line.text.clone();
        let attribution = attributions.get(n).copied();
        let kind = EventKind::Said { question_id: None, text, words: None, spoken, attribution };
        let event =
            Event { seq: room.last_seq + 1, at: envelope.at, by: Some(line.by), what: kind };
        room::fold(&mut room, &event);
        rooms::write_event(db, interview, &event)?;
        events.push(event);
    }
    rooms::write_room(db, &room)?;
    transcript_files::clear_unfinished(db, interview, envelope.by)?;
    audit::record(db, envelope, "interview.transcript", interview)?;
    Ok(Applied { outcome: Some(CommandOutcome::Done), events: Some((interview, events)) })
}

fn check(
    db: &Connection,
    room: &Room,
    envelope: &Envelope,
    import: &TranscriptImport,
) -> ApplyResult<()> {
    may(envelope.by, AccessRequest::Room(RoomPermission::Note, room))?;
    query::interviews::speech::may_import(db, room)??;
    let may_speak = |by| may(by, AccessRequest::Room(RoomPermission::Say, room)).is_ok();
    if let Some(by) = import.lines.iter().map(|line| line.by).find(|by| !may_speak(*by)) {
        let detail = format!(
            "{by} is not a candidate or an interviewer of this interview; add them as a member, \
             or map their label to null to leave their lines out"
        );
        return Err(Refusal::field("speakers", detail)
            .with_key(ErrorKey::SpeakerNotAMember)
            .into());
    }
    if query::interviews::speech::has_source(db, room.plan.id, &import.source)? {
        return Err(Refusal::conflict("this file was already imported into this interview").into());
    }
    let amount = import.lines.len() as u64;
    let events = Charge { of: RoomBudget::Events, used: room.last_seq, amount };
    if let Some(refusal) = room_budgets::charge(db, room.plan.id, envelope.by, &[events])? {
        let detail = "this transcript does not fit into the events that are left for you in this \
                      interview; shorten it, or import it into another interview";
        return Err(Refusal::new(refusal.code, detail).into());
    }
    Ok(())
}
