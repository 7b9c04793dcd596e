//! Stores speech without a speaker when one microphone may hear both sides of an interview.

use greenroom_domain::command::Envelope;
use greenroom_domain::hiring::appointment::format::InterviewFormat;
use greenroom_domain::hiring::appointment::is_link;
use greenroom_domain::id::QuestionId;
use greenroom_domain::interviews::analysis::TimedWord;
use greenroom_domain::interviews::event::{AudioSpan, EventKind};
use greenroom_domain::interviews::interview::{InterviewKind, MemberRole};
use greenroom_domain::interviews::room::Room;
use greenroom_domain::interviews::speakers::SpeakerAttribution;
use greenroom_domain::limit;
use greenroom_domain::schema_version::IDENTITY;
use rusqlite::{Connection, params};

use crate::{Fault, query};

/// A microphone that has stored nothing for longer than a long answer may be off.
const SILENT_MS_MAX: i64 = 5 * 60_000;

/// The lines that one passage becomes. The last one takes any further sentences.
const SENTENCES_MAX: usize = 16;

/// Turns a passage from a shared microphone into one line for each sentence, so that each can get
/// its own speaker. Other events are unchanged.
pub(super) fn attribute(
    db: &Connection,
    room: &Room,
    envelope: &Envelope,
    kinds: Vec<EventKind>,
) -> Result<Vec<EventKind>, Fault> {
    let [EventKind::Said { question_id, text, words, spoken: Some(span), .. }] = &kinds[..] else {
        return Ok(kinds);
    };
    if !is_shared(db, room, envelope)? {
        return Ok(kinds);
    }
    Ok(sentences(*question_id, text, words.as_deref(), span))
}

/// Lines that together cover the span. Without a time for each word there is only one.
fn sentences(
    question_id: Option<QuestionId>,
    text: &str,
    words: Option<&[TimedWord]>,
    span: &AudioSpan,
) -> Vec<EventKind> {
    let line = |text: String, words: Option<Vec<TimedWord>>, span: AudioSpan| EventKind::Said {
        question_id,
        text,
        words,
        spoken: Some(span),
        attribution: Some(SpeakerAttribution::Unknown),
    };
    let written = Vec::from_iter(text.split(' '));
    let Some(timed) = words.filter(|timed| timed.len() == written.len()) else {
        return vec![line(text.to_owned(), words.map(<[_]>::to_vec), span.clone())];
    };

    let ends = (1..written.len()).filter(|n| written[n - 1].ends_with(['.', '?', '!']));
    let mut lines = Vec::new();
    let mut first = 0;
    let mut from_ms = span.from_ms;
    for end in ends.take(SENTENCES_MAX - 1).chain([written.len()]) {
        let next_ms = timed.get(end).map_or(span.to_ms, |next| next.1.0 as u64);
        let to_ms = next_ms.min(span.to_ms).max(from_ms);
        let at = span.at.plus_ms((timed[first].1 - timed[0].1).0);
        let part = AudioSpan { listen: span.listen.clone(), from_ms, to_ms, at };
        lines.push(line(written[first..end].join(" "), Some(timed[first..end].to_vec()), part));
        first = end;
        from_ms = to_ms;
    }
    lines
}

/// Whether the other side is in the same room or on the phone, and has no microphone of its own.
fn is_shared(db: &Connection, room: &Room, envelope: &Envelope) -> Result<bool, Fault> {
    if room.plan.kind != InterviewKind::Live || query::schema_version::current(db)? < IDENTITY {
        return Ok(false);
    }

    let interview = room.plan.id;
    let by_candidate = envelope.by.and_then(|by| room.part(by)) == Some(MemberRole::Candidate);
    let hears_both = match query::hiring::appointment::format::of(db, interview)? {
        InterviewFormat::OnSite => true,
        _ if by_candidate => false,
        InterviewFormat::Phone => true,
        // An interview outside a round has no format, but may have an address.
        InterviewFormat::Video => query::hiring::appointment::of(db, interview)?
            .and_then(|stored| stored.appointment.place)
            .is_some_and(|place| !place.split_whitespace().any(is_link)),
    };
    if !hears_both {
        return Ok(false);
    }

    let mut other_side = db.prepare_cached(
        "SELECT 1 FROM event WHERE interview = ?1 AND seq > ?2 AND at > ?3
         AND kind = 'transcript.final' AND data ->> '$.spoken.listen' NOT GLOB 'import-*'
         AND data ->> '$.attribution' IS NOT 'named'
         AND (by IN (SELECT person FROM member WHERE interview = ?1 AND part = 'candidate')) != ?4",
    )?;
    let after_seq = room.last_seq.saturating_sub(limit::SPOKEN_LOOK_BACK) as i64;
    let since = envelope.at.plus_ms(-SILENT_MS_MAX);
    Ok(!other_side.exists(params![interview, after_seq, since.0, by_candidate])?)
}

#[cfg(test)]
mod tests {
    use greenroom_domain::fixed_point::Milli;
    use greenroom_domain::time::Time;

    use super::*;

    #[test]
    fn each_sentence_gets_its_part_of_the_passage() {
        let words = [("Why", 1_200), ("For", 2_000), ("fun", 2_300)]
            .map(|(word, at)| TimedWord(word.to_owned(), Milli(at), Milli(at + 300)));
        let span = AudioSpan { listen: "v".to_owned(), from_ms: 1_000, to_ms: 4_000, at: Time(0) };
        let lines = sentences(None, "Why? For fun.", Some(&words), &span);

        let found = Vec::from_iter(lines.iter().filter_map(|line| match line {
            EventKind::Said { text, spoken: Some(it), .. } => {
                Some((text.as_str(), it.from_ms..it.to_ms, it.at.0))
            }
            _ => None,
        }));
        assert_eq!(found, [("Why?", 1_000..2_000, 0), ("For fun.", 2_000..4_000, 800)]);
        assert_eq!(sentences(None, "Why? For fun.", None, &span).len(), 1);
    }
}
