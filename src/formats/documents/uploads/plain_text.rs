//! Decodes a CV that is a text file. The result is its text.

use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::limit;
use greenroom_domain::refusal::Refusal;
use serde::{Deserialize, Serialize};

use super::{UploadParser, json, unreadable};
use crate::tables::encoding;

/// Plain text or Markdown, in any common encoding.
#[derive(Serialize, Deserialize)]
pub struct PlainText;

impl UploadParser for PlainText {
    const KIND: &'static str = "text";
    const ADVICE: &'static str = "paste the text of the CV instead";

    fn parse(self, file: &[u8]) -> Result<Vec<u8>, Refusal> {
        Ok(json(&text_of(file)?))
    }
}

/// Decodes text and normalises its line endings.
pub fn text_of(bytes: &[u8]) -> Result<String, Refusal> {
    let text = match encoding::decode(bytes) {
        Ok(decoded) => decoded.text.replace("\r\n", "\n").replace('\r', "\n"),
        Err(why) => {
            return Err(unreadable(
                ErrorKey::NotATextFile.explain(format!("{why}; paste the text of the CV instead")),
            ));
        }
    };
    if text.trim().is_empty() {
        return Err(unreadable(ErrorKey::FileEmpty.explain("there is no text in the file")));
    }
    if text.len() > limit::CV_BYTES_MAX {
        let detail = format!(
            "the text has {} bytes and the limit is {}; shorten it",
            text.len(),
            limit::CV_BYTES_MAX
        );
        return Err(unreadable(ErrorKey::FileTextTooLong.explain(detail)));
    }
    Ok(text)
}

#[cfg(test)]
mod tests {
    use greenroom_domain::refusal::RefusalCode;

    use super::*;

    #[test]
    fn text_is_decoded_and_line_endings_are_normalised() {
        for (bytes, wanted) in [
            (b"one\r\ntwo\rthree\n".as_slice(), "one\ntwo\nthree\n"),
            (b"\xef\xbb\xbfZo\xc3\xab", "Zo\u{eb}"),
            (b"caf\xe9", "caf\u{e9}"),
            (b"\xff\xfeh\0i\0", "hi"),
        ] {
            assert_eq!(text_of(bytes).unwrap(), wanted);
        }
        let large = vec![b'x'; limit::CV_BYTES_MAX + 1];
        for (bytes, why) in [
            (b"a\0b".as_slice(), "character 2 is NUL"),
            (b"\xef\xbb\xbf \r\n", "no text"),
            (b"", "no text"),
            (&large, "shorten"),
        ] {
            let refusal = text_of(bytes).unwrap_err();
            assert_eq!(refusal.code, RefusalCode::InputUnreadable);
            assert!(refusal.detail.contains(why), "{why}: {refusal}");
        }
    }
}
