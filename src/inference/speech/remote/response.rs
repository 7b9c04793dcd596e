//! Parses a transcription server's response into whole words with timestamps and a language.
//! Non-speech annotations are dropped.

use std::collections::HashMap;

use greenroom_domain::error_excerpt;
use serde::Deserialize;

use crate::speech::{
    LANGUAGE_SECONDS_MIN, Passage, TranscribedWord, Transcription, TranscriptionOptions,
};

/// The fields of the response that are used.
#[derive(Deserialize)]
struct TranscriptionBody {
    text: String,
    language: Option<String>,
    words: Option<Vec<TimedPiece>>,
    segments: Option<Vec<Segment>>,
    /// whisper.cpp reports the likeliest languages, whichever one was requested.
    language_probabilities: Option<HashMap<String, f32>>,
}

/// Some servers list the words per segment.
#[derive(Deserialize)]
struct Segment {
    words: Option<Vec<TimedPiece>>,
}

/// A word, or a part of one, in seconds since the passage began.
#[derive(Clone, Debug, PartialEq, Deserialize)]
struct TimedPiece {
    word: String,
    start: f64,
    end: f64,
}

/// Another language is reported from this probability. Strongly accented English gets up to 0.97
/// for the speaker's first language; German, French and Spanish mostly get more than 0.98.
const FOREIGN_MIN: f32 = 0.98;

/// With more pieces per word on average, the language is written without spaces, and each piece is
/// treated as a word.
const PIECES_PER_WORD: usize = 4;

/// English language names with their codes, because many servers return `english` for `en`.
const LANGUAGES: &str = "afrikaans af arabic ar armenian hy azerbaijani az belarusian be bosnian \
    bs bulgarian bg catalan ca chinese zh croatian hr czech cs danish da dutch nl english en \
    estonian et finnish fi french fr galician gl german de greek el hebrew he hindi hi hungarian \
    hu icelandic is indonesian id italian it japanese ja kannada kn kazakh kk korean ko latvian \
    lv lithuanian lt macedonian mk malay ms maori mi marathi mr nepali ne norwegian no persian fa \
    polish pl portuguese pt romanian ro russian ru serbian sr slovak sk slovenian sl spanish es \
    swahili sw swedish sv tagalog tl tamil ta thai th turkish tr ukrainian uk urdu ur vietnamese \
    vi welsh cy";

/// Parses a response body into the passage's transcription.
pub(super) fn parse_transcription(
    answer: &[u8],
    passage: &Passage,
    options: TranscriptionOptions,
) -> Result<Transcription, String> {
    let parsed: TranscriptionBody =
        serde_json::from_slice(answer).map_err(|_| unreadable(answer))?;
    let chances = parsed.language_probabilities.unwrap_or_default();
    let voiced_s: f64 = passage.voiced.iter().map(|(from, to)| to - from).sum();
    // Models report Latin for slow, accented speech.
    let certain = chances.iter().find(|(code, chance)| **chance >= FOREIGN_MIN && *code != "la");
    if let Some((language, _)) = certain
        && voiced_s >= LANGUAGE_SECONDS_MIN
        && options.language.as_ref().is_some_and(|expected| expected != language)
    {
        let language = Some(language.clone());
        return Ok(Transcription { language, unclear: true, ..Transcription::default() });
    }
    let text = one_line(&parsed.text);
    if is_annotation(&text) {
        return Ok(Transcription::default());
    }
    let of_segments = || {
        let segments = parsed.segments.into_iter().flatten();
        segments.flat_map(|segment| segment.words.into_iter().flatten()).collect()
    };
    let pieces: Vec<TimedPiece> = if options.quick {
        Vec::new()
    } else {
        parsed.words.filter(|words| !words.is_empty()).unwrap_or_else(of_segments)
    };
    let words = as_written(&text, pieces).into_iter().map(|piece| {
        let (from, to) = spoken(piece.start, piece.end, &passage.voiced);
        TranscribedWord {
            text: piece.word,
            from_s: passage.from_s + from,
            to_s: passage.from_s + to,
        }
    });
    Ok(Transcription {
        words: words.collect(),
        language: parsed.language.and_then(|name| code(&name)).or(options.language),
        unclear: text.is_empty(),
        text,
    })
}

/// The error for a body that is not a transcription. whisper.cpp sends its errors with status 200.
/// Any other body may hold the speaker's words, so it is not repeated.
fn unreadable(answer: &[u8]) -> String {
    let body: serde_json::Value = serde_json::from_slice(answer).unwrap_or_default();
    match body.get("error") {
        Some(_) => format!("it responded with an error: {}", error_excerpt::of_body(answer, &[])),
        None => "its response is not a transcription".to_owned(),
    }
}

/// Joins lines. whisper.cpp ends a line after each segment, even within a word, and its words
/// include their leading spaces.
fn one_line(text: &str) -> String {
    let text = text.replace('\n', if text.starts_with(' ') { "" } else { " " });
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Whether the text is only an annotation such as `[MUSIC]` or `(coughs)`.
fn is_annotation(text: &str) -> bool {
    let mut depth = 0;
    let is_spoken = |c: char| {
        match c {
            '[' | '(' => depth += 1,
            ']' | ')' => depth -= 1,
            _ => return depth == 0 && c.is_alphanumeric(),
        }
        false
    };
    !text.is_empty() && !text.chars().any(is_spoken)
}

/// Maps the timed pieces to the words of the text by their letters. Some servers omit punctuation,
/// and some return parts of words.
fn as_written(text: &str, pieces: Vec<TimedPiece>) -> Vec<TimedPiece> {
    let letters = |text: &str| -> String {
        text.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).collect()
    };
    let mut letters_so_far = String::new();
    let mut ends = Vec::with_capacity(pieces.len());
    for piece in &pieces {
        letters_so_far.push_str(&letters(&piece.word));
        ends.push(letters_so_far.len());
    }
    let words: Vec<&str> = text.split_whitespace().collect();
    // The letters differ if the server rewrote a number.
    if letters_so_far != letters(text) || words.len() * PIECES_PER_WORD < pieces.len() {
        let trimmed =
            pieces.into_iter().map(|p| TimedPiece { word: p.word.trim().to_owned(), ..p });
        return trimmed.filter(|piece| !piece.word.is_empty()).collect();
    }
    let mut at = 0;
    let mut found = Vec::with_capacity(words.len());
    for word in words {
        let from = at;
        at += letters(word).len();
        // A standalone dash is not a word.
        if from < at {
            let piece = |letter: usize| &pieces[ends.partition_point(|end| *end <= letter)];
            let (start, end) = (piece(from).start, piece(at - 1).end);
            found.push(TimedPiece { word: word.to_owned(), start, end });
        }
    }
    found
}

/// Clips a word's timestamps to the span of speech that it overlaps most.
fn spoken(start: f64, end: f64, voiced: &[(f64, f64)]) -> (f64, f64) {
    let (start, end) = (start.max(0.0), end.max(start).max(0.0));
    let within = |(from, to): (f64, f64)| (start.max(from), end.min(to));
    let length = |(from, to): (f64, f64)| to - from;
    let parts = voiced.iter().map(|part| within(*part));
    let longest = parts.max_by(|a, b| length(*a).total_cmp(&length(*b)));
    longest.filter(|part| length(*part) > 0.0).unwrap_or((start, end))
}

/// The ISO 639 code for a language name or code.
fn code(name: &str) -> Option<String> {
    let name = name.trim().to_lowercase();
    if matches!(name.len(), 2 | 3) {
        return Some(name);
    }
    let mut known = LANGUAGES.split(' ');
    known.find(|known| *known == name)?;
    known.next().map(str::to_owned)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn passage() -> Passage {
        let voiced = vec![(0.2, 1.0), (2.0, 3.0)];
        Passage { samples: vec![0.0; 48_000], from_s: 10.0, voiced }
    }

    fn words(transcription: &Transcription) -> Vec<(&str, f64, f64)> {
        let tenths = |seconds: f64| (seconds * 10.0).round() / 10.0;
        let words = transcription.words.iter();
        words.map(|word| (word.text.as_str(), tenths(word.from_s), tenths(word.to_s))).collect()
    }

    #[test]
    fn words_follow_the_text_regardless_of_server_tokenisation() {
        let wanted = [("Hello,", 10.2, 10.6), ("it's", 10.7, 11.0), ("me.", 12.1, 12.4)];
        for answer in [
            r#"{"text": " Hello, it's me.", "language": "english", "duration": 3.0, "words": [
                {"word": "Hello", "start": 0.0, "end": 0.6}, {"word": "it's", "start": 0.7,
                "end": 1.9}, {"word": "me", "start": 2.1, "end": 2.4}]}"#,
            r#"{"text": " Hello, it's\n me.\n", "language": "en", "words": null, "segments": [
                {"id": 0, "words": [{"word": " Hel", "start": 0.1, "end": 0.4}, {"word": "lo",
                "start": 0.4, "end": 0.6}, {"word": ",", "start": 0.6, "end": 0.6}]}, {"words": [
                {"word": " it", "start": 0.7, "end": 0.8}, {"word": "'s", "start": 0.8, "end": 1.1},
                {"word": " me", "start": 2.1, "end": 2.4}, {"word": ".", "start": 2.4,
                "end": 3}]}]}"#,
        ] {
            let transcription =
                parse_transcription(answer.as_bytes(), &passage(), TranscriptionOptions::default())
                    .unwrap();
            assert_eq!(transcription.text, "Hello, it's me.");
            assert_eq!(words(&transcription), wanted);
            assert_eq!(transcription.language.as_deref(), Some("en"));
        }
    }

    #[test]
    fn fields_missing_from_the_response_are_not_invented() {
        let options = TranscriptionOptions {
            language: Some("de".to_owned()),
            ..TranscriptionOptions::default()
        };
        let transcribe =
            |text: &str| parse_transcription(text.as_bytes(), &passage(), options.clone());
        let plain = transcribe(r#"{"text": "Guten Tag"}"#).unwrap();
        assert_eq!((plain.text.as_str(), plain.words.len()), ("Guten Tag", 0));
        assert_eq!((plain.language.as_deref(), plain.unclear), (Some("de"), false));
        let number = r#"{"text": "20 Tage", "words": [{"word": "zwanzig", "start": 0.3, "end": 0.6},
            {"word": " Tage ", "start": 0.6, "end": 0.9}]}"#;
        let number = transcribe(number).unwrap();
        assert_eq!(words(&number), [("zwanzig", 10.3, 10.6), ("Tage", 10.6, 10.9)]);
        assert!(transcribe(r#"{"text": "\n"}"#).unwrap().unclear);
        for wrong in ["", "<html>", "{}", r#"{"error": {"message": "no"}}"#] {
            assert!(transcribe(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn line_breaks_and_annotations_are_stripped() {
        for (raw, text, unclear) in [
            (" if you answer vag\\nuely.\\n", "if you answer vaguely.", false),
            ("One line.\\nAnd another.", "One line. And another.", false),
            (" [MUSIC]\\n (coughs)\\n", "", false),
            (" I led (and built) it.\\n", "I led (and built) it.", false),
            ("\\n", "", true),
        ] {
            let answer = format!("{{\"text\": \"{raw}\"}}");
            let transcription =
                parse_transcription(answer.as_bytes(), &passage(), TranscriptionOptions::default())
                    .unwrap();
            assert_eq!(
                (transcription.text.as_str(), transcription.unclear),
                (text, unclear),
                "{raw}"
            );
        }
    }

    #[test]
    fn speech_in_an_unexpected_language_is_not_transcribed() {
        let options = TranscriptionOptions {
            language: Some("en".to_owned()),
            ..TranscriptionOptions::default()
        };
        let transcribe = |seconds: f64, code: &str, chance: f32| {
            let answer = serde_json::json!({"text": "Good day.", "language": "english",
                "language_probabilities": {"en": 1.0 - chance, code: chance}})
            .to_string();
            let passage = Passage { voiced: vec![(0.0, seconds)], ..passage() };
            let transcription =
                parse_transcription(answer.as_bytes(), &passage, options.clone()).unwrap();
            (transcription.text, transcription.language.unwrap(), transcription.unclear)
        };
        assert_eq!(transcribe(2.5, "de", 0.99), (String::new(), "de".to_owned(), true));
        for (seconds, code, chance) in [(0.5, "de", 0.99), (2.5, "zh", 0.96), (2.5, "la", 0.99)] {
            let kept = ("Good day.".to_owned(), "en".to_owned(), false);
            assert_eq!(transcribe(seconds, code, chance), kept, "{code}");
        }
    }
}
