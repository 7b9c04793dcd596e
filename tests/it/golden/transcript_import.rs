//! Samples of the commands that import a transcript or remove it.

use greenroom_domain::command::{
    Command, ImportedLine, RecruitingCommand, TranscriptFileCommand, TranscriptImport,
};

use super::id;

pub(super) fn command() -> Command {
    let text = "Tell me about your last project.".to_owned();
    Command::Recruit(Box::new(RecruitingCommand::Transcript(TranscriptImport {
        interview: id(2),
        source: "import-0123456789abcdef".to_owned(),
        lines: vec![ImportedLine { by: id(1), text, from_ms: 3_120, to_ms: 5_400 }],
    })))
}

pub(super) const KINDS: usize = 3;

pub(super) fn variant_index(step: &TranscriptFileCommand) -> usize {
    match step {
        TranscriptFileCommand::Remove { .. } => 0,
        TranscriptFileCommand::BeginRecording { .. } => 1,
        TranscriptFileCommand::DiscardRecording { .. } => 2,
    }
}

pub(super) fn file_commands() -> [TranscriptFileCommand; KINDS] {
    [
        TranscriptFileCommand::Remove { interview: id(2), first_seq: 3 },
        TranscriptFileCommand::BeginRecording { interview: id(2) },
        TranscriptFileCommand::DiscardRecording { interview: id(2) },
    ]
}
