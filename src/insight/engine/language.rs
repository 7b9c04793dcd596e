//! Recognises the answers in other languages that a calibration takes for English: short ones, and
//! those in a language whose function words it lacks. A calibration's own result never changes.

use greenroom_domain::interviews::analysis::{Analysis, Responsiveness, ScoreStatus};
use whatlang::Lang;

use super::{AnswerInput, Engine, NOT_ENGLISH, ParsedAnswer};
use crate::scoring::hints;
use crate::text::lexicon::{WordClass, WordList};
use crate::text::{Document, Punctuation, Token, language_detection};

/// English function words that are also common in another language.
const SHARED: WordList = WordList::of(
    "a also am an as at by do for had has he her i in is me my no of on so to was we will",
);

/// Words of short answers, besides those that `language_detection` knows.
const FOREIGN: WordList = WordList::of(
    "ja nein kein keine mein meine meinen mir mich sehr weil als im zum zur den des nach noch nie \
     gern gerne oui suis mon mes aucun aucune moi un ne ce très sí yo soy tengo es mis nunca \
     porque mucho estoy sou tenho mijn jestem",
);

/// French words that lose their vowel before another word.
const ELIDED: [&str; 7] = ["j'", "l'", "d'", "n'", "m'", "c'", "qu'"];

/// In English, more than one of this many words is a function word of English alone.
const WORDS_PER_FUNCTION_WORD: usize = 10;

/// Without a foreign word or accent, fewer unknown words in lower case may be technical terms.
const UNKNOWN_WORDS_MIN: usize = 4;

/// The signals that need no vocabulary.
const IN_ANY_LANGUAGE: WordList = WordList::of("length_words words_per_minute pause_share");

impl Engine {
    /// Removes the score, the signals and the advice from an answer that is not in English.
    pub fn mark_other_language(&self, input: &AnswerInput, analysis: &mut Analysis) {
        if !is_foreign(self, &input.answer) {
            return;
        }
        let lexicon = &self.call().lexicon;
        let whole = ParsedAnswer::of(self.learned(), lexicon, input);
        analysis.content = Some(whole.subject(lexicon, input).unchecked());
        analysis.status = ScoreStatus::Insufficient;
        analysis.insufficient_because = Some(NOT_ENGLISH.to_owned());
        (analysis.score, analysis.between) = (None, None);
        analysis.answered = Responsiveness::default();
        analysis.hints = vec![hints::not_english()];
        for (_, signal) in
            analysis.signals.iter_mut().filter(|(name, _)| !IN_ANY_LANGUAGE.has(name))
        {
            *signal = Default::default();
        }
        analysis.sentences.clear();
        analysis.drivers.clear();
        analysis.conflicts.clear();
    }
}

/// Whether a text is in another language than English, which is the only one that the models read.
pub fn is_foreign(engine: &Engine, text: &str) -> bool {
    let document = Document::read(engine.call().lexicon(), text);
    let is_other_script = |c: char| c > '\u{3ff}' && c.is_alphabetic();
    if language_detection::is_foreign(&document)
        || text.contains(is_other_script) && !text.contains(|c: char| c.is_ascii_alphabetic())
    {
        return true;
    }
    let chars: Vec<char> = document.text.chars().collect();
    let is_list = text.matches(',').count() * 2 > document.tokens.len();
    let (mut words, mut english, mut unknown, mut plain, mut marked) = (0, 0, 0, 0, 0);
    for sentence in &document.sentences {
        for (at, token) in document.tokens[sentence.clone()].iter().enumerate() {
            let word = document.fold(token);
            if token.number || SHARED.has(word) {
                continue;
            }
            // English lists have acronyms and loan words: "ES modules", "sauté, purée".
            let written = &chars[token.from as usize..token.to as usize];
            let is_term = written.iter().all(|c| c.is_uppercase()) || is_list && !word.is_ascii();
            let is_marked = (at == 0 || !token.capital) && !is_term && is_marker(token, word);
            let is_function = token.bits.any(WordClass::FUNCTION);
            let is_unknown = is_marked || !is_function && !engine.learned().knows(token.stem);
            words += 1;
            english += usize::from(is_function && !is_marked);
            marked += usize::from(is_marked);
            unknown += usize::from(is_unknown);
            plain += usize::from(is_unknown && !token.capital && token.after == Punctuation::Space);
        }
    }
    let is_detected = || {
        whatlang::detect(text).is_some_and(|found| found.lang() != Lang::Eng && found.is_reliable())
    };
    english * WORDS_PER_FUNCTION_WORD <= words
        && unknown * 2 > words
        && unknown > 1
        && (marked > english || plain >= UNKNOWN_WORDS_MIN && is_detected())
}

/// Whether a word is a sign of another language, and not of a name or a formula.
fn is_marker(token: &Token, word: &str) -> bool {
    const IN_NAMES: WordList =
        WordList::of("de del la le las los el di du von der en et os ai com");
    let is_listed = FOREIGN.has(word) || language_detection::FOREIGN.has(word);
    let is_accent = |c: char| matches!(c, 'ß'..='\u{24f}' | '\u{1e00}'..='\u{1eff}');
    is_listed && word.len() > 1 && !IN_NAMES.has(word)
        || !token.capital && word.contains(is_accent)
        || ELIDED.iter().any(|start| word.starts_with(start))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_answers_in_other_languages_differ_from_terse_english() {
        let foreign = "Ich bin sehr belastbar.|Keine Ahnung.|J’aime travailler en équipe.|\
            Soy muy organizada.|不知道|Olen työskennellyt sairaanhoitajana viisi vuotta.";
        let english = "No.|Rio de Janeiro.|kubectl, nginx, grafana, redis, etcd|θ = π|\
            DES, AES, RSA, Blowfish.|ES modules, Webpack, Vite.|Sauté, flambé, braise, purée.|\
            Sous chef at Café Müller.|I work five year in Société Générale.|José Núñez.";
        let engine = Engine::built_in();
        for (texts, expected) in [(foreign, true), (english, false)] {
            for text in texts.split('|') {
                assert_eq!(is_foreign(&engine, text), expected, "{text}");
            }
        }
    }
}
