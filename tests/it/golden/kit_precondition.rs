//! A sample of the condition for a change to a kit.

use greenroom_domain::command::{Command, KitPrecondition, RecruitingCommand};

pub(super) fn command() -> Command {
    Command::Recruit(Box::new(RecruitingCommand::Kit(KitPrecondition {
        id: "baker".to_owned(),
        of_draft: true,
        if_match: Some(vec!["v1.1795000000120".to_owned()]),
        if_none_match: None,
    })))
}
