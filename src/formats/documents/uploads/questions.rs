//! Reads typed or pasted questions. The result is a [`list::QuestionList`].

use greenroom_domain::refusal::Refusal;
use serde::{Deserialize, Serialize};

use super::{UploadParser, json, utf8};
use crate::kits::file::list;

/// A list of questions as text.
#[derive(Serialize, Deserialize)]
pub struct PastedQuestions {
    /// Whether every line is a question, whatever it looks like.
    pub each_line: bool,
}

impl UploadParser for PastedQuestions {
    const KIND: &'static str = "questions";
    const ADVICE: &'static str = "paste fewer questions at a time";

    fn parse(self, file: &[u8]) -> Result<Vec<u8>, Refusal> {
        let read = if self.each_line { list::read_each_line } else { list::read };
        Ok(json(&read(utf8(file)?)))
    }
}
