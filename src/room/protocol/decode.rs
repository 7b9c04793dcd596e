//! Parses client frames. Unknown fields are refused.

use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::fixed_point::Milli;
use greenroom_domain::id::QuestionId;
use greenroom_domain::interviews::analysis::TimedWord;
use greenroom_domain::refusal::{FieldError, Refusal, RefusalCode, json_problem};
use greenroom_domain::{limit, text_validation};
use serde::Deserialize;
use serde::de::{DeserializeOwned, IgnoredAny};
use serde_json::Value;
use serde_json::value::RawValue;

use super::pad_frames::EditFrame;
use super::word_timestamps::{check_duration, check_words};
use super::{BadFrame, ClientFrame, ClientRequest, HelloFrame, ListenRequest};

/// Reads the first frame.
pub fn hello(text: &str) -> Result<HelloFrame, BadFrame> {
    #[derive(Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Fields {
        #[serde(rename = "type")]
        _type: IgnoredAny,
        ticket: String,
        #[serde(default)]
        after: Option<u64>,
    }
    match kind(text)?.as_str() {
        "hello" => {
            let Fields { ticket, after, .. } = fields(text)?;
            Ok(HelloFrame { ticket, after })
        }
        other => Err(bad(None, format!("the first frame must be `hello`, not `{other}`"))),
    }
}

/// Parses a frame after `hello`. Also returns its type, for metrics.
pub fn read(text: &str) -> Result<(ClientFrame, &'static str), BadFrame> {
    let kind = kind(text)?;
    let frame = match kind.as_str() {
        "start" => (act(text, |_: IdOnlyFrame| Ok(ClientRequest::Start))?, "start"),
        "finish" => (act(text, |_: IdOnlyFrame| Ok(ClientRequest::Finish))?, "finish"),
        "ask" => (act(text, TextFrame::into_question)?, "ask"),
        "chat" => (act(text, TextFrame::into_message)?, "chat"),
        "edit" => (edit(text)?, "edit"),
        "cursor" => (ClientFrame::Cursor(fields(text)?), "cursor"),
        "skip" => (act(text, SkipFrame::into_request)?, "skip"),
        "say" => (act(text, SayFrame::into_request)?, "say"),
        "correct" => (act(text, CorrectFrame::into_request)?, "correct"),
        "listen" => (ClientFrame::Listen(listen(text)?), "listen"),
        "hush" => (ClientFrame::Hush { id: frame_id(&fields::<IdOnlyFrame>(text)?)? }, "hush"),
        "answer" => (act(text, AnswerFrame::into_request)?, "answer"),
        "note" => (act(text, NoteFrame::into_request)?, "note"),
        "partial" => {
            let PartialFrame { question_id, text, .. } = fields(text)?;
            let question_id = question_id.map(question).transpose().map_err(invalid)?;
            let text = prose_or_empty("text", &text, limit::ANSWER_BYTES_MAX).map_err(invalid)?;
            (ClientFrame::Partial { question_id, text }, "partial")
        }
        "signal" => {
            let SignalFrame { to, data, .. } = fields(text)?;
            check_forwardable(text)?;
            let to = parse_id("member", to).map_err(invalid)?;
            (ClientFrame::Signal { to, data }, "signal")
        }
        "set" => {
            let SetFrame { assist_intensity, .. } = fields(text)?;
            let level = whole::<u8>(assist_intensity).filter(|level| (1..=3).contains(level));
            let wrong = || {
                invalid(
                    text_validation::wrong("assist_intensity", "must be 1, 2 or 3")
                        .with_key(ErrorKey::NotAChoice),
                )
            };
            (ClientFrame::Set { assist_intensity: level.ok_or_else(wrong)? }, "set")
        }
        "ping" => {
            let PingFrame { at, .. } = fields(text)?;
            check_forwardable(text)?;
            (ClientFrame::Ping { at }, "ping")
        }
        "hello" => return Err(bad(None, "`hello` was already sent".to_owned())),
        other => {
            let known = "ask, skip, say, correct, answer, partial, note, start, finish, listen, \
                         hush, chat, edit, cursor, signal, set and ping";
            let shown: String = other.chars().take(40).collect();
            return Err(bad(None, format!("unknown type `{shown}`; the types are {known}")));
        }
    };
    Ok(frame)
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct IdOnlyFrame {
    #[serde(rename = "type")]
    _type: IgnoredAny,
    id: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct TextFrame {
    #[serde(rename = "type")]
    _type: IgnoredAny,
    id: String,
    text: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SayFrame {
    #[serde(rename = "type")]
    _type: IgnoredAny,
    id: String,
    #[serde(default)]
    question_id: Option<String>,
    text: String,
    #[serde(default)]
    words: Option<Vec<TimedWord>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct CorrectFrame {
    #[serde(rename = "type")]
    _type: IgnoredAny,
    id: String,
    seq: Milli,
    text: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ListenFrame {
    #[serde(rename = "type")]
    _type: IgnoredAny,
    id: String,
    #[serde(default)]
    question_id: Option<String>,
    sample_rate: Milli,
    #[serde(default)]
    from_s: Milli,
    #[serde(default)]
    new_microphone: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct AnswerFrame {
    #[serde(rename = "type")]
    _type: IgnoredAny,
    id: String,
    question_id: String,
    #[serde(default)]
    text: Option<String>,
    #[serde(default)]
    words: Option<Vec<TimedWord>>,
    #[serde(default)]
    duration_s: Option<Milli>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NoteFrame {
    #[serde(rename = "type")]
    _type: IgnoredAny,
    id: String,
    text: String,
    #[serde(default)]
    question_id: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SkipFrame {
    #[serde(rename = "type")]
    _type: IgnoredAny,
    id: String,
    question_id: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PartialFrame {
    #[serde(rename = "type")]
    _type: IgnoredAny,
    text: String,
    #[serde(default)]
    question_id: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SignalFrame {
    #[serde(rename = "type")]
    _type: IgnoredAny,
    to: String,
    data: Box<RawValue>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SetFrame {
    #[serde(rename = "type")]
    _type: IgnoredAny,
    assist_intensity: Milli,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PingFrame {
    #[serde(rename = "type")]
    _type: IgnoredAny,
    at: Box<RawValue>,
}

trait HasId {
    fn id(&self) -> &str;
}

macro_rules! has_id {
    ($($name:ident),*) => {$(impl HasId for $name {
        fn id(&self) -> &str {
            &self.id
        }
    })*};
}

has_id!(IdOnlyFrame, SkipFrame, TextFrame, SayFrame, CorrectFrame);
has_id!(ListenFrame, AnswerFrame, NoteFrame, EditFrame);

impl TextFrame {
    fn into_question(self) -> Result<ClientRequest, Refusal> {
        let text = text_validation::prose("text", &self.text, limit::QUESTION_BYTES_MAX)?;
        Ok(ClientRequest::Ask { text })
    }

    fn into_message(self) -> Result<ClientRequest, Refusal> {
        let text = text_validation::prose("text", &self.text, limit::CHAT_MESSAGE_BYTES_MAX)?;
        Ok(ClientRequest::Chat { text })
    }
}

impl SkipFrame {
    fn into_request(self) -> Result<ClientRequest, Refusal> {
        Ok(ClientRequest::Skip { question_id: question(self.question_id)? })
    }
}

impl SayFrame {
    fn into_request(self) -> Result<ClientRequest, Refusal> {
        let text = text_validation::prose("text", &self.text, limit::ANSWER_BYTES_MAX)?;
        let words = check_words(self.words)?;
        Ok(ClientRequest::Say {
            question_id: self.question_id.map(question).transpose()?,
            text,
            words,
        })
    }
}

impl CorrectFrame {
    fn into_request(self) -> Result<ClientRequest, Refusal> {
        let text = text_validation::prose("text", &self.text, limit::ANSWER_BYTES_MAX)?;
        let wrong =
            || text_validation::wrong("seq", "must be an event's sequence number, a whole number");
        Ok(ClientRequest::Correct { seq: whole(self.seq).ok_or_else(wrong)?, text })
    }
}

impl AnswerFrame {
    fn into_request(self) -> Result<ClientRequest, Refusal> {
        let text = self
            .text
            .map(|text| text_validation::prose("text", &text, limit::ANSWER_BYTES_MAX))
            .transpose()?;
        let words = check_words(self.words)?;
        let duration_s = check_duration(self.duration_s)?;
        Ok(ClientRequest::Answer {
            question_id: question(self.question_id)?,
            text,
            words,
            duration_s,
        })
    }
}

impl NoteFrame {
    fn into_request(self) -> Result<ClientRequest, Refusal> {
        let text = text_validation::prose("text", &self.text, limit::NOTE_BYTES_MAX)?;
        Ok(ClientRequest::Note { text, question_id: self.question_id.map(question).transpose()? })
    }
}

impl ListenFrame {
    /// The speech module checks that the sample rate is supported.
    fn begin(self) -> Result<ListenRequest, Refusal> {
        let ListenFrame { id, question_id, sample_rate, from_s, new_microphone, .. } = self;
        if !(Milli::ZERO..=Milli::whole(86_400)).contains(&from_s) {
            return Err(Refusal::field("from_s", "must be between 0 and 86400 seconds"));
        }
        let wrong =
            || text_validation::wrong("sample_rate", "must be a whole number of samples a second");
        let sample_rate = whole(sample_rate).ok_or_else(wrong)?;
        let question_id = question_id.map(question).transpose()?;
        Ok(ListenRequest { id, question_id, sample_rate, from_s, new_microphone })
    }
}

fn question(id: String) -> Result<QuestionId, Refusal> {
    parse_id("question", id)
}

/// Parses an id. A malformed id is reported as not found.
fn parse_id<T: DeserializeOwned>(noun: &str, id: String) -> Result<T, Refusal> {
    serde_json::from_value(Value::String(id)).map_err(|_| Refusal::not_found(noun))
}

/// Converts to an integer in range. Frames accept any number, so that errors can state the range.
fn whole<T: TryFrom<i64>>(number: Milli) -> Option<T> {
    let whole = (number.0 % 1_000 == 0).then_some(number.0 / 1_000)?;
    T::try_from(whole).ok()
}

fn act<T: DeserializeOwned + HasId>(
    text: &str,
    request: impl FnOnce(T) -> Result<ClientRequest, Refusal>,
) -> Result<ClientFrame, BadFrame> {
    let fields: T = fields(text)?;
    let id = frame_id(&fields)?;
    match request(fields) {
        Ok(request) => Ok(ClientFrame::Act { id, wish: request }),
        Err(refusal) => Err(BadFrame { id: Some(id), refusal }),
    }
}

fn edit(text: &str) -> Result<ClientFrame, BadFrame> {
    let frame: EditFrame = fields(text)?;
    let id = frame_id(&frame)?;
    let edit = frame.into_edit().map_err(|error| BadFrame { id: Some(id), refusal: error.into() });
    edit.map(ClientFrame::Edit)
}

fn listen(text: &str) -> Result<ListenRequest, BadFrame> {
    let frame: ListenFrame = fields(text)?;
    let id = frame_id(&frame)?;
    frame.begin().map_err(|refusal| BadFrame { id: Some(id), refusal })
}

fn frame_id(fields: &impl HasId) -> Result<String, BadFrame> {
    text_validation::key("id", fields.id(), limit::CLIENT_ID_CHARS_MAX).map_err(invalid)
}

pub(super) fn kind(text: &str) -> Result<String, BadFrame> {
    #[derive(Deserialize)]
    struct Kind {
        #[serde(rename = "type")]
        kind: String,
    }
    if !text.trim_start().starts_with('{') {
        return Err(bad(None, "a frame is one JSON object".to_owned()));
    }
    let kind: Kind = fields(text)?;
    Ok(kind.kind)
}

pub(super) fn fields<T: DeserializeOwned>(text: &str) -> Result<T, BadFrame> {
    #[derive(Deserialize)]
    struct Id {
        id: Option<String>,
    }
    serde_json::from_str(text).map_err(|error| {
        let id = serde_json::from_str::<Id>(text).ok().and_then(|frame| frame.id);
        let id = id.filter(|id| text_validation::key("id", id, limit::CLIENT_ID_CHARS_MAX).is_ok());
        bad(id, describe_error::<T>(text, &error))
    })
}

/// Names the field with a wrong value. Only a refused frame pays for this second pass.
fn describe_error<T: DeserializeOwned>(text: &str, error: &serde_json::Error) -> String {
    if !error.is_data() {
        return error.to_string();
    }

    let problem = json_problem(error);
    let mut deserializer = serde_json::Deserializer::from_str(text);
    match serde_path_to_error::deserialize::<_, T>(&mut deserializer) {
        Err(found) if found.path().iter().next().is_some() => {
            format!("{}: {problem}", found.path())
        }
        _ => problem,
    }
}

/// Fully parses a frame whose raw values are forwarded. A lone surrogate, an out-of-range number or
/// deep nesting must not reach a recipient with a stricter parser.
fn check_forwardable(text: &str) -> Result<(), BadFrame> {
    fields::<Value>(text).map(|_| ())
}

fn prose_or_empty(field: &str, text: &str, bytes_max: usize) -> Result<String, FieldError> {
    text_validation::optional_prose(field, text, bytes_max)
}

fn bad(id: Option<String>, detail: String) -> BadFrame {
    // Errors quote names from the frame, so truncate them.
    let detail: String = detail.chars().take(limit::REFUSAL_CHARS_MAX).collect();
    BadFrame { id, refusal: Refusal::new(RefusalCode::FrameBad, detail) }
}

fn invalid(why: impl Into<Refusal>) -> BadFrame {
    BadFrame { id: None, refusal: why.into() }
}
