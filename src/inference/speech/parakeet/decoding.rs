//! Greedy decoding of the encoder's frames into words.

use std::ops::Range;

use super::transducer::{PredictorState, Transducer};
use super::vocabulary::PieceVocabulary;

/// The frames of one passage, with what decodes them.
pub(super) struct FrameDecoder<'a> {
    pub(super) transducer: &'a Transducer,
    pub(super) vocabulary: &'a PieceVocabulary,
    pub(super) frames: &'a [f32],
}

pub(super) struct DecodedWord {
    /// With its punctuation.
    pub(super) text: String,
    pub(super) frames: Range<usize>,
    /// The product of its tokens' probabilities, without punctuation.
    pub(super) probability: f32,
    /// The state before it.
    pub(super) before: PredictorState,
}

/// The most tokens at one frame, as in the reference implementation.
const TOKENS_PER_FRAME_MAX: usize = 10;

impl FrameDecoder<'_> {
    pub(super) fn count(&self) -> usize {
        self.frames.len() / self.transducer.width
    }

    /// The rows of [`Transducer::log_probabilities`] for some frames.
    fn scores(&self, frames: Range<usize>, state: &PredictorState) -> Vec<f32> {
        let width = self.transducer.width;
        self.transducer
            .log_probabilities(&self.frames[frames.start * width..frames.end * width], state)
    }

    /// The words of some frames, without the tokens in `forbidden`. Earlier text is no prompt,
    /// because the model then skips the first words.
    pub(super) fn words(&self, frames: Range<usize>, forbidden: &[usize]) -> Vec<DecodedWord> {
        let transducer @ Transducer { blank, durations, .. } = self.transducer;
        let (mut state, end) = (transducer.start(), frames.end.min(self.count()));
        let (mut words, mut frame, mut at_frame) = (Vec::new(), frames.start, 0);
        while frame < end {
            let mut scores = self.scores(frame..frame + 1, &state);
            forbidden.iter().for_each(|token| scores[*token] = f32::NEG_INFINITY);
            let token = best(&scores[..=*blank]);
            let mut duration = usize::from(durations[best(&scores[blank + 1..])]);
            at_frame += 1;
            if token == *blank || at_frame == TOKENS_PER_FRAME_MAX {
                duration = duration.max(1);
            }
            if token != *blank {
                let after = transducer.after(&state, token);
                let piece = DecodedWord {
                    text: self.vocabulary.pieces()[token].clone(),
                    frames: frame..end.min(frame + duration.max(1)),
                    probability: scores[token].exp(),
                    before: std::mem::replace(&mut state, after),
                };
                append(&mut words, piece);
            }
            if duration > 0 {
                (frame, at_frame) = (frame + duration, 0);
            }
        }
        words.iter_mut().for_each(|word| word.text = word.text.trim().to_owned());
        words.retain(|word| !word.text.is_empty());
        let is_word = |word: &DecodedWord| word.text.contains(char::is_alphanumeric);
        words.into_iter().skip_while(|word| !is_word(word)).collect()
    }

    /// The log probability of a text's best alignment with some frames (Viterbi).
    pub(super) fn log_probability(
        &self,
        text: &str,
        state: &PredictorState,
        frames: Range<usize>,
    ) -> f32 {
        let transducer @ Transducer { blank, durations, .. } = self.transducer;
        let tokens = text.split(' ').flat_map(|word| self.vocabulary.encode(word));
        let (mut state, end) = (state.clone(), frames.len());
        // The best way to reach each frame with the tokens so far.
        let mut reached = vec![f32::NEG_INFINITY; end + 1];
        reached[0] = 0.0;
        for token in tokens.map(Some).chain([None]) {
            let mut next = vec![f32::NEG_INFINITY; end + 1];
            let rows = self.scores(frames.clone(), &state);
            for (frame, scores) in rows.chunks_exact(transducer.outputs()).enumerate() {
                for (duration, score) in durations.iter().zip(&scores[blank + 1..]) {
                    let (to, score) =
                        (end.min(frame + usize::from(*duration)), reached[frame] + score);
                    reached[to] = reached[to].max(score + scores[*blank]);
                    next[to] = next[to].max(score + scores[token.unwrap_or(*blank)]);
                }
            }
            if let Some(token) = token {
                (reached, state) = (next, transducer.after(&state, token));
            }
        }
        reached[end]
    }
}

fn append(words: &mut Vec<DecodedWord>, piece: DecodedWord) {
    let is_spoken = piece.text.contains(char::is_alphanumeric);
    match words.last_mut().filter(|_| !piece.text.starts_with(' ')) {
        Some(word) => {
            word.text.push_str(&piece.text);
            if is_spoken {
                word.frames.end = piece.frames.end;
                word.probability *= piece.probability;
            }
        }
        None if is_spoken => words.push(piece),
        None => words.push(DecodedWord { probability: 1.0, ..piece }),
    }
}

fn best(scores: &[f32]) -> usize {
    (0..scores.len()).max_by(|a, b| scores[*a].total_cmp(&scores[*b])).unwrap_or(0)
}
