//! The pronunciation of one word in American IPA, with each stress mark right before its vowel.
//!
//! In order: our own list, the CMU Pronouncing Dictionary, a word built from known ones, and
//! Flite's letter-to-sound rules. Initialisms and what cannot be pronounced are spelled.

use std::collections::HashMap;
use std::sync::Arc;

use flite_rs::language::Language;
use piper_plus_g2p::Phonemizer;
use piper_plus_g2p::english::EnglishPhonemizer;

use super::VoiceError;
use crate::speech::terms::is_ordinary;

const LETTERS: &str = "ˈeɪ bˈiː sˈiː dˈiː ˈiː ˈɛf dʒˈiː ˈeɪtʃ ˈaɪ dʒˈeɪ kˈeɪ ˈɛl ˈɛm ˈɛn ˈoʊ pˈiː \
    kjˈuː ˈɑːɹ ˈɛs tˈiː jˈuː vˈiː dˈʌbəljuː ˈɛks wˈaɪ zˈiː";

/// Flite's phones that IPA writes differently.
const PHONES: &str = "aa=ɑ ae=æ ah=ʌ ao=ɔː aw=aʊ ax=ə ay=aɪ ch=tʃ dh=ð eh=ɛ er=ɚ ey=eɪ g=ɡ hh=h \
    ih=ɪ iy=iː jh=dʒ ng=ŋ ow=oʊ oy=ɔɪ r=ɹ sh=ʃ th=θ uh=ʊ uw=uː y=j zh=ʒ";

const PREFIXES: &str = "anti=ˌæntiː auto=ˌɔːtoʊ co=kˌoʊ cyber=sˌaɪbɚ de=dˌiː dis=dˌɪs inter=ˌɪntɚ \
    micro=mˌaɪkɹoʊ mis=mˌɪs multi=mˌʌltiː non=nˌɑn pre=pɹˌiː re=ɹˌiː sub=sˌʌb un=ˌʌn";

/// Endings of words that the dictionary has only without them.
const SUFFIXES: &str = "'d=d 'll=əl 've=əv able=əbəl ful=fəl less=ləs ment=mənt ness=nəs ship=ʃɪp";

/// British spellings and the dictionary's.
const SPELLINGS: &str = "ise=ize isi=izi isa=iza yse=yze ysi=yzi our=or tre=ter mme=m ae=e oe=e";

/// The words after which a homograph is a verb, a noun or a participle.
const CUES: [(&str, &str); 3] = [
    ("verb:", "to i you we they can could will would should must please not don't didn't how"),
    ("noun:", "a an the my your his her our their good best of in for"),
    ("past:", "have has had i've you've was were been ever last recently"),
];

fn pairs(table: &'static str) -> impl Iterator<Item = (&'static str, &'static str)> {
    table.split(' ').filter_map(|pair| pair.split_once('='))
}

pub(super) struct Lexicon {
    listed: HashMap<&'static str, &'static str>,
    dictionary: EnglishPhonemizer,
    /// The library spells unknown words. One without a dictionary shows when it has done so.
    speller: EnglishPhonemizer,
    rules: Arc<Language>,
}

impl Lexicon {
    pub(super) fn new() -> Result<Lexicon, VoiceError> {
        let failed = |error: &dyn std::fmt::Display| VoiceError::Failed(error.to_string());
        let lines = include_str!("../../../assets/speech/pronunciations.txt").lines();
        Ok(Lexicon {
            listed: lines.filter_map(|line| line.split_once(" = ")).collect(),
            dictionary: EnglishPhonemizer::new_bundled().map_err(|error| failed(&error))?,
            speller: EnglishPhonemizer::new_with_hashmap(HashMap::new()),
            rules: flite_rs::Engine::try_new().map_err(|error| failed(&error))?.language(),
        })
    }

    /// `word` has ASCII letters and inner apostrophes. `previous` is in lower case.
    pub(super) fn pronounce(&self, word: &str, previous: &str) -> String {
        let lower = word.to_ascii_lowercase();
        if let Some(forms) = self.listed.get(word).or_else(|| self.listed.get(&*lower)) {
            return choose(forms, previous).to_owned();
        }

        let is_capitals = |word: &str| !word.contains(char::is_lowercase);
        if word.len() == 1 || is_capitals(word) && !word.contains('\'') && self.is_spelled(&lower) {
            return spell(word);
        }

        // A possessive, or the plural of an initialism or of a listed word.
        let is_stem = |stem: &&str| {
            stem.len() > 1 && is_capitals(stem) || self.listed.contains_key(&lower[..stem.len()])
        };
        let plural = word.strip_suffix('s').filter(|stem| stem.len() > 1).filter(is_stem);
        if let Some(stem) = word.strip_suffix("'s").or(plural) {
            return with_s(self.pronounce(stem, previous));
        }

        if let Some(known) = self.look_up(&lower) {
            return known;
        }
        if let Some((first, rest)) = split_at_capital(word) {
            return format!("{} {}", self.pronounce(first, ""), self.pronounce(rest, ""));
        }
        self.derive(&lower).unwrap_or_else(|| self.guess(&lower))
    }

    /// Whether a word in capitals is read letter by letter: HR, SEO and HTML, but not WHY or NASA.
    fn is_spelled(&self, lower: &str) -> bool {
        match lower.len() {
            ..=2 => true,
            _ if is_ordinary(lower) => false,
            3 => true,
            _ => self.look_up(lower).is_none() && !self.rules.sayable.is_sayable(lower),
        }
    }

    /// It also knows the regular inflections of its words.
    fn look_up(&self, lower: &str) -> Option<String> {
        let ask = |library: &EnglishPhonemizer| {
            library.phonemize_with_prosody(lower).map(|(phonemes, _)| phonemes.concat()).ok()
        };
        let found =
            ask(&self.dictionary).filter(|found| Some(found) != ask(&self.speller).as_ref())?;

        // The endings that it adds are always voiced.
        let sounds_like = |sounds: &str, stem: &str| stem.ends_with(|c| sounds.contains(c));
        Some(match (found.strip_suffix('z'), found.strip_suffix('d')) {
            (Some(stem), _) if lower.ends_with('s') => with_s(stem.to_owned()),
            (_, Some(stem)) if sounds_like("td", stem) => format!("{stem}ɪd"),
            (_, Some(stem)) if sounds_like("pkfθsʃ", stem) => format!("{stem}t"),
            _ => found,
        })
    }

    /// Another spelling of a known word, a known word with an affix, or a compound of two.
    fn derive(&self, lower: &str) -> Option<String> {
        let known = |part: &str| match self.listed.get(part) {
            Some(forms) => Some(choose(forms, "").to_owned()),
            None => self.look_up(part),
        };
        // The dictionary has so many surnames that any word could be split into some.
        let common = |part: &str| (part.len() > 2 && is_ordinary(part)).then(|| known(part))?;

        let respelled = || {
            let mut spellings = pairs(SPELLINGS).filter(|(british, _)| lower.contains(british));
            spellings.find_map(|(british, american)| known(&lower.replace(british, american)))
        };
        let suffixed = || {
            pairs(SUFFIXES).find_map(|(end, sound)| Some(known(lower.strip_suffix(end)?)? + sound))
        };
        let prefixed = || {
            pairs(PREFIXES).find_map(|(start, sound)| {
                Some(format!("{sound}{}", common(lower.strip_prefix(start)?)?))
            })
        };
        let compound = || {
            (2..lower.len()).rev().find_map(|at| {
                let (first, second) = lower.split_at(at);
                let first = match first {
                    "on" => "ˈɑn".to_owned(),
                    "up" => "ˈʌp".to_owned(),
                    _ => common(first)?,
                };
                Some(first + &common(second)?.replace('ˈ', "ˌ"))
            })
        };
        respelled().or_else(suffixed).or_else(prefixed).or_else(compound)
    }

    fn guess(&self, lower: &str) -> String {
        let letters = lower.replace('\'', "");
        let phones = self.rules.lts.predict(&letters);
        let is_vowel = |phone: &&str| phone.ends_with(['0', '1']);
        let vowels: Vec<usize> = (0..phones.len()).filter(|&at| is_vowel(&phones[at])).collect();
        let is_sayable = letters.len() > 4 || self.rules.sayable.is_sayable(&letters);
        let (Some((last, earlier)), true) = (vowels.split_last(), is_sayable) else {
            return spell(&letters);
        };

        // The rules mark all stresses alike. The main one is rarely on the last syllable.
        let is_stressed = |at: &&usize| phones[**at].ends_with('1');
        let main = earlier.iter().rfind(is_stressed).or(Some(last).filter(is_stressed));
        let main = *main.or(earlier.last()).unwrap_or(last);

        let mut ipa = String::new();
        for (at, phone) in phones.iter().enumerate() {
            let name = phone.trim_end_matches(['0', '1']);
            let sound = pairs(PHONES).find(|(flite, _)| *flite == name).map_or(name, |pair| pair.1);
            match (at == main, sound) {
                (true, "ɚ") => ipa.push_str("ˈɜː"),
                (true, "ə") => ipa.push_str("ˈʌ"),
                (true, _) => ipa.extend(["ˈ", sound]),
                (false, _) if phone.ends_with('1') => ipa.extend(["ˌ", sound]),
                (false, _) => ipa.push_str(sound),
            }
        }
        ipa
    }
}

/// The form of a listed word that fits after `previous`. A verb may also start a sentence.
fn choose<'a>(forms: &'a str, previous: &str) -> &'a str {
    let (usual, other) = forms.split_once(", ").unwrap_or((forms, ""));
    let fitting = CUES.iter().find_map(|(kind, cues)| {
        let fits =
            cues.split(' ').any(|cue| cue == previous) || *kind == "verb:" && previous == ".";
        other.strip_prefix(kind).filter(|_| fits)
    });
    fitting.map_or(usual, str::trim)
}

/// The names of the letters, with the main stress on the last.
fn spell(word: &str) -> String {
    let letters = word.bytes().filter(u8::is_ascii_alphabetic);
    let name = |letter: u8| LETTERS.split(' ').nth(usize::from(letter.to_ascii_lowercase() - b'a'));
    let names: Vec<&str> = letters.filter_map(name).collect();
    names.concat().replacen('ˈ', "ˌ", names.len().saturating_sub(1))
}

fn with_s(stem: String) -> String {
    let ending = match stem.chars().next_back() {
        Some('s' | 'z' | 'ʃ' | 'ʒ') => "ɪz",
        Some('p' | 't' | 'k' | 'f' | 'θ') => "s",
        _ => "z",
    };
    stem + ending
}

/// The first part and the rest of a name such as `TypeScript`, `MongoDB` or `SQLServer`.
fn split_at_capital(word: &str) -> Option<(&str, &str)> {
    let bytes = word.as_bytes();
    let is_lower = |at: usize| bytes.get(at).is_some_and(u8::is_ascii_lowercase);
    let starts_part = |&at: &usize| {
        bytes[at].is_ascii_uppercase()
            && bytes[at - 1] != b'\''
            && (is_lower(at - 1) || is_lower(at + 1))
    };
    (1..bytes.len()).find(starts_part).map(|at| word.split_at(at))
}
