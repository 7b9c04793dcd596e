//! Reads documents with a name and a time above each turn: Teams, Zoom's saved captions, Otter,
//! Fathom, Fireflies, Rev and Word's Transcribe.

use std::collections::HashMap;

use super::parts::{self, Part};
use super::times::{self, Time};
use super::{Row, SkipReason, Transcript, labels, non_speech};

/// How far into a row the time of a header may start.
const HEADER_CHARS_MAX: usize = 120;

/// The most words of a notice, with a long display name.
const NOTICE_WORDS_MAX: usize = 14;

/// Where the name is, relative to the time.
#[derive(Clone, Copy, PartialEq)]
enum NamePosition {
    Before,
    After,
    Above,
    Below,
}

/// The start of a turn.
#[derive(Clone, Copy)]
struct Header<'a> {
    name: &'a str,
    time: Time,
    /// Speech on the same row.
    text: &'a str,
    /// Whether a wide gap, brackets or `@` show that this is no sentence with a time in it.
    is_marked: bool,
}

/// One line per turn, or `None` if the document has another layout.
pub(super) fn read(rows: &[Row<'_>]) -> Option<Transcript> {
    use NamePosition::{Above, After, Before, Below};
    let layouts =
        [Below, Above, After, Before].into_iter().map(|position| Layout::of(rows, position));
    let layout = layouts
        .filter(Layout::fits)
        .max_by_key(|layout| layout.headers.iter().flatten().count())?;
    let mut transcript = parts::assemble(&layout.parts());
    let (row, first) =
        rows.iter().zip(&layout.headers).find_map(|(row, header)| Some((row, (*header)?)))?;
    // Zoom's `[Ada] 00:10:00` is always a time of day, and Teams' `Ada   1:10:00` is never one.
    let clock_ms_min = match layout.position {
        Before if row.text.starts_with('[') && first.time.has_hours => 0,
        Before if first.is_marked => 5 * times::HOUR_MS,
        _ => times::HOUR_MS,
    };
    times::count_from_start(&mut transcript.lines, clock_ms_min);
    times::continue_after_restarts(&mut transcript.lines);
    Some(transcript).filter(|transcript| !parts::is_mostly_preamble(transcript))
}

/// A document's headers, assuming one position of the name.
struct Layout<'a> {
    rows: &'a [Row<'a>],
    position: NamePosition,
    /// The header that starts in each row.
    headers: Vec<Option<Header<'a>>>,
    names: HashMap<&'a str, usize>,
}

impl<'a> Layout<'a> {
    fn of(rows: &'a [Row<'a>], position: NamePosition) -> Self {
        let names_of = |headers: &[Option<Header<'a>>]| {
            labels::count(headers.iter().flatten().map(|header| header.name))
        };
        let mut headers: Vec<_> = (0..rows.len()).map(|at| position.header(&rows[at..])).collect();
        let names = names_of(&headers);
        let marked = headers.iter().flatten().filter(|header| header.is_marked).count();
        let is_usually_marked = marked * 2 >= names.values().sum();
        let mut next_ms = None;
        for at in (0..rows.len()).rev() {
            let Some(header) = headers[at] else { continue };
            let below = at + position.height();
            let has_speech = !header.text.is_empty()
                || rows.get(below).is_some_and(|row| {
                    headers[below].is_none() && times::alone(row.text).is_none()
                });
            let is_name = if is_usually_marked || !header.text.is_empty() {
                labels::is_proper_name
            } else {
                labels::is_name
            };
            let is_in_sequence = match next_ms {
                Some(next_ms) => header.time.ms <= next_ms,
                None => rows[at].starts_block || !is_usually_marked,
            };
            // A name that occurs once may be a title, or a sentence like `Monday 10:30`.
            let is_header = header.is_marked
                || names[header.name] > 1
                    && labels::is_name(header.name)
                    && (has_speech || names[header.name] > 2)
                || is_name(header.name) && has_speech && is_in_sequence;
            if is_header {
                next_ms = Some(header.time.ms);
            } else {
                headers[at] = None;
            }
        }
        Layout { rows, position, names: names_of(&headers), headers }
    }

    /// Whether the headers explain the document better than labels or times alone.
    fn fits(&self) -> bool {
        let headers = || self.headers.iter().flatten();
        let Some(start) = self.headers.iter().position(Option::is_some) else { return false };
        let others = || {
            self.rows.iter().zip(&self.headers).skip(start).filter(|(_, header)| header.is_none())
        };
        let texts =
            others().map(|(row, _)| times::leading(row.text).map_or(row.text, |(_, text)| text));
        let colons = texts.filter_map(labels::at_colon);
        let colons = colons
            .filter(|(label, _)| labels::is_proper_name(label) && !non_speech::is_field(label))
            .count();
        let count = headers().count();
        let timed = self.rows.iter().filter(|row| times::leading(row.text).is_some()).count();
        let recurs = count * 3 >= self.names.len() * 4;
        if headers().filter(|header| header.is_marked).count() * 2 >= count {
            return count * 4 >= colons && (recurs || timed > 0 || others().count() <= count * 20);
        }
        let is_brief = others().count() <= count * 4
            && self.names.keys().all(|name| labels::is_proper_name(name))
            && headers().next().is_some_and(|header| header.time.can_be_first());
        count > colons
            && (count * 2 >= timed || self.position == NamePosition::Before)
            && (recurs || is_brief)
    }

    /// What each row is.
    fn parts(&self) -> Vec<Part<'a>> {
        let is_compact = self.is_compact();
        let first_ms = self.headers.iter().flatten().next().map_or(0, |header| header.time.ms);
        let mut parts = Vec::new();
        let mut current: Option<Header<'a>> = None;
        let mut in_summary = false;
        let mut at = 0;
        while let Some(row) = self.rows.get(at) {
            let awaits_speech = matches!(parts.last(), Some(Part::Turn { text: "", .. }));
            let header = self.headers[at].or_else(|| {
                let header = self.unnamed_header(at, current.map_or("", |header| header.name))?;
                let is_title = current.is_none() && header.time.ms > first_ms;
                (!is_title && (row.starts_block || !awaits_speech)).then_some(header)
            });
            let header = header.or_else(|| {
                self.untimed_header(row, current?.time).filter(|_| !in_summary && !awaits_speech)
            });
            in_summary = header.is_none()
                && !non_speech::is_transcript_heading(row.text)
                && (in_summary || !awaits_speech && non_speech::is_summary_heading(row.text));
            let may_be_notice =
                current.is_some() && (!awaits_speech || is_compact && row.starts_block);
            parts.push(match header {
                Some(header) => {
                    current = Some(header);
                    Part::turn(header.name, header.time.ms, header.text)
                }
                None if in_summary => Part::Skip(row.text, SkipReason::Summary),
                None if may_be_notice && self.is_notice(at, is_compact) => {
                    Part::Skip(row.text, SkipReason::Notice)
                }
                None => Part::Text(row.text),
            });
            at += if self.headers[at].is_some() { self.position.height() } else { 1 };
        }
        parts
    }

    /// A time without a name. Rev starts each further paragraph of a turn with one in brackets.
    fn unnamed_header(&self, at: usize, speaker: &'a str) -> Option<Header<'a>> {
        let row = self.rows[at];
        let (time, text) = times::leading(row.text.trim_start_matches("[]").trim_start())?;
        let is_header = if text.is_empty() {
            row.starts_block || self.headers.get(at + 1).is_some_and(Option::is_none)
        } else {
            time.in_brackets || time.has_hours
        };
        let name = if row.text.starts_with('(') { speaker } else { "" };
        is_header.then_some(Header { name, time, text, is_marked: false })
    }

    /// A speaker's name without a time, where somebody split a turn by hand.
    fn untimed_header(&self, row: &Row<'a>, time: Time) -> Option<Header<'a>> {
        let (name, text) =
            labels::at_colon(row.text).or(row.starts_block.then_some((row.text, "")))?;
        self.names.contains_key(name).then_some(Header { name, time, text, is_marked: false })
    }

    /// Whether each turn is one block, as in Teams, so that other blocks are not speech.
    fn is_compact(&self) -> bool {
        let body = self.rows.iter().zip(&self.headers).skip_while(|(_, header)| header.is_none());
        let paragraphs = body.filter(|(row, header)| {
            header.is_none()
                && row.starts_block
                && labels::ends_sentence(row.text)
                && !non_speech::mentions_meeting(row.text)
        });
        let pairs = self.headers.iter().zip(self.rows.iter().skip(self.position.height()));
        let attached = pairs.filter(|(header, below)| header.is_some() && !below.starts_block);
        paragraphs.count() * 10 < attached.count()
    }

    fn is_notice(&self, at: usize, is_compact: bool) -> bool {
        let Row { text, starts_block, .. } = self.rows[at];
        let next = self.rows.get(at + 1);
        let is_own_block = is_compact && starts_block && next.is_none_or(|row| row.starts_block);
        let is_short = text.split_whitespace().nth(NOTICE_WORDS_MAX).is_none();
        let is_phrase = !labels::ends_sentence(text) && !text.ends_with(',');
        let ends_turn = next.is_none_or(|row| row.starts_block || self.headers[at + 1].is_some());
        // A notice starts with a name, which may be that of somebody who never speaks.
        let has_name = text
            .split(' ')
            .take(2)
            .all(|word| !word.starts_with(char::is_lowercase) && word != "I")
            && text.contains(' ');
        let has_topic = || non_speech::mentions_meeting(text);
        non_speech::is_notice(text)
            || is_short
                && is_own_block
                && is_phrase
                && (has_name || has_topic() || self.starts_with_speaker(text))
            || is_short && is_own_block && has_name && has_topic()
            || is_short
                && (is_own_block || is_phrase && ends_turn)
                && has_topic()
                && self.starts_with_speaker(text)
    }

    fn starts_with_speaker(&self, row: &str) -> bool {
        row.char_indices()
            .take(HEADER_CHARS_MAX)
            .any(|(at, next)| !next.is_lowercase() && self.names.contains_key(&row[..at]))
    }
}

impl NamePosition {
    /// The number of rows of a header.
    fn height(self) -> usize {
        if matches!(self, NamePosition::Above | NamePosition::Below) { 2 } else { 1 }
    }

    /// What may be a header at the start of these rows.
    fn header<'a>(self, rows: &[Row<'a>]) -> Option<Header<'a>> {
        let row = rows.first()?.text;
        let next = || rows.get(1).map(|next| next.text);
        let (time, name) = match self {
            NamePosition::Before => return name_then_time(row),
            NamePosition::After => times::leading(row).filter(|_| {
                next()
                    .and_then(times::leading)
                    .is_none_or(|(time, _)| !time.has_hours && !time.in_brackets)
            })?,
            NamePosition::Above => (times::alone(next()?)?, row),
            NamePosition::Below => (times::alone(row)?, next()?),
        };
        Some(Header { name: display_name(name)?, time, text: "", is_marked: row.starts_with('@') })
    }
}

/// Parses `Ada   1:02`, `[Ada] 14:01:02`, `Ada - 01:02` or `Ada (01:02): Hello`.
fn name_then_time(row: &str) -> Option<Header<'_>> {
    let mut gaps = row.char_indices().take(HEADER_CHARS_MAX).filter(|(_, c)| " \t([".contains(*c));
    gaps.find_map(|(at, _)| {
        let (before, after) =
            Some(row.split_at(at)).filter(|(before, _)| !before.ends_with([' ', '\t']))?;
        let (time, text) = times::leading(after.trim_start())?;
        let is_wide = after.starts_with("  ") || after.trim_start_matches(' ').starts_with('\t');
        let is_marked =
            text.is_empty() && (is_wide || before.starts_with('[') && before.ends_with(']'));
        // A date is followed by a time too.
        let is_year = |word: &str| word.len() == 4 && word.starts_with("20");
        let is_date = before.ends_with(',')
            || !before.starts_with('+') && before.split(|c: char| !c.is_ascii_digit()).any(is_year);
        let name = display_name(before)
            .filter(|name| is_marked || !is_date && !non_speech::is_field(name))?;
        (text.is_empty() || !before.trim_end().ends_with(':') && (is_wide || time.in_brackets))
            .then_some(Header { name, time, text, is_marked })
    })
}

/// A name without the brackets around it and the separator after it.
fn display_name(text: &str) -> Option<&str> {
    let text = text.trim_end_matches([' ', '\t', ':', '-', '–', '—', '|', '•', '·']);
    let enclosed = |open, close| text.strip_prefix(open)?.strip_suffix(close);
    let name: &str = enclosed('[', ']').or_else(|| enclosed('(', ')')).unwrap_or(text).trim();
    let has_label = labels::at_colon(labels::without_remark(name)).is_some();
    (labels::is_short(name)
        && !has_label
        && times::leading(name).is_none()
        && !non_speech::is_transcript_heading(name))
    .then_some(name)
}
