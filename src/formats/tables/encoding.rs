//! Turns the bytes of a text file into text. `chardetng` names a legacy encoding that the file
//! does not declare.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8};
use greenroom_domain::error_key::{ErrorKey, Explanation};
use oem_cp::code_table::DECODING_TABLE_CP850;

/// The code page of Excel's "CSV (MS-DOS)".
const DOS: &str = "IBM850";

/// Decoded text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DecodedText {
    /// The text without a byte order mark. Line endings are unchanged.
    pub text: String,
    /// The name of the encoding, such as `UTF-8` or `windows-1252`.
    pub encoding: &'static str,
    /// Whether the encoding is a legacy one that was detected from the words.
    pub is_guessed: bool,
}

impl DecodedText {
    /// The warning that goes with a guess.
    pub fn doubt(&self) -> Option<Explanation> {
        let used = self.encoding;
        let detail = format!("the text was read as {used}; check the accented letters");
        self.is_guessed.then(|| ErrorKey::AmbiguousEncoding { used: used.into() }.explain(detail))
    }
}

/// Decodes UTF-8, UTF-16 with a byte order mark, or a legacy encoding.
///
/// # Errors
///
/// A message for the user, if the bytes are not text.
pub fn decode(bytes: &[u8]) -> Result<DecodedText, String> {
    if Encoding::for_bom(bytes).is_some() || str::from_utf8(bytes).is_ok() {
        return decode_with(bytes, UTF_8);
    }
    let is_binary = |byte: &&u8| matches!(byte, 0..=8 | 0x0e..=0x19);
    if bytes.iter().filter(is_binary).count() * 100 > bytes.len() {
        return Err("this is not a text file".to_owned());
    }

    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    let decoded = decode_with(bytes, detector.guess(None, Utf8Detection::Deny))?;
    Ok(DecodedText { is_guessed: true, ..decoded })
}

/// Decodes with the encoding that the user or the file named.
///
/// # Errors
///
/// A message for the user, if the name is unknown or the bytes are not text.
pub fn decode_as(bytes: &[u8], name: &str) -> Result<DecodedText, String> {
    match Encoding::for_label_no_replacement(name.as_bytes()) {
        Some(encoding) => decode_with(bytes, encoding),
        None if name.eq_ignore_ascii_case(DOS) => {
            checked(oem_cp::decode_string_complete_table(bytes, &DECODING_TABLE_CP850), DOS)
        }
        None => Err(format!("“{name}” is not an encoding; use a name like windows-1250")),
    }
}

/// A byte order mark overrules `encoding`.
fn decode_with(bytes: &[u8], encoding: &'static Encoding) -> Result<DecodedText, String> {
    let (text, used, _) = encoding.decode(bytes);
    checked(text.into_owned(), used.name())
}

fn checked(mut text: String, encoding: &'static str) -> Result<DecodedText, String> {
    // DOS programs end a file with Ctrl-Z.
    text.truncate(text.trim_end_matches('\u{1a}').len());
    match text.find('\0') {
        Some(at) => {
            let number = text[..at].chars().count() + 1;
            Err(format!("character {number} is NUL, so this is not a text file"))
        }
        None => Ok(DecodedText { text, encoding, is_guessed: false }),
    }
}
