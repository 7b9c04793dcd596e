//! Reads documents whose rows start with a label, a time or both: Meet, Zoom's closed captions,
//! YouTube's transcript panel, and typed transcripts.

use super::labels::{self, SpeakerLabels};
use super::parts::{self, Part};
use super::times::{self, Time};
use super::{Row, SkipReason, Transcript, UNKNOWN_SPEAKER, non_speech};

/// The most rows per turn, on average. A PDF wraps a long answer into many.
const ROWS_PER_TURN_MAX: usize = 40;

/// The most turns of an exchange in which nobody speaks twice.
const BRIEF_TURNS_MAX: usize = 4;

/// A row, split into its time, label and text.
struct DialogueRow<'a> {
    whole: &'a str,
    time: Option<Time>,
    label: Option<&'a str>,
    text: &'a str,
}

/// One line per turn, or `None` if the document is not a conversation.
pub(super) fn read(rows: &[Row<'_>], known: &[&str]) -> Option<Transcript> {
    let rows = split(rows, known);
    let (title, rest) = rows.split_at(title_rows(&rows));
    let (body, footer) = rest.split_at(footer_start(rest));
    let mut parts = Vec::new();
    let mut reason = SkipReason::Preamble;
    for row in title {
        if non_speech::is_summary_heading(row.whole) {
            reason = SkipReason::Summary;
        } else if non_speech::is_transcript_heading(row.whole) {
            reason = SkipReason::Preamble;
        }
        parts.push(Part::Skip(row.whole, reason));
    }
    parts.extend(body_parts(body));
    parts.extend(footer.iter().map(|row| Part::Skip(row.whole, SkipReason::Notice)));
    let mut transcript = parts::assemble(&parts);
    // Meet's times, in rows of their own, are elapsed times.
    let has_inline_times = body.iter().any(|row| row.time.is_some() && !row.text.is_empty());
    times::count_from_start(
        &mut transcript.lines,
        if has_inline_times { times::HOUR_MS } else { 5 * times::HOUR_MS },
    );
    times::continue_after_restarts(&mut transcript.lines);
    let is_announced = title.iter().any(|row| non_speech::is_transcript_heading(row.whole));
    let follows_notes = reason == SkipReason::Summary;
    let fits = !follows_notes && is_timed(body)
        || is_conversation(body, &transcript, is_announced, follows_notes);
    (fits && !parts::is_mostly_preamble(&transcript)).then_some(transcript)
}

fn split<'a>(rows: &[Row<'a>], known: &[&str]) -> Vec<DialogueRow<'a>> {
    let timed = rows.iter().filter_map(|row| times::leading(row.text));
    let is_usually_timed = timed.filter(|(_, text)| !text.is_empty()).count() * 2 >= rows.len();
    let after_time = |row: &Row<'a>| {
        // A wrapped row may start with a time that was spoken.
        let timed = times::leading(row.text).filter(|(time, text)| {
            is_usually_timed
                || time.has_hours
                || time.in_brackets
                || text.is_empty()
                || labels::at_colon(text).is_some()
        });
        timed.map_or((None, row.text), |(time, text)| (Some(time), text))
    };
    let texts = || rows.iter().map(|row| after_time(row).1).filter(|text| !text.is_empty());
    let labels = SpeakerLabels::of(texts(), known);
    // A label in a row of its own also accounts for the row below it.
    let rows_of = |(_, text): (&str, &str)| if text.is_empty() { 2 } else { 1 };
    let labelled_rows: usize = texts().filter_map(label_without_colon).map(rows_of).sum();
    let has_other_labels = labelled_rows * 2 > texts().count();
    let rows = rows.iter().map(|row| {
        let (time, text) = after_time(row);
        let other = label_without_colon(text)
            .filter(|_| has_other_labels && (time.is_some() || !text.contains('\t')));
        let labelled =
            other.or_else(|| labels.split(text)).or_else(|| Some(("", text.strip_prefix(": ")?)));
        let labelled =
            labelled.filter(|(label, _)| known.contains(label) || !non_speech::is_field(label));
        let text = labelled.map_or(text, |(_, text)| text.trim_start());
        // Descript puts the time after the label.
        let after_label = times::leading(text).filter(|(time, _)| time.in_brackets);
        let (time, text) = after_label.map_or((time, text), |(time, text)| (Some(time), text));
        DialogueRow { whole: row.text, time, label: labelled.map(|(label, _)| label), text }
    });
    rows.collect()
}

/// Splits `[Ada] Hello`, or the cells of a table row.
fn label_without_colon(text: &str) -> Option<(&str, &str)> {
    let split = labels::in_brackets(text)
        .filter(|_| !text.contains("]:"))
        .or_else(|| text.split_once('\t'));
    split.filter(|(label, _)| labels::is_name(label) && !label.contains(':'))
}

/// The number of rows before the first turn. A title, or the notes that Meet puts before the
/// transcript, may have colons too.
fn title_rows(rows: &[DialogueRow<'_>]) -> usize {
    let counts = labels::count(rows.iter().filter_map(|row| row.label));
    let recurs = |label: &str| counts.get(label).is_some_and(|count| *count > 1);
    let first_time = rows.iter().position(|row| row.time.is_some() && row.text.is_empty());
    let last_turn = rows.iter().rposition(|row| row.label.is_some() || row.time.is_some());
    let before = &rows[..first_time.or(last_turn).unwrap_or(0)];
    let heading = before
        .iter()
        .rposition(|row| non_speech::is_transcript_heading(row.whole) && row.time.is_none());
    // A heading in the middle of the conversation is a page's header.
    let has_notes = before.iter().any(|row| non_speech::is_summary_heading(row.whole));
    let heading = heading.filter(|at| {
        has_notes
            || first_time.is_some()
            || !rows[..*at]
                .iter()
                .any(|row| row.label.is_some_and(recurs) && labels::ends_sentence(row.text))
    });
    let start = heading.map_or(0, |at| at + 1);
    let turns = || rows[start..].iter().filter(|row| row.label.is_some());
    let are_turns_timed = turns().filter(|row| row.time.is_some()).count() * 2 > turns().count();
    let are_sentences =
        turns().filter(|row| labels::ends_sentence(row.text)).count() * 2 > turns().count();
    let mut in_notes = false;
    let title = rows[start..].iter().take_while(|row| {
        in_notes |= non_speech::is_summary_heading(row.whole);
        let is_value =
            are_sentences && !labels::ends_sentence(row.text) && labels::is_name(row.text);
        let is_field = in_notes || is_value || are_turns_timed && !labels::ends_sentence(row.text);
        row.time.is_none() && row.label.is_none_or(|label| is_field && !recurs(label))
    });
    start + title.count()
}

/// Where Meet's footer starts. In every language, it follows the last turn and has the duration.
fn footer_start(rows: &[DialogueRow<'_>]) -> usize {
    let Some(last_turn) = rows.iter().rposition(|row| row.label.is_some()) else {
        return rows.len();
    };
    let is_duration = |word: &str| word.len() == 8 && times::timestamp(word).is_some();
    let has_inline_times = rows[last_turn].time.is_some();
    let footer = (last_turn + 1..rows.len()).rev().take(4).find(|at| {
        let row = &rows[*at];
        let is_phrase = labels::is_short(row.text) && !labels::ends_sentence(row.text);
        (row.time.is_none() && is_phrase
            || !has_inline_times && non_speech::mentions_transcription(row.text))
            && row.whole.split(' ').any(is_duration)
    });
    footer.unwrap_or(rows.len())
}

/// What each row is. A time applies to all rows up to the next one.
fn body_parts<'a>(rows: &[DialogueRow<'a>]) -> Vec<Part<'a>> {
    let mut from_ms = 0;
    let mut in_summary = false;
    // A label in a row of its own applies to the timed rows below it.
    let mut heading_label = "";
    let parts = rows.iter().enumerate().map(|(at, row)| {
        // Action items at the end start with names too.
        let resumes = row.time.is_some() || row.label.is_some() && at * 3 < rows.len();
        let heading = labels::at_colon(row.whole).map_or(row.whole, |(label, _)| label);
        in_summary = in_summary && !resumes
            || row.label.is_none() && non_speech::is_summary_heading(heading);
        from_ms = row.time.map_or(from_ms, |time| time.ms);
        match row.label {
            _ if in_summary => {
                // `Summary: …` is complete in its row.
                in_summary = !non_speech::is_summary_heading(heading)
                    || non_speech::is_summary_heading(row.whole);
                Part::Skip(row.whole, SkipReason::Summary)
            }
            Some(label) => {
                heading_label = if row.text.is_empty() && row.time.is_none() { label } else { "" };
                Part::turn(label, from_ms, row.text)
            }
            None if non_speech::is_notice(row.text) => Part::Skip(row.whole, SkipReason::Notice),
            None if row.time.is_some() => Part::turn(heading_label, from_ms, row.text),
            None => Part::Text(row.whole),
        }
    });
    parts.collect()
}

/// Whether times run through the rows like those of a recording.
fn is_timed(rows: &[DialogueRow<'_>]) -> bool {
    let times: Vec<Time> = rows.iter().filter_map(|row| row.time).collect();
    let backwards = times.windows(2).filter(|pair| pair[1].ms < pair[0].ms).count();
    times.first().is_some_and(|first| first.can_be_first())
        && times.len() * 5 >= rows.len()
        && backwards <= 1 + times.len() / 10
}

/// Whether the labels are those of people who take turns, and not those of a form or a list.
fn is_conversation(
    rows: &[DialogueRow<'_>],
    transcript: &Transcript,
    is_announced: bool,
    follows_notes: bool,
) -> bool {
    let lines = || transcript.lines.iter().filter(|line| line.speaker != UNKNOWN_SPEAKER);
    let speakers = labels::count(lines().map(|line| line.speaker.as_str()));
    let turns = lines().count();
    let recurring: usize = speakers.values().filter(|count| **count > 1).sum();
    let is_item = |row: &&DialogueRow<'_>| {
        row.whole.starts_with(['•', '●', '*', '{', '}'])
            || row.label.is_some_and(|label| {
                label.starts_with(['"', '*'])
                    || label.contains(':')
                        && label.starts_with(|c: char| c == '[' || c.is_ascii_digit())
            })
            || row.label.is_none()
                && (row.whole.starts_with("- ")
                    || labels::at_colon(row.text)
                        .is_some_and(|(label, _)| non_speech::is_field(label)))
    };
    let items = rows.iter().filter(is_item).count();
    let sentences = lines().filter(|line| labels::ends_sentence(&line.text)).count();
    let is_dense = rows.iter().filter(|row| !row.text.is_empty()).count() * 4 <= turns * 5;
    // Notes report what each person said; in an interview, somebody asks.
    let has_question = lines().any(|line| line.text.contains(['?', '？']));
    let is_brief = !follows_notes
        && turns <= BRIEF_TURNS_MAX
        && (is_dense || has_question && rows.len() <= turns * 4)
        && (turns > 1 && sentences == turns
            || transcript.skipped.is_empty() && is_dense && (turns > 1 || sentences > 0))
        && items == 0
        && speakers.keys().all(|name| labels::is_proper_name(name));
    // People who interrupt each other leave sentences unfinished, but have many turns each.
    let is_spoken = sentences * 2 >= turns || sentences > 0 && turns >= speakers.len() * 10;

    let is_exchange = speakers.values().filter(|count| has_question || **count > 1).count() > 1;
    let takes_turns = recurring * 2 >= turns && (is_dense || is_exchange && is_spoken);
    turns > 0
        && items < turns
        && rows.len() <= turns * ROWS_PER_TURN_MAX
        && (!follows_notes || has_question)
        && (takes_turns || is_brief || is_announced && is_dense && sentences > 0)
}
