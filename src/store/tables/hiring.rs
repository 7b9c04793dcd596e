//! The tables of positions, candidates, scheduling and decisions.

use super::{Clock::*, Erasure::*, Export::*, Owner::*, Retention::*};
use super::{PERSON, Table, record, table};

pub(super) const POSITIONS: &[Table] = &[
    table("position", &[]).erasure(&[Reassign("owner"), IdStays]),
    table("position_access", &[]),
    table("position_description", &[]),
    table("position_team", &[PERSON])
        .export(Query("hiring-teams", "SELECT position FROM position_team WHERE person = ?1")),
    table("position_total", &[]),
    table("former_owner", &[PERSON]).export(Internal),
    table("round_kit", &[]),
    table("job_listing", &[]),
    table("application_page", &[]),
    table("organisation_logo", &[]),
];

pub(super) const CANDIDATES: &[Table] = &[
    // Where the table has no `kept_at` and `told_at` yet, the names refer to the outer NULLs.
    record("applicant", &[PERSON])
        .erasure(&[IdStays])
        .clock(Custom("told_at"))
        .retention(PositionRule)
        .export(Query(
            "applications",
            "SELECT p.id AS position_id, p.body ->> 'title' AS position, a.at, p.closed_at,
         (SELECT kept_at FROM applicant WHERE position = p.id AND person = ?1) AS kept_in_mind_at,
         (SELECT told_at FROM applicant WHERE position = p.id AND person = ?1) AS last_told_at
         FROM applicant AS a JOIN position AS p ON p.id = a.position,
         (SELECT NULL AS kept_at, NULL AS told_at)
         WHERE a.person = ?1 ORDER BY a.at",
        )),
    record("applicant_status", &[Via("applicant")])
        .erasure(&[Redact("reason"), IdStays])
        .clock(Past("at"))
        .export(Query(
            "application-statuses",
            "SELECT p.body ->> 'title' AS position, s.status, s.reason, s.at
             FROM applicant_status AS s JOIN position AS p ON p.id = s.position
             WHERE s.person = ?1 ORDER BY s.at",
        )),
    record("application_event", &[Position, PERSON])
        .erasure(&[Redact("reason"), IdStays])
        .clock(Past("at"))
        .export(Query(
            "application-history",
            "SELECT p.id AS position_id, p.body ->> 'title' AS position, e.kind, e.reason, e.at
             FROM application_event AS e JOIN position AS p ON p.id = e.position
             WHERE e.person = ?1 ORDER BY e.at, e.number",
        )),
    record("candidate_profile", &[Profile]).clock(Past("updated_at")).export(Rows(
        "candidate-profile",
        "coalesce(phone, source, location) IS NULL, updated_at DESC",
    )),
    record("candidate_cv", &[Profile]).erasure(&[IdStays]).clock(Past("at")).export(Query(
        "candidate-cv",
        "SELECT DISTINCT at, text FROM candidate_cv WHERE person = ?1 ORDER BY at DESC",
    )),
    // Exported to their author, like notes: they may quote scorecards, which no candidate sees.
    record("candidate_comment", &[Profile, Position, Person("by")])
        .erasure(&[IdStays])
        .clock(Past("at"))
        .export(Rows("candidate-comments", "at, id")),
    record("candidate_change", &[Profile]).erasure(&[IdStays]).clock(Past("at")).export(Query(
        "candidate-changes",
        "SELECT at, kind FROM candidate_change WHERE person = ?1 ORDER BY number",
    )),
    record("application_form", &[Via("candidate_profile")]).export(Rows("application-forms", "at")),
    table("application_upload", &[Via("person")]).retention(Temporary).export(Internal),
    table("used_application_link", &[]).erasure(&[Anonymised]).retention(Temporary).export(Secret),
    record("demographics", &[PERSON]).export(Rows("demographics", "")),
    table("fairness_cutoff", &[Position, PERSON]).clock(Past("at")).export(Internal),
    table("pipeline_entry", &[Via("applicant")]).export(Derived),
    table("pipeline_count", &[Via("pipeline_entry")]).export(Derived),
    table("pipeline_missing_cards", &[Via("applicant")]).export(Derived),
    table("pipeline_missing_total", &[Via("pipeline_missing_cards")]).export(Derived),
    table("pipeline_stale", &[Via("person")]).retention(Temporary).export(Derived),
    table("pipeline_backlog", &[Via("person")]).retention(Temporary).export(Derived),
    table("funnel_entry", &[Via("applicant")]).export(Derived),
    table("funnel_total", &[Via("funnel_entry")]).export(Derived),
    table("search_entry", &[Via("applicant")]).export(Derived),
    table("search_term", &[Via("search_entry")]).export(Derived),
];

pub(super) const SCHEDULING: &[Table] = &[
    record("appointment", &[Interview]).export(CoveredBy("invitations")),
    record("interview_scheduler", &[Interview, PERSON]).export(Staff),
    table("invitation", &[PERSON])
        .clock(Past("changed_at"))
        .export(Rows("invitations", "starts_at")),
    table("stale_invitation", &[]).retention(Temporary).export(Internal),
    record("booking_link", &[Via("applicant")]).erasure(&[IdStays]).export(Query(
        "booking-links",
        "SELECT p.body ->> 'title' AS position, l.round, l.sent_at, l.expires_at, l.booked_at,
         l.moves, l.no_time_at, l.no_time_note, l.withdrawn_at
         FROM booking_link AS l JOIN position AS p ON p.id = l.position
         WHERE l.person = ?1 ORDER BY l.sent_at",
    )),
    table("retired_booking_link", &[]).retention(PositionRule),
    record("adjustment", &[Interview, PERSON]).export(Rows("adjustments", "")),
    record("adjustment_request", &[Via("applicant")]).export(Rows("adjustment-requests", "")),
    record("extra_time", &[Via("appointment")]).export(Internal),
    table("availability", &[PERSON])
        .export(Query("availability", "SELECT body FROM availability WHERE person = ?1")),
    table("external_calendar", &[PERSON]).export(Query(
        "calendar",
        "SELECT read_at, problem, body FROM external_calendar WHERE person = ?1",
    )),
    table("busy_time", &[PERSON]).export(Query(
        "busy-times",
        "SELECT starts_at, ends_at FROM busy_time WHERE person = ?1 ORDER BY 2",
    )),
    table("calendar_feed", &[PERSON]).export(Secret),
    table("calendar_host", &[]),
    table("day_off", &[]),
    record("email_note", &[Interview, PERSON])
        .erasure(&[Redact("text"), IdStays])
        .retention(PositionRule)
        .export(Query(
            "email-notes",
            "SELECT sent_at, text FROM email_note WHERE person = ?1 ORDER BY sent_at",
        )),
];

pub(super) const EVALUATION: &[Table] = &[
    record("scorecard", &[Interview, PERSON]).erasure(&[Anonymised]).export(Rows("scorecards", "")),
    record("scorecard_quote", &[Interview, PERSON])
        .erasure(&[Anonymised])
        .export(Rows("quotes", "at, id")),
    table("scorecard_reminder", &[Interview, PERSON]).export(Internal),
    record("amendment", &[Interview, PERSON])
        .erasure(&[Anonymised])
        .export(Rows("amendments", "interview, number")),
    record("early_look", &[Interview, PERSON]).export(Staff),
    record("decision", &[Interview])
        .erasure(&[Anonymised])
        .export(Query("decisions", "SELECT * FROM decision WHERE by = ?1 ORDER BY at")),
    record("contest", &[Interview, PERSON]).export(Rows("contests", "at")),
];
