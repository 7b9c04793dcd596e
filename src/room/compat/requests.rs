//! Turns released requests into released room commands.

use greenroom_domain::compat::{Refusal, RoomCommand};
use greenroom_domain::fixed_point::Milli;
use greenroom_domain::id::{PersonId, QuestionId};
use greenroom_domain::interviews::analysis::TimedWord;
use greenroom_domain::interviews::room::{self, Room};
use greenroom_store::Fault;

use super::frames::ClientRequest;
use crate::build_command::{self, AnswerAnalyser};

/// An answer before its analysis.
#[derive(Debug)]
pub struct Draft {
    pub question_id: QuestionId,
    pub text: Option<String>,
    pub words: Option<Vec<TimedWord>>,
    pub duration_s: Option<Milli>,
}

pub fn room_command(request: ClientRequest) -> RoomCommand {
    let command = build_command::room_command(request.into());
    command.try_into().expect("invariant: a released request makes a released command")
}

/// The command for a request, unless that is an answer.
pub fn simple(request: ClientRequest) -> Result<RoomCommand, Draft> {
    match request {
        ClientRequest::Answer { question_id, text, words, duration_s } => {
            Err(Draft { question_id, text, words, duration_s })
        }
        request => Ok(room_command(request)),
    }
}

#[doc(hidden)]
impl AnswerAnalyser {
    /// Now [`Self::with_analysis`].
    pub async fn add_analysis(
        &self,
        room: &Room,
        by: PersonId,
        command: room::RoomCommand,
    ) -> Result<room::RoomCommand, PrepareError> {
        Ok(self.with_analysis(room, by, command).await?)
    }

    /// Now [`Self::with_analysis`].
    pub async fn analyse(
        &self,
        room: &Room,
        by: PersonId,
        command: RoomCommand,
    ) -> Result<RoomCommand, PrepareError> {
        let command = self.with_analysis(room, by, command.into()).await?;
        Ok(command.try_into().expect("invariant: an analysis keeps the kind of command"))
    }

    /// Now [`Self::with_analysis`].
    pub async fn answer(
        &self,
        room: &Room,
        by: PersonId,
        draft: Draft,
    ) -> Result<RoomCommand, PrepareError> {
        let Draft { question_id, text, words, duration_s } = draft;
        let request = ClientRequest::Answer { question_id, text, words, duration_s };
        self.analyse(room, by, room_command(request)).await
    }
}

#[derive(Debug)]
pub enum PrepareError {
    Refused(Refusal),
    Fault(Fault),
}

impl From<build_command::PrepareError> for PrepareError {
    fn from(error: build_command::PrepareError) -> Self {
        match error {
            build_command::PrepareError::Refused(refusal) => Self::Refused(refusal.into()),
            build_command::PrepareError::Fault(error) => Self::Fault(error),
        }
    }
}
