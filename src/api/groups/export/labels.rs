//! Words what happened to a person and their work.

use greenroom_domain::groups::Membership;
use greenroom_domain::groups::assignment::Assignment;
use greenroom_domain::groups::assignment::AssignmentState::{
    self, HandedIn, NotStarted, Reviewed, Started,
};
use greenroom_domain::groups::progress::WorkStatus;
use greenroom_domain::groups::receipt::Gone;
use greenroom_domain::language::Language;
use greenroom_domain::time::Time;
use greenroom_export::message;

/// An invitation stays listed beside a member who only typed its address, or who has left.
pub(super) fn membership(
    language: Language,
    membership: Membership,
    repeats_address: bool,
) -> String {
    match membership {
        Membership::Member => message!(language, "completion-member"),
        Membership::Invited if repeats_address => message!(language, "completion-invited-twin"),
        Membership::Invited => message!(language, "completion-invited"),
        Membership::Left => message!(language, "completion-left"),
        Membership::Removed => message!(language, "completion-removed"),
    }
}

pub(super) fn status(language: Language, work: &WorkStatus, membership: Membership) -> String {
    match work.state {
        // What a former member practises is no part of the record.
        NotStarted | Started if membership != Membership::Member => {
            message!(language, "completion-not-handed-in")
        }
        _ if is_taken_back(work) => message!(language, "completion-taken-back"),
        _ if work.counts && !work.complete => message!(language, "completion-partly-accepted"),
        HandedIn if !work.complete => message!(language, "completion-partly-handed-in"),
        HandedIn if work.waiting > 0 => message!(language, "completion-to-review"),
        HandedIn => message!(language, "completion-never-reviewed"),
        Reviewed if !work.complete => message!(language, "completion-partly-reviewed"),
        other => state(language, other),
    }
}

/// What the status and the dates do not show at a glance.
pub(super) fn notes(
    language: Language,
    work: &WorkStatus,
    assignment: &Assignment,
    joined_at: Option<Time>,
) -> String {
    let mut notes = Vec::new();
    if assignment.due_at.is_some() && joined_at > assignment.due_at {
        notes.push(message!(language, "completion-joined-late"));
    }

    if work.excused {
        notes.push(message!(language, "completion-excused"));
    }
    if work.redo {
        notes.push(message!(language, "completion-redo"));
    }

    if work.completed_late {
        notes.push(message!(language, "completion-completed-late"));
    }
    if work.changed {
        notes.push(message!(language, "completion-changed"));
    }

    let count = work.missing;
    notes.extend(match work.gone {
        Some(Gone::Deleted) => Some(message!(language, "completion-answers-deleted")),
        Some(Gone::TakenBack) => Some(message!(language, "completion-answers-taken-back")),
        Some(Gone::Left) => Some(message!(language, "completion-answers-left")),
        None => (count > 0).then(|| message!(language, "completion-answers-missing", count)),
    });
    notes.join(" ")
}

/// Work that is complete or accepted keeps its status.
fn is_taken_back(work: &WorkStatus) -> bool {
    work.gone == Some(Gone::TakenBack) && !work.complete && !work.counts
}

fn state(language: Language, state: AssignmentState) -> String {
    match state {
        NotStarted => message!(language, "completion-not-started"),
        Started => message!(language, "completion-started"),
        HandedIn => message!(language, "completion-handed-in"),
        Reviewed => message!(language, "completion-reviewed"),
    }
}
