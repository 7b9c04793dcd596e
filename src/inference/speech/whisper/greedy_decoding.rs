//! Greedy decoding with timestamps.
//!
//! The models were trained to emit the start and end time of each sentence. Each costs a token, but
//! keeps the model from stopping early or repeating itself.

use greenroom_insight::StopSignal;

use super::decoder::DecoderState;
use super::dimensions::{AUDIO_LENGTH, POSITIONS_PER_SECOND};
use super::language::DetectedLanguage;
use super::tokens::WhisperTokens;
use super::vector;

/// Maximum tokens generated: half the text context, as in training.
const TOKENS_MAX: usize = 224;

/// Maximum tokens per second of speech. Fast English has six, and languages that the vocabulary
/// covers less well have twice as many.
const TOKENS_PER_SECOND_MAX: f64 = 12.0;

/// Tokens allowed for even the shortest audio.
const TOKENS_MIN: f64 = 16.0;

/// No-speech probability at which a passage is skipped. Noise, music and clatter get 0.75 or more;
/// speech in noise gets less than 0.4.
const SILENCE_MIN: f32 = 0.6;

/// The first timestamp is within the first second, since passages begin just before the speech.
const START_STEPS_MAX: usize = POSITIONS_PER_SECOND;

/// This much speech after a sentence must be another sentence. The models round the timestamps of
/// short texts to whole seconds.
const SENTENCE_SECONDS: f64 = 1.5;

/// Less speech than this is not a sentence.
const SENTENCE_SECONDS_MIN: f64 = 0.3;

/// This many consecutive repetitions mean that decoding is stuck in a loop.
const ROUNDS_MAX: usize = 3;

/// Shorter repetitions are allowed: people do say "no, no, no".
const LOOP_TOKENS_MIN: usize = 18;

/// The most tokens of a syllable or word that a speaker may repeat in a stammer.
const STAMMER_TOKENS_MAX: usize = 4;

/// A speaker may well repeat a shorter sentence word for word.
const ECHO_TOKENS_MIN: usize = 6;

/// The most prompt tokens. With [`TOKENS_MAX`] they leave room in the context for timestamps.
const PROMPT_TOKENS_MAX: usize = 160;

/// The result of decoding a passage.
#[derive(Debug, Default)]
pub(super) struct DecodedText {
    /// Text tokens, with an end timestamp after each sentence.
    pub(super) tokens: Vec<usize>,
    /// The probability of each token; 1 for a timestamp.
    pub(super) probabilities: Vec<f32>,
    /// Cross-attention per token, one row per watched head.
    pub(super) attention_weights: Vec<f32>,
    /// The number of audio positions.
    pub(super) length: usize,
    /// Mean log probability of the text tokens.
    pub(super) log_probability: f32,
    /// The no-speech probability.
    pub(super) silence: f32,
    /// Decoding repeated itself or did not terminate.
    pub(super) is_loop: bool,
    /// The token of the text's language, for a multilingual model.
    pub(super) language: Option<usize>,
    /// The language that the audio sounds like.
    pub(super) detected: Option<DetectedLanguage>,
}

/// The model and settings for decoding one passage.
#[derive(Clone, Copy)]
pub(super) struct GreedyDecoder<'a> {
    pub(super) tokens: &'a WhisperTokens,
    pub(super) is_multilingual: bool,
    /// The token of the language to write in. With `None` it is detected.
    pub(super) language: Option<usize>,
    /// Spans of speech, in seconds.
    pub(super) voiced: &'a [(f64, f64)],
    /// Text tokens that precede the transcript.
    pub(super) prompt: &'a [usize],
    /// Whether to decode past a stammer instead of reporting a loop.
    pub(super) passes_stammers: bool,
}

/// Which tokens may come next.
#[derive(Clone, Copy, Debug, PartialEq)]
enum AllowedToken {
    /// A sentence's start timestamp.
    Begin,
    /// A start timestamp, or the end of the text.
    BeginOrEnd,
    /// A sentence's first token.
    Text,
    /// More text, an end timestamp, or the end of the text.
    Any,
}

impl DecodedText {
    fn push(&mut self, token: usize, probability: f32, attention_weights: &[f32]) {
        self.tokens.push(token);
        self.probabilities.push(probability);
        self.attention_weights.extend(attention_weights);
    }

    fn truncate(&mut self, count: usize) {
        self.attention_weights.truncate(self.attention_weights.len() / self.tokens.len() * count);
        self.probabilities.truncate(count);
        self.tokens.truncate(count);
    }

    /// Cuts a looping text after the first round. A loop drifts, so it starts at the first phrase
    /// that has [`ROUNDS_MAX`] rounds, or else at the repetition that the text ends in.
    pub(super) fn drop_loop(&mut self, end: usize) {
        let (places, text): (Vec<usize>, Vec<usize>) =
            self.tokens.iter().copied().enumerate().filter(|(_, token)| *token < end).unzip();
        let repeats = |at: usize, length: usize| {
            let count =
                text[at..].iter().zip(&text[at - length..]).take_while(|(a, b)| a == b).count();
            count >= (length * (ROUNDS_MAX - 1)).max(ECHO_TOKENS_MIN)
                || count >= length && at + count == text.len()
        };
        if let Some(at) = (1..text.len()).find(|at| (1..=*at).any(|length| repeats(*at, length))) {
            self.truncate(places[at]);
        }
    }

    /// Removes a last sentence that repeats the text before it. Models do this for noise.
    fn drop_echo(&mut self, end: usize) {
        let Some(last) = self.tokens.iter().rposition(|token| *token < end) else { return };
        let from =
            self.tokens[..last].iter().rposition(|token| *token > end).map_or(0, |at| at + 1);
        let before: Vec<usize> = self.tokens[..from].iter().copied().filter(|t| *t < end).collect();
        let sentence = &self.tokens[from..=last];
        if sentence.len() >= ECHO_TOKENS_MIN && before.ends_with(sentence) {
            self.truncate(from);
        }
    }
}

impl GreedyDecoder<'_> {
    /// Decodes the audio from its start. Returns `None` after a stop.
    pub(super) fn write(
        &self,
        text: &mut DecoderState<'_>,
        stop: &StopSignal,
    ) -> Option<DecodedText> {
        text.restart();
        let mut written = DecodedText { length: text.audio_length(), ..DecodedText::default() };
        let mut attention_weights = Vec::new();
        let mut fits = self.start(text, &mut written, &mut attention_weights);
        let (end, times, most) = (self.tokens.end(), self.tokens.times(), self.tokens_max());
        let (mut next, mut begin, mut text_tokens) = (AllowedToken::Begin, times, Vec::new());
        while !fits.is_empty() {
            self.forbid(next, begin, &mut fits);
            for token in self.tokens.out_of_script(written.language) {
                fits[*token] = f32::NEG_INFINITY;
            }
            // The model cannot count repetitions, so it is made to go on with another word.
            self.stammer(&text_tokens).iter().for_each(|token| fits[*token] = f32::NEG_INFINITY);
            let token = best(&fits);
            if !fits[token].is_finite() {
                // A damaged model gives non-finite logits and would never terminate.
                written.is_loop = true;
                break;
            }
            let mut more = vec![token];
            if token == end {
                break;
            } else if token < end {
                let probability = (fits[token] - vector::log_sum(&fits[..=end])).exp();
                text_tokens.push(token);
                written.push(token, probability, &attention_weights);
                let repeats = is_loop(&text_tokens) && self.stammer(&text_tokens).is_empty();
                written.is_loop = text_tokens.len() >= most || text.is_full() || repeats;
                next = AllowedToken::Any;
            } else if next != AllowedToken::Any {
                begin = token;
                next = AllowedToken::Text;
            } else {
                written.push(token, 1.0, &attention_weights);
                let (step, seconds) = self.voice_after(token - times);
                if seconds < SENTENCE_SECONDS_MIN {
                    break;
                }
                begin = token;
                next = AllowedToken::BeginOrEnd;
                if seconds > SENTENCE_SECONDS {
                    begin = times + step;
                    more.push(begin);
                    next = AllowedToken::Text;
                }
            }
            if stop.is_cancelled() {
                return None;
            }
            if written.is_loop {
                break;
            }
            attention_weights.clear();
            fits = text.step(&more, &mut attention_weights);
        }
        if written.is_loop {
            written.drop_loop(end);
        }
        written.drop_echo(end);
        let count = written.tokens.iter().filter(|token| **token < end).count().max(1);
        written.log_probability =
            written.probabilities.iter().map(|p| p.ln()).sum::<f32>() / count as f32;
        Some(written)
    }

    /// Feeds the start tokens. Returns the first logits, or an empty list if there is no speech.
    fn start(
        &self,
        text: &mut DecoderState<'_>,
        written: &mut DecodedText,
        attention_weights: &mut Vec<f32>,
    ) -> Vec<f32> {
        let mut first = Vec::new();
        if !self.prompt.is_empty() {
            first.push(self.tokens.previous());
            first.extend(self.prompt.iter().take(PROMPT_TOKENS_MAX));
        }
        first.push(self.tokens.start());
        let fits = text.step(&first, attention_weights);
        written.silence = (fits[self.tokens.silence()] - vector::log_sum(&fits)).exp();
        if written.silence >= SILENCE_MIN {
            return Vec::new();
        }
        if !self.is_multilingual {
            return fits;
        }
        attention_weights.clear();
        written.detected = DetectedLanguage::of(&fits[self.tokens.languages()]);
        let detected = written.detected.and_then(|detected| self.tokens.of_language(detected.code));
        let language = self.language.or(detected).unwrap_or(self.tokens.languages().start);
        written.language = Some(language);
        text.step(&[language, self.tokens.transcribe()], attention_weights)
    }

    /// The tokens of the stammer that the text ends in, if stammers are passed.
    fn stammer<'t>(&self, text_tokens: &'t [usize]) -> &'t [usize] {
        let from = text_tokens.len().checked_sub(LOOP_TOKENS_MIN).filter(|_| self.passes_stammers);
        let Some(tail) = from.map(|from| &text_tokens[from..]) else { return &[] };
        let repeats = |length: &usize| tail[*length..] == tail[..tail.len() - length];
        (1..=STAMMER_TOKENS_MAX).find(repeats).map_or(&[], |length| &tail[..length])
    }

    /// Masks the tokens that cannot come next.
    fn forbid(&self, next: AllowedToken, begin: usize, fits: &mut [f32]) {
        let (end, times) = (self.tokens.end(), self.tokens.times());
        for never in self.tokens.suppressed() {
            fits[*never] = f32::NEG_INFINITY;
        }
        fits[end + 1..times].fill(f32::NEG_INFINITY);
        match next {
            AllowedToken::Begin => {
                fits[..times].fill(f32::NEG_INFINITY);
                fits[times + START_STEPS_MAX + 1..].fill(f32::NEG_INFINITY);
            }
            AllowedToken::BeginOrEnd => {
                fits[..end].fill(f32::NEG_INFINITY);
                fits[times..begin].fill(f32::NEG_INFINITY);
            }
            AllowedToken::Text => fits[end..].fill(f32::NEG_INFINITY),
            AllowedToken::Any => {
                fits[times..=begin].fill(f32::NEG_INFINITY);
                // Timestamps split the probability of ending, so compare their sum with the best
                // text.
                let text = fits[..times].iter().copied().fold(f32::NEG_INFINITY, f32::max);
                if vector::log_sum(&fits[times..]) > text {
                    fits[..times].fill(f32::NEG_INFINITY);
                }
            }
        }
    }

    /// The step at which speech resumes after `step`, and the seconds of speech remaining.
    fn voice_after(&self, step: usize) -> (usize, f64) {
        let from_s = step as f64 / POSITIONS_PER_SECOND as f64;
        let later = self.voiced.iter().map(|(from, to)| (from.max(from_s), *to));
        let later: Vec<_> = later.filter(|(from, to)| from < to).collect();
        let begin = later.first().map_or(from_s, |(from, _)| *from);
        let step = ((begin * POSITIONS_PER_SECOND as f64) as usize).min(AUDIO_LENGTH);
        (step, later.iter().map(|(from, to)| to - from).sum())
    }

    /// The token limit for this much speech.
    fn tokens_max(&self) -> usize {
        ((self.voiced_s() * TOKENS_PER_SECOND_MAX + TOKENS_MIN) as usize).min(TOKENS_MAX)
    }

    /// The seconds of speech.
    pub(super) fn voiced_s(&self) -> f64 {
        self.voiced.iter().map(|(from, to)| to - from).sum()
    }
}

fn best(fits: &[f32]) -> usize {
    (0..fits.len()).max_by(|a, b| fits[*a].total_cmp(&fits[*b])).unwrap_or(0)
}

/// Whether the tokens end in a repeating sequence.
pub(super) fn is_loop(text_tokens: &[usize]) -> bool {
    (1..=text_tokens.len() / ROUNDS_MAX).any(|length| {
        let tail = (length * ROUNDS_MAX).max(LOOP_TOKENS_MIN);
        text_tokens.len() >= tail && {
            let tail = &text_tokens[text_tokens.len() - tail..];
            tail[length..] == tail[..tail.len() - length]
        }
    })
}
