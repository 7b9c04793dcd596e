//! Detects text that is not English. The engine's word lists and models know only English.

use super::Document;
use super::lexicon::{WordClass, WordList};

/// Frequent function words of other languages in Latin script that are not English words or common
/// abbreviations: German, Dutch, French, Spanish, Portuguese, Italian, Scandinavian, Polish, Czech,
/// Romanian, Turkish, Indonesian, Vietnamese and Tagalog.
pub(crate) const FOREIGN: WordList = WordList::of(
    "und ich nicht das der ein eine einen mit ist wir habe haben auf für zu von dem sich auch aber \
     wurde hatte dass bei wird sind oder het een ik niet voor dat zijn heb naar je nous les une \
     est et le pour dans avec sur que qui pas du au ai j'ai c'est la de en el los las una por \
     para con del pero como muy mi fue se lo su y não uma com eu os em foi meu il di che sono \
     della gli ho è och jag att det är og jeg ikke på som nie się jest że na jsem jsme și în cu \
     bir ve bu için ile yang dan saya untuk dengan tidak và của tôi là không ang ng mga ako sa",
);

/// Fewer foreign function words than this may be a name or a quotation.
const FOREIGN_WORDS_MIN: usize = 3;

/// Fewer letters of another script than this may be symbols in a formula.
const FOREIGN_LETTERS_MIN: usize = 6;

/// Whether a text is mostly in another script, or has more foreign than English function words.
pub(crate) fn is_foreign(text: &Document) -> bool {
    let (mut latin, mut other) = (0, 0);
    for letter in text.folded.chars().filter(|c| c.is_alphabetic()) {
        match letter {
            ..='\u{2ff}' | '\u{1e00}'..='\u{1eff}' => latin += 1,
            _ => other += 1,
        }
    }
    let (mut english, mut foreign) = (0, 0);
    for token in &text.tokens {
        if FOREIGN.has(text.fold(token)) {
            foreign += 1;
        } else if token.bits.any(WordClass::FUNCTION) {
            english += 1;
        }
    }
    other >= FOREIGN_LETTERS_MIN && other > latin
        || foreign >= FOREIGN_WORDS_MIN && foreign > english
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::lexicon::Lexicon;

    #[test]
    fn other_languages_are_distinguished_from_english_with_foreign_names() {
        let lexicon = Lexicon::new();
        for (text, expected) in [
            ("Ich habe den Fehler gefunden und das Team in der Nacht informiert.", true),
            ("J'ai trouvé la cause de la panne et nous avons corrigé le serveur.", true),
            ("Encontré la causa del fallo y lo arreglé con mi equipo.", true),
            ("Я нашёл причину сбоя и исправил сервер.", true),
            ("我找到了故障的原因并修复了服务器。", true),
            ("I moved to Rio de Janeiro and then to Los Angeles to work for La Poste.", false),
            ("TCP: reliable, ordered. UDP: connectionless, fast.", false),
            ("θ = π", false),
            ("", false),
        ] {
            assert_eq!(is_foreign(&Document::read(&lexicon, text)), expected, "{text}");
        }
    }
}
