//! Transcript queries with corrections applied. The stored events themselves never change.

use std::collections::BTreeMap;

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::id::{InterviewId, PersonId, QuestionId};
use greenroom_domain::interviews::analysis::TimedWord;
use greenroom_domain::interviews::event::AudioSpan;
use greenroom_domain::limit;
use rusqlite::{Connection, OptionalExtension, params};
use serde::Deserialize;

use super::Fault;

/// One transcript event.
#[derive(Clone, Debug, Deserialize)]
pub struct Utterance {
    /// The question that it relates to.
    pub question_id: Option<QuestionId>,
    /// The text.
    pub text: String,
    /// Word timings; after a correction, still those of the original transcription.
    pub words: Option<Vec<TimedWord>>,
    /// Its position in the audio, unless it was typed.
    pub spoken: Option<AudioSpan>,
    /// The event that this one corrects.
    of: Option<u64>,
}

/// A person's transcript for one question, joined into an answer.
#[derive(Clone, Debug, Default)]
pub struct AssembledAnswer {
    /// The text.
    pub text: String,
    /// Word timings, if all of it was spoken.
    pub words: Option<Vec<TimedWord>>,
}

/// A person's transcript since a question was asked. It is the answer if the frame has no text.
pub fn said(
    db: &Connection,
    interview: InterviewId,
    person: PersonId,
    question: QuestionId,
    since_seq: u64,
) -> Result<AssembledAnswer, Fault> {
    let mut all = since(db, interview, person, since_seq)?;
    // The end of the previous answer may have been transcribed after this question was asked.
    all.retain(|utterance| utterance.question_id.is_none_or(|on| on == question));
    let texts: Vec<&str> = all.iter().map(|utterance| utterance.text.as_str()).collect();
    Ok(AssembledAnswer { text: texts.join(" "), words: timeline(&all) })
}

/// The stored transcript of an audio stream, in order, as far as recent events show.
pub fn heard(
    db: &Connection,
    interview: InterviewId,
    person: PersonId,
    listen: &str,
) -> Result<Vec<Utterance>, Fault> {
    let last: Option<i64> = db
        .prepare_cached("SELECT last_seq FROM interview WHERE id = ?1")?
        .query_row([interview], |row| row.get(0))
        .optional()?;
    let from = (last.unwrap_or(0) as u64).saturating_sub(limit::SPOKEN_LOOK_BACK);
    let mut all = since(db, interview, person, from)?;
    all.retain(|utterance| utterance.spoken.as_ref().is_some_and(|spoken| spoken.listen == listen));
    Ok(all)
}

/// The millisecond up to which an audio stream is transcribed; 0 if none of it is.
pub fn heard_until(
    db: &Connection,
    interview: InterviewId,
    person: PersonId,
    listen: &str,
    last_seq: u64,
) -> Result<u64, Fault> {
    // Search backwards: an active speaker has a recent event.
    let until: Option<i64> = db
        .prepare_cached(
            "SELECT json_extract(data, '$.spoken.to_ms') FROM event
             WHERE interview = ?1 AND seq > ?2 AND by = ?3 AND kind = 'transcript.final'
             AND json_extract(data, '$.spoken.listen') = ?4
             ORDER BY seq DESC LIMIT 1",
        )?
        .query_row(
            params![
                interview,
                last_seq.saturating_sub(limit::SPOKEN_LOOK_BACK) as i64,
                person,
                listen
            ],
            |row| row.get(0),
        )
        .optional()?;
    Ok(until.unwrap_or(0) as u64)
}

/// The speaker of a transcript event; `None` for any other event.
pub fn speaker(
    db: &Connection,
    interview: InterviewId,
    seq: u64,
) -> Result<Option<PersonId>, Fault> {
    let seq = i64::try_from(seq).unwrap_or(i64::MAX);
    let found = db
        .prepare_cached(
            "SELECT by FROM event WHERE interview = ?1 AND seq = ?2 AND kind = 'transcript.final'",
        )?
        .query_row(params![interview, seq], |row| row.get("by"))
        .optional()?;
    Ok(found.flatten())
}

/// Whether an event is a line whose speaker is unknown or guessed.
pub fn is_uncertain(db: &Connection, interview: InterviewId, seq: u64) -> Result<bool, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT 1 FROM event WHERE interview = ?1 AND seq = ?2
         AND data ->> '$.attribution' IN ('unknown', 'guessed')",
    )?;
    Ok(statement.exists(params![interview, seq as i64])?)
}

/// The corrections in an interview, by corrected event. The last one wins.
pub(super) fn corrections(
    db: &Connection,
    interview: InterviewId,
) -> Result<BTreeMap<u64, String>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT json_extract(data, '$.of') AS of, json_extract(data, '$.text') AS text FROM event
         WHERE interview = ?1 AND kind = 'transcript.corrected' ORDER BY seq",
    )?;
    let rows = statement.query_map([interview], |row| {
        Ok((row.get::<_, i64>("of")? as u64, row.get::<_, String>("text")?))
    })?;
    Ok(rows.collect::<Result<_, _>>()?)
}

/// Everything that a person said after an event, in order and corrected. Reading stops at
/// [`limit::SAID_BYTES_MAX`], far beyond the length at which an answer is refused.
fn since(
    db: &Connection,
    interview: InterviewId,
    person: PersonId,
    seq: u64,
) -> Result<Vec<Utterance>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT seq, data FROM event WHERE interview = ?1 AND seq > ?2 AND by = ?3
         AND kind IN ('transcript.final', 'transcript.corrected') ORDER BY seq",
    )?;
    let seq = i64::try_from(seq).unwrap_or(i64::MAX);
    let key = params![interview, seq, person];
    let rows = statement
        .query_map(key, |row| Ok((row.get::<_, i64>("seq")?, row.get::<_, String>("data")?)))?;
    let mut all: BTreeMap<u64, Utterance> = BTreeMap::new();
    let mut bytes = 0;
    for row in rows {
        let (seq, data) = row?;
        bytes += data.len();
        if bytes > limit::SAID_BYTES_MAX {
            break;
        }
        let utterance: Utterance = serde_json::from_str(&data)?;
        match utterance.of {
            None => drop(all.insert(seq as u64, utterance)),
            // The corrected event may be before the requested range.
            Some(of) => {
                if let Some(before) = all.get_mut(&of) {
                    before.text = utterance.text;
                }
            }
        }
    }
    Ok(all.into_values().collect())
}

/// Puts all word timings on one timeline. Pauses within a stream are kept. Gaps between streams, or
/// around typed text, are not silence and are removed.
fn timeline(all: &[Utterance]) -> Option<Vec<TimedWord>> {
    let mut merged: Vec<TimedWord> = Vec::new();
    let (mut shift, mut listen) = (Milli::ZERO, None);
    for utterance in all {
        // The pace cannot be computed if any timings are missing.
        let words = utterance.words.as_ref()?;
        let first = words.first()?;
        let here = utterance.spoken.as_ref().map(|spoken| spoken.listen.as_str());
        if here.is_none() || here != listen {
            shift = merged.last().map_or(Milli::ZERO, |last| last.2) - first.1;
        }
        listen = here;
        let shifted = |TimedWord(word, from, to): &TimedWord| {
            TimedWord(word.clone(), *from + shift, *to + shift)
        };
        merged.extend(words.iter().map(shifted));
    }
    (!merged.is_empty() && merged.len() <= limit::WORDS_MAX).then_some(merged)
}

#[cfg(test)]
mod tests {
    use greenroom_domain::time::Time;

    use super::*;

    /// Words of half a second each from this time, in the given stream or typed.
    fn said(listen: Option<&str>, from_ms: i64, words: usize) -> Utterance {
        let word = |n| {
            let from = from_ms + 500 * n as i64;
            TimedWord("so".to_owned(), Milli(from), Milli(from + 500))
        };
        let spoken = listen.map(|listen| AudioSpan {
            listen: listen.to_owned(),
            from_ms: from_ms as u64,
            to_ms: from_ms as u64 + 500 * words as u64,
            at: Time(0),
        });
        let words = Some((0..words).map(word).collect());
        Utterance { question_id: None, text: "so".to_owned(), words, spoken, of: None }
    }

    fn begins(all: &[Utterance]) -> Option<Vec<i64>> {
        timeline(all).map(|merged| merged.iter().map(|word| word.1.0).collect())
    }

    #[test]
    fn timeline_keeps_pauses_within_a_stream_but_not_between_streams() {
        let (one, two) = (Some("one"), Some("two"));
        let all = [said(one, 4_000, 2), said(one, 7_000, 1), said(two, 90_000, 2)];
        assert_eq!(begins(&all), Some(vec![0, 500, 3_000, 3_500, 4_000]));
        let all = [said(None, 2_000, 1), said(None, 9_000, 1), said(one, 0, 1)];
        assert_eq!(begins(&all), Some(vec![0, 500, 1_000]), "each of its own clock");
    }

    #[test]
    fn timeline_is_none_if_an_utterance_has_no_word_timings() {
        let typed = Utterance { words: None, ..said(None, 0, 0) };
        assert_eq!(begins(&[said(Some("one"), 0, 3), typed]), None);
        assert_eq!(begins(&[said(Some("one"), 0, 0)]), None);
        assert_eq!(begins(&[]), None);
    }
}
