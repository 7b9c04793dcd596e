//! One sample of each command about job ads.

use greenroom_domain::command::Command;
use greenroom_domain::job_ad::{JobAdCommand, JobPractice, JobQuestion, Origin, Reason};
use greenroom_domain::kit::KitQuestion;

use super::commands::text;
use super::id;

pub(super) fn variant_index(step: &JobAdCommand) -> usize {
    match step {
        JobAdCommand::Add { .. } => 96,
        JobAdCommand::Rename { .. } => 97,
        JobAdCommand::Delete { .. } => 98,
        JobAdCommand::AttachPractice { .. } => 99,
    }
}

pub(super) fn commands() -> [Command; 4] {
    let (job_ad, person) = (id(9), id(1));
    let question = KitQuestion {
        text: text("Tell me about a bread that you baked."),
        looks_for: vec![text("I baked a bread.")],
        follow_ups: vec![text("Which one?")],
        ..KitQuestion::default()
    };
    let (reason, origin) = (Reason::Duty, Origin::Llm);
    let questions = vec![JobQuestion { question, reason, quote: text("Bake bread"), origin }];
    let practice = JobPractice { job_ad, questions, llm: Some(text("tiny")) };
    let steps = [
        JobAdCommand::Add { job_ad, person, title: text("Cook"), text: text("- Bake bread") },
        JobAdCommand::Rename { job_ad, person, title: text("Baker") },
        JobAdCommand::Delete { job_ad, person },
        JobAdCommand::AttachPractice { interview: id(2), person, practice },
    ];
    steps.map(|step| Command::JobAd(Box::new(step)))
}
