//! Routes for positions, their pipelines and their statistics.

use greenroom_domain::hiring::pipeline::PipelineStage;
use greenroom_domain::language::Language;
use greenroom_domain::permission::Permission::{ManageHiring, Person};
use greenroom_domain::revision::RecordKind;
use greenroom_http::router::access::{Audit, Tokens};
use greenroom_http::router::query::{CURSOR, LIMIT, Parameter, STALE, count, custom, flag, text};
use greenroom_http::router::{Route, get, post, put};
use serde_json::{Value, json};

use super::BY_LANGUAGE;
use crate::hiring::positions::{closing, export, moves, pipeline, review, screening, status};
use crate::hiring::staffing::owner;
use crate::hiring::{agreement, decision_emails, fairness, funnel, position_answers, positions};
use crate::operations::mail::templates;
use crate::spreadsheet;

const LANGUAGE: Parameter = custom("language", "Defaults to `en`", language_schema);
const OWNER: &str = "/api/v1/positions/{id}/owner";
const RELEASE: &str = "/api/v1/positions/{id}/candidates/{person}/release";
const WITH_PEOPLE: Parameter = flag("people", "`false` leaves `people` empty");
const FILTER: &[Parameter] = &[
    text("group", "Defaults to both").one_of(&["active", "archived"]),
    custom("stage", "Only candidates in this stage", stage_schema),
    text("round", "Only candidates in the round with this id"),
    flag("hired", "`false` leaves out those who were hired, whom `archived` includes"),
    flag("new_in_rounds", "`false` leaves new candidates out of `round` and of `rounds`"),
    text("q", "Words in the name, email address, documents or answers; quoted words are exact"),
    flag("unsearchable", "`true` for only the candidates with a document that was not fully read"),
    text(
        "answers",
        "A JSON array of objects with `question`, and `any_of`, `min`, `max` or `except`",
    ),
    flag("not_told", "`true` for only the rejected candidates who have not been told"),
    flag("kept", "`true` for only the candidates who are kept in mind"),
    text("people", "Only these candidates: ids, separated by commas"),
    text("sort", "Defaults to `stage`").one_of(&[
        "stage",
        "name",
        "added",
        "interview",
        "active",
        "waiting",
    ]),
    text("order", "Defaults to `asc`").one_of(&["asc", "desc"]),
];
const LATEST: Parameter = count("latest", "Only this many of the newest interviews");
const POSITION: Parameter = text("position_id", "Only candidates of this position");

pub(super) fn table() -> Vec<Route> {
    [planning(), stages(), review(), statistics()].into_iter().flatten().collect()
}

fn planning() -> Vec<Route> {
    vec![
        get("/api/v1/positions", ManageHiring, positions::list).summary("List positions").query(&[
            LIMIT,
            CURSOR,
            text("state", "Defaults to both").one_of(&["open", "closed"]),
            STALE,
        ]),
        post("/api/v1/positions", ManageHiring, positions::create)
            .summary("Create a position")
            .query(&[WITH_PEOPLE])
            .access(Tokens::Allowed, Audit::Handler(&["position.access"])),
        get("/api/v1/positions/{id}", ManageHiring, positions::show)
            .record(RecordKind::Position)
            .summary("Get a position")
            .query(&[WITH_PEOPLE]),
        put("/api/v1/positions/{id}", ManageHiring, positions::replace)
            .record(RecordKind::Position)
            .summary("Update a position")
            .query(&[WITH_PEOPLE])
            .access(
                Tokens::Limited("cannot change access or shorten retention"),
                Audit::Handler(&["position.access"]),
            ),
        post("/api/v1/positions/{id}/close", ManageHiring, positions::close)
            .summary("Close a position")
            .query(&[WITH_PEOPLE])
            .access(Tokens::Allowed, Audit::Handler(&["position.close"])),
        post("/api/v1/positions/{id}/copy", ManageHiring, positions::copy::create)
            .summary("Copy a position without its candidates")
            .access(Tokens::Allowed, Audit::Handler(&["position.access"])),
        get("/api/v1/interviewers", ManageHiring, positions::interviewers)
            .summary("List interviewers"),
        put("/api/v1/positions/{id}/kits/{kit}", ManageHiring, positions::adopt_kit)
            .record(RecordKind::Position)
            .summary("Adopt a kit's newest version for future interviews")
            .query(&[WITH_PEOPLE])
            .access(Tokens::Allowed, Audit::None),
        post("/api/v1/positions/{id}/reopen", ManageHiring, positions::reopen)
            .summary("Reopen a position")
            .query(&[WITH_PEOPLE])
            .access(Tokens::Allowed, Audit::Handler(&["position.reopen"])),
        get(OWNER, ManageHiring, owner::show)
            .record(RecordKind::PositionOwner)
            .summary("Get who is responsible for a position"),
        put(OWNER, ManageHiring, owner::replace)
            .record(RecordKind::PositionOwner)
            .summary("Change a position's owner")
            .access(Tokens::Refused, Audit::Handler(&["position.owner"])),
    ]
}

fn stages() -> Vec<Route> {
    vec![
        get("/api/v1/positions/{id}/pipeline", ManageHiring, pipeline::list)
            .summary("List a position's candidates by stage")
            .query(FILTER)
            .query(&[LIMIT, CURSOR]),
        put("/api/v1/positions/{id}/pipeline/status", ManageHiring, status::set)
            .unversioned("it changes many candidates, so its body names their expected statuses")
            .summary("Set the status of candidates, such as rejected or hired, or clear it")
            .access(Tokens::Refused, Audit::Handler(&["candidate.status"])),
        get("/api/v1/positions/{id}/export", ManageHiring, export::download)
            .summary("Export a position's candidates as a spreadsheet")
            .query(FILTER)
            .query(&[text("format", "Defaults to `xlsx`").one_of(&["xlsx", "csv"])])
            .query(&[LANGUAGE])
            .query(&[text("separator", "Defaults to `comma`").one_of(&["comma", "semicolon"])])
            .responds(200, spreadsheet::MEDIA_TYPES),
        post("/api/v1/positions/{id}/pipeline/move", ManageHiring, moves::move_to)
            .summary("Move candidates to a round")
            .access(Tokens::Refused, Audit::Handler(&["candidate.status"])),
        post("/api/v1/positions/{id}/pipeline/skip", ManageHiring, moves::skip)
            .summary("Let candidates skip a round")
            .access(Tokens::Refused, Audit::Handler(&["candidate.status"])),
        post("/api/v1/positions/{id}/pipeline/offer", ManageHiring, moves::offer)
            .summary("Make an offer to a candidate who has passed without an interview")
            .since(greenroom_domain::schema_version::LATER_STEPS)
            .access(Tokens::Refused, Audit::Handler(&["candidate.status"])),
        get("/api/v1/positions/{id}/retention", ManageHiring, positions::retention::show)
            .summary("Get the deletion dates of a position's applications")
            .query(&[count("application_days", "Preview this period in place of the position's")]),
        post(RELEASE, ManageHiring, positions::retention::release)
            .summary("Let retention delete a hired candidate's record without an export")
            .since(greenroom_domain::schema_version::HIRED_RECORDS)
            .access(Tokens::Refused, Audit::Handler(&["retention.release"])),
        get("/api/v1/positions/{id}/closing", ManageHiring, closing::show)
            .summary("List the candidates whom closing a position affects"),
        post("/api/v1/positions/{id}/closing", ManageHiring, closing::conclude)
            .summary("Close a position, and reject and email its active candidates")
            .access(Tokens::Refused, Audit::Handler(&["position.close", "candidate.status"])),
        get("/api/v1/positions/{id}/decision-emails", ManageHiring, decision_emails::list)
            .summary("Get the decisions on candidates and the emails that they were sent")
            .query(&[text("people", "Up to 50 ids of candidates, separated by commas")]),
        post("/api/v1/positions/{id}/decision-emails", ManageHiring, decision_emails::send)
            .summary("Email candidates about a decision")
            .access(Tokens::Refused, Audit::Handler(&["candidate.email"])),
        get("/api/v1/email-templates", ManageHiring, templates::list)
            .summary("List the email templates")
            .query(&[LANGUAGE]),
        get("/api/v1/email-templates/{name}", ManageHiring, templates::show)
            .record_in_handler(BY_LANGUAGE)
            .summary("Get a template")
            .query(&[LANGUAGE]),
        put("/api/v1/email-templates/{name}", ManageHiring, templates::save)
            .record_in_handler(BY_LANGUAGE)
            .summary("Edit a template")
            .access(Tokens::Refused, Audit::Handler(&["mail.template"])),
    ]
}

fn review() -> Vec<Route> {
    vec![
        get("/api/v1/positions/{id}/pipeline/ids", ManageHiring, pipeline::ids)
            .summary("List the ids of all candidates that match a filter")
            .query(FILTER),
        get("/api/v1/positions/{id}/candidates/{person}", ManageHiring, pipeline::show)
            .summary("Get one row of a position's pipeline"),
        put("/api/v1/positions/{id}/pipeline/marks", ManageHiring, screening::mark)
            .unversioned("it sets only the marks that it names, on many candidates")
            .summary("Mark candidates as told, or keep them in mind")
            .access(Tokens::Refused, Audit::None),
        post("/api/v1/positions/{id}/pipeline/copy", ManageHiring, screening::copy)
            .summary("Add candidates to another position, with their CVs")
            .access(Tokens::Refused, Audit::Handler(&["candidate.copy"])),
        get("/api/v1/positions/{id}/colleagues", ManageHiring, screening::colleagues)
            .summary("List the colleagues whom a comment can ask"),
        post("/api/v1/positions/{id}/review", ManageHiring, review::open)
            .summary("Open the next applicant whom no colleague has open")
            .unkeyed("it writes nothing")
            .access(Tokens::Allowed, Audit::None),
        get("/api/v1/positions/{id}/candidates/{person}/related", ManageHiring, review::related)
            .summary("List a candidate's other applications and likely duplicates"),
    ]
}

fn statistics() -> Vec<Route> {
    vec![
        get("/api/v1/reliability", ManageHiring, agreement::reliability)
            .summary("Get inter-rater agreement")
            .query(&[
                LATEST,
                text("kit_id", "Only interviews with this kit"),
                text("from", "Ended on this day or later"),
                text("to", "Ended on this day or earlier"),
                STALE,
            ]),
        get("/api/v1/me/rating", Person, agreement::own)
            .summary("Compare your ratings with others'")
            .query(&[LATEST]),
        get("/api/v1/positions/{id}/questions", ManageHiring, position_answers::questions)
            .summary("List the questions of a position's interviews")
            .query(&[LIMIT, CURSOR]),
        get("/api/v1/positions/{id}/answers", ManageHiring, position_answers::list)
            .summary("List all candidates' answers to one question")
            .query(&[
                text("question", "The id of a question. Defaults to the position's first"),
                CURSOR,
                LIMIT,
            ]),
        get("/api/v1/fairness", ManageHiring, fairness::show)
            .summary("Get selection rates by group")
            .query(&[POSITION, text("format", "`csv` returns a CSV file"), STALE])
            .responds(200, &["text/csv"]),
        get("/api/v1/funnel", ManageHiring, funnel::show).summary("Get the hiring funnel").query(
            &[
                POSITION,
                text("since", "Only applications since this month in UTC, such as `2027-03`"),
            ],
        ),
    ]
}

fn stage_schema() -> Value {
    json!({"type": "string", "enum": PipelineStage::ALL})
}

pub(super) fn language_schema() -> Value {
    json!({"type": "string", "enum": Language::ALL})
}
