//! Picks the names and technical terms with which a speech model is prompted, so that it spells
//! them correctly.

use std::collections::HashSet;
use std::sync::LazyLock;

/// The length of a prompt. Each token costs about as much as one of the transcript.
const PROMPT_BYTES_MAX: usize = 360;

/// How much of each source is searched: a long CV.
const SOURCE_CHARS_MAX: usize = 20_000;

/// A longer word is an address or an identifier.
const TERM_CHARS_MAX: usize = 24;

/// Capitalised words of CVs and job ads that any model can spell.
const ORDINARY: &str = "january february march april may june july august september october \
    november december jan feb mar apr jun jul aug sep sept oct nov dec present current today \
    experience education skills summary profile projects languages interests references senior \
    junior lead head manager engineer engineering developer software university college school \
    bachelor master science english german french spanish the and for with inc ltd gmbh work \
    professional technical contact email phone street road cv";

/// The terms of these texts, separated by commas. Where they do not all fit, unusual spellings
/// such as `PostgreSQL` and items of lists come first, and then those of earlier sources.
pub fn prompt(sources: &[&str]) -> String {
    let sources: Vec<String> =
        sources.iter().map(|text| text.chars().take(SOURCE_CHARS_MAX).collect()).collect();
    let words = sources.iter().flat_map(|text| text.split(|c: char| !c.is_alphanumeric()));
    let lower_case: HashSet<&str> = words.filter(|w| !w.contains(char::is_uppercase)).collect();
    let mut found: Vec<(u8, &str)> =
        sources.iter().flat_map(|text| text.lines()).flat_map(ranked_terms).collect();
    found.sort_by_key(|(rank, _)| *rank);
    let (mut seen, mut prompt) = (HashSet::new(), String::new());
    for (rank, term) in found {
        let folded = term.to_lowercase();
        let is_ordinary = ORDINARY.split(' ').any(|word| word == folded)
            || rank > 0 && lower_case.contains(folded.as_str());
        if !is_ordinary && prompt.len() + term.len() + 2 <= PROMPT_BYTES_MAX && seen.insert(folded)
        {
            prompt.extend([if prompt.is_empty() { "" } else { ", " }, term]);
        }
    }
    prompt
}

/// The terms of one line, each with its rank. Lower is more useful.
fn ranked_terms(line: &str) -> Vec<(u8, &str)> {
    let (mut terms, mut starts_sentence) = (Vec::new(), true);
    let is_single =
        line.split_whitespace().filter(|w| w.contains(char::is_alphabetic)).count() == 1;
    for word in line.split_whitespace().filter(|word| word.contains(char::is_alphanumeric)) {
        let is_address = word.contains('@') || word.contains("://") || word.contains(".com");
        for term in word.split(['/', ',', '|', ';']).filter(|_| !is_address) {
            let term = term.trim_start_matches(|c: char| !c.is_alphanumeric());
            let term = term.trim_end_matches(|c: char| !c.is_alphanumeric() && !"+#".contains(c));
            let term = term.trim_end_matches("'s").trim_end_matches("’s");
            let mut rest = term.chars();
            let Some(first) = rest.next().filter(|first| first.is_alphabetic()) else { continue };
            let is_mixed = term.contains(char::is_lowercase) || term.len() <= 5;
            let is_unusual =
                is_mixed && rest.any(|c| c.is_uppercase() || "+#0123456789".contains(c));
            let is_listed = is_single || word.contains([',', '|', ';', '/']);
            let rank = match () {
                () if !(2..=TERM_CHARS_MAX).contains(&term.chars().count()) => continue,
                () if is_unusual => 0,
                () if !first.is_uppercase() || !is_mixed || term.len() < 3 => continue,
                () if is_listed => 1,
                () if starts_sentence => continue,
                () => 2,
            };
            terms.push((rank, term));
        }
        starts_sentence = word.ends_with(['.', '?', '!']);
    }
    terms
}

/// Whether a word is ordinary English, which a name must never replace. Initials are not.
pub(crate) fn is_ordinary(word: &str) -> bool {
    static WORDS: LazyLock<HashSet<&str>> = LazyLock::new(|| {
        include_str!("../../../assets/speech/ordinary-words.txt").lines().collect()
    });
    word.split('\'').next() == Some("I")
        || word.contains(char::is_lowercase) && WORDS.contains(word.to_lowercase().as_str())
}

/// Whether a text only recites terms of its prompt, as models do for sound without speech.
pub fn is_recited(text: &str, prompt: &str) -> bool {
    let text = text.trim_end_matches(['.', ',']);
    text.matches(',').count() >= 2 && prompt.contains(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_technical_terms_are_picked_and_contact_details_are_not() {
        let cv = "EXPERIENCE\nSenior Engineer at Zalando since March 2019\nada@Example.org\n\
            - Moved billing to PostgreSQL and gRPC. Billing got faster.\n\
            Skills: Kubernetes, C++, Terraform/Ansible, Billing";
        let wanted = "PostgreSQL, gRPC, C++, Kubernetes, Terraform, Ansible, Zalando, Kafka";
        assert_eq!(prompt(&[cv, "How did you use Kafka?"]), wanted);
        let many: String = (0..500).map(|n| format!("Tool{n} ")).collect();
        assert!((PROMPT_BYTES_MAX - 10..=PROMPT_BYTES_MAX).contains(&prompt(&[&many]).len()));
        assert!(is_recited("gRPC, C++, Kubernetes.", wanted) && !is_recited("Kafka.", wanted));
    }
}
