//! Turns released requests into released room commands.

use greenroom_domain::analysis::TimedWord;
use greenroom_domain::compat::RoomCommand;
use greenroom_domain::fixed_point::Milli;
use greenroom_domain::id::{PersonId, QuestionId};
use greenroom_domain::room::Room;

use super::frames::ClientRequest;
use crate::build_command::{self, AnswerAnalyser, PrepareError};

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
    /// Now [`Self::add_analysis`].
    pub async fn analyse(
        &self,
        room: &Room,
        by: PersonId,
        command: RoomCommand,
    ) -> Result<RoomCommand, PrepareError> {
        let command = self.add_analysis(room, by, command.into()).await?;
        Ok(command.try_into().expect("invariant: an analysis keeps the kind of command"))
    }

    /// Now [`Self::add_analysis`].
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
