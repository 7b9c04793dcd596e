//! "Did you mean" suggestions: finds the known name closest to a mistyped one.

use strsim::osa_distance;

/// Longer input is not a typo and is not worth comparing.
const NAME_CHARS_MAX: usize = 64;

/// The closest known name, if it is close enough.
pub fn nearest<'a>(name: &str, known: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let name = name.to_lowercase();
    let length = name.chars().count();
    if length > NAME_CHARS_MAX {
        return None;
    }
    let near = length / 3;
    let ranked = known.map(|known| (osa_distance(&name, &known.to_lowercase()), known));
    // On a tie, `min_by_key` keeps the first in the table.
    ranked
        .min_by_key(|(steps, _)| *steps)
        .filter(|(steps, _)| *steps <= near)
        .map(|(_, known)| known)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_typo_of_any_kind_gets_a_suggestion() {
        for typo in ["prot", "prt", "portt", "pört"] {
            assert_eq!(nearest(typo, ["host", "port"].into_iter()), Some("port"), "{typo}");
        }
    }

    #[test]
    fn only_a_near_name_is_suggested() {
        let known = ["listen", "data_dir", "log.format"];
        let nearest = |name: &str| nearest(name, known.into_iter());
        assert_eq!(nearest("LISTEM"), Some("listen"));
        assert_eq!(nearest("datadir"), Some("data_dir"));
        assert_eq!(nearest("log_fromat"), Some("log.format"));
        for far in ["", "x", "colour", &"listen".repeat(100)] {
            assert_eq!(nearest(far), None, "{far}");
        }
    }
}
