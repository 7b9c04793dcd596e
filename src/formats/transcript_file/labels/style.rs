//! Compares a rare label with those of the recurring speakers, which works in any language.

use super::{is_listed, is_proper_name, without_remark};

/// Words that start a phrase and no name. German capitalises nouns, so case says nothing there.
const OPENERS: &str = "mein meine unser unsere ein eine zum ergebnis beispiel fazit erstens \
    zweitens drittens notre résultat exemple nuestro nuestra resultado ejemplo";

/// Pronouns, particles and lead-ins of Chinese and Japanese, which have neither case nor spaces.
const UNSPACED_PROSE: &str =
    "我 的 是 了 ， 、 例如 比如 首先 第一 第二 结果 結果 原因 私 を 例えば";

/// A name in these scripts has up to this many characters more than the other speakers' names.
const EXTRA_CHARS_MAX: usize = 3;

/// What the turns of the recurring speakers have in common.
pub(super) struct LabelStyle {
    /// Whether nearly all of them start with a capital, where the script has capitals.
    starts_sentences: bool,
    /// English lead-ins are known, so there a single capitalised word may be a name.
    is_english: bool,
    /// The characters of the longest label.
    chars_max: usize,
}

impl LabelStyle {
    /// The style of these labels and texts, if they have at least two speakers.
    pub(super) fn of(turns: &[(&str, &str)]) -> Option<LabelStyle> {
        turns.iter().find(|(label, _)| *label != turns[0].0)?;
        let continued = turns.iter().filter(|(_, text)| is_lower_case(text)).count();
        let chars_max = turns.iter().map(|(label, _)| label.chars().count()).max()?;
        let mut words = turns.iter().flat_map(|(_, text)| text.split(' '));
        let is_english = words.any(|word| is_listed("the you your and with", word));
        Some(LabelStyle { starts_sentences: continued * 10 < turns.len(), is_english, chars_max })
    }

    /// Whether a label is rather the start of a sentence.
    pub(super) fn excludes(&self, label: &str, text: &str) -> bool {
        let name = without_remark(label).trim();
        if name.chars().all(|c| c >= '\u{3000}') && !name.contains(['（', '・', '\u{3000}']) {
            return name.chars().count() > self.chars_max + EXTRA_CHARS_MAX
                || UNSPACED_PROSE.split(' ').any(|word| name.contains(word));
        }
        let first = name.split(' ').next().unwrap_or_default();
        let is_name = (first != name || self.is_english) && is_proper_name(name);
        is_listed(OPENERS, &first.to_lowercase())
            || self.starts_sentences && is_lower_case(text) && !is_name
    }
}

fn is_lower_case(text: &str) -> bool {
    text.trim_start().starts_with(char::is_lowercase)
}
