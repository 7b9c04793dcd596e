//! Validation and normalisation of user-supplied text.

use serde::{Deserialize, Serialize};
use unicode_properties::{GeneralCategory, GeneralCategoryGroup, UnicodeGeneralCategory};
use utoipa::ToSchema;

use super::error_key::ErrorKey;
use super::limit;
use super::refusal::FieldError;

/// The longest id that a caller may choose for a kit, a competency, a question or a round.
pub const SLUG_CHARS_MAX: usize = 64;

/// An email address, in lower case because it identifies an account.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, ToSchema)]
#[serde(transparent)]
pub struct Email(String);

impl Email {
    /// Accepts anything that a mail server might; only sending an email can prove more.
    pub fn new(field: &str, text: &str) -> Result<Email, FieldError> {
        let text = Email::normalize(text);
        let good = text.len() <= limit::EMAIL_BYTES_MAX
            && !text.chars().any(|c| c.is_whitespace() || !is_visible(c) && !is_mark(c))
            && text.split_once('@').is_some_and(|(local, host)| {
                !local.is_empty()
                    && !host.is_empty()
                    && !host.contains('@')
                    && !host.starts_with('.')
            });
        if good {
            Ok(Email(text))
        } else {
            let detail = "not an email address: expected something like ada@example.org";
            Err(wrong(field, detail).with_key(ErrorKey::NotAnEmail))
        }
    }

    /// The text as an address is stored: in lower case, and without direction marks and other
    /// invisible format characters, which come along when an address is copied.
    pub fn normalize(text: &str) -> String {
        let is_format = |c: char| c.general_category() == GeneralCategory::Format;
        text.replace(is_format, "").trim().to_lowercase()
    }

    /// The address that was meant. Use it only where the user is shown the correction, because an
    /// account may be stored under the other spelling.
    ///
    /// Full-width characters become ASCII, and the Turkish `İ` becomes `i`. Unicode's lower case of
    /// it keeps a combining dot, which would name another domain.
    pub fn corrected(text: &str) -> String {
        let narrow = |c: char| match c {
            '！'..='～' => char::from_u32(u32::from(c) - 0xFEE0).unwrap_or(c),
            '。' | '｡' => '.',
            _ => c,
        };
        let mut normal = String::new();
        for c in Email::normalize(text).chars().map(narrow) {
            if c != '\u{307}' || !normal.ends_with('i') {
                normal.push(c);
            }
        }
        normal
    }

    /// Whether [`Email::corrected`] changes more than case and invisible characters.
    pub fn is_corrected(text: &str) -> bool {
        Email::corrected(text) != Email::normalize(text)
    }

    /// The address.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

/// Validates a visible one-line name. Direction marks are removed, so that it cannot reorder the
/// text around it; callers must store the result and not their input.
pub fn name(field: &str, text: &str) -> Result<String, FieldError> {
    let text = without_direction_marks(text);
    let text = text.trim();
    if text.is_empty() {
        return Err(wrong(field, "must not be empty").with_key(ErrorKey::Required));
    }
    if text.len() > limit::NAME_BYTES_MAX {
        return Err(too_long(field, limit::NAME_BYTES_MAX, text));
    }
    one_line(field, text)?;
    Ok(text.to_owned())
}

/// The text without direction marks, and with a space for each Unicode line or paragraph separator.
pub fn without_direction_marks(text: &str) -> String {
    text.replace(is_bidi_control, "").replace(['\u{2028}', '\u{2029}'], " ")
}

/// Refuses line breaks, direction marks and text with no visible character.
fn one_line(field: &str, text: &str) -> Result<(), FieldError> {
    if let Some(c) = text.chars().find(|&c| breaks_line(c) || is_bidi_control(c)) {
        let what = if breaks_line(c) { "control character" } else { "text direction mark" };
        let code = u32::from(c);
        let detail = format!("has an invisible {what} (U+{code:04X}); type it again without it");
        let key = ErrorKey::InvisibleCharacter { code: format!("U+{code:04X}") };
        return Err(wrong(field, detail).with_key(key));
    }
    if text.chars().any(is_visible) {
        Ok(())
    } else {
        Err(wrong(field, "must have a visible character").with_key(ErrorKey::NothingVisible))
    }
}

fn breaks_line(c: char) -> bool {
    c.is_control() || matches!(c, '\u{2028}' | '\u{2029}')
}

/// Unicode's `Bidi_Control`, which can reverse the text that follows.
fn is_bidi_control(c: char) -> bool {
    matches!(
        c,
        '\u{061C}' | '\u{200E}' | '\u{200F}' | '\u{202A}'..='\u{202E}' | '\u{2066}'..='\u{2069}'
    )
}

/// Whether a character is visible on its own: a letter, number, punctuation mark or symbol, except
/// for the few blank ones.
fn is_visible(c: char) -> bool {
    use GeneralCategoryGroup::{Letter, Number, Punctuation, Symbol};
    let blank = matches!(
        c,
        '\u{115F}' | '\u{1160}' | '\u{2800}' | '\u{3164}' | '\u{FFA0}' | '\u{FFFC}' | '\u{1D159}'
    );
    matches!(c.general_category_group(), Letter | Number | Punctuation | Symbol) && !blank
}

/// A combining mark, such as an accent.
fn is_mark(c: char) -> bool {
    c.general_category_group() == GeneralCategoryGroup::Mark
}

/// Validates an optional name; blank is `None`.
pub fn optional_name(field: &str, text: Option<&str>) -> Result<Option<String>, FieldError> {
    match text.map(str::trim) {
        None | Some("") => Ok(None),
        Some(text) => name(field, text).map(Some),
    }
}

/// Validates a title and keeps it as written; empty is `None`. Use [`in_one_line`] to display it on
/// one line.
pub fn title(field: &str, text: Option<&str>) -> Result<Option<String>, FieldError> {
    let text = text.filter(|text| !text.is_empty());
    text.map(|text| optional_prose(field, text, limit::NAME_BYTES_MAX)).transpose()
}

/// Turns text into one line, without line breaks or direction marks.
pub fn in_one_line(text: &str) -> String {
    let kept = text.chars().filter(|&c| !is_bidi_control(c));
    let line: String = kept.map(|c| if breaks_line(c) { ' ' } else { c }).collect();
    line.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// The text with a line feed for each other line break. Office programs copy a break inside a
/// paragraph as a vertical tab or a line separator, which `str::lines` does not know. It knows CRLF.
pub fn with_plain_line_breaks(text: &str) -> String {
    let breaks = ['\r', '\u{b}', '\u{c}', '\u{85}', '\u{2028}', '\u{2029}'];
    let parts: Vec<String> = text.split("\r\n").map(|part| part.replace(breaks, "\n")).collect();
    parts.join("\r\n")
}

/// Validates multi-line text: not empty, within the limit, no NUL.
pub fn prose(field: &str, text: &str, bytes_max: usize) -> Result<String, FieldError> {
    if text.trim().is_empty() {
        return Err(wrong(field, "must not be empty").with_key(ErrorKey::Required));
    }
    optional_prose(field, text, bytes_max)
}

/// Like [`prose`], but allows empty text.
pub fn optional_prose(field: &str, text: &str, bytes_max: usize) -> Result<String, FieldError> {
    if text.len() > bytes_max {
        return Err(too_long(field, bytes_max, text));
    }
    if text.contains('\0') {
        let key = ErrorKey::InvisibleCharacter { code: "U+0000".to_owned() };
        return Err(wrong(field, "must not contain the NUL character").with_key(key));
    }
    Ok(text.to_owned())
}

/// Validates a caller-chosen key: 1 to `chars_max` characters, with no control characters.
pub fn key(field: &str, text: &str, chars_max: usize) -> Result<String, FieldError> {
    let chars = text.chars().count();
    if chars == 0 || chars > chars_max || text.chars().any(char::is_control) {
        let detail = format!("must have 1 to {chars_max} characters and no control characters");
        let key = ErrorKey::OneLine { max: chars_max };
        return Err(wrong(field, detail).with_key(key));
    }
    Ok(text.to_owned())
}

/// Validates an id that appears in URLs and lists.
pub fn slug(field: &str, text: &str) -> Result<String, FieldError> {
    let key = key(field, text, SLUG_CHARS_MAX)?;
    one_line(field, &key)?;
    Ok(key)
}

/// Validates the name of a programming language. Any name is stored, so clients can add languages.
pub fn language(field: &str, name: &str) -> Result<(), FieldError> {
    key(field, name, limit::LANGUAGE_BYTES_MAX)?;
    if name.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || "+#-".contains(c)) {
        return Ok(());
    }
    let detail = "must be a language's name in lower case, such as python or javascript";
    Err(wrong(field, detail).with_key(ErrorKey::NotACodeLanguage))
}

/// Accepts only HTTP and HTTPS, because a page shows it as a link.
pub(crate) fn web_address(field: &str, text: &str, bytes_max: usize) -> Result<String, FieldError> {
    let text = optional_prose(field, &in_one_line(text), bytes_max)?;
    let (scheme, rest) = text.split_once("://").unwrap_or(("https", text.as_str()));
    let scheme = scheme.to_ascii_lowercase();
    let host = rest.split(['/', '?', '#']).next().unwrap_or_default();
    let host = match host.rsplit_once(':') {
        Some((name, port)) if port.parse::<u16>().is_ok() => name,
        _ => host,
    };
    let is_host =
        host.contains('.') && host.chars().all(|c| c.is_alphanumeric() || "._-".contains(c));
    if !is_host || rest.contains(' ') || !["http", "https"].contains(&scheme.as_str()) {
        let detail = format!("“{text}” is not a web address; write it like example.org/name");
        let key = ErrorKey::NotAWebAddress { text: text.to_owned() };
        return Err(wrong(field, detail).with_key(key));
    }
    Ok(format!("{scheme}://{rest}"))
}

/// Creates a field error.
pub fn wrong(field: &str, detail: impl Into<String>) -> FieldError {
    FieldError::new(field, detail)
}

fn too_long(field: &str, max: usize, text: &str) -> FieldError {
    let is = text.len();
    let detail = format!("too long: {is} bytes where {max} are allowed; shorten it");
    wrong(field, detail).with_key(ErrorKey::over_bytes(text, max))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_is_corrected_only_on_request() {
        for typed in ["İDA@MAİL.ORG", "Ｉｄａ@mail。org"] {
            assert_eq!(Email::corrected(typed), "ida@mail.org");
            assert_eq!(Email::new("email", typed).unwrap().as_str(), typed.to_lowercase());
        }
    }

    #[test]
    fn email_is_lowercased_and_needs_a_local_part_and_domain() {
        assert_eq!(Email::new("email", " Ada@Example.ORG ").unwrap().as_str(), "ada@example.org");
        for invalid in
            ["", "ada", "@x", "a@", "a b@x.org", "a@b@c", &format!("{}@x.org", "a".repeat(260))]
        {
            assert!(Email::new("email", invalid).is_err(), "{invalid}");
        }
    }

    /// Covers every Unicode category and property that is invisible or affects other characters.
    #[test]
    fn name_must_be_visible_and_free_of_bidi_controls() {
        let alone = [
            ("Cf, soft hyphen", "\u{AD}"),
            ("Cf, zero width space", "\u{200B}"),
            ("Cf, joiners", "\u{200C}\u{200D}"),
            ("Cf, word joiner and invisible plus", "\u{2060}\u{2064}"),
            ("Cf, byte order mark", "\u{FEFF}"),
            ("Cf, tags", "\u{E0041}\u{E007F}"),
            ("Cf, shorthand", "\u{1BCA0}"),
            ("Mn, variation selectors", "\u{FE0F}\u{E0100}"),
            ("Mn, accent on nothing", "\u{301}"),
            ("Mn, grapheme joiner", "\u{34F}"),
            ("Mn, Khmer vowels that are not written", "\u{17B4}\u{17B5}"),
            ("Me, circle around nothing", "\u{20DD}"),
            ("Zs, spaces that trim takes, with a joiner", "\u{2003}\u{200D}\u{A0}"),
            ("Lo, Hangul fillers", "\u{115F}\u{1160}\u{3164}\u{FFA0}"),
            ("So, blank Braille", "\u{2800}"),
            ("So, a place for an object", "\u{FFFC}"),
            ("So, a note without a head", "\u{1D159}"),
            ("Co, private use", "\u{E000}"),
            ("Cn, no character", "\u{FFFF}\u{E0FFF}"),
        ];
        for (what, text) in alone {
            assert!(name("n", text).is_err(), "{what}");
            assert!(slug("n", text).is_err(), "{what}");
            assert!(Email::new("n", &format!("{text}@x.org")).is_err() || what.starts_with('M'));
        }
        for c in ['\0', '\t', '\n', '\r', '\u{1B}', '\u{7F}', '\u{85}', '\u{9F}'] {
            assert!(name("n", &format!("Ada{c}Bo")).is_err(), "{c:?}");
            assert!(Email::new("n", &format!("Ada{c}Bo@x.org")).is_err(), "{c:?}");
        }
        assert_eq!(name("n", "Ada\u{2028}Bo\u{2029}").as_deref(), Ok("Ada Bo"));
        let anywhere = [
            ("marks", vec!['\u{61C}', '\u{200E}', '\u{200F}']),
            ("embeddings and overrides", ('\u{202A}'..='\u{202E}').collect()),
            ("isolates", ('\u{2066}'..='\u{2069}').collect()),
        ];
        for (what, characters) in anywhere {
            for c in characters {
                let text = format!("Ada{c}Bo");
                assert_eq!(name("n", &text).as_deref(), Ok("AdaBo"), "{what} {c:?}");
                assert!(name("n", &c.to_string()).is_err(), "{what} {c:?}");
                let email = Email::new("n", &format!("{text}@x.org")).unwrap();
                assert_eq!(email.as_str(), "adabo@x.org", "{what} {c:?}");
            }
        }
        let names = [
            "Ada",
            "O",
            "Søren Åström",
            "Nguyễn Thị Ánh",
            "李小龍",
            "דנה לוי",
            "محمد",
            "می\u{200C}خواهم",
            "ශ්\u{200D}රී",
            "Zoe\u{301}",
            "7",
            "!",
            "👩\u{200D}💻",
            "❤\u{FE0F}",
            "Jean\u{A0}Luc",
        ];
        for text in names {
            assert_eq!(name("n", text).as_deref(), Ok(text));
        }
    }

    #[test]
    fn names_are_one_line_and_prose_has_no_nul() {
        assert_eq!(name("n", "  Ada  ").unwrap(), "Ada");
        assert!(name("n", "a\nb").is_err());
        assert_eq!(in_one_line(" a\r\n\u{200F}b\0c "), "a b c");
        assert!(name("n", &"a".repeat(201)).is_err());
        assert!(prose("p", " \n ", 10).is_err());
        assert!(prose("p", "a\0b", 10).is_err());
        assert!(prose("p", "a\nb", 10).is_ok());
        assert!(key("id", "", 64).is_err());
        assert!(slug("id", "acme-final").is_ok() && slug("id", "\u{200B}").is_err());
        assert!(key("id", &"x".repeat(65), 64).is_err());
    }
}
