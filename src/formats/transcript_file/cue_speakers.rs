//! Finds the speakers of a caption file's cues.

use std::collections::HashSet;

use super::cues::{CaptionFile, Cue};
use super::labels::{self, SpeakerLabels};
use super::parts::{self, Part};
use super::{SkipReason, Transcript, non_speech, times};

/// Cues that start this late have the time of day. Video editors start at one hour.
const CLOCK_MS_MIN: u64 = 5 * times::HOUR_MS;

/// How a file names its speakers.
enum LabelStyle<'a> {
    /// `<v Ada>Hello` in Teams, or the cue's identifier in Webex.
    Voice,
    /// `Ada: Hello`: Zoom.
    Colon(SpeakerLabels<'a>),
    /// `(Ada)` above the text: Meet.
    Brackets,
    /// One of these names above the text: older Teams documents.
    FirstRow(HashSet<&'a str>),
}

impl<'a> LabelStyle<'a> {
    fn of(file: &'a CaptionFile<'a>, known: &'a [&'a str]) -> Self {
        let cues = &file.cues;
        if cues
            .iter()
            .any(|cue| cue.speaker.is_some() || cue.rows.iter().any(|row| row.voice.is_some()))
        {
            return LabelStyle::Voice;
        }
        let first_rows = || cues.iter().filter_map(first_row);
        let labels = SpeakerLabels::of(first_rows(), known);
        let colons = first_rows().filter_map(|row| labels.split(row)).count();
        let brackets = first_rows().filter_map(labels::in_brackets).count();
        // A few captions such as "(door closes)" are not labels.
        if brackets > colons && brackets * 4 >= cues.len() {
            return LabelStyle::Brackets;
        }
        let above_text = || cues.iter().filter(|cue| cue.rows.len() > 1).filter_map(first_row);
        let mut names = labels::count(above_text());
        names.retain(|name, count| {
            labels::is_proper_name(name)
                || file.is_bare && (labels::is_name(name) || *count > 1 && labels::is_short(name))
        });
        let named: usize = names.values().sum();
        let is_named = named * 2 > above_text().count() && named * 4 >= cues.len();
        if is_named && colons * 2 < cues.len() && (file.is_bare || named >= names.len() * 2) {
            LabelStyle::FirstRow(names.into_keys().collect())
        } else {
            LabelStyle::Colon(labels)
        }
    }

    /// The label of a cue's row and the text after it.
    fn split(&self, cue: &'a Cue<'a>, at: usize) -> Option<(&'a str, &'a str)> {
        let row = cue.rows.get(at)?;
        let text = row.text.trim();
        match self {
            LabelStyle::Voice => {
                Some((row.voice.as_deref().or(cue.speaker.filter(|_| at == 0))?, text))
            }
            LabelStyle::Colon(labels) => {
                let labelled = if at == 0 { labels.split(text) } else { labels.split_inner(text) };
                // Captioners mark a change of speaker like this.
                labelled.or_else(|| Some(("", text.strip_prefix(">>")?)))
            }
            LabelStyle::Brackets if text == "-" || text == "()" => Some(("", "")),
            LabelStyle::Brackets => labels::in_brackets(text)
                .filter(|(_, rest)| !rest.is_empty() || at + 1 < cue.rows.len()),
            LabelStyle::FirstRow(names) => (at == 0 && names.contains(text)).then_some((text, "")),
        }
    }
}

/// Which cues without a label continue the previous speaker.
enum Continuation {
    /// None: meeting programs label every cue whose speaker they know.
    Never,
    /// Those that finish a sentence. The file does not show which convention it follows.
    MidSentence,
    /// All: subtitles label only a change of speaker.
    Always,
}

impl Continuation {
    fn of<'a>(cues: &'a [Cue<'a>], style: &LabelStyle<'a>) -> Self {
        let labels: Vec<Option<&str>> =
            cues.iter().map(|cue| Some(style.split(cue, 0)?.0)).collect();
        let named: Vec<&str> = labels.iter().flatten().copied().collect();
        let repeats = labels.windows(2).filter(|pair| pair[0].is_some() && pair[0] == pair[1]);
        let has_changes = named.windows(2).any(|pair| pair[0] != pair[1]);
        // Sentences that run from a labelled cue into an unlabelled one show the convention.
        let run_on = (1..cues.len()).filter(|&at| {
            labels[at - 1].is_some() && labels[at].is_none() && runs_on(&cues[at - 1], &cues[at])
        });
        if matches!(style, LabelStyle::FirstRow(_)) || repeats.count() * 5 > named.len() {
            Continuation::Never
        } else if named.len() * 2 < cues.len() && has_changes && run_on.count() * 4 >= named.len() {
            Continuation::Always
        } else if matches!(style, LabelStyle::Voice) {
            Continuation::Never
        } else {
            Continuation::MidSentence
        }
    }

    fn joins(&self, previous: &Cue<'_>, cue: &Cue<'_>) -> bool {
        match self {
            Continuation::Never => false,
            Continuation::MidSentence => runs_on(previous, cue),
            Continuation::Always => true,
        }
    }
}

/// One line per cue and speaker.
pub(super) fn read(file: &CaptionFile<'_>, known: &[&str]) -> Transcript {
    let style = LabelStyle::of(file, known);
    let continuation = Continuation::of(&file.cues, &style);
    let is_rolling = matches!(style, LabelStyle::Colon(_)) && is_rolling(&file.cues);
    let mut parts = file.preamble.clone();
    let mut speaker = "";
    let mut previous = None;
    for cue in &file.cues {
        let repeats = is_rolling && previous.is_some_and(|previous| repeats(previous, cue));
        if !repeats && !previous.is_some_and(|previous| continuation.joins(previous, cue)) {
            speaker = "";
        }
        let turn =
            |speaker, text| Part::Turn { speaker, from_ms: cue.from_ms, to_ms: cue.to_ms, text };
        parts.push(turn(speaker, ""));
        for (at, row) in cue.rows.iter().enumerate() {
            // In a Teams document, a notice follows the name and the speech.
            let may_be_notice = file.is_bare && at > 1 || speaker.is_empty() && cue.rows.len() == 1;
            parts.push(match style.split(cue, at) {
                _ if at == 0 && repeats => Part::Skip(&row.text, SkipReason::Repeated),
                Some((label, text)) if label == speaker => Part::Text(text),
                Some((label, text)) => {
                    speaker = label;
                    turn(label, text)
                }
                None if may_be_notice && non_speech::is_notice(&row.text) => {
                    Part::Skip(&row.text, SkipReason::Notice)
                }
                None => Part::Text(&row.text),
            });
        }
        parts.extend(&cue.skipped);
        previous = Some(cue);
    }
    let mut transcript = parts::assemble(&parts);
    times::count_from_start(&mut transcript.lines, CLOCK_MS_MIN);
    transcript
}

/// Whether a cue continues the previous one's sentence, within a second.
fn runs_on(previous: &Cue<'_>, cue: &Cue<'_>) -> bool {
    last_row(previous).is_some_and(|row| !labels::ends_sentence(row))
        && first_row(cue).is_some_and(|row| row.starts_with(char::is_lowercase))
        && cue.from_ms <= previous.to_ms + 1_000
}

/// Whether cues show the previous row again above the new one, as YouTube's do.
fn is_rolling(cues: &[Cue<'_>]) -> bool {
    let repeating = || cues.windows(2).filter(|pair| repeats(&pair[0], &pair[1]));
    repeating().count() * 2 >= cues.len() && repeating().any(|pair| pair[1].rows.len() > 1)
}

fn repeats(previous: &Cue<'_>, cue: &Cue<'_>) -> bool {
    first_row(cue).is_some() && first_row(cue) == last_row(previous)
}

fn first_row<'a>(cue: &'a Cue<'_>) -> Option<&'a str> {
    cue.rows.first().map(|row| row.text.trim())
}

fn last_row<'a>(cue: &'a Cue<'_>) -> Option<&'a str> {
    cue.rows.last().map(|row| row.text.trim())
}
