//! Samples of the commands of the code pad, the chat and the notebooks.

use greenroom_domain::code_run::{CodeRun, RunStatus, TestCounts};
use greenroom_domain::command::Command;
use greenroom_domain::kit::code::CodeTemplate;
use greenroom_domain::notebook::NotebookSave;
use greenroom_domain::pad::{PadCommand, PadEdit};
use greenroom_domain::room::RoomCommand;
use greenroom_domain::time::Time;

use super::id;

/// The number of variants.
pub(super) const KINDS: usize = 7;

/// A run with every field set.
pub(super) fn run() -> CodeRun {
    CodeRun {
        version: 8,
        language: "python".to_owned(),
        question_id: Some(id(2)),
        status: RunStatus::OutOfMemory,
        output: "MemoryError\n".to_owned(),
        truncated: false,
        duration_ms: 120,
        tests: Some(TestCounts { passed: 1, total: 3 }),
    }
}

pub(super) fn commands() -> Vec<Command> {
    let (interview, question_id) = (id(4), Some(id(2)));
    let edit = PadEdit {
        id: "1".to_owned(),
        base_version: 7,
        changes: vec![(0, 2, "x = \"\u{1f35e}\"\n".to_owned())],
        language: Some("python".to_owned()),
        question_id,
    };
    let template = CodeTemplate {
        starter: "def f(): ...".to_owned(),
        tests: Some("check(f(), 1)".to_owned()),
        solution: Some("def f(): return 1".to_owned()),
    };
    let code = [("q1".to_owned(), [("python".to_owned(), template)].into())].into();
    let (text, ticks) = ("Calm.".to_owned(), vec![0, 2]);
    let save = NotebookSave { interview, question_id, text, ticks, shared: true, base_revision: 3 };
    let acts = [
        RoomCommand::UndoStart {},
        RoomCommand::MarkHeld { from: Time(1_795_000_000_000), to: Time(1_795_002_700_000) },
        RoomCommand::Chat { text: "Hello.".to_owned() },
        RoomCommand::RecordRun { run: run() },
    ];
    let mut commands = vec![
        Command::Pad(Box::new(PadCommand::Edit { interview, edit })),
        Command::Pad(Box::new(PadCommand::SetKitCode { kit: "bakers".to_owned(), code })),
        Command::SaveNotebook(Box::new(save)),
    ];
    commands.extend(acts.map(|act| Command::Act { interview, act: Box::new(act) }));
    commands
}
