//! Shortens an external service's error response for the log and for admins.
//!
//! **Invariant:** an excerpt is one line of bounded length, and repeats none of the private texts
//! that were sent to the service.

use serde_json::Value;

/// The length of an excerpt: room for a provider's error code and its first sentences.
const EXCERPT_CHARS_MAX: usize = 240;

/// The input that is searched for private text. Several excerpts long, because hiding shortens it.
const SEARCHED_CHARS_MAX: usize = 1_000;

/// This many consecutive characters of a private text are hidden even without the rest of it.
const FRAGMENT_CHARS: usize = 20;

/// A shorter private text occurs in ordinary words.
const PRIVATE_CHARS_MIN: usize = 4;

/// Where services put their message: OpenAI and llama.cpp, OAuth, Ollama, vLLM, FastAPI, RFC 9457.
const MESSAGE_FIELDS: [&str; 6] =
    ["/error/message", "/error_description", "/error", "/message", "/detail", "/title"];

/// The excerpt of a response body, which may be JSON, HTML or plain text.
pub fn of_body(body: &[u8], private: &[&str]) -> String {
    let text = String::from_utf8_lossy(body);
    let json: Value = serde_json::from_str(&text).unwrap_or_default();
    let message = MESSAGE_FIELDS.iter().find_map(|field| json.pointer(field)?.as_str());
    match (json["error"].as_str(), message) {
        (Some(code), Some(message)) if code != message => {
            of_text(&format!("{code}: {message}"), private)
        }
        (_, Some(message)) => of_text(message, private),
        (_, None) => of_text(page_title(&text).unwrap_or(&text), private),
    }
}

/// The excerpt of a message.
pub fn of_text(text: &str, private: &[&str]) -> String {
    let chars: Vec<char> = text.trim().chars().take(SEARCHED_CHARS_MAX).collect();
    let mut is_hidden = vec![false; chars.len()];
    for secret in private {
        let width = secret.chars().take(FRAGMENT_CHARS).count();
        if width < PRIVATE_CHARS_MIN {
            continue;
        }
        for (at, window) in chars.windows(width).enumerate() {
            if secret.contains(&window.iter().collect::<String>()) {
                is_hidden[at..at + width].fill(true);
            }
        }
    }
    let mut shown = String::new();
    for (at, c) in chars.into_iter().enumerate() {
        match is_hidden[at] {
            true if at > 0 && is_hidden[at - 1] => {}
            true => shown.push_str("[hidden]"),
            false => shown.push(if c.is_control() { ' ' } else { c }),
        }
    }
    let line = shown.split_whitespace().collect::<Vec<_>>().join(" ");
    match line.char_indices().nth(EXCERPT_CHARS_MAX) {
        Some(_) => line.chars().take(EXCERPT_CHARS_MAX - 1).chain(['…']).collect(),
        None => line,
    }
}

/// The title of an error page, as proxies and gateways send them.
fn page_title(text: &str) -> Option<&str> {
    Some(text.split_once("<title>")?.1.split_once("</title>")?.0)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn the_message_is_found_in_each_format() {
        for (body, excerpt) in [
            (r#"{"error": {"message": "Invalid API Key", "code": 401}}"#, "Invalid API Key"),
            (r#"{"error": "model 'x' not found"}"#, "model 'x' not found"),
            (r#"{"error": "invalid_grant", "error_description": "Bad"}"#, "invalid_grant: Bad"),
            (r#"{"object": "error", "message": "Too long"}"#, "Too long"),
            (r#"{"detail": [1]}"#, r#"{"detail": [1]}"#),
            ("<html><head><title>502 Bad Gateway</title></head>", "502 Bad Gateway"),
            (" two\r\nlines\u{1b}", "two lines"),
        ] {
            assert_eq!(of_body(body.as_bytes(), &[]), excerpt);
        }
    }

    proptest! {
        #[test]
        fn an_excerpt_is_one_short_line_without_the_secret(
            before in "(?s).{0,300}", secret in "[A-Z0-9]{8,60}", cut in 20..60usize,
        ) {
            let echoed = &secret[..cut.min(secret.len())];
            let excerpt = of_body(format!("{before}{echoed}\nmore").as_bytes(), &[&secret]);
            prop_assert!(excerpt.chars().count() <= EXCERPT_CHARS_MAX);
            prop_assert!(!excerpt.contains(char::is_control) && !excerpt.contains(&secret[..8]));
        }
    }
}
