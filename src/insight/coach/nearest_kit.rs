//! Finds the built-in kit for a job by its job titles and search words.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use greenroom_domain::kit::Kit;

use super::practice_plan::{CODING_KIT, COMMON_KIT};

static KEYWORDS: LazyLock<BTreeMap<String, Vec<String>>> = LazyLock::new(|| {
    toml::from_str(include_str!("../../../assets/questions/kit-keywords.toml"))
        .expect("invariant: a test reads the file")
});

/// Kits that suit every trade. A trade's own kit comes first: a graduate nurse is a nurse.
const GENERAL: [&str; 2] = ["any-job", "first-job"];

/// Keywords that an ad needs if its title has none. Fewer are often a description of the employer.
const KEYWORDS_IN_AD_MIN: usize = 4;

/// The job titles and search words of a built-in kit.
pub fn keywords(kit_id: &str) -> &'static [String] {
    KEYWORDS.get(kit_id).map_or(&[], Vec::as_slice)
}

/// The kit that is nearest to a job, or else the kit for any job.
pub fn nearest<'a>(kits: &'a [Kit], title: &str, ad: &str) -> Option<&'a Kit> {
    let (title, ad) = (padded_words(title), padded_words(ad));
    let suited = || kits.iter().rev().filter(|kit| ![COMMON_KIT, CODING_KIT].contains(&&*kit.id));
    let by_title = suited().filter_map(|kit| {
        let longest = found(kit, &title).map(String::len).max()?;
        Some(((!GENERAL.contains(&kit.id.as_str()), longest), kit))
    });
    let by_ad = suited().map(|kit| (found(kit, &ad).count(), kit));
    let by_ad = by_ad.filter(|(count, _)| *count >= KEYWORDS_IN_AD_MIN);
    (by_title.max_by_key(|(rank, _)| *rank).map(|(_, kit)| kit))
        .or_else(|| by_ad.max_by_key(|(count, _)| *count).map(|(_, kit)| kit))
        .or_else(|| kits.iter().find(|kit| kit.id == GENERAL[0]))
}

/// The keywords of a kit that are among some words, in the singular or the plural.
fn found<'a>(kit: &Kit, words: &'a str) -> impl Iterator<Item = &'static String> + use<'a> {
    keywords(&kit.id).iter().filter(move |keyword| {
        words.contains(&format!(" {keyword} ")) || words.contains(&format!(" {keyword}s "))
    })
}

/// The words in lower case, with one space before and after each.
fn padded_words(text: &str) -> String {
    let words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    format!(" {} ", words.collect::<Vec<_>>().join(" ").to_lowercase())
}
