//! A sample of the command that imports a transcript.

use greenroom_domain::command::{Command, ImportedLine, RecruitingCommand, TranscriptImport};

use super::id;

pub(super) fn command() -> Command {
    let text = "Tell me about your last project.".to_owned();
    Command::Recruit(Box::new(RecruitingCommand::Transcript(TranscriptImport {
        interview: id(2),
        source: "import-0123456789abcdef".to_owned(),
        lines: vec![ImportedLine { by: id(1), text, from_ms: 3_120, to_ms: 5_400 }],
    })))
}
