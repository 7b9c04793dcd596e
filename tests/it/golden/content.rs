//! One sample of each step of a content check.

use greenroom_domain::command::{Command, ContentCheck};
use greenroom_domain::fixed_point::Milli;

use super::{analysis, id};

pub(super) fn variant_index(step: &ContentCheck) -> usize {
    match step {
        ContentCheck::Done { .. } => 94,
        ContentCheck::Report { .. } => 95,
    }
}

pub(super) fn commands() -> [Command; 2] {
    let done = ContentCheck::Done { answer: id(5), analysis: Box::new(analysis()) };
    let (report, score) = ("{}".to_owned(), Some(Milli::whole(61)));
    let report = ContentCheck::Report { interview: id(2), report, score };
    [done, report].map(|step| Command::CheckContent(Box::new(step)))
}
