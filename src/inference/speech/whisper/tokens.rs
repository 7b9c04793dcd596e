//! Whisper's vocabulary: text tokens, followed by special tokens.

use std::sync::OnceLock;

use super::error::ModelFileError;

/// ISO 639-1 codes in token order; Hawaiian has no such code. Only the newest models have the last
/// language.
pub const LANGUAGES: [&str; 100] = [
    "en", "zh", "de", "es", "ru", "ko", "fr", "ja", "pt", "tr", "pl", "ca", "nl", "ar", "sv", "it",
    "id", "hi", "fi", "vi", "he", "uk", "el", "ms", "cs", "ro", "da", "hu", "ta", "no", "th", "ur",
    "hr", "bg", "lt", "la", "mi", "ml", "cy", "sk", "te", "fa", "lv", "bn", "sr", "az", "sl", "kn",
    "et", "mk", "br", "eu", "is", "hy", "ne", "mn", "bs", "kk", "sq", "sw", "gl", "mr", "pa", "si",
    "km", "sn", "yo", "so", "af", "oc", "ka", "be", "tg", "sd", "gu", "am", "yi", "lo", "uz", "fo",
    "ht", "ps", "tk", "nn", "mt", "sa", "lb", "my", "bo", "tl", "mg", "as", "tt", "haw", "ln",
    "ha", "ba", "jv", "su", "yue",
];

/// Symbols that are never spoken. Subtitles use them for sounds, songs and speaker changes.
const NON_SPEECH: &str = "\"()*:;<=>@[\\]^_`{|}~「」『』";

/// Standalone dashes and quotation marks, which mark a change of speaker.
const TURNS: [&[u8]; 8] = [b" -", b" '", b"--", b" --", b"---", b" ---", b" -(", b" -["];

/// The UTF-8 prefix of musical note symbols. A token can hold part of one.
const NOTES: [u8; 2] = [0xe2, 0x99];

/// The first UTF-8 bytes of Chinese, Japanese and Korean characters.
const CJK: std::ops::RangeInclusive<u8> = 0xe3..=0xed;

/// The tokens of a model.
pub(super) struct WhisperTokens {
    words: Vec<Box<[u8]>>,
    languages: usize,
    suppressed: Vec<usize>,
    cjk: Vec<usize>,
    /// The text tokens in the order of their bytes. It is built for the first prompt.
    sorted: OnceLock<Vec<u32>>,
}

impl WhisperTokens {
    /// Takes the text tokens and the total size of the vocabulary.
    pub(super) fn new(
        mut words: Vec<Box<[u8]>>,
        count: usize,
    ) -> Result<WhisperTokens, ModelFileError> {
        // After the text come 1,501 timestamps, six control tokens, start, end and the languages.
        let languages = if count > 51_865 { 100 } else { 99 };
        let end = count - 1509 - languages;
        if words.len() < end {
            return Err(ModelFileError::Damaged(format!("it has only {} words", words.len())));
        }
        words.truncate(end);
        let suppressed = (0..end).filter(|token| is_non_speech(&words[*token])).collect();
        let cjk = (0..end).filter(|token| words[*token].iter().any(|b| CJK.contains(b))).collect();
        Ok(WhisperTokens { words, languages, suppressed, cjk, sorted: OnceLock::new() })
    }

    /// End of text. Lower ids are text tokens, higher ids are special.
    pub(super) fn end(&self) -> usize {
        self.words.len()
    }

    /// Start of transcript.
    pub(super) fn start(&self) -> usize {
        self.end() + 1
    }

    /// The language tokens.
    pub(super) fn languages(&self) -> std::ops::Range<usize> {
        self.start() + 1..self.start() + 1 + self.languages
    }

    /// The language code of a token.
    pub(super) fn language(&self, token: usize) -> &'static str {
        LANGUAGES[token - self.languages().start]
    }

    /// The token of a language.
    pub(super) fn of_language(&self, code: &str) -> Option<usize> {
        let at = LANGUAGES[..self.languages].iter().position(|known| *known == code)?;
        Some(self.languages().start + at)
    }

    /// Selects transcription rather than translation.
    pub(super) fn transcribe(&self) -> usize {
        self.languages().end + 1
    }

    /// Starts the prompt, which precedes the start of the transcript.
    pub(super) fn previous(&self) -> usize {
        self.languages().end + 3
    }

    /// Encodes a short text by byte-pair encoding. A token's id is also the rank of its merge.
    pub(super) fn encode(&self, text: &str) -> Vec<usize> {
        let sorted = self.sorted.get_or_init(|| {
            let mut sorted: Vec<u32> = (0..self.words.len() as u32).collect();
            sorted.sort_unstable_by_key(|token| self.bytes(*token as usize));
            sorted
        });
        let find = |bytes: &[u8]| {
            let at = sorted.binary_search_by_key(&bytes, |token| self.bytes(*token as usize));
            at.ok().map(|at| sorted[at] as usize)
        };
        let mut tokens = Vec::new();
        for word in text.split_whitespace().map(|word| format!(" {word}").into_bytes()) {
            let mut cuts: Vec<usize> = (0..=word.len()).collect();
            loop {
                let pairs = cuts.windows(3).enumerate();
                let merges = pairs.filter_map(|(n, at)| Some((find(&word[at[0]..at[2]])?, n + 1)));
                let Some((_, cut)) = merges.min() else { break };
                cuts.remove(cut);
            }
            tokens.extend(cuts.windows(2).filter_map(|at| find(&word[at[0]..at[1]])));
        }
        tokens
    }

    /// The no-speech token.
    pub(super) fn silence(&self) -> usize {
        self.languages().end + 4
    }

    /// The no-timestamps token.
    pub(super) fn untimed(&self) -> usize {
        self.languages().end + 5
    }

    /// The first timestamp token, 0 seconds. Each later one adds 20 ms.
    pub(super) fn times(&self) -> usize {
        self.untimed() + 1
    }

    /// Suppressed text tokens.
    pub(super) fn suppressed(&self) -> &[usize] {
        &self.suppressed
    }

    /// Tokens that a language's text cannot have. Models write strongly accented English in
    /// Chinese characters.
    pub(super) fn out_of_script(&self, language: Option<usize>) -> &[usize] {
        if language == self.of_language("en") { &self.cjk } else { &[] }
    }

    /// Decodes tokens to text.
    pub(super) fn text(&self, tokens: &[usize]) -> String {
        let bytes: Vec<u8> = tokens.iter().flat_map(|token| self.bytes(*token)).copied().collect();
        String::from_utf8_lossy(&bytes).trim().to_owned()
    }

    /// The bytes of a token; empty for special tokens.
    pub(super) fn bytes(&self, token: usize) -> &[u8] {
        self.words.get(token).map_or(&[], |word| word)
    }
}

fn is_non_speech(word: &[u8]) -> bool {
    let bare = word.strip_prefix(b" ").unwrap_or(word);
    let is_mark = |text: &str| !text.is_empty() && text.chars().all(|c| NON_SPEECH.contains(c));
    bare.starts_with(&NOTES) || TURNS.contains(&word) || str::from_utf8(bare).is_ok_and(is_mark)
}
