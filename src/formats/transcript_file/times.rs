//! Parses the times in a transcript, and converts times of day to elapsed time.

use super::TranscriptLine;

pub(super) const MINUTE_MS: u64 = 60_000;
pub(super) const HOUR_MS: u64 = 60 * MINUTE_MS;

/// A transcript's first turn starts before this. `09:30` at the top of a file is an agenda.
const FIRST_TURN_MS_MAX: u64 = 6 * MINUTE_MS;

/// A time in a document.
#[derive(Clone, Copy)]
pub(super) struct Time {
    pub(super) ms: u64,
    pub(super) has_hours: bool,
    pub(super) in_brackets: bool,
}

impl Time {
    /// Whether a transcript may start at this time.
    pub(super) fn can_be_first(self) -> bool {
        self.has_hours || self.ms < FIRST_TURN_MS_MAX
    }
}

/// Parses `[hours:]minutes:seconds[.fraction]` into milliseconds. SRT has a decimal comma, and
/// Teams does not pad with zeros: `0:0:2.90` is 2.09 seconds.
pub(super) fn timestamp(text: &str) -> Option<u64> {
    let number = |digits: &str| {
        let is_number = digits.len() <= 4 && digits.bytes().all(|byte| byte.is_ascii_digit());
        digits.parse::<u64>().ok().filter(|_| is_number)
    };
    let (whole, fraction) = text.split_once(['.', ',']).unwrap_or((text, "0"));
    if !fraction.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let is_unpadded = whole.find(':') == Some(1) && whole.matches(':').count() == 2;
    let ms = if is_unpadded && fraction.len() < 3 {
        number(fraction)?
    } else {
        number(&format!("{fraction:0<3.3}"))?
    };
    let seconds = match whole.split(':').map(number).collect::<Option<Vec<u64>>>()?[..] {
        [minutes, seconds] if seconds <= 60 => minutes * 60 + seconds,
        [hours, minutes, seconds] if minutes < 60 && seconds <= 60 => {
            (hours * 60 + minutes) * 60 + seconds
        }
        _ => return None,
    };
    Some(seconds * 1_000 + ms)
}

/// Splits off a leading time such as `0:04`, `@0:04`, `[0:04 - 0:09]` or `2:00:04 PM`, and the
/// separator after it.
pub(super) fn leading(row: &str) -> Option<(Time, &str)> {
    let inner = row.strip_prefix(['(', '[']);
    let (time, mut rest) = bare(inner.unwrap_or(row).trim_start_matches(['@', ' ']))?;
    let end = rest.trim_start().strip_prefix(['-', '–']).and_then(|end| bare(end.trim_start()));
    if let Some((_, after)) =
        end.filter(|(_, after)| inner.is_some() || time.has_hours || after.is_empty())
    {
        rest = after;
    }
    if inner.is_some() {
        rest = rest.trim_start().strip_prefix([')', ']'])?;
    } else if !rest.is_empty() && !rest.starts_with([' ', '\t', ':']) {
        return None;
    }
    let rest = rest.trim_start();
    let after_separator = rest.strip_prefix(['-', '–', '—', '|', ':']);
    let rest = after_separator
        .filter(|after| after.is_empty() || after.starts_with([' ', '\t']))
        .unwrap_or(rest);
    Some((Time { in_brackets: inner.is_some(), ..time }, rest.trim_start()))
}

/// The time that is all of a row.
pub(super) fn alone(row: &str) -> Option<Time> {
    leading(row).filter(|(_, rest)| rest.is_empty()).map(|(time, _)| time)
}

fn bare(text: &str) -> Option<(Time, &str)> {
    let end = text.find(|c| !matches!(c, '0'..='9' | ':' | '.' | ',')).unwrap_or(text.len());
    let digits = text[..end].trim_end_matches([':', '.', ',']);
    let has_hours = digits.matches(':').count() == 2;
    // `1:1` is a kind of meeting.
    let ms =
        timestamp(digits).filter(|_| has_hours || digits.rfind(':') != Some(digits.len() - 2))?;
    let rest = &text[digits.len()..];
    let after_half = ["AM", "PM"].iter().find_map(|half| rest.trim_start().strip_prefix(half));
    // `[9:05 AM]` has no seconds. Without the brackets, it is more likely a title or speech.
    if let Some(rest) = after_half.filter(|after| !has_hours && after.starts_with(']')) {
        return Some((Time { ms: ms * 60, has_hours: true, in_brackets: false }, rest));
    }
    let rest = after_half
        .filter(|after| has_hours && !after.starts_with(char::is_alphanumeric))
        .unwrap_or(rest);
    Some((Time { ms, has_hours, in_brackets: false }, rest))
}

/// Counts from the first line if that starts at `clock_ms_min` or later, and so has the time of
/// day. The clock may have 12 or 24 hours, and may pass midnight.
pub(super) fn count_from_start(lines: &mut [TranscriptLine], clock_ms_min: u64) {
    const DIAL_MS: u64 = 12 * HOUR_MS;
    let first = lines.first().map(|line| line.from_ms);
    let Some(first) = first.filter(|first| *first >= clock_ms_min) else { return };
    for line in lines {
        let elapsed = (line.from_ms + DIAL_MS - first % DIAL_MS) % DIAL_MS;
        // Overlapping speech may start just before the first line.
        move_to(line, if elapsed > DIAL_MS - HOUR_MS { 0 } else { elapsed });
    }
}

/// Keeps the order of a document whose times start again, as they do in two joined recordings.
pub(super) fn continue_after_restarts(lines: &mut [TranscriptLine]) {
    let mut offset = 0;
    let mut previous = 0;
    for line in lines {
        let ms = line.from_ms + offset;
        if ms + MINUTE_MS < previous || ms < previous / 2 {
            offset = previous - line.from_ms;
        }
        previous = line.from_ms + offset;
        move_to(line, previous);
    }
}

fn move_to(line: &mut TranscriptLine, from_ms: u64) {
    line.to_ms = from_ms + (line.to_ms - line.from_ms);
    line.from_ms = from_ms;
}
