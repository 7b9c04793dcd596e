//! Reads a chat completion, separates the answer from reasoning, and detects a truncated one.

use serde::de::IgnoredAny;
use serde_json::Value;

/// The markers around reasoning in `content`, from servers that do not separate it.
const REASONING_MARKERS: [(&str, &str); 5] = [
    ("<think>", "</think>"),
    ("<thinking>", "</thinking>"),
    ("[THINK]", "[/THINK]"),
    ("<|channel|>analysis", "<|channel|>final<|message|>"),
    ("<|channel>thought", "<channel|>"),
];

/// The first choice of a completion.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct LlmReply {
    /// The answer without reasoning. It may be empty.
    pub(super) text: String,
    /// Whether the output ended before the answer did.
    pub(super) is_truncated: bool,
    /// Whether the model spent tokens on reasoning.
    pub(super) has_reasoning: bool,
    /// Whether a content filter stopped it.
    pub(super) is_filtered: bool,
}

impl LlmReply {
    /// Returns `None` if the body is not a chat completion.
    pub(super) fn parse(body: &[u8], has_schema: bool) -> Option<LlmReply> {
        let completion: Value = serde_json::from_slice(body).ok()?;
        let choice = completion["choices"].as_array()?.first().unwrap_or(&Value::Null);
        let message = &choice["message"];
        let content = match &message["content"] {
            Value::Array(parts) => parts.iter().filter_map(|part| part["text"].as_str()).collect(),
            other => other.as_str().unwrap_or_default().to_owned(),
        };
        let mut text = without_reasoning(content.trim());
        // LM Studio applies a schema to a Qwen model's reasoning, and then ends the reply.
        let reasoning = message["reasoning_content"].as_str().unwrap_or_default().trim();
        if has_schema && text.is_empty() && is_json_object(reasoning) {
            text = reasoning;
        }
        let tokens = &completion["usage"]["completion_tokens_details"]["reasoning_tokens"];
        let has_text = |field: &str| message[field].as_str().is_some_and(|text| !text.is_empty());
        // With a schema, some models pad a complete object with spaces up to the limit.
        let hit_limit = choice["finish_reason"] == "length" && !is_json_object(text);
        Some(LlmReply {
            text: text.to_owned(),
            is_truncated: hit_limit || ends_inside_json(text),
            has_reasoning: text.len() < content.trim().len()
                || has_text("reasoning")
                || has_text("reasoning_content")
                || tokens.as_u64() > Some(0),
            is_filtered: choice["finish_reason"] == "content_filter",
        })
    }
}

/// Removes leading reasoning. Some chat templates write the opening marker into the prompt, so
/// only the closing one is returned.
fn without_reasoning(content: &str) -> &str {
    // A marker inside the answer is a quote.
    if is_json_object(content) {
        return content;
    }
    for (open, close) in REASONING_MARKERS {
        match content.split_once(close) {
            Some((_, answer)) => return answer.trim(),
            None if content.starts_with(open) => return "",
            None => {}
        }
    }
    content
}

fn is_json_object(text: &str) -> bool {
    text.starts_with('{') && serde_json::from_str::<IgnoredAny>(text).is_ok()
}

/// Whether a JSON object starts and never ends. Not every server reports `finish_reason`.
fn ends_inside_json(text: &str) -> bool {
    let Some(from) = text.find('{') else { return false };
    let mut values = serde_json::Deserializer::from_str(&text[from..]).into_iter::<IgnoredAny>();
    values.next().is_some_and(|value| value.is_err_and(|error| error.is_eof()))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn reasoning_is_removed_and_truncation_is_detected() {
        let object = r#"{"text": "I wrote </think>."}"#;
        let parts = json!([{"type": "thinking", "thinking": []}, {"type": "text", "text": "Yes."}]);
        for (content, finish, text, is_truncated, has_reasoning) in [
            (json!("<think>{a}</think>\n\nYes."), "stop", "Yes.", false, true),
            (json!("Hm.\n</think>Yes."), "stop", "Yes.", false, true),
            (
                json!("<|channel|>analysis Hm.<|channel|>final<|message|>Y"),
                "stop",
                "Y",
                false,
                true,
            ),
            (json!("<think>Hm"), "length", "", true, true),
            (json!(null), "stop", "", false, false),
            (parts, "stop", "Yes.", false, false),
            (json!("I was"), "length", "I was", true, false),
            (json!("Here: {\"text\": \"I"), "stop", "Here: {\"text\": \"I", true, false),
            (json!(format!("{object}\n \n")), "length", object, false, false),
        ] {
            let choice = json!({"finish_reason": finish, "message": {"content": content}});
            let reply = LlmReply::parse(json!({"choices": [choice]}).to_string().as_bytes(), false);
            let text = text.to_owned();
            let expected = LlmReply { text, is_truncated, has_reasoning, is_filtered: false };
            assert_eq!(reply, Some(expected), "{content}");
        }
    }

    #[test]
    fn reasoning_is_the_reply_only_if_it_is_the_object_that_a_schema_asked_for() {
        for (reasoning, has_schema, text) in
            [("{}", true, "{}"), ("{}", false, ""), ("Maybe {}", true, "")]
        {
            let message = json!({"content": "", "reasoning_content": reasoning});
            let body = json!({"choices": [{"message": message}]}).to_string();
            assert_eq!(LlmReply::parse(body.as_bytes(), has_schema).unwrap().text, text);
        }
    }
}
