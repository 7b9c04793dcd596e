//! The warnings about installed models that do not load.

use greenroom_config::models::ModelKind;
use greenroom_domain::limit::CONTENT_QUEUE_LOOKAHEAD;
use greenroom_services::models::problems::ModelProblem;

use super::WarningLevel::{Fail, Warn};
use super::{OverviewFacts, WarningList};

impl WarningList {
    pub(super) fn check_models(&mut self, facts: &OverviewFacts) {
        for problem in &facts.model_problems {
            let ModelProblem { node, kind, why, healthy_node, .. } = problem;
            let id = match kind {
                ModelKind::Content => "model.content",
                ModelKind::Speech => "model.speech",
                ModelKind::Voice => "model.voice",
            };
            let name = kind.as_str();
            let is_leader = facts.cluster.leader == Some(*node);
            let is_alone = facts.cluster.nodes.len() < 2;

            let place = if is_alone { String::new() } else { format!(" on node {node}") };
            let mut what = format!("The {name} model cannot be loaded{place}.");
            // Each node speaks for its own pages, and they can do without it.
            let is_needed = is_leader && *kind != ModelKind::Voice;
            if is_needed || *kind == ModelKind::Voice {
                what = format!("{what} {}", consequence(problem));
            }
            let mut fix = format!(
                "Cause: {why}. Fix that, or install the model again. The node then continues \
                 without a restart."
            );
            if let Some(other) = healthy_node.filter(|_| is_needed) {
                fix += &format!(" Until then, make node {other} the leader, to use its model.");
            }

            self.add(if is_needed { Fail } else { Warn }, id, what, &fix);
            self.suggest_command(&format!("greenroom model install {name}"));
            self.blame(*node);
        }
    }
}

fn consequence(problem: &ModelProblem) -> String {
    match (problem.kind, problem.answers_waiting) {
        (ModelKind::Speech, _) => {
            "Speech is not transcribed. Recordings wait for up to a day, but must be uploaded again \
             after a restart or a change of leader."
                .to_owned()
        }
        (ModelKind::Voice, _) => "Questions are read by the device's voice, if it has one.".to_owned(),
        (_, 0) if problem.healthy_node.is_some() => "Other nodes check the answers.".to_owned(),
        (_, 0) => "No answer is waiting for it yet.".to_owned(),
        (_, 1) => "1 answer is waiting to be checked.".to_owned(),
        (_, count) if count < CONTENT_QUEUE_LOOKAHEAD => {
            format!("{count} answers are waiting to be checked.")
        }
        (_, count) => format!("At least {count} answers are waiting to be checked."),
    }
}
