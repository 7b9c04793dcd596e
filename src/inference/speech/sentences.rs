//! Splits the transcription of a passage into sentences, each of which may have another speaker.

use super::{GAP_TEXT, Passage, TranscribedWord, Transcription};

/// A pause this long ends a sentence even without punctuation.
const PAUSE_SECONDS: f64 = 0.5;

/// A piece of a transcript. Times are seconds since the recording began.
#[derive(Clone, Debug, PartialEq)]
pub struct Sentence {
    /// The text; never empty.
    pub text: String,
    /// Start time.
    pub from_s: f64,
    /// End time.
    pub to_s: f64,
}

/// The sentences, which together have all of the text. Without word timestamps there is only one.
pub fn split(passage: &Passage, transcription: &Transcription) -> Vec<Sentence> {
    split_at(passage, transcription, &[])
}

/// Like [`split`], and also starts a sentence at the words with these indices.
pub fn split_at(
    passage: &Passage,
    transcription: &Transcription,
    starts: &[usize],
) -> Vec<Sentence> {
    let (mut from_s, end_s) = passage.speech_span();
    let text = if transcription.is_gap(passage) { GAP_TEXT } else { transcription.text.trim() };
    let (mut sentences, mut start, mut searched) = (Vec::new(), 0, 0);
    let mut previous: Option<&TranscribedWord> = None;
    for (n, word) in transcription.words.iter().enumerate() {
        // A remote transcriber's words may lack the punctuation of its text.
        let bare = word.text.trim_matches(|c: char| !c.is_alphanumeric());
        let Some(at) = text[searched..].find(bare).filter(|_| !bare.is_empty()) else { continue };
        // An opening quotation mark belongs to the word.
        let cut = searched + text[searched..searched + at].rfind(' ').map_or(at, |space| space + 1);
        let before = text[start..cut].trim();
        let ends = starts.contains(&n) || before.ends_with(['.', '?', '!', '。', '？', '！']);
        if let Some(last) = previous.filter(|last| ends || word.from_s - last.to_s >= PAUSE_SECONDS)
        {
            sentences.push(Sentence { text: before.to_owned(), from_s, to_s: last.to_s });
            (start, from_s) = (cut, word.from_s);
        }
        (searched, previous) = (searched + at + bare.len(), Some(word));
    }
    if start < text.len() {
        sentences.push(Sentence { text: text[start..].to_owned(), from_s, to_s: end_s });
    }
    sentences
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(text: &str, words: &[(&str, f64)]) -> Vec<String> {
        let word = |(text, from_s): &(&str, f64)| TranscribedWord {
            text: (*text).to_owned(),
            from_s: *from_s,
            to_s: from_s + 0.3,
        };
        let words = words.iter().map(word).collect();
        let transcription =
            Transcription { text: text.to_owned(), words, ..Transcription::default() };
        let passage = Passage { voiced: vec![(0.0, 5.0)], ..Passage::default() };
        split(&passage, &transcription).into_iter().map(|sentence| sentence.text).collect()
    }

    #[test]
    fn text_is_split_at_punctuation_and_pauses_and_none_is_lost() {
        let words = [("Why", 0.0), ("Well", 0.4), ("lost", 0.8), ("I", 2.0), ("like", 2.3)];
        assert_eq!(texts("Why? \"Well, I like it.", &words), ["Why?", "\"Well,", "I like it."]);
        assert_eq!(
            texts("はい。そう", &[("は", 0.0), ("い。", 0.3), ("そう", 0.6)]),
            ["はい。", "そう"]
        );
        assert_eq!(texts("No word times. At all.", &[]), ["No word times. At all."]);
        assert_eq!(texts("", &[]), [GAP_TEXT]);
    }
}
