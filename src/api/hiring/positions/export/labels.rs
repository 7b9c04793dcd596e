//! The headings and the fixed values of an export, in the requested language.

use greenroom_domain::hiring::pipeline::PipelineStage;
use greenroom_domain::hiring::position::Position;
use greenroom_domain::hiring::rounds::CLOSED_REASON;
use greenroom_domain::hiring::scorecard::{HiringDecision, Recommendation};
use greenroom_domain::hiring::standard_text::StandardText;
use greenroom_domain::language::Language;
use greenroom_export::message;

use super::ROUND_COLUMNS;

pub(super) fn headings(language: Language, position: &Position) -> Vec<String> {
    let mut headings = vec![
        message!(language, "export-name"),
        message!(language, "export-email"),
        message!(language, "export-stage"),
        message!(language, "export-round"),
        message!(language, "export-status-reason"),
        message!(language, "export-added"),
        message!(language, "export-phone"),
        message!(language, "export-source"),
    ];
    headings.extend(position.rounds.iter().flat_map(|round| of_round(language, &round.title)));
    // Repeated rounds, and rounds that were removed from the position.
    headings.push(message!(language, "export-other-interviews"));
    headings
}

fn of_round(language: Language, round: &str) -> [String; ROUND_COLUMNS] {
    [
        message!(language, "export-round-time", round),
        message!(language, "export-round-interviewers", round),
        message!(language, "export-round-scorecards", round),
        message!(language, "export-round-recommendations", round),
        message!(language, "export-round-decision", round),
        message!(language, "export-round-reason", round),
    ]
}

pub(super) fn recommendation(language: Language, vote: Recommendation) -> String {
    match vote {
        Recommendation::StrongNo => message!(language, "export-strong-no"),
        Recommendation::No => message!(language, "format-no"),
        Recommendation::Yes => message!(language, "format-yes"),
        Recommendation::StrongYes => message!(language, "export-strong-yes"),
    }
}

pub(super) fn decision(language: Language, decision: HiringDecision) -> String {
    match decision {
        HiringDecision::Advance => message!(language, "export-next-round"),
        HiringDecision::Hold => message!(language, "export-on-hold"),
        HiringDecision::Decline => message!(language, "export-rejected"),
        HiringDecision::Offer => message!(language, "export-offer"),
    }
}

pub(super) fn stage(language: Language, stage: PipelineStage) -> String {
    match stage {
        PipelineStage::ToSchedule => message!(language, "export-to-schedule"),
        PipelineStage::Scheduled => message!(language, "export-scheduled"),
        PipelineStage::InProgress => message!(language, "export-in-progress"),
        PipelineStage::AwaitingScorecards => message!(language, "export-awaiting-scorecards"),
        PipelineStage::AwaitingDecision => message!(language, "export-awaiting-decision"),
        PipelineStage::Passed => message!(language, "export-passed"),
        PipelineStage::OnHold => message!(language, "export-on-hold"),
        PipelineStage::Offer => message!(language, "export-offer"),
        PipelineStage::Rejected => message!(language, "export-rejected"),
        PipelineStage::Withdrawn => message!(language, "export-withdrawn"),
        PipelineStage::NoShow => message!(language, "export-no-show"),
        PipelineStage::New => message!(language, "export-new"),
        PipelineStage::ChoosingTime => message!(language, "export-choosing-time"),
        PipelineStage::Hired => message!(language, "export-hired"),
        PipelineStage::OfferDeclined => message!(language, "export-offer-declined"),
    }
}

/// Translates the reason that Greenroom stores, and keeps those that staff typed.
pub(super) fn reason(language: Language, stored: &str) -> String {
    match stored {
        CLOSED_REASON => message!(language, "export-position-closed"),
        typed => typed.to_owned(),
    }
}

/// The same for a candidate's source.
pub(super) fn source(language: Language, stored: &str) -> String {
    match StandardText::from_stored(stored) {
        Some(StandardText::ApplicationPage) => message!(language, "export-application-page"),
        Some(StandardText::CvUpload) => message!(language, "export-cv-upload"),
        Some(StandardText::EarlierApplication) => message!(language, "export-earlier-application"),
        _ => stored.to_owned(),
    }
}
