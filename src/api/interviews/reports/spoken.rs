//! Adds spoken answers and those in code to a live interview's report.
//!
//! They are added when it is read, because imports and corrections come after it is stored.

use std::collections::BTreeMap;

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::interview::Question;
use greenroom_domain::interviews::kit::Competency;
use greenroom_insight::reports::competency_coverage::CoverageStatus;
use greenroom_insight::reports::report::{Report, TimelineEntry};

use crate::interviews::interview_context::speech::SpokenAnswer;

/// Lists the answers in the timeline, and counts their questions and competencies as answered.
pub(super) fn add(report: &mut Report, spoken: &[SpokenAnswer], competencies: &[Competency]) {
    for answer in spoken {
        let question_id = answer.question_id.to_string();
        // A submitted answer has its entry already.
        if report.answers.iter().any(|other| other.question.question_id == question_id) {
            continue;
        }
        report.timeline.retain(|entry| entry.seq.is_some() || entry.question_id != question_id);
        let at = Some(answer.at.to_string());
        let later = report.timeline.iter().position(|entry| entry.at.is_none() || entry.at > at);
        let entry = TimelineEntry {
            seq: answer.seqs.first().copied(),
            at,
            kind: "spoken".to_owned(),
            question_id,
            answer_id: None,
            score: None,
            words: Some(Milli::whole(answer.text.split_whitespace().count() as i64)),
            label: answer.title.clone(),
            figures: BTreeMap::new(),
        };
        report.timeline.insert(later.unwrap_or(report.timeline.len()), entry);
    }
    cover(report, competencies, |id| {
        spoken.iter().any(|answer| answer.competency.as_deref() == Some(id))
    });
}

/// Counts the questions that were answered in the code pad, and their competencies, as answered.
pub(super) fn add_coded(report: &mut Report, coded: &[&Question], competencies: &[Competency]) {
    for question in coded {
        let question_id = question.id.to_string();
        let mut open = report.timeline.iter_mut().filter(|entry| entry.seq.is_none());
        if let Some(entry) = open.find(|entry| entry.question_id == question_id) {
            "code".clone_into(&mut entry.kind);
        }
    }
    cover(report, competencies, |id| {
        coded.iter().any(|question| question.competency.as_deref() == Some(id))
    });
}

fn cover(report: &mut Report, competencies: &[Competency], has_answer: impl Fn(&str) -> bool) {
    for row in report.coverage.iter_mut().filter(|row| row.of == "kit") {
        let is_answered = competencies.iter().any(|it| it.name == row.name && has_answer(&it.id));
        if is_answered && row.status == CoverageStatus::None {
            row.status = CoverageStatus::Thin;
        }
    }
}
