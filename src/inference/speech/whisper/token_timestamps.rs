//! Aligns tokens with audio positions, by dynamic time warping over the cross-attention.

use std::ops::Range;

/// Width of the median filter that smooths the attention weights.
const MEDIAN_WIDTH: usize = 7;

/// Weight of the prior that spreads tokens evenly over time. It is so small that it only decides
/// where the attention is flat.
const PRIOR_WEIGHT: f32 = 0.1;

/// Assigns each token a range of the positions in `voiced`: consecutive, each at least one long.
/// `attention_weights` has one attention row of `length` positions per token and head.
pub(super) fn align(
    attention_weights: &[f32],
    tokens: usize,
    length: usize,
    voiced: &[usize],
) -> Vec<Range<usize>> {
    if voiced.len() < tokens || attention_weights.is_empty() {
        // Fewer voiced positions than tokens: divide them evenly.
        let share = |token: usize| token * voiced.len() / tokens;
        return (0..tokens).map(|token| share(token)..share(token + 1)).collect();
    }
    let fits = fits(attention_weights, tokens, length, voiced);
    // For each token and position: the best score of that prefix, and whether the token starts at
    // that position.
    let width = voiced.len();
    let mut best = vec![f32::NEG_INFINITY; tokens * width];
    let mut begins = vec![false; tokens * width];
    for token in 0..tokens {
        for at in token..width {
            let here = token * width + at;
            let stay = if at > token { best[here - 1] } else { f32::NEG_INFINITY };
            let begin = match (token, at) {
                (0, 0) => 0.0,
                (0, _) => f32::NEG_INFINITY,
                _ => best[here - width - 1],
            };
            begins[here] = begin > stay;
            best[here] = stay.max(begin) + fits[here];
        }
    }
    let mut ranges = vec![0..0; tokens];
    let mut end = width;
    for token in (0..tokens).rev() {
        let begin = (token..end).rev().find(|at| begins[token * width + at]).unwrap_or(token);
        ranges[token] = begin..end;
        end = begin;
    }
    ranges
}

/// Scores each position for each token: the attention, standardised across tokens and summed over
/// heads.
fn fits(attention_weights: &[f32], tokens: usize, length: usize, voiced: &[usize]) -> Vec<f32> {
    let heads = attention_weights.len() / (tokens * length);
    let mut sums = vec![0.0; tokens * length];
    for head in 0..heads {
        let row = |token: usize| &attention_weights[(token * heads + head) * length..][..length];
        for at in 0..length {
            let column = || (0..tokens).map(|token| row(token)[at]);
            let mean = column().sum::<f32>() / tokens as f32;
            let variance =
                column().map(|weight| (weight - mean).powi(2)).sum::<f32>() / tokens as f32;
            let scale = 1.0 / variance.sqrt().max(1e-9);
            for token in 0..tokens {
                sums[token * length + at] += (row(token)[at] - mean) * scale;
            }
        }
    }
    let mut fits = Vec::with_capacity(tokens * voiced.len());
    for (token, row) in sums.chunks_exact(length).enumerate() {
        for (n, at) in voiced.iter().enumerate() {
            let near = at.saturating_sub(MEDIAN_WIDTH / 2)..(at + MEDIAN_WIDTH / 2 + 1).min(length);
            let mut near = row[near].to_vec();
            near.sort_unstable_by(f32::total_cmp);
            let share = (token as f32 + 0.5) / tokens as f32;
            let away = (share - (n as f32 + 0.5) / voiced.len() as f32).abs();
            fits.push(near[near.len() / 2] - PRIOR_WEIGHT * away);
        }
    }
    fits
}
