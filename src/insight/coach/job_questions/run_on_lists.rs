//! Restores the items of a list that lost its line breaks when the ad was copied.

use super::LINE_BYTES_MAX;
use crate::text::lexicon::WordList;

/// Words of the shortest item.
const ITEM_WORDS_MIN: usize = 4;

/// No item ends with one of these, so a capital after it begins a name.
const LINKS: WordList =
    WordList::of("a an and as at by for from in including of on or our the to using with");

/// Turns each paragraph with a sentence that is too long to ask about into a bulleted list.
pub(super) fn split(ad: &str) -> String {
    let is_run_on = |line: &str| line.split(". ").any(|part| part.len() > LINE_BYTES_MAX);
    let lines = ad.lines().map(|line| if is_run_on(line) { items(line) } else { line.to_owned() });
    lines.collect::<Vec<_>>().join("\n")
}

fn items(line: &str) -> String {
    let (mut list, mut previous, mut count) = ("-".to_owned(), "", 0);
    for word in line.split_whitespace() {
        let is_capitalised = word.starts_with(char::is_uppercase)
            && word.chars().nth(1).is_some_and(char::is_lowercase);
        let may_end = previous.ends_with(['.', ')'])
            || previous.chars().all(char::is_lowercase) && !LINKS.has(previous);
        if is_capitalised && may_end && count >= ITEM_WORDS_MIN {
            list.push_str("\n-");
            count = 0;
        }
        list.push(' ');
        list.push_str(word);
        (previous, count) = (word, count + 1);
    }
    list
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_random_run_on_list_gets_its_items_back() {
        let all =
            ["Plan rotas with Excel daily", "Keep the café clean.", "Count all stock (weekly)"];
        let mut seed = 78_u64;
        let mut pick = || {
            seed = seed * 48_271 % 2_147_483_647;
            all[(seed % 3) as usize]
        };
        for _ in 0..100 {
            let list: Vec<&str> = (0..10).map(|_| pick()).chain([all[0]; 20]).collect();
            assert_eq!(split(&list.join(" ")), format!("- {}", list.join("\n- ")));
            assert_eq!(split(&list.join("\n")), list.join("\n"));
        }
    }
}
