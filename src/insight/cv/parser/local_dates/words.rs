//! The words and numbers of dates, in any script.

use std::collections::{BTreeMap, HashMap};
use std::ops::Range;
use std::sync::LazyLock;

use greenroom_domain::search::fold;

/// The shortest abbreviation of a month.
const ABBREVIATION_CHARS_MIN: usize = 3;

/// What a phrase means in a date.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Meaning {
    /// Starts a period that needs no end.
    Since,
    /// Joins two dates.
    Until,
    /// Ends a period that goes on.
    Now,
    /// Follows a number: "year", "month" or "day".
    Unit,
    /// A Japanese or Taiwanese era, with the year before its first.
    Era(i64),
}

/// Phrases are written without their spaces.
const PHRASES: [(Meaning, &str); 8] = [
    (
        Meaning::Since,
        "seit seitdem depuis depuisle àpartirde desde desdeel dal sinds vanaf sedan siden od din \
         sejak с з από منذ",
    ),
    (
        Meaning::Until,
        "to bis biszum à au al jusqu'à jusqu'au jusqu'en hasta até finoa tot till do по до έως \
         إلى حتى עד đến sampai hingga 至 到 から 부터",
    ),
    (
        Meaning::Now,
        "present now heute jetzt dato aktuell derzeit laufend fortlaufend gegenwart aujourd'hui \
         cejour àcejour maintenant encours enposte actuel posteactuel actuellement actualmente \
         actualidad laactualidad enlaactualidad actual presente elpresente lafecha hoy ahora \
         encurso vigente hoje atual omomento oggi adoggi incorso attualmente heden nadal obecnie \
         dosud nyní devam devamediyor günümüz halen şuan pågående jelenleg sekarang nay hiệntại \
         настоящеевремя наствремя нв сейчас дотепер σήμερα الآن الحاضر حاليا היום 現在 现在 今 至今 \
         在職中 현재 재직중",
    ),
    (Meaning::Unit, "年 月 日 년 월 일 г гг год года р r roku م"),
    (Meaning::Era(2018), "令和"),
    (Meaning::Era(1988), "平成"),
    (Meaning::Era(1925), "昭和"),
    (Meaning::Era(1911), "民國"),
];

/// A run of letters or of digits. In Chinese, Japanese and Korean, one character.
pub(super) struct Word {
    /// In lower case, without accents, and with ASCII digits.
    pub(super) folded: String,
    /// Its code points.
    pub(super) span: Range<usize>,
    /// The spaces and signs before it.
    pub(super) gap: String,
}

/// The words in a range of a text.
pub(super) fn split(text: &[char], range: Range<usize>) -> Vec<Word> {
    let is_letter = |c: char| {
        c.is_alphabetic() && c < '\u{3000}' || matches!(c, '\'' | '’' | '\u{300}'..='\u{36f}')
    };
    let is_joined =
        |a: &char, b: &char| a.is_numeric() && b.is_numeric() || is_letter(*a) && is_letter(*b);
    let (mut words, mut gap, mut at) = (Vec::new(), String::new(), range.start);
    for run in text[range].chunk_by(is_joined) {
        if run[0].is_alphanumeric() {
            let folded = fold(&run.iter().copied().map(ascii_digit).collect::<String>());
            words.push(Word { folded, span: at..at + run.len(), gap: std::mem::take(&mut gap) });
        } else {
            gap.extend(run);
        }
        at += run.len();
    }
    words
}

fn ascii_digit(c: char) -> char {
    match c {
        '٠'..='٩' | '۰'..='۹' => char::from_digit(u32::from(c) % 16, 10).unwrap_or(c),
        _ => c,
    }
}

pub(super) fn meaning(folded: &str) -> Option<Meaning> {
    static ALL: LazyLock<HashMap<String, Meaning>> = LazyLock::new(|| {
        let lists = PHRASES.into_iter();
        lists.flat_map(|(is, list)| list.split(' ').map(move |one| (fold(one), is))).collect()
    });
    ALL.get(folded).copied()
}

/// The month with this name, or the only one with a name that starts so.
pub(super) fn month(folded: &str) -> Option<i64> {
    static NAMES: LazyLock<BTreeMap<String, i64>> = LazyLock::new(|| {
        let lines = include_str!("months.txt").lines().zip(1..);
        lines.flat_map(|(line, month)| line.split(' ').map(move |one| (fold(one), month))).collect()
    });
    folded.chars().nth(ABBREVIATION_CHARS_MIN - 1)?;
    let names = NAMES.range(folded.to_owned()..);
    let mut names = names.take_while(|(name, _)| name.starts_with(folded));
    let (name, month) = names.next()?;
    (name == folded || names.all(|(_, other)| other == month)).then_some(*month)
}
