//! Decodes a text file whose encoding is unknown.
//!
//! A statistical detector needs more text than a short list of names has, and does not know the
//! encodings that Excel uses on a Mac and for "CSV (MS-DOS)". Its guess therefore competes with the
//! common encodings, and the one that yields the fewest impossible words wins.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{
    Encoding, ISO_8859_2, MACINTOSH, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1250, WINDOWS_1251,
    WINDOWS_1252, WINDOWS_1254, WINDOWS_1257,
};

/// The non-ASCII lines that detection reads. More would not change the result.
const SAMPLE_BYTES: usize = 32 << 10;

/// The name and upper half of the Western DOS code page, which `encoding_rs` lacks.
const DOS: &str = "IBM850";
const DOS_UPPER_HALF: &str = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐\
    └┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u{ad}±‗¾¶§÷¸°¨·¹³²■\u{a0}";

/// The non-ASCII letters of the languages that use the Latin script. A word keeps to one of them.
const ALPHABETS: [&str; 19] = [
    "äöüßé",
    "àâæçéèêëîïôœùûü",
    "áéíóúñüªº",
    "áàâãçéêíóôõúªº",
    "àèéìíòóùúçï",
    "æøåéü",
    "åäöéü",
    "áðéíóúýþæö",
    "áéëïöüè",
    "ąćęłńóśźż",
    "áčďéěíňóřšťúůýž",
    "áäčďéíĺľňóôŕšťúýž",
    "áéíóöőúüű",
    "čćđšž",
    "ăâîşţșț",
    "çğıöşüâ",
    "ąčęėįšųūž",
    "āčēģīķļņšūž",
    "äöõüšž",
];

/// Decoded text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DecodedText {
    /// The text without a byte order mark. Line endings are unchanged.
    pub text: String,
    /// The name of the encoding, such as `UTF-8` or `windows-1252`.
    pub encoding: &'static str,
    /// Whether the encoding is a legacy one that was detected from the words.
    pub is_guessed: bool,
    /// Another encoding that fits as well and gives different letters.
    pub alternative: Option<&'static str>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Charset {
    Standard(&'static Encoding),
    Dos,
}

/// Decodes UTF-8, UTF-16 or a legacy encoding.
///
/// # Errors
///
/// A message for the user, if the bytes are not text.
pub fn decode(bytes: &[u8]) -> Result<DecodedText, String> {
    let (marked, length) = Encoding::for_bom(bytes).map_or((None, 0), |(e, n)| (Some(e), n));
    let body = &bytes[length..];
    if let Some(wide) = marked.filter(|marked| *marked != UTF_8).or_else(|| unmarked_utf16(body)) {
        return checked(Charset::Standard(wide).decode(body), wide.name());
    }
    if let Ok(text) = std::str::from_utf8(body) {
        return checked(text.to_owned(), UTF_8.name());
    }
    let is_binary = |byte: &&u8| matches!(byte, 0..=8 | 0x0e..=0x19);
    if body.iter().filter(is_binary).count() * 100 > body.len() {
        return Err("this is not a text file".to_owned());
    }
    // Lines that an old program appended to a UTF-8 file have their own encoding.
    let lines = || body.split_inclusive(|byte| matches!(byte, b'\n' | b'\r'));
    let (unicode, legacy): (Vec<&[u8]>, Vec<&[u8]>) =
        lines().filter(|line| !line.is_ascii()).partition(|line| str::from_utf8(line).is_ok());
    let mut sample = legacy.concat();
    sample.truncate(SAMPLE_BYTES);
    let (charset, alternative) = detect(&sample);
    let is_mixed = charset.is_single_byte() || unicode.len() >= legacy.len();
    let line_text = |line| match str::from_utf8(line) {
        Ok(text) if is_mixed => text.to_owned(),
        _ => charset.decode(line),
    };
    let decoded = checked(lines().map(line_text).collect(), charset.name())?;
    Ok(DecodedText { is_guessed: true, alternative: alternative.map(Charset::name), ..decoded })
}

/// Decodes with the encoding that the user named.
///
/// # Errors
///
/// A message for the user, if the name is unknown or the bytes are not text.
pub fn decode_as(bytes: &[u8], name: &str) -> Result<DecodedText, String> {
    let charset = match Encoding::for_label_no_replacement(name.as_bytes()) {
        Some(encoding) => Charset::Standard(encoding),
        None if name.eq_ignore_ascii_case(DOS) => Charset::Dos,
        None => return Err(format!("“{name}” is not an encoding; use a name like windows-1250")),
    };
    checked(charset.decode(bytes).trim_start_matches('\u{feff}').to_owned(), charset.name())
}

fn checked(mut text: String, encoding: &'static str) -> Result<DecodedText, String> {
    // DOS programs end a file with Ctrl-Z.
    text.truncate(text.trim_end_matches('\u{1a}').len());
    match text.find('\0') {
        Some(at) => {
            let number = text[..at].chars().count() + 1;
            Err(format!("character {number} is NUL, so this is not a text file"))
        }
        None => Ok(DecodedText { text, encoding, is_guessed: false, alternative: None }),
    }
}

/// UTF-16 without a byte order mark has a zero in one half of each ASCII character.
fn unmarked_utf16(bytes: &[u8]) -> Option<&'static Encoding> {
    let head = &bytes[..bytes.len().min(SAMPLE_BYTES)];
    let zeros = |half: usize| head.iter().skip(half).step_by(2).filter(|byte| **byte == 0).count();
    let is_high = |half| zeros(half) * 8 > head.len() && zeros(1 - half) * 8 < zeros(half);
    match bytes.len().is_multiple_of(2) {
        true if is_high(1) => Some(UTF_16LE),
        true if is_high(0) => Some(UTF_16BE),
        _ => None,
    }
}

/// The most likely legacy encoding, and another one if the evidence does not decide.
fn detect(sample: &[u8]) -> (Charset, Option<Charset>) {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(sample, false);
    let guess = detector.guess(None, Utf8Detection::Deny);
    // The detector favours ISO, but spreadsheets write the similar Windows code page.
    let guess = Charset::Standard(if guess == ISO_8859_2 { WINDOWS_1250 } else { guess });
    let common = [WINDOWS_1252, WINDOWS_1250, MACINTOSH, WINDOWS_1254, WINDOWS_1257, WINDOWS_1251];
    let all =
        [guess].into_iter().chain(common.into_iter().chain([ISO_8859_2]).map(Charset::Standard));
    let rated = all.chain([Charset::Dos]).map(|charset| {
        let text = charset.decode(sample);
        (words(&text).filter(|word| !is_possible(word)).count(), charset, text)
    });
    let mut rated: Vec<(usize, Charset, String)> = rated.collect();
    rated.sort_by_key(|(impossible, ..)| *impossible);
    let (fewest, best, text) = &rated[0];
    let is_garbled = 2 * fewest > words(text).count();
    let is_rival = |(count, charset, other): &&(usize, Charset, String)| {
        // The detector settles a tie, except against the most common encoding.
        let is_overruled =
            guess.decode(sample) == *text && *charset != Charset::Standard(WINDOWS_1252);
        other != text && (is_garbled || count == fewest && !is_overruled)
    };
    (*best, rated.iter().find(is_rival).map(|(_, rival, _)| *rival))
}

/// The words that have a non-ASCII character.
fn words(text: &str) -> impl Iterator<Item = &str> {
    let is_break = |c: char| c.is_ascii() && !c.is_ascii_alphabetic() || "\u{a0}’´–—".contains(c);
    text.split(is_break).filter(|word| !word.is_ascii())
}

/// Whether a word with non-ASCII characters could occur in some language.
fn is_possible(word: &str) -> bool {
    let is_punctuation = |c: char| "“”„‘«»•…€£§°©®™·¿¡¼½¾×±".contains(c);
    let inner = word.trim_start_matches(['“', '„', '‘', '«', '•', '¿', '¡']);
    let inner = inner.trim_end_matches(['”', '“', '»', '…', '®', '™', '°', '²']);
    if word.chars().all(is_punctuation) || inner.is_ascii() {
        return true;
    }
    let mut pairs = inner.chars().zip(inner.chars().skip(1));
    if pairs.any(|(a, b)| a.is_lowercase() && b.is_uppercase() && !(a.is_ascii() && b.is_ascii())) {
        return false;
    }
    // Polish ń read as ñ: only a vowel follows the Spanish letter.
    if inner.split('ñ').skip(1).any(|rest| !rest.starts_with(|c| "aeiouáéíóú".contains(c))) {
        return false;
    }
    let latin = inner.chars().filter(char::is_ascii).count();
    if inner.chars().all(|c| c >= '\u{370}' && c.is_alphabetic() || c >= '\u{3000}') {
        return !inner.contains('\u{fffd}');
    }
    let lower = inner.replace('İ', "ı").to_lowercase();
    let fits = |alphabet: &&str| lower.chars().all(|c| c.is_ascii() || alphabet.contains(c));
    (latin > 0 || lower.chars().count() < 3) && ALPHABETS.iter().any(fits)
}

impl Charset {
    fn name(self) -> &'static str {
        match self {
            Charset::Standard(encoding) => encoding.name(),
            Charset::Dos => DOS,
        }
    }

    fn is_single_byte(self) -> bool {
        !matches!(self, Charset::Standard(encoding) if !encoding.is_single_byte())
    }

    fn decode(self, bytes: &[u8]) -> String {
        match self {
            Charset::Standard(encoding) => encoding.decode_without_bom_handling(bytes).0.into(),
            Charset::Dos => {
                let table: Vec<char> =
                    (0..128).map(char::from).chain(DOS_UPPER_HALF.chars()).collect();
                bytes.iter().map(|byte| table[usize::from(*byte)]).collect()
            }
        }
    }
}
