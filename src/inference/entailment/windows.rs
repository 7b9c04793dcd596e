//! Splits a long answer into overlapping windows, and finds the sentence behind a verdict.

use greenroom_domain::fixed_point::Milli;
use greenroom_insight::EntailmentVerdict;

use super::tokenizer::UnigramToken;

/// About 260 words, so that a window plus a statement fits the 512 tokens that models are trained
/// on.
pub(super) const WINDOW_TOKENS: usize = 320;

/// Two or three sentences, so that a point made at the edge of a window is whole in the next one.
const OVERLAP_TOKENS: usize = 64;

/// Windows of up to `tokens_max` that cover all tokens. Where possible they begin and end with a
/// sentence. The limit must exceed three overlaps, so that each window advances.
pub(super) fn split<'a>(
    tokens: &'a [UnigramToken],
    sentences: &[(u32, u32)],
    tokens_max: usize,
) -> Vec<&'a [UnigramToken]> {
    assert!(tokens_max > 3 * OVERLAP_TOKENS);
    let starts_sentence = |at: &usize| {
        sentence_of(&tokens[*at], sentences) != sentence_of(&tokens[*at - 1], sentences)
    };
    // The last sentence start within the overlap's length before a position, or the position.
    let cut = |at: usize| (at - OVERLAP_TOKENS..=at).rev().find(starts_sentence).unwrap_or(at);
    let (mut windows, mut start) = (Vec::new(), 0);
    while tokens.len() - start > tokens_max {
        let end = cut(start + tokens_max);
        windows.push(&tokens[start..end]);
        start = cut(end - OVERLAP_TOKENS);
    }
    windows.extend(Some(&tokens[start..]).filter(|last| !last.is_empty()));
    windows
}

/// Picks the deciding verdict of two windows. Entailment anywhere beats a contradiction.
pub(super) fn stronger(first: EntailmentVerdict, second: EntailmentVerdict) -> EntailmentVerdict {
    let rank = |verdict: &EntailmentVerdict| {
        let strength = verdict.entailed.max(verdict.contradicted);
        (verdict.quote.is_some(), verdict.entailed > Milli::ZERO, strength)
    };
    if rank(&second) > rank(&first) { second } else { first }
}

/// The sentences, ordered by the attention that their words received from the statement. Dividing
/// by the root of its length keeps a long sentence from winning by length alone.
pub(super) fn by_attention(
    window: &[UnigramToken],
    attention: &[f32],
    sentences: &[(u32, u32)],
) -> Vec<(u32, u32)> {
    let words = window.iter().zip(attention).filter(|(token, _)| token.is_word);
    let words: Vec<(usize, f32)> =
        words.map(|(token, attention)| (sentence_of(token, sentences), *attention)).collect();
    let scored = words.chunk_by(|a, b| a.0 == b.0).map(|words| {
        let attention: f32 = words.iter().map(|(_, attention)| attention).sum();
        (words[0].0, attention / (words.len() as f32).sqrt())
    });
    let mut scored: Vec<(usize, f32)> = scored.collect();
    scored.sort_by(|a, b| a.1.total_cmp(&b.1));
    scored.iter().rev().filter_map(|(at, _)| sentences.get(*at).copied()).collect()
}

/// The last sentence that begins before a token's word ends.
fn sentence_of(token: &UnigramToken, sentences: &[(u32, u32)]) -> usize {
    sentences.partition_point(|(from, _)| *from < token.to).saturating_sub(1)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn tokens(count: u32) -> Vec<UnigramToken> {
        (0..count).map(|id| UnigramToken { id, to: id + 1, is_word: true }).collect()
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            cases: 64,
            failure_persistence: None,
            ..Default::default()
        })]

        #[test]
        fn windows_cover_every_token_and_overlap(
            count in 1..2_000_u32,
            length in 1..400_u32,
            tokens_max in 3 * OVERLAP_TOKENS + 1..512,
        ) {
            let tokens = tokens(count);
            let starts = (0..count).step_by(length as usize);
            let sentences: Vec<(u32, u32)> = starts.map(|from| (from, from + length)).collect();
            let windows = split(&tokens, &sentences, tokens_max);
            prop_assert_eq!(windows[0].first(), tokens.first());
            prop_assert_eq!(windows[windows.len() - 1].last(), tokens.last());
            prop_assert!(windows.iter().all(|window| window.len() <= tokens_max));
            for pair in windows.windows(2) {
                let end = pair[0][0].id as usize + pair[0].len();
                prop_assert!(pair[1][0].id as usize + OVERLAP_TOKENS <= end);
            }
        }
    }

    #[test]
    fn concentrated_attention_beats_diffuse_attention() {
        let attention = [[1.0; 9].as_slice(), &[4.0]].concat();
        assert_eq!(by_attention(&tokens(10), &attention, &[(0, 9), (9, 10)]), [(9, 10), (0, 9)]);
    }

    #[test]
    fn entailment_in_one_window_beats_a_contradiction_in_another() {
        let covered = EntailmentVerdict {
            entailed: Milli(2_500),
            contradicted: Milli(-4_000),
            quote: Some((0, 1)),
        };
        let contradicted = EntailmentVerdict {
            entailed: Milli(-7_000),
            contradicted: Milli(6_000),
            quote: Some((5, 6)),
        };
        assert_eq!(stronger(covered, contradicted), covered);
        assert_eq!(stronger(contradicted, covered), covered);
        assert_eq!(stronger(EntailmentVerdict::default(), contradicted), contradicted);
    }
}
