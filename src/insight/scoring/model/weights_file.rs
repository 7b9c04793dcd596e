//! Parser for the weights file, which has sections of tab-separated names and weights.

use greenroom_domain::interviews::analysis::QuestionType;

use super::features::FeatureKey;
use super::linear::{FeatureWeights, OUTPUTS_MAX};
use super::{ANSWER_OUTPUTS, ATTRIBUTED_SIGNALS, ScoringModels, VerdictBonus};
use crate::text::lexicon::{Lexicon, stem_hash};
use crate::weights_row::WeightsRow;

impl ScoringModels {
    /// Parses the weights.
    ///
    /// # Errors
    ///
    /// Names the invalid line.
    pub(crate) fn parse(lexicon: &Lexicon, text: &str) -> Result<ScoringModels, String> {
        let mut learned = ScoringModels::default();
        let mut section = "";
        for (number, line) in text.lines().enumerate() {
            if line.is_empty() || line.starts_with('#') {
                continue;
            }
            match line.strip_prefix('[').and_then(|line| line.strip_suffix(']')) {
                Some(name) => section = name,
                None => learned
                    .take(lexicon, section, line)
                    .ok_or_else(|| format!("line {}: invalid weight: {line}", number + 1))?,
            }
        }
        Ok(learned)
    }

    fn take(&mut self, lexicon: &Lexicon, section: &str, line: &str) -> Option<()> {
        let row = WeightsRow::parse(line)?;
        let name = row.name;
        let weights = row.weights();
        let first = *weights.first()?;
        let kind = || QuestionType::ALL.into_iter().find(|kind| kind.name() == name);
        let model = match section {
            "question" => &mut self.question,
            "sentence" => &mut self.sentence,
            "order" => &mut self.order,
            "fits" => &mut self.fits,
            "vague" => &mut self.vague,
            "answer" => &mut self.answer,
            "verdict" => &mut self.verdict,
            "lacking" => &mut self.lacking,
            "rarity" if name.is_empty() => {
                self.rarity.unknown = first;
                return Some(());
            }
            "rarity" => {
                self.rarity.known.insert(stem_of(lexicon, name), first);
                return Some(());
            }
            "asked" | "told" => {
                let topics = &mut self.topics;
                let side = if section == "asked" { &mut topics.asked } else { &mut topics.answers };
                match name {
                    "" => side.usual = weights.try_into().ok()?,
                    _ => {
                        let place = weights[1..].try_into().ok()?;
                        side.add(stem_of(lexicon, name), first, place);
                    }
                }
                return Some(());
            }
            "usual" => {
                self.usual.insert(kind()?, weights.try_into().ok()?);
                return Some(());
            }
            "apart" => {
                self.apart.insert(kind()?, first);
                return Some(());
            }
            "say" => {
                self.thresholds.insert(name.to_owned(), first);
                return Some(());
            }
            "worth" => {
                let at = ANSWER_OUTPUTS.iter().position(|known| *known == name)?;
                *self.verdict_bonuses.get_mut(at)? =
                    VerdictBonus { adds: first, usual: *weights.get(1)? };
                return Some(());
            }
            _ => return None,
        };
        if name.is_empty() {
            model.bias.get_mut(..weights.len())?.copy_from_slice(weights);
            return Some(());
        }
        let mut of = [0; OUTPUTS_MAX];
        for (place, weight) in of.iter_mut().zip(weights) {
            *place = i16::try_from(*weight).ok()?;
        }
        let signal = name.split_once('/').map_or("wording", |(signal, _)| signal);
        let signal =
            ATTRIBUTED_SIGNALS.iter().position(|known| *known == signal).unwrap_or(0) as u8;
        model.add(FeatureKey::of(&[name]), FeatureWeights { of, signal });
        Some(())
    }
}

/// A word's stem, as the tokenizer computes it.
fn stem_of(lexicon: &Lexicon, word: &str) -> u32 {
    match lexicon.word(word) {
        Some(known) if known.base != 0 => known.base,
        _ => stem_hash(word),
    }
}
