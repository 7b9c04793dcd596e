//! Exports a position's pipeline as a spreadsheet, with one row per candidate.
//!
//! **Invariant:** it shows only the decisions and recommendations that the caller may read.

mod imported_columns;
mod screening_columns;

use axum::extract::{Path, Query, State};
use axum::response::Response;
use greenroom_domain::application::ProfileScope;
use greenroom_domain::candidate_profile::CandidateDetails;
use greenroom_domain::intake::ApplicationQuestionKind::Number;
use greenroom_domain::interview::{InterviewState, MemberRole};
use greenroom_domain::permission::{AccessRequest, CardPermission, may};
use greenroom_domain::person::Person;
use greenroom_domain::pipeline::PipelineStage;
use greenroom_domain::position::Position;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::scorecard::{HiringDecision, Recommendation};
use greenroom_domain::search::fold;
use greenroom_export::spreadsheet::{Sheet, SheetCell, XLSX_MEDIA_TYPE};
use greenroom_http::auth::caller::Caller;
use greenroom_http::download::attachment;
use greenroom_http::error::ApiError;
use greenroom_services::app::SharedApp;
use greenroom_store::Fault;
use greenroom_store::query::pipeline::{Application, ApplicationInterview};
use greenroom_store::query::scorecard::StoredCard;
use greenroom_store::query::{self, ALL, Connection};
use serde::Deserialize;

use super::filter::PipelineQuery;
use super::{existing, position_id};
use crate::interview_context::scorecards::names;

const CANDIDATE_COLUMNS: [&str; 8] =
    ["Name", "Email", "Stage", "Round", "Status reason", "Added (UTC)", "Phone", "Source"];

/// Repeated for each round.
const ROUND_COLUMNS: [&str; 6] =
    ["time (UTC)", "interviewers", "scorecards", "recommendations", "decision", "decision reason"];

/// Repeated rounds and rounds that were removed from the position.
const LAST_COLUMN: &str = "Other interviews";

/// The file format.
#[derive(Deserialize)]
pub(crate) struct FormatQuery {
    format: Option<String>,
}

pub(crate) async fn download(
    State(app): State<SharedApp>,
    caller: Caller,
    Path(id): Path<String>,
    Query(params): Query<PipelineQuery>,
    Query(file): Query<FormatQuery>,
) -> Result<Response, ApiError> {
    let viewer = caller.person()?.clone();
    let position = existing(&app, &viewer, position_id(&id)?).await?.position;
    let (media_type, extension) = match file.format.as_deref().unwrap_or("xlsx") {
        "xlsx" => (XLSX_MEDIA_TYPE, "xlsx"),
        "csv" => ("text/csv; charset=utf-8; header=present", "csv"),
        _ => return Err(Refusal::field("format", "must be xlsx or csv").into()),
    };
    let criteria = params.criteria(&app).await?;
    let name = format!("{}.{extension}", file_stem(&position.title));
    let read = move |db: &Connection| {
        let mut sheet = Sheet { header: titles(&position), rows: Vec::new() };
        let scope = Some(ProfileScope::Position(position.id));
        let (pipeline, filter) = criteria.resolve(db, &position, viewer.id)?;
        let (mut all_details, mut screening) = (Vec::new(), Vec::new());
        for person in pipeline.people(&filter, 0, ALL)? {
            if let Some(application) = query::pipeline::application(db, position.id, person)? {
                let details = query::candidate_profile::details_in(db, person, scope)?;
                sheet.rows.push(row(db, &viewer, &position, &application, &details)?);
                all_details.push(imported_columns::fields(details));
                screening.push(screening_columns::fields(db, &position, viewer.id, &application)?);
            }
        }
        imported_columns::append(&mut sheet, Vec::new(), all_details, "imported");
        let (first, questions) =
            (sheet.header.len(), query::intake::page(db, position.id)?.page.questions);
        let titles = questions.iter().map(|question| question.text.clone()).collect();
        imported_columns::append(&mut sheet, titles, screening, "answer");
        let kinds = (first..).zip(questions).filter(|(_, question)| question.kind == Number);
        let numbers: Vec<usize> = kinds.map(|(column, _)| column).collect();
        match extension {
            "csv" => Ok(sheet.csv().into_bytes()),
            _ => sheet
                .xlsx_with_numbers(&numbers)
                .map_err(|error| Fault::new("cannot write a spreadsheet", error)),
        }
    };
    let body = app.replica.read(read).await?;
    Ok(attachment(&name, media_type, body))
}

/// Only ASCII letters and digits of the title, which need no escaping in a header.
fn file_stem(title: &str) -> String {
    let title = fold(title);
    let words = title.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    words.chain(["candidates"]).collect::<Vec<_>>().join("-")
}

fn titles(position: &Position) -> Vec<String> {
    let mut titles = CANDIDATE_COLUMNS.map(str::to_owned).to_vec();
    for round in &position.rounds {
        titles.extend(ROUND_COLUMNS.map(|column| format!("{}: {column}", round.title)));
    }
    titles.push(LAST_COLUMN.to_owned());
    titles
}

fn row(
    db: &Connection,
    viewer: &Person,
    position: &Position,
    application: &Application,
    details: &CandidateDetails,
) -> Result<Vec<SheetCell>, Fault> {
    let text = |text: &str| SheetCell::Text(text.to_owned());
    let title = |round: Option<&str>| match round {
        Some(id) => position.round(id).map_or("Removed round", |round| round.title.as_str()),
        None => "",
    };
    let placement = application.placement_for(viewer.id, &position.rounds);
    let mut cells = vec![
        text(&application.display_name),
        text(&application.email),
        text(stage_label(placement.stage)),
        text(title(placement.round.as_deref())),
        text(application.status_for(viewer.id).map_or("", |status| status.reason.as_str())),
        SheetCell::Time(application.added_at),
        text(details.phone.as_deref().unwrap_or_default()),
        text(details.source.as_deref().unwrap_or_default()),
    ];
    let mut interviews: Vec<&ApplicationInterview> = application.interviews.iter().collect();
    interviews.retain(|item| item.sitting.state != InterviewState::Cancelled);
    for round in &position.rounds {
        match interviews.iter().rposition(|item| item.sitting.round.as_ref() == Some(&round.id)) {
            Some(n) => cells.extend(interview_cells(db, viewer, interviews.remove(n))?),
            None => cells.extend(ROUND_COLUMNS.map(|_| text(""))),
        }
    }
    let mut others = Vec::new();
    for item in interviews {
        let mut parts: Vec<_> =
            interview_cells(db, viewer, item)?.iter().map(SheetCell::text).collect();
        parts.retain(|part| !part.is_empty());
        others.push(format!("{}: {}", title(item.sitting.round.as_deref()), parts.join(", ")));
    }
    cells.push(text(&others.join("\n")));
    Ok(cells)
}

/// The cells of [`ROUND_COLUMNS`].
fn interview_cells(
    db: &Connection,
    viewer: &Person,
    item: &ApplicationInterview,
) -> Result<[SheetCell; ROUND_COLUMNS.len()], Fault> {
    let sitting = &item.sitting;
    let (mut panel, mut votes) = (Vec::new(), Vec::new());
    if let Some(room) = query::room::load(db, sitting.interview)? {
        let members = room.members.iter().filter(|(_, part)| **part == MemberRole::Interviewer);
        panel.extend(names(db, members.map(|(person, _)| *person))?.into_values());
        let progress = query::scorecard::standing(db, sitting.interview)?;
        if may(viewer, AccessRequest::Cards(CardPermission::Read, &room, &progress)).is_ok() {
            for card in query::scorecard::all(db, sitting.interview)? {
                let Some(vote) = recommendation(&card) else { continue };
                let author = names(db, [card.person])?.into_values();
                votes.extend(author.map(|name| format!("{name}: {vote}")));
            }
        }
    }
    panel.sort();
    votes.sort();
    let has_cards = sitting.state == InterviewState::Finished;
    let cards = has_cards.then(|| format!("{} of {}", sitting.submitted, sitting.due));
    let decision = item.decision_for(viewer.id);
    Ok([
        sitting.starts_at.map_or(SheetCell::Text(String::new()), SheetCell::Time),
        SheetCell::Text(panel.join(", ")),
        SheetCell::Text(cards.unwrap_or_default()),
        SheetCell::Text(votes.join(", ")),
        SheetCell::Text(decision.map_or("", |item| decision_label(item.outcome)).to_owned()),
        SheetCell::Text(decision.map(|item| item.reason.clone()).unwrap_or_default()),
    ])
}

/// The recommendation of a submitted scorecard, after its amendments.
fn recommendation(card: &StoredCard) -> Option<&'static str> {
    let first = card.counted()?.recommendation;
    let amended = card.amendments.iter().rev().find_map(|later| later.recommendation);
    Some(match amended.or(first)? {
        Recommendation::StrongNo => "Strong no",
        Recommendation::No => "No",
        Recommendation::Yes => "Yes",
        Recommendation::StrongYes => "Strong yes",
    })
}

fn decision_label(decision: HiringDecision) -> &'static str {
    match decision {
        HiringDecision::Advance => "Next round",
        HiringDecision::Hold => "On hold",
        HiringDecision::Decline => "Rejected",
        HiringDecision::Offer => "Offer",
    }
}

fn stage_label(stage: PipelineStage) -> &'static str {
    match stage {
        PipelineStage::ToSchedule => "To schedule",
        PipelineStage::Scheduled => "Scheduled",
        PipelineStage::InProgress => "In progress",
        PipelineStage::AwaitingScorecards => "Awaiting scorecards",
        PipelineStage::AwaitingDecision => "Awaiting decision",
        PipelineStage::Passed => "Passed all rounds",
        PipelineStage::OnHold => "On hold",
        PipelineStage::Offer => "Offer",
        PipelineStage::Rejected => "Rejected",
        PipelineStage::Withdrawn => "Withdrawn",
        PipelineStage::NoShow => "No-show",
        PipelineStage::New => "New",
        PipelineStage::ChoosingTime => "Choosing a time",
        PipelineStage::Hired => "Hired",
        PipelineStage::OfferDeclined => "Offer declined",
    }
}
