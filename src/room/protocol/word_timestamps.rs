//! Validates the word timestamps and the duration that come with an answer.

use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::TimedWord;
use greenroom_domain::refusal::FieldError;
use greenroom_domain::{limit, text_validation};

/// Validates the number and range of word timings.
pub fn check_words(words: Option<Vec<TimedWord>>) -> Result<Option<Vec<TimedWord>>, FieldError> {
    let Some(list) = &words else { return Ok(None) };
    if list.len() > limit::WORDS_MAX {
        let detail = format!("at most {} words", limit::WORDS_MAX);
        return Err(text_validation::wrong("words", detail).with_key(ErrorKey::SpokenAnswerTooLong));
    }
    for (n, TimedWord(_, start, end)) in list.iter().enumerate() {
        if *start < Milli::ZERO || end < start || *end == Milli::MOST {
            let detail = "each word needs a start of at least 0 and an end not before it";
            return Err(text_validation::wrong(&format!("words[{n}]"), detail));
        }
    }
    Ok(words)
}

/// Validates an answer's duration: up to a day.
pub fn check_duration(duration_s: Option<Milli>) -> Result<Option<Milli>, FieldError> {
    match duration_s {
        Some(d) if d < Milli::ZERO || d > Milli::whole(86_400) => {
            Err(text_validation::wrong("duration_s", "must be between 0 and 86400 seconds"))
        }
        duration_s => Ok(duration_s),
    }
}
