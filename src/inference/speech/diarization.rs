//! Speaker diarization: groups the sentences of one recording by voice, without a trained model.
//!
//! Each speaker is a full-covariance Gaussian over cepstral coefficients, as in classic BIC
//! clustering. Sentences are assigned to the likeliest speaker and the speakers estimated again
//! until nothing changes. The result is a suggestion that a person checks. Where people have
//! their own tracks or channels, `sources` uses those first.
//!
//! **Invariant:** nothing here is stored or compared across recordings.

mod cepstrum;
mod channel_levels;
mod gaussian;
mod sources;

pub use cepstrum::VoiceAnalyser;
pub use channel_levels::{ChannelBalance, ChannelLevels};
use gaussian::Gaussian;
pub use gaussian::VoiceStatistics;
pub use sources::groupings;

/// Starts from different sentences, because one start may end in a local optimum.
const STARTS: usize = 12;

/// The assignment usually settles within five rounds.
const ROUNDS_MAX: usize = 15;

/// The speaker of each sentence, numbered from 0 in the order in which they first speak.
pub fn assign(sentences: &[VoiceStatistics], speakers: usize) -> Vec<usize> {
    number_by_appearance(cluster(sentences, speakers).1)
}

/// The best assignment of sentences to speakers, after its log likelihood.
fn cluster(sentences: &[VoiceStatistics], speakers: usize) -> (f64, Vec<usize>) {
    let all = VoiceStatistics::sum(sentences.iter());
    // Short sentences say too little about a voice to start from.
    let mut longest: Vec<&VoiceStatistics> = sentences.iter().collect();
    longest.sort_by(|a, b| b.frames().total_cmp(&a.frames()));
    longest.truncate((sentences.len() / 2).max(speakers));
    let starts = (0..longest.len()).step_by(longest.len().div_ceil(STARTS).max(1));
    let results =
        starts.map(|first| refine(sentences, &all, spread(&longest, first, &all, speakers)));
    results.max_by(|(a, _), (b, _)| a.total_cmp(b)).unwrap_or_default()
}

fn number_by_appearance(speakers: Vec<usize>) -> Vec<usize> {
    let mut order = Vec::new();
    let number = |speaker: usize| {
        if !order.contains(&speaker) {
            order.push(speaker);
        }
        order.iter().take_while(|earlier| **earlier != speaker).count()
    };
    speakers.into_iter().map(number).collect()
}

/// Initial speakers: one sentence, and then each time the one that those so far explain worst.
fn spread(
    candidates: &[&VoiceStatistics],
    first: usize,
    all: &VoiceStatistics,
    speakers: usize,
) -> Vec<Gaussian> {
    let everyone = Gaussian::of(all, all);
    let mut chosen = vec![Gaussian::of(candidates[first], all)];
    while chosen.len() < speakers {
        let fits = candidates.iter().map(|sentence| {
            let best =
                chosen.iter().map(|one| one.log_likelihood(sentence)).fold(f64::MIN, f64::max);
            (best - everyone.log_likelihood(sentence), sentence)
        });
        let Some((_, worst)) = fits.min_by(|(a, _), (b, _)| a.total_cmp(b)) else { break };
        chosen.push(Gaussian::of(worst, all));
    }
    chosen
}

/// Alternates between assigning sentences and estimating speakers. Returns the score too.
fn refine(
    sentences: &[VoiceStatistics],
    all: &VoiceStatistics,
    mut speakers: Vec<Gaussian>,
) -> (f64, Vec<usize>) {
    let mut result = (0.0, Vec::new());
    for _ in 0..ROUNDS_MAX {
        let before = std::mem::replace(&mut result, likeliest(sentences, &speakers));
        if before.1 == result.1 {
            break;
        }
        for (n, speaker) in speakers.iter_mut().enumerate() {
            let own = sentences.iter().zip(&result.1).filter(|(_, by)| **by == n);
            *speaker = Gaussian::of(&VoiceStatistics::sum(own.map(|(one, _)| one)), all);
        }
    }
    result
}

/// The likeliest speaker of each sentence, and the log likelihood of them all.
fn likeliest(sentences: &[VoiceStatistics], speakers: &[Gaussian]) -> (f64, Vec<usize>) {
    let (mut total, mut assigned) = (0.0, Vec::with_capacity(sentences.len()));
    for sentence in sentences {
        // Of equal scores the last wins, so a sentence without audio keeps the previous speaker.
        let numbers = (0..speakers.len()).chain(assigned.last().copied());
        let scores = numbers.map(|n| (speakers[n].log_likelihood(sentence), n));
        let (score, speaker) = scores.max_by(|(a, _), (b, _)| a.total_cmp(b)).unwrap_or_default();
        total += score;
        assigned.push(speaker);
    }
    (total, assigned)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::speech::Passage;

    /// Half a second of noise through a filter that keeps its low or its high frequencies.
    fn sound(seed: u32, feedback: f32) -> VoiceStatistics {
        let (mut state, mut last) = (seed, 0.0);
        let samples = (0..8_000).map(|_| {
            state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
            last = feedback * last + (state >> 16) as f32 / 655_360.0 - 0.05;
            last
        });
        let passage = Passage { samples: samples.collect(), from_s: 0.0, voiced: vec![(0.0, 0.5)] };
        VoiceAnalyser::default().statistics(&passage, &[(0.0, 0.5)]).remove(0)
    }

    #[test]
    fn sentences_are_grouped_by_timbre_and_numbered_by_first_appearance() {
        let filters = [0.9, -0.9, -0.9, 0.9, 0.9, -0.9];
        let mut sentences: Vec<_> = (1..).zip(filters).map(|(seed, at)| sound(seed, at)).collect();
        // A sentence without audio stays with its neighbour.
        sentences.push(VoiceStatistics::default());
        assert_eq!(assign(&sentences, 2), [0, 1, 1, 0, 0, 1, 1]);
        assert_eq!(assign(&sentences, 1), [0; 7]);
        assert_eq!(assign(&sentences[6..], 3), [0]);
        assert!(assign(&[], 2).is_empty());
    }
}
