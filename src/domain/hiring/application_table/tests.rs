//! Checks that the table is complete, and that the reference shows it.

use super::{
    Decision, Event, HeldRejection, Links, NewForm, OfferState, Row, Scorecards, Stage, Status,
    TABLE,
};

const REFERENCE: &str = include_str!("../../../../docs/reference/application-life.md");

const STATUSES: [Status; 6] = [
    Status::New,
    Status::Rejected,
    Status::Withdrawn,
    Status::NoShow,
    Status::Hired,
    Status::OfferDeclined,
];

fn stage_name(stage: Option<Stage>) -> String {
    match stage {
        None => "in the rounds".to_owned(),
        Some(Stage::OnHold) => "On hold".to_owned(),
        Some(Stage::OfferDeclined) => "Offer declined".to_owned(),
        Some(Stage::NoShow) => "No-show".to_owned(),
        Some(stage) => format!("{stage:?}"),
    }
}

fn event_name(event: Event) -> &'static str {
    match event {
        Event::Applied => "an application or an imported CV",
        Event::Continued => "shortlisting, reinstating, a move, a new interview or link",
        Event::Decided(Decision::Advance) => "the decision to advance",
        Event::Decided(Decision::Hold) => "the decision to hold",
        Event::Decided(Decision::Offer) => "the decision to offer",
        Event::Decided(Decision::Decline) => "the decision to reject",
        Event::Offered => "an offer without an interview",
        Event::Set(Status::New) => "undoing a screening",
        Event::Set(Status::Hired) => "accepting the offer",
        Event::Set(Status::OfferDeclined) => "declining the offer",
        Event::Set(Status::Rejected) => "a rejection in the pipeline",
        Event::Set(Status::Withdrawn) => "a withdrawal",
        Event::Set(Status::NoShow) => "the status `no_show`",
    }
}

fn line(row: &Row) -> String {
    let events: Vec<&str> = row.events.iter().copied().map(event_name).collect();
    let links = match row.links {
        Links::Work => "work",
        Links::PauseUnused => "paused if unused",
        Links::Pause => "paused",
        Links::End => "ended",
    };
    let email = match row.held_rejection {
        HeldRejection::Sent => "sent",
        HeldRejection::Cancelled => "cancelled",
    };
    let scorecards = match row.scorecards {
        Scorecards::Awaited => "awaited",
        Scorecards::Optional => "optional",
    };
    let offer = row.offer.map_or("none", OfferState::as_str);
    let form = match row.new_form {
        NewForm::Ignored => "changes nothing",
        NewForm::Restarts => "restarts",
        NewForm::RestartsOnceTold => "restarts once they were told",
    };
    let (events, stage) = (events.join("; "), stage_name(row.stage));
    format!("| {events} | {stage} | {links} | {email} | {scorecards} | {offer} | {form} |")
}

#[test]
fn the_reference_shows_the_table() {
    let shown: Vec<&str> = REFERENCE.lines().filter(|text| text.starts_with('|')).skip(2).collect();
    let lines: Vec<String> = TABLE.iter().map(line).collect();
    assert_eq!(shown, lines, "put these rows in application-life.md:\n{}", lines.join("\n"));
}

#[test]
fn every_event_leads_to_exactly_one_state() {
    let decisions = [Decision::Advance, Decision::Hold, Decision::Offer, Decision::Decline];
    let others = [Event::Applied, Event::Continued, Event::Offered];
    let events = others.into_iter().chain(decisions.map(Event::Decided));
    for event in events.chain(STATUSES.map(Event::Set)) {
        let rows = TABLE.iter().filter(|row| row.events.contains(&event));
        assert_eq!(rows.count(), 1, "{event:?}");
    }
}

/// Queries ask the status itself, also in SQL.
#[test]
fn a_status_ends_the_wait_for_scorecards_if_the_candidate_has_left() {
    for status in STATUSES {
        let is_optional = Row::with_status(Some(status)).scorecards == Scorecards::Optional;
        assert_eq!(is_optional, status.has_left(), "{status:?}");
    }
}
