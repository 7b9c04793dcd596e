//! The request parameters that an LLM server accepts, learned from its refusals.
//!
//! Reasoning is turned off where possible, because a user is waiting. Ollama and OpenAI read
//! `reasoning_effort` for that; vLLM and llama.cpp read `chat_template_kwargs`.

use serde::Serialize;
use serde_json::{Value, json};

use super::{LlmPrompt, ReplySchema};

/// The efforts to request, lowest first. OpenAI's models accept different ones.
const EFFORTS: [&str; 3] = ["none", "minimal", "low"];

/// Extra output tokens for a model that reasons anyway. They fit the default `chat.max_bytes`.
const REASONING_TOKENS: u32 = 8_192;

/// Those are halved down to this number while the model's context is too small for them.
const REASONING_TOKENS_MIN: u32 = 1_024;

/// How requests are written for one server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Dialect {
    /// The name of the output limit. Ollama ignores the newer one.
    limit_name: &'static str,
    temperature: bool,
    system_role: bool,
    effort: Option<&'static str>,
    template_kwargs: bool,
    reasoning_tokens: u32,
    /// Whether the server has given a complete answer.
    pub(super) has_answered: bool,
}

/// A request body. The schema is kept out of the `Value`, which would sort its properties.
#[derive(Serialize)]
struct ChatRequest<'a> {
    #[serde(flatten)]
    parameters: Value,
    #[serde(skip_serializing_if = "Option::is_none")]
    response_format: Option<ResponseFormat<'a>>,
}

#[derive(Serialize)]
#[serde(tag = "type", content = "json_schema", rename_all = "snake_case")]
enum ResponseFormat<'a> {
    JsonSchema { name: &'static str, strict: bool, schema: &'a ReplySchema },
}

impl Default for Dialect {
    fn default() -> Dialect {
        Dialect {
            limit_name: "max_tokens",
            temperature: true,
            system_role: true,
            effort: Some(EFFORTS[0]),
            template_kwargs: true,
            reasoning_tokens: 0,
            has_answered: false,
        }
    }
}

impl Dialect {
    /// The body of a chat completion request.
    pub(super) fn request(&self, model: &str, prompt: &LlmPrompt) -> Vec<u8> {
        let message = |role, content: &str| json!({"role": role, "content": content});
        let messages = if self.system_role {
            vec![message("system", prompt.text), message("user", &prompt.material)]
        } else {
            vec![message("user", &format!("{}\n\n{}", prompt.text, prompt.material))]
        };
        let mut body = json!({"model": model, "messages": messages, "stream": false});
        body[self.limit_name] = json!(prompt.tokens_max + self.reasoning_tokens);
        if self.temperature {
            body["temperature"] = json!(0);
        }
        if let Some(effort) = self.effort {
            body["reasoning_effort"] = json!(effort);
        }
        if self.template_kwargs {
            body["chat_template_kwargs"] = json!({"enable_thinking": false});
        }
        let format = |schema| ResponseFormat::JsonSchema { name: "reply", strict: true, schema };
        let response_format = prompt.schema.as_ref().map(format);
        serde_json::to_vec(&ChatRequest { parameters: body, response_format })
            .expect("invariant: the parameters are an object, and all keys are strings")
    }

    /// Raises the output limit for reasoning. Returns false if it was raised before.
    pub(super) fn allow_reasoning(&mut self) -> bool {
        let is_new = self.reasoning_tokens == 0;
        if is_new {
            self.reasoning_tokens = REASONING_TOKENS;
        }
        is_new
    }

    /// Asks for little reasoning in place of none, which models such as gpt-oss cannot do. Returns
    /// false if reasoning was not turned off.
    pub(super) fn try_low_effort(&mut self) -> bool {
        let is_off = self.effort == Some("none");
        if is_off {
            self.effort = Some("low");
            self.allow_reasoning();
        }
        is_off
    }

    /// Changes the parameter that a refusal names. Returns false if it names none, or nothing is
    /// left to try. A schema is dropped only from this prompt: the server may accept others.
    pub(super) fn adapt(&mut self, response: &[u8], prompt: &mut LlmPrompt) -> bool {
        let text = String::from_utf8_lossy(response).to_lowercase();
        let names = |words: &[&str]| words.iter().any(|word| text.contains(word));
        let before = *self;
        if names(&["context length", "context size", "context_length", "too large"]) {
            if self.reasoning_tokens > REASONING_TOKENS_MIN {
                self.reasoning_tokens /= 2;
            }
        } else if names(&["output limit was reached"]) {
            self.allow_reasoning();
        } else if names(&["reasoning_effort", "chat_template_kwargs"]) {
            self.template_kwargs &= !names(&["chat_template_kwargs"]);
            if names(&["reasoning_effort"]) {
                self.effort = self.next_effort(&text);
            }
        } else if names(&["think value", "reasoning effort", "reasoningeffort"])
            && self.try_low_effort()
        {
            return true;
        } else if names(&["max_tokens"]) {
            self.limit_name = "max_completion_tokens";
        } else if names(&["temperature"]) {
            self.temperature = false;
        } else if names(&["maxlength", "minitems", "maxitems"])
            && prompt.schema.as_mut().is_some_and(|schema| schema.remove_limits() > 0)
        {
            return true;
        } else if names(&["response_format", "json_schema", "json schema", "grammar"]) {
            return prompt.schema.take().is_some();
        } else if names(&["system role", "support 'system'"]) {
            self.system_role = false;
        }
        *self != before
    }

    /// The next higher effort that a refusal lists as supported.
    fn next_effort(&self, refusal: &str) -> Option<&'static str> {
        let mut higher = EFFORTS.into_iter().skip_while(|one| Some(*one) != self.effort).skip(1);
        let words = Vec::from_iter(refusal.split(|letter: char| !letter.is_alphabetic()));
        // A refusal of the value, and not of the parameter, may list nothing.
        let guess = (self.effort == Some("none") && words.contains(&"none")).then_some("low");
        higher.find(|effort| words.contains(effort)).or(guess)
    }
}
