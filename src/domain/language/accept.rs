//! Reads the `Accept-Language` header (RFC 9110, section 12.5.4).

use super::Language;

/// The entries that are read. Browsers send fewer than 20.
const RANGES_MAX: usize = 64;

impl Language {
    /// The languages that a header accepts, best first. Regions and malformed entries are ignored.
    pub fn accepted(header: &str) -> Vec<Language> {
        let mut ranges: Vec<_> = header.split(',').take(RANGES_MAX).filter_map(range).collect();
        ranges.sort_by(|a, b| b.1.total_cmp(&a.1));
        let is_named = |language| ranges.iter().any(|(named, _)| *named == Some(language));
        let mut accepted = Vec::new();
        for (named, _) in ranges.iter().filter(|(_, weight)| *weight > 0.0) {
            for language in Language::ALL {
                let matches = named.map_or_else(|| !is_named(language), |one| one == language);
                if matches && !accepted.contains(&language) {
                    accepted.push(language);
                }
            }
        }
        accepted
    }
}

/// An entry's language, which is `None` for `*`, and its weight.
fn range(entry: &str) -> Option<(Option<Language>, f32)> {
    let entry = entry.to_ascii_lowercase();
    let (tag, weight) = entry.split_once(';').unwrap_or((&entry, "q=1"));
    let weight: f32 = weight.trim().strip_prefix("q=")?.parse().ok()?;
    let language = match tag.trim().split(['-', '_']).next()? {
        "*" => None,
        code => Some(Language::from_code(code)?),
    };
    (0.0..=1.0).contains(&weight).then_some((language, weight))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn the_highest_weight_wins_and_then_the_first_entry() {
        for (header, best) in [
            ("de-CH,de;q=0.9,en;q=0.8", Some("de")),
            ("en;q=0.5, FR-ca ; Q=0.7", Some("fr")),
            ("ca,es-419,en", Some("es")),
            ("de;q=0.1,*;q=0.5", Some("en")),
            ("en;q=0,*", Some("de")),
            ("de;q=0,fr;q=NaN,es;q=2,den,,;", None),
        ] {
            assert_eq!(Language::accepted(header).first().map(|one| one.code()), best, "{header}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            failure_persistence: None, ..ProptestConfig::default()
        })]

        #[test]
        fn nothing_displaces_or_repeats_the_first_choice(
            rest in "((de|en|fr-CA|\\*|\\PC{0,3})(;q=[0-9.e-]{0,4})?,){0,80}",
        ) {
            let accepted = Language::accepted(&format!("fr,{rest}"));
            prop_assert_eq!(accepted.iter().rposition(|one| *one == Language::French), Some(0));
        }
    }
}
