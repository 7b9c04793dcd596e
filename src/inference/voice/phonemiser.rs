//! Turns a sentence into the phonemes that the voice was trained on.
//!
//! Its speaker is American, but her recordings were labelled with a British transcription: no
//! flaps, `ɹ` only before a vowel, and no stress on function words.

use super::lexicon::Lexicon;
use super::normaliser::normalise;
use super::{SENTENCE_CHARS_MAX, VoiceError, check_length};
use crate::speech::terms::is_ordinary;

/// Function words within a phrase.
const WEAK_FORMS: &str = "a=ɐ about=ɐbˌaʊt am=æm an=ɐn and=ænd are=ɑːɹ as=æz at=æt be=biː been=bˌiːn \
    but=bˌʌt by=baɪ can=kæn could=kʊd did=dˈɪd do=dˈuː does=dˈʌz for=fɔːɹ from=fɹɑm had=hæd has=hæz \
    have=hæv he=hiː her=hɜː him=hˌɪm his=hɪz how=hˌaʊ i=aɪ i'd=aɪd i'll=aɪl i'm=aɪm i've=aɪv if=ɪf \
    in=ɪn into=ˌɪntʊ is=ɪz it=ɪt it's=ɪts its=ɪts me=mˌiː my=maɪ not=nˌɑt of=ɑv on=ˌɑn or=ɔːɹ \
    our=ˌaʊɚ she=ʃiː should=ʃˌʊd so=sˌoʊ some=sˌʌm than=ðɐn that=ðæt the=ðə their=ðɛɹ them=ðˌɛm \
    there=ðɛɹ they=ðeɪ this=ðɪs to=tə us=ˌʌs was=wɑz we=wiː were=wɜː what=wˌɑt when=wɛn where=wˌɛɹ \
    which=wˌɪtʃ who=hˌuː will=wɪl with=wɪð would=wʊd you=juː you'd=juːd you'll=juːl you're=jɔːɹ \
    you've=juːv your=jɔːɹ";

/// These stay weak at the end of a phrase.
const PRONOUNS: [&str; 7] = ["it", "me", "you", "him", "her", "us", "them"];

/// Applied in order. The later rules decide which `ɹ` stays.
const REPLACEMENTS: [(&str, &str); 6] =
    [("oʊ", "əʊ"), ("ˈɚ", "ˈɜː"), ("ˌɚ", "ˌɜː"), ("ɜː", "ɜːɹ"), ("ɚ", "əɹ"), ("ɹɹ", "ɹ")];

const VOWELS: &str = "aeiouæɐɑɒɔəɚɛɜɪʊʌ";
const STRESSES: [char; 2] = ['ˈ', 'ˌ'];
const MARKS: [char; 4] = [',', '.', '?', '!'];

/// The pronouncing dictionary and its rules. It takes about 15 MB.
pub struct Phonemiser(Lexicon);

impl Phonemiser {
    /// Reads the dictionary, which is part of the program.
    pub fn new() -> Result<Phonemiser, VoiceError> {
        Lexicon::new().map(Phonemiser)
    }

    /// The phonemes and punctuation of one piece of [`sentences`](super::sentences).
    pub fn phonemes(&self, sentence: &str) -> Result<String, VoiceError> {
        check_length(sentence, SENTENCE_CHARS_MAX)?;
        let sentence = lower_if_shouted(normalise(sentence));
        let tokens: Vec<&str> = sentence.split_whitespace().collect();

        let (mut words, mut previous) = (Vec::new(), ".".to_owned());
        for (at, token) in tokens.iter().enumerate() {
            let word = token.trim_end_matches(MARKS);
            let mark = &token[word.len()..];
            let next = tokens.get(at + 1).filter(|_| mark.is_empty());
            let american = match weak_form(word, at == 0, next.copied()) {
                Some(weak) => weak.to_owned(),
                None => stressed(self.0.pronounce(word, &previous)),
            };
            words.push((american, mark));
            previous = word.to_ascii_lowercase();
        }

        let transcribed = words.iter().enumerate().map(|(at, (word, mark))| {
            let links =
                mark.is_empty() && words.get(at + 1).is_some_and(|w| starts_with_vowel(&w.0));
            transcribe(word, links) + mark
        });
        Ok(transcribed.collect::<Vec<_>>().join(" "))
    }
}

/// Where most words are in capitals, IT and US are not initialisms.
fn lower_if_shouted(sentence: String) -> String {
    let is_shouted = |token: &str| {
        let word = token.trim_end_matches(MARKS);
        word.len() > 1 && !word.contains(char::is_lowercase) && is_ordinary(&word.to_lowercase())
    };
    let tokens: Vec<&str> = sentence.split(' ').collect();
    if 2 * tokens.iter().filter(|token| is_shouted(token)).count() <= tokens.len().max(2) {
        return sentence;
    }

    let lower = |token: &str| {
        if is_shouted(token) || token == "A" { token.to_lowercase() } else { token.to_owned() }
    };
    tokens.into_iter().map(lower).collect::<Vec<_>>().join(" ")
}

/// `next` is the following word of the same phrase.
fn weak_form(word: &str, is_first: bool, next: Option<&str>) -> Option<&'static str> {
    let is_initialism = match word {
        "A" => !is_first || next.is_some_and(|next| next.trim_end_matches(MARKS).len() == 1),
        _ => word.len() > 1 && !word.contains(char::is_lowercase),
    };
    let lower = word.to_ascii_lowercase();
    if is_initialism || next.is_none() && !PRONOUNS.contains(&&*lower) {
        return None;
    }
    WEAK_FORMS.split(' ').find_map(|pair| pair.strip_prefix(&lower)?.strip_prefix('='))
}

/// The dictionary gives function words no stress, and some long words two main ones.
fn stressed(mut word: String) -> String {
    if !word.contains(STRESSES) {
        let full_vowel = word.find(|c| c != 'ə' && VOWELS.contains(c));
        word.insert(full_vowel.or(word.find('ə')).unwrap_or(0), 'ˈ');
    }
    let one_main =
        |part: &str| part.replacen('ˈ', "ˌ", part.matches('ˈ').count().saturating_sub(1));
    word.split(' ').map(one_main).collect::<Vec<_>>().join(" ")
}

fn starts_with_vowel(phonemes: &str) -> bool {
    phonemes.trim_start_matches(STRESSES).starts_with(|c| VOWELS.contains(c))
}

/// An American pronunciation in the voice's transcription. `links` if a vowel follows the word.
fn transcribe(american: &str, links: bool) -> String {
    match american {
        "ðə" if links => return "ðɪ".to_owned(),
        "tə" if links => return "tʊ".to_owned(),
        "ðə" | "tə" => return american.to_owned(),
        _ => {}
    }

    let replace = |word: String, (from, to): &(&str, &str)| word.replace(from, to);
    let mut word = REPLACEMENTS.iter().fold(american.to_owned(), replace);
    if let Some((stem, ending)) = word.rsplit_once('ə')
        && (ending == "d" && stem.ends_with(['t', 'd'])
            || ending == "z" && stem.ends_with(['s', 'z', 'ʃ', 'ʒ']))
    {
        word = format!("{stem}ɪ{ending}");
    }

    let mut british = String::new();
    for (at, symbol) in word.char_indices() {
        let (before, after) = (&word[..at], &word[at + symbol.len_utf8()..]);
        let before_vowel = starts_with_vowel(after) || after.is_empty() && links;
        let is_stressed = |vowel: &str| before.trim_end_matches(vowel).ends_with(STRESSES);
        let r_follows = after.starts_with('ɹ');
        let r_is_dropped = r_follows && !starts_with_vowel(&after['ɹ'.len_utf8()..]);
        match symbol {
            'æ' => british.push('a'),
            'ɑ' if !after.starts_with('ː') => british.push('ɒ'),
            'ə' if at == 0 && !r_follows && !after.starts_with('ʊ') => british.push('ɐ'),
            // The voice would add an r, as in "dater" for "data" and "course" for "cost".
            'ə' if matches!(after, "" | "z") => british.push('ɐ'),
            'ɔ' if after.trim_start_matches('ː').starts_with(|c| "sfθŋɡtk".contains(c)) => {
                british.push('ɒ')
            }
            'ː' if british.ends_with('ɒ') => {}
            'ɛ' if r_is_dropped => british.push_str("eə"),
            'ɪ' if r_is_dropped && before.ends_with(['a', 'e', 'ɔ']) => british.push_str("ɪə"),
            'ɪ' if r_is_dropped || r_follows && before.ends_with('ˈ') => british.push_str("iə"),
            'ʊ' if r_is_dropped => british.push_str("ʊə"),
            'ɹ' if !before_vowel && !after.starts_with('j') => {}
            'ː' if before.ends_with('i') && !is_stressed("i") && before.contains('ˈ') => {}
            _ => british.push(symbol),
        }
    }
    british
}
