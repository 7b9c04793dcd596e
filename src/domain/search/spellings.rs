//! Other spellings of a query's word. Folded text is stored and replicated, so the query varies
//! instead. `lib/search.ts` in the web app does the same, and both pass `tests/golden/search.json`.

/// Each spelling costs one lookup. A word with more keeps the likelier ones.
const SPELLINGS_MAX: usize = 16;

/// Arabic words that are written with or without a space before the rest of a name.
const NAME_PREFIXES: [&str; 2] = ["عبد", "ابو"];

const ARTICLE: &str = "ال";

/// The distance from a hiragana to its katakana.
const KANA_OFFSET: u32 = 0x60;

/// A folded word, followed by the other ways to write it. Those may contain a space.
pub fn spellings(word: &str) -> Vec<String> {
    let rules: &[fn(&str) -> Vec<String>] =
        if word.is_ascii() { &[umlauts] } else { &[endings, keyboards, article, spaces] };
    let mut all = vec![word.to_owned()];
    for rule in rules {
        for other in all.iter().flat_map(|known| rule(known)).collect::<Vec<_>>() {
            if all.len() < SPELLINGS_MAX && !all.contains(&other) {
                all.push(other);
            }
        }
    }
    all
}

/// "ü" folds to "u", but is also written "ue". Likewise "ä", "ö" and "ø".
fn umlauts(word: &str) -> Vec<String> {
    let bytes = word.as_bytes();
    if word.len() < 3 || word.contains(|c: char| c == '@' || c.is_ascii_digit()) {
        return Vec::new();
    }
    let follows = |at: usize| bytes.get(at).is_some_and(|next| !b"aeio ".contains(next));
    // "qu", "au", "eu" and "ou" have no umlaut on their second letter.
    let vowels = (0..word.len())
        .filter(|&at| b"aou".contains(&bytes[at]) && !word[..at].ends_with(['q', 'a', 'e', 'o']));
    let (long, short): (Vec<_>, Vec<_>) =
        vowels.map(|at| at + 1).partition(|&at| bytes.get(at) == Some(&b'e'));
    let long: Vec<usize> = long.into_iter().filter(|&at| follows(at + 1)).collect();
    let short: Vec<usize> = short.into_iter().filter(|&at| follows(at)).collect();
    let toggled = |places: &[usize]| {
        let mut other = word.to_owned();
        for &at in places.iter().rev() {
            if bytes[at] == b'e' {
                other.remove(at);
            } else {
                other.insert(at, 'e');
            }
        }
        other
    };
    // A name spells either all of its umlauts with an "e", or none.
    let places = if long.is_empty() { short } else { long };
    let groups = [&places[..]].into_iter().chain(places.chunks(1)).chain(places.windows(2));
    groups.take(SPELLINGS_MAX).map(toggled).collect()
}

/// The last letter of an Arabic word is written with or without its dots.
fn endings(word: &str) -> Vec<String> {
    let groups = [&['ة', 'ه'][..], &['ي', 'ى', 'ی'][..]];
    let found = groups.into_iter().find_map(|group| Some((word.strip_suffix(group)?, group)));
    let Some((stem, group)) = found else { return Vec::new() };
    group.iter().map(|last| format!("{stem}{last}")).collect()
}

/// The same letters from an Arabic or a Persian keyboard, and in hiragana or katakana.
fn keyboards(word: &str) -> Vec<String> {
    let first = |c: char| match c {
        'ی' => 'ي',
        'ک' => 'ك',
        'ٱ' => 'ا',
        'ァ'..='ヶ' => char::from_u32(u32::from(c) - KANA_OFFSET).unwrap_or(c),
        _ => c,
    };
    let second = |c: char| match c {
        'ي' => 'ی',
        'ك' => 'ک',
        'ぁ'..='ゖ' => char::from_u32(u32::from(c) + KANA_OFFSET).unwrap_or(c),
        _ => c,
    };
    vec![word.chars().map(first).collect(), word.chars().map(second).collect()]
}

/// The Arabic article is part of its word, and would hide the word's start.
fn article(word: &str) -> Vec<String> {
    let is_bare = word.starts_with(|c| matches!(c, 'ء'..='ی')) && !word.starts_with(ARTICLE);
    Vec::from_iter(is_bare.then(|| format!("{ARTICLE}{word}")))
}

/// Chinese, Japanese and Korean names may have a space after the family name.
fn spaces(word: &str) -> Vec<String> {
    let starts_syllable = |c: char| {
        matches!(c, '\u{1100}'..='\u{1112}' | 'ぁ'..='ゖ' | 'ァ'..='ヶ')
            || matches!(c, '\u{3400}'..='\u{9FFF}' | '\u{20000}'..='\u{323AF}')
    };
    let places = word.char_indices().skip(1);
    let places =
        places.filter(|&(at, c)| starts_syllable(c) || NAME_PREFIXES.contains(&&word[..at]));
    places.take(SPELLINGS_MAX).map(|(at, _)| format!("{} {}", &word[..at], &word[at..])).collect()
}
