//! The tables of positions, candidates, scheduling and decisions.

use super::{About, PERSON, Table, record, table};
use super::{Clock::*, Erasure::*, Export::*, Owner::*, Retention::*, Text::*};

pub(super) const POSITIONS: &[Table] = &[
    table("position", &[])
        .times(&[Past("created_at"), Ended("closed_at")])
        .texts(&[Verbatim("body")])
        .erasure(&[Reassign("owner"), IdStays]),
    table("position_access", &[]),
    table("position_description", &[]).texts(&[Verbatim("text")]),
    table("position_team", &[PERSON])
        .export(Query("hiring-teams", "SELECT position FROM position_team WHERE person = ?1")),
    table("early_deletion", &[]).times(&[Past("decided_until")]),
    table("funnel_expired", &[]).times(&[Fixed("month")]).texts(&[Verbatim("source")]),
    table("position_total", &[]).times(&[Past("at")]).texts(&[Structured("body")]),
    table("former_owner", &[PERSON]).export(Internal),
    table("round_kit", &[]),
    table("job_listing", &[]).texts(&[Verbatim("body")]),
    table("application_page", &[])
        .times(&[Past("published_at"), Day("day")])
        .texts(&[Verbatim("body")]),
    table("organisation_logo", &[]).times(&[Past("at")]).texts(&[Structured("content")]),
    table("organisation_legal", &[]).texts(&[Verbatim("body")]),
];

pub(super) const CANDIDATES: &[Table] = &[
    // The export leaves out the applications, details and files that are not `known_to_candidate`.
    record("applicant", &[PERSON])
        .times(&[Past("at told_at kept_at")])
        .erasure(&[IdStays])
        .retention(PositionRule)
        .export(Query(
            "applications",
            "SELECT p.id AS position_id, p.body ->> 'title' AS position, coalesce(
                 (SELECT max(at) FROM application_form WHERE person = ?1 AND position = p.id),
                 min(e.at)) AS at, p.closed_at
             FROM application_event AS e JOIN position AS p ON p.id = e.position
             WHERE e.person = ?1 GROUP BY p.id ORDER BY 3",
        )),
    record("applicant_status", &[Via("applicant")])
        .times(&[Past("at")])
        .texts(&[Redacted("reason", About::Candidate, Some("by"))])
        .erasure(&[IdStays])
        .export(Staff),
    record("application_event", &[Position, PERSON])
        .times(&[Past("at")])
        .texts(&[Redacted("reason", About::Candidate, Some("by"))])
        .erasure(&[IdStays])
        .export(Query(
            "application-history",
            "SELECT p.id AS position_id, p.body ->> 'title' AS position, e.kind, e.reason, e.at
             FROM application_event AS e JOIN position AS p ON p.id = e.position
             WHERE e.person = ?1 AND (e.kind = 'applied' OR e.kind = 'withdrawn' AND (e.by = ?1
                 OR e.at IN (SELECT withdrawn_at FROM booking_link WHERE person = ?1)))
             ORDER BY e.at, e.number",
        )),
    record("candidate_profile", &[Profile])
        .times(&[Past("updated_at")])
        .texts(&[Redacted("source other.*", About::Candidate, None), Own("phone location links")])
        .export(Query(
            "candidate-profile",
            "SELECT person, scope, phone, location, links FROM candidate_profile WHERE person = ?1
             AND (coalesce(phone, location) IS NOT NULL OR links <> '[]') ORDER BY scope",
        )),
    record("candidate_cv", &[Profile])
        .times(&[Past("at")])
        .texts(&[Own("text")])
        .erasure(&[IdStays])
        .export(Query(
            "candidate-cv",
            "SELECT DISTINCT c.file, f.at, c.text FROM candidate_cv AS c
             CROSS JOIN file AS f ON f.id = c.file WHERE c.person = ?1 ORDER BY f.at DESC",
        )),
    record("candidate_document", &[Profile])
        .times(&[Past("at"), Past("replaced_at")])
        .texts(&[Own("text")])
        .erasure(&[IdStays])
        .export(Query(
            "candidate-documents",
            "SELECT DISTINCT c.file, f.at, c.text FROM candidate_document AS c
             CROSS JOIN file AS f ON f.id = c.file WHERE c.person = ?1 ORDER BY f.at DESC",
        )),
    table("team_file", &[Via("file")]).export(Internal),
    table("offer", &[Via("applicant")]).times(&[Past("at")]).erasure(&[IdStays]).export(Internal),
    record("offer_letter", &[Profile])
        .times(&[Past("at"), Fixed("answer_by")])
        .texts(&[Structured("files")])
        .erasure(&[IdStays])
        .export(Query(
            "offers",
            "SELECT p.id AS position_id, p.body ->> 'title' AS position, l.at,
                 date(l.answer_by * 86400, 'unixepoch') AS answer_date
             FROM offer_letter AS l JOIN position AS p ON p.id = l.position
             WHERE l.person = ?1 AND (NOT l.is_emailed
                 OR EXISTS (SELECT 1 FROM email_log WHERE id = l.id AND state = 'sent'))
             ORDER BY l.at",
        )),
    // Exported to their author, like notes: they may quote scorecards, which no candidate sees.
    record("candidate_comment", &[Profile, Position, Person("by")])
        .times(&[Past("at")])
        .texts(&[Redacted("text", About::Candidate, Some("by"))])
        .erasure(&[IdStays])
        .export(Rows("candidate-comments", "at, id")),
    record("candidate_change", &[Profile]).times(&[Past("at")]).erasure(&[IdStays]).export(Staff),
    record("application_form", &[Via("candidate_profile")])
        .times(&[Past("at")])
        .texts(&[Own("name body"), Verbatim("agreement notice")])
        .export(Rows("application-forms", "at")),
    table("application_upload", &[Via("person")])
        .times(&[Past("begun_at")])
        .texts(&[Own("email")])
        .retention(Temporary)
        .export(Internal),
    table("used_application_link", &[])
        .times(&[Past("issued_until")])
        .erasure(&[Anonymised])
        .retention(Temporary)
        .export(Secret),
    record("demographics", &[PERSON])
        .times(&[Past("at")])
        .texts(&[Own("body")])
        .export(Rows("demographics", "")),
    table("fairness_cutoff", &[Position, PERSON]).times(&[Past("at")]).export(Internal),
    record("retention_promise", &[Position, PERSON])
        .times(&[Ended("closed_at")])
        .export(Rows("retention-periods", "position")),
    table("application_end", &[Position, PERSON]).times(&[Ended("at")]).export(Staff),
    table("hire_release", &[Via("applicant")]).times(&[Past("at")]).export(Internal),
    table("pipeline_entry", &[Via("applicant")])
        .times(&[Custom("added_at interview_at waiting_since")])
        .texts(&[Own("name_key search_text")])
        .export(Derived),
    table("pipeline_count", &[Via("pipeline_entry")]).export(Derived),
    table("pipeline_missing_cards", &[Via("applicant")]).export(Derived),
    table("pipeline_missing_total", &[Via("pipeline_missing_cards")]).export(Derived),
    // `person` is the importer. An erasure takes a candidate's rows out of `body`.
    table("list_import_part", &[Position])
        .erasure(&[Reassign("person")])
        .retention(Temporary)
        .texts(&[Own("body"), Structured("list")])
        .export(Internal),
    table("pipeline_stale", &[Via("person")]).retention(Temporary).export(Derived),
    table("pipeline_backlog", &[Via("person")]).retention(Temporary).export(Derived),
    table("funnel_entry", &[Via("applicant")])
        .times(&[Custom("month")])
        .texts(&[Own("source")])
        .export(Derived),
    table("funnel_total", &[Via("funnel_entry")])
        .times(&[Custom("month")])
        .texts(&[Own("source")])
        .export(Derived),
    table("search_entry", &[Via("applicant")]).texts(&[Own("terms")]).export(Derived),
    table("search_term", &[Via("search_entry")]).texts(&[Own("term")]).export(Derived),
    table("search_infix", &[Via("search_term")]).texts(&[Own("gram"), Own("term")]).export(Derived),
    table("person_entry", &[Via("person")]).texts(&[Own("keys")]).export(Derived),
    table("person_key", &[Via("person_entry")]).texts(&[Own("key")]).export(Derived),
    table("person_name", &[Via("person_entry")])
        .texts(&[Own("start"), Own("name")])
        .export(Derived),
];

pub(super) const SCHEDULING: &[Table] = &[
    record("appointment", &[Interview])
        .times(&[Fixed("starts_at"), Past("changed_at")])
        .texts(&[Verbatim("place")])
        .export(CoveredBy("invitations")),
    record("interview_scheduler", &[Interview, PERSON]).export(Staff),
    record("attendance", &[Interview, PERSON])
        .times(&[Fixed("starts_at"), Past("at")])
        .erasure(&[IdStays])
        .export(Query(
            "attendance",
            "SELECT interview, kind, starts_at, at FROM attendance WHERE person = ?1
             AND (by = ?1 OR interview IN (
                 SELECT interview FROM member WHERE person = ?1 AND part = 'interviewer'))
             ORDER BY at, number",
        )),
    table("invitation", &[PERSON])
        .times(&[Fixed("starts_at"), Past("changed_at")])
        .texts(&[Own("email"), Verbatim("place")])
        .export(Rows("invitations", "starts_at")),
    table("stale_invitation", &[]).retention(Temporary).export(Internal),
    record("booking_link", &[Via("applicant")])
        .times(&[Past("sent_at booked_at ended_at no_time_at withdrawn_at"), Custom("expires_at")])
        .texts(&[Own("no_time_note"), Verbatim("offer")])
        .erasure(&[IdStays])
        .export(Query(
            "booking-links",
            "SELECT p.id AS position_id, p.body ->> 'title' AS position, l.round, l.sent_at,
         l.expires_at, l.booked_at, l.moves, l.no_time_at, l.no_time_note, l.withdrawn_at
         FROM booking_link AS l JOIN position AS p ON p.id = l.position
         WHERE l.person = ?1 ORDER BY l.sent_at",
        )),
    table("retired_booking_link", &[]).texts(&[Structured("reason")]).retention(PositionRule),
    record("adjustment", &[Interview, PERSON])
        .times(&[Past("at")])
        .texts(&[Own("body")])
        .export(Rows("adjustments", "")),
    record("adjustment_request", &[Via("applicant")])
        .times(&[Past("at")])
        .texts(&[Own("body")])
        .export(Rows("adjustment-requests", "")),
    record("extra_time", &[Via("appointment")]).export(Internal),
    table("availability", &[PERSON])
        .texts(&[Own("body")])
        .export(Query("availability", "SELECT body FROM availability WHERE person = ?1")),
    // A `checked_at` in the future has the calendar read again at once.
    table("external_calendar", &[PERSON])
        .times(&[Fixed("checked_at"), Past("read_at failing_since")])
        .texts(&[Own("url body"), Structured("problem")])
        .export(Query(
            "calendar",
            "SELECT read_at, problem, body FROM external_calendar WHERE person = ?1",
        )),
    table("busy_time", &[PERSON]).times(&[Fixed("ends_at starts_at")]).export(Query(
        "busy-times",
        "SELECT starts_at, ends_at FROM busy_time WHERE person = ?1 ORDER BY 2",
    )),
    table("calendar_feed", &[PERSON]).times(&[Past("at")]).export(Secret),
    table("calendar_host", &[]),
    table("day_off", &[]).times(&[Fixed("first_day last_day")]).texts(&[Verbatim("name")]),
    record("interview_move", &[Interview])
        .times(&[Past("at"), Fixed("from_at to_at")])
        .texts(&[Redacted("note", About::Interview("interview"), Some("by"))])
        .erasure(&[Clear("by")])
        .export(RoomQuery(
            "moves",
            "SELECT at, from_at, to_at, note FROM interview_move
         WHERE interview = ?1 AND ?2 = ?2 ORDER BY sequence",
        )),
    record("email_note", &[Interview, PERSON])
        .times(&[Custom("sent_at")])
        .texts(&[Redacted("text", About::Candidate, Some("by"))])
        .erasure(&[IdStays])
        .retention(PositionRule)
        .export(Query(
            "email-notes",
            "SELECT position AS position_id, interview, sent_at, text FROM email_note
             WHERE person = ?1 ORDER BY sent_at",
        )),
];

pub(super) const EVALUATION: &[Table] = &[
    record("scorecard", &[Interview, PERSON])
        .times(&[Past("saved_at submitted_at")])
        .texts(&[Redacted(
            "body.evidence body.summary private_note reason",
            About::Interview("interview"),
            Some("person"),
        )])
        .erasure(&[Anonymised])
        .export(Rows("scorecards", "")),
    record("scorecard_quote", &[Interview, PERSON])
        .times(&[Fixed("at")])
        .texts(&[Verbatim("competency"), Structured("parts")])
        .erasure(&[Anonymised])
        .export(Rows("quotes", "at, id")),
    table("scorecard_reminder", &[Interview, PERSON]).export(Internal),
    record("amendment", &[Interview, PERSON])
        .texts(&[Redacted(
            "body.evidence body.summary body.reason",
            About::Interview("interview"),
            Some("person"),
        )])
        .erasure(&[Anonymised])
        .export(Rows("amendments", "interview, number")),
    record("early_look", &[Interview, PERSON])
        .times(&[Past("at")])
        .texts(&[Redacted("reason", About::Interview("interview"), Some("person"))])
        .export(Staff),
    record("decision", &[Interview])
        .times(&[Ended("at")])
        .texts(&[Redacted("reason anyway", About::Interview("interview"), Some("by"))])
        .erasure(&[Anonymised])
        .export(Query("decisions", "SELECT * FROM decision WHERE by = ?1 ORDER BY at")),
    record("contest", &[Interview, PERSON])
        .times(&[Past("at")])
        .texts(&[Own("passage text")])
        .export(Rows("contests", "at")),
];
