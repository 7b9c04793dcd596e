//! Words, stems and sentences of spoken text, in any language.

use std::collections::HashSet;
use std::sync::LazyLock;

const STEM_CHARS: usize = 5;

/// English words that say nothing about a topic.
const COMMON: &str = "about actually after again all also and any anything are back basically \
    because been before being bit but can could describe did didn does doesn doing don done even \
    ever example for from get give going good got great had has have her here him his hmm how into \
    its just kind know let like little lot maybe mean more much not now off okay one our out over \
    please pretty quite really right said say she should some something sort suppose sure tell \
    than that the their them then there these they thing things think this those through time too \
    uhm very walk was wasn way well went were what when where which who why will with would yeah \
    yes you your";

/// The same for German, French and Spanish, without those that name a topic in English.
const COMMON_ELSEWHERE: &str = "aber alle als auch auf aus bei beispiel beschreiben bin bitte dann \
    das dass dem denn der des die diese doch eigentlich ein eine einem einen einer einmal erzählen \
    etwas für gab ganz gehen gemacht gibt habe haben hatte hatten ich ihnen ihr ihre ihrem ihren \
    ihrer ist kann können machen mal mehr mein meine mich mir mit nach nicht noch nur oder schon \
    sehr sich sie sind tun über und uns von vor warum welche wenn werden wie wir wird würde würden \
    zum zur \
    alors aussi avec avez avoir avons bien cela ces cette comme dans décrivez déjà donc elle est \
    était été êtes être exemple faire fait faites feriez fois ils les leur mais mes moi mon nos \
    notre nous oui parce parlez pas peu pourquoi pouvez quand que quel quelle quelles quels qui quoi \
    racontez ses sont suis sur tout très une vos votre vous \
    algo alguna bueno como cómo cuál cuáles cuando cuándo cuéntame cuénteme del describa donde \
    ejemplo entonces esa ese eso esta está este esto fue háblame hábleme hace hacer haría hecho \
    hizo las los más mis mucho muy para pero poco por porque puede pues qué sobre sus también \
    tengo tenido tiene todo tuvo una uno unos usted vez";

/// The words in lower case. In a script without spaces, each character is one.
pub(crate) fn split(text: &str) -> impl Iterator<Item = String> {
    let runs = text.split(|c: char| !c.is_alphanumeric());
    runs.flat_map(|run| run.split_inclusive(is_unspaced)).map(str::to_lowercase)
}

pub(crate) fn count(text: &str) -> usize {
    text.split_whitespace().map(|word| word.split_inclusive(is_unspaced).count()).sum()
}

/// The beginnings of the words that carry meaning.
pub(crate) fn stems(text: &str) -> impl Iterator<Item = String> {
    static SKIPPED: LazyLock<HashSet<&str>> =
        LazyLock::new(|| COMMON.split(' ').chain(COMMON_ELSEWHERE.split(' ')).collect());
    let kept = split(text).filter(|word| word.len() > 2 && !SKIPPED.contains(&word[..]));
    kept.map(|word| {
        let bare = |ending| word.strip_suffix(ending).filter(|rest| rest.len() > 2);
        let stem = ["ing", "ed", "es", "s", "e"].into_iter().find_map(bare).unwrap_or(&word);
        stem.chars().take(STEM_CHARS).collect()
    })
}

pub(crate) fn sentences(text: &str) -> Vec<&str> {
    let (mut found, mut start) = (Vec::new(), 0);
    for (at, mark) in text.match_indices(['.', '?', '!', '。', '？', '！']) {
        let end = at + mark.len();
        if !mark.is_ascii() || text[end..].starts_with(char::is_whitespace) {
            found.push(text[start..end].trim());
            start = end;
        }
    }
    found.extend(Some(text[start..].trim()).filter(|rest| !rest.is_empty()));
    found
}

/// Thai, kana and Chinese characters.
fn is_unspaced(c: char) -> bool {
    matches!(c, '\u{e00}'..='\u{e7f}' | '\u{3040}'..='\u{9fff}')
}
