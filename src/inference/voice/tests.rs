use std::sync::LazyLock;

use proptest::prelude::*;

use super::*;

static PHONEMISER: LazyLock<Phonemiser> = LazyLock::new(|| Phonemiser::new().unwrap());

/// The symbols of the voice's training transcripts. It has ids for others, but no sound.
const SYMBOLS: &str = " ,.?!ˈˌːabdefhijklmnpstuvwzðŋɐɑɒɔəɛɜɡɪɹʃʊʌʒθ";

fn written(text: &str) -> String {
    sentences(text).unwrap().join(" | ")
}

fn phonemes(text: &str) -> String {
    PHONEMISER.phonemes(text).unwrap()
}

#[test]
fn numbers_are_written_out() {
    for (text, expected) in [
        ("1,250 of 007", "one thousand two hundred fifty of zero zero seven"),
        ("99.9% or 20%-30%", "ninety nine point nine percent or twenty to thirty percent"),
        ("$1, $4.50, 20 €", "one dollar, four dollars fifty, twenty euros"),
        ("£30k–£40k", "thirty thousand to forty thousand pounds"),
        ("a $5M budget of $2 billion", "a five million dollar budget of two billion dollars"),
        ("$20/hr for 1 hr", "twenty dollars per hour for one hour"),
        ("2015–2019, the 1990s", "twenty fifteen to twenty nineteen, the nineteen nineties"),
        ("2025-03-01", "March first, twenty twenty five"),
        ("the 2nd or 21st", "the second or twenty first"),
        ("9am-5:30 p.m. or 8:00", "nine A M to five thirty P M or eight o'clock"),
        (
            "2½ years, 9/10, 4:1, 10x",
            "two and a half years, nine out of ten, four to one, ten times",
        ),
        ("500 mg at -5°C", "five hundred milligrams at minus five degrees Celsius"),
        ("a 30-60-90 plan for Q4", "a thirty sixty ninety plan for Q four"),
    ] {
        assert_eq!(written(text), expected);
    }
}

#[test]
fn abbreviations_and_symbols_are_written_out_and_end_no_sentence() {
    for (text, expected) in [
        ("Tools, e.g. C++, C# & .NET?", "Tools, for example C plus plus, C sharp and dot net?"),
        (
            "Ask Dr. Who in the U.K. today, 24/7",
            "Ask doctor Who in the U K today, twenty four seven",
        ),
        ("Costs, etc. What else?", "Costs, et cetera. | What else?"),
        ("Your résumé’s “naïve” — or not 🙂?!", "Your resume's naive, or not?"),
        ("Roles:\n- Chef\n- Head of\nsales", "Roles. | Chef. | Head of sales"),
    ] {
        assert_eq!(written(text), expected);
    }
    assert!(sentences("🙂 你好。 ...").unwrap().is_empty());
}

#[test]
fn long_sentence_is_split_at_a_comma_and_long_text_is_refused() {
    let clause = "and then some more words ".repeat(5);
    let clause = clause.trim_end();
    assert_eq!(written(&format!("{clause}, {clause}?")), format!("{clause}, | {clause}?"));

    assert!(sentences(&"é".repeat(TEXT_CHARS_MAX)).is_ok());
    let refused = sentences(&"é".repeat(TEXT_CHARS_MAX + 1));
    assert!(matches!(refused, Err(VoiceError::TooLong { max: TEXT_CHARS_MAX })));
}

#[test]
fn function_words_are_weak_and_r_is_written_only_before_a_vowel() {
    assert_eq!(phonemes("Tell the other team more of it."), "tˈɛl ðɪ ˈʌðə tˈiːm mˈɔːɹ ɒv ɪt.");
    assert_eq!(phonemes("What are you proud of?"), "wˌɒt ɑː juː pɹˈaʊd ˈʌv?");
}

#[test]
fn vowels_without_an_r_differ_from_those_whose_r_is_not_written() {
    assert_eq!(phonemes("tuna, tuner, sauce, source"), "tˈuːnɐ, tˈuːnə, sˈɒs, sˈɔːs");
}

#[test]
fn initialisms_are_spelled_unless_they_are_words() {
    assert_eq!(phonemes("HR KPIs, NASA"), "ˌeɪtʃˈɑː kˌeɪpˌiːˈaɪz, nˈasɐ");
    assert_eq!(phonemes("plan A in IT"), "plˈan ˈeɪ ɪn ˌaɪtˈiː");
    assert_eq!(phonemes("TELL US WHY YOU LIKE IT"), phonemes("tell us why you like it"));
}

#[test]
fn words_outside_the_dictionary_are_derived_or_guessed() {
    assert_eq!(phonemes("prioritised"), phonemes("prioritized"));
    assert_eq!(phonemes("upskilling MongoDB"), "ˈʌpskˌɪlɪŋ mˈɒŋɡəʊ dˌiːbˈiː");
    assert_eq!(phonemes("Blentrop's"), "blˈɛntɹˌɒps");
}

#[test]
fn homograph_follows_the_word_before_it() {
    assert_eq!(phonemes("to record a record"), "tə ɹɪkˈɔːd ɐ ɹˈɛkəd");
}

#[test]
fn listed_words_have_only_symbols_that_the_voice_knows() {
    let lines = include_str!("../../../assets/speech/pronunciations.txt").lines();
    for (word, _) in lines.filter_map(|line| line.split_once(" = ")) {
        let spoken = phonemes(&format!("to {word}, the {word}, have {word}"));
        assert!(spoken.chars().all(|symbol| SYMBOLS.contains(symbol)), "{spoken}");
    }
}

#[test]
fn missing_or_damaged_file_is_named() {
    let folder = tempfile::tempdir().unwrap();
    let error = || Voice::load(folder.path()).err().unwrap().to_string();
    assert!(error().contains(&format!("{VOICE_CONFIG} cannot be read")));

    let config = r#"{"audio": {"sample_rate": 22050}, "phoneme_id_map": {},
        "inference": {"noise_scale": 1, "length_scale": 1, "noise_w": 1}}"#;
    fs::write(folder.path().join(VOICE_CONFIG), config).unwrap();
    fs::write(folder.path().join(VOICE_WEIGHTS), "<html>").unwrap();
    assert!(error().starts_with(&format!("the voice is damaged ({VOICE_WEIGHTS}: ")));
}

proptest! {
    #[test]
    fn any_text_gives_bounded_pieces_that_can_be_spoken(
        text in r"(\PC|[0-9]{1,14}|[a-zA-Z']{1,50}|[-$£%°/:,.?' \n]|am|th|s|k|e\.g|½){0,30}",
    ) {
        for piece in sentences(&text).unwrap() {
            prop_assert!(piece.len() <= SENTENCE_CHARS_MAX);
            prop_assert!(piece.starts_with(|c: char| c.is_ascii_alphabetic()), "{piece}");
            prop_assert!(piece.chars().all(|c| c.is_ascii_alphabetic() || " ',.?!".contains(c)));

            let spoken = phonemes(&piece);
            prop_assert!(spoken.chars().all(|symbol| SYMBOLS.contains(symbol)), "{spoken}");
            prop_assert!(spoken.split(' ').count() >= piece.split(' ').count(), "{piece}");
        }
    }

    #[test]
    fn plain_words_are_kept_in_order(text in "([b-d][aeiou][k-n]{2}[,.?]? ){0,100}") {
        prop_assert_eq!(sentences(&text).unwrap().join(" "), text.trim_end());
    }
}
