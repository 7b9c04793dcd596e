//! Refuses a second export of a meeting that is already imported, whatever its format.
//!
//! Two exports divide and label their lines differently, so only the sequence of words is compared.

use std::collections::HashSet;

use greenroom_domain::command::TranscriptImport;
use greenroom_domain::refusal::Refusal;
use greenroom_http::error::ApiError;
use greenroom_services::app::SharedApp;
use greenroom_store::query::{self, Connection};

/// The words of a phrase. Longer phrases would be broken by the errors of a transcription.
const PHRASE_WORDS: usize = 3;

/// Fewer shared phrases can be a greeting, or a question that was asked again after a lost call.
const SHARED_PHRASES_MIN: usize = 30;

/// The words that are compared on each side: about ten hours of speech.
const WORDS_MAX: usize = 100_000;

/// Refuses an import that repeats the interview's imported lines. A further part is accepted.
pub(crate) async fn check(app: &SharedApp, import: &TranscriptImport) -> Result<(), ApiError> {
    let interview = import.interview;
    let new = words(import.lines.iter().map(|line| line.text.as_str()));
    let read = move |db: &Connection| {
        let lines = query::interviews::transcript_import::texts(db, interview)?;
        Ok(is_same_meeting(&words(lines.iter().map(String::as_str)), &new))
    };

    if app.replica.read(read).await? {
        let detail = "this meeting was already imported into this interview; to replace it, remove \
                      that import first";
        return Err(Refusal::conflict(detail).into());
    }
    Ok(())
}

fn words<'a>(lines: impl Iterator<Item = &'a str>) -> Vec<String> {
    let parts = lines.flat_map(|line| line.split(|c: char| !c.is_alphanumeric()));
    parts.filter(|word| !word.is_empty()).take(WORDS_MAX).map(str::to_lowercase).collect()
}

/// Whether the longer text has at least half of the shorter one's phrases.
fn is_same_meeting(old: &[String], new: &[String]) -> bool {
    let old: HashSet<&[String]> = old.windows(PHRASE_WORDS).collect();
    let new: HashSet<&[String]> = new.windows(PHRASE_WORDS).collect();
    let shared = old.intersection(&new).count();
    shared >= SHARED_PHRASES_MIN && 2 * shared >= old.len().min(new.len())
}

#[cfg(test)]
mod tests {
    use std::ops::Range;

    use super::{is_same_meeting, words};

    fn talk(range: Range<usize>) -> Vec<String> {
        range.map(|n| format!("word{n}")).collect()
    }

    #[test]
    fn lines_case_and_punctuation_do_not_count() {
        let captions = words(["I led", "the night-shift."].into_iter());
        assert_eq!(captions, words(["i led the Night shift"].into_iter()));
    }

    #[test]
    fn an_excerpt_or_a_transcription_with_errors_is_the_same_meeting() {
        let whole = talk(0..1_000);
        assert!(is_same_meeting(&whole, &talk(200..300)));
        assert!(is_same_meeting(&talk(200..300), &whole));

        let mut misheard = whole.clone();
        misheard.iter_mut().step_by(8).for_each(String::clear);
        assert!(is_same_meeting(&whole, &misheard));
    }

    #[test]
    fn a_further_part_may_repeat_the_end_of_the_first() {
        assert!(!is_same_meeting(&talk(0..1_000), &talk(900..1_500)));
        assert!(!is_same_meeting(&talk(0..1_000), &talk(980..1_005)));
        assert!(!is_same_meeting(&[], &talk(0..100)));
    }
}
