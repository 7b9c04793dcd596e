//! The words of a query, and which words of a document each one finds. `shared/cv/highlight.ts` in
//! the web app follows the same rules.

use greenroom_domain::search::spellings;

use super::terms::{self, DOT_NET};

/// A shorter word matches only whole words, so that "go" does not find "government".
const PREFIX_BYTES_MIN: usize = 3;

/// Phones and word processors replace the straight mark with that of their language.
const QUOTES: [char; 8] = ['"', '“', '”', '„', '«', '»', '「', '」'];

/// A word of a query.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SearchWord {
    /// The folded word.
    pub text: String,
    /// Whether it finds no longer words.
    pub is_exact: bool,
}

impl SearchWord {
    /// The distinct words of a query. Those in quotation marks are exact.
    pub fn parse_all(query: &str) -> Vec<SearchWord> {
        let parts: Vec<&str> = query.split(QUOTES).collect();
        let mut all = Vec::new();
        for (n, part) in parts.iter().enumerate() {
            // A mark that is still open counts for nothing, so results appear during typing.
            let is_quoted = n % 2 == 1 && n + 1 < parts.len();
            let has_dot_net = terms::has_dot_net(part);
            for word in terms::words(part) {
                let text = if has_dot_net && word == "net" { DOT_NET.to_owned() } else { word };
                let is_exact = text == DOT_NET || is_quoted && !text.contains(terms::is_unspaced);
                all.push(SearchWord { text, is_exact });
            }
        }

        all.sort_unstable();
        all.dedup();
        all
    }

    /// Whether it also finds longer words of a document.
    pub fn finds_longer(&self) -> bool {
        !self.is_exact && self.text.len() >= PREFIX_BYTES_MIN
    }

    /// The spellings that count in a document. A short one would start unrelated words: "fuel"
    /// must not find "full".
    pub fn spellings(&self) -> Vec<String> {
        let word = &self.text;
        if self.is_exact {
            return vec![word.clone()];
        }

        // After some prefixes, the Arabic article loses a letter.
        let bare = word.strip_prefix("ال").filter(|rest| rest.chars().count() > 3);
        let mut all = spellings(bare.unwrap_or(word));
        all.retain(|one| one == word || one.len() > PREFIX_BYTES_MIN && !one.contains(' '));
        all
    }
}
