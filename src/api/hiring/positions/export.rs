//! Exports a position's pipeline as a spreadsheet, with one row per candidate.
//!
//! **Invariant:** it shows only the decisions and recommendations that the caller may read.

mod imported_columns;
mod labels;
mod screening_columns;

use axum::extract::{Query, State};
use axum::response::Response;
use greenroom_domain::accounts::person::Person;
use greenroom_domain::hiring::application::ProfileScope;
use greenroom_domain::hiring::candidate_profile::CandidateDetails;
use greenroom_domain::hiring::intake::ApplicationQuestionKind::Number;
use greenroom_domain::hiring::position::Position;
use greenroom_domain::hiring::scorecard::Recommendation;
use greenroom_domain::id::PositionId;
use greenroom_domain::interviews::interview::{InterviewState, MemberRole};
use greenroom_domain::language::Language;
use greenroom_domain::permission::{AccessRequest, CardPermission, may};
use greenroom_domain::time::Time;
use greenroom_export::message;
use greenroom_export::spreadsheet::{Sheet, SheetCell};
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_services::app::SharedApp;
use greenroom_store::Fault;
use greenroom_store::query::hiring::pipeline::{Application, ApplicationInterview};
use greenroom_store::query::hiring::scorecard::StoredCard;
use greenroom_store::query::hiring::screening::OpinionFilter;
use greenroom_store::query::{self, ALL, Connection};

use super::existing;
use super::filter::PipelineQuery;
use crate::hiring::decisions::decided;
use crate::interviews::interview_context::scorecards::names;
use crate::spreadsheet::{FormatQuery, Separator};

/// The number of columns of each round.
const ROUND_COLUMNS: usize = 6;

pub(crate) async fn download(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(id): Id<PositionId>,
    Query(params): Query<PipelineQuery>,
    Query(file): Query<FormatQuery>,
) -> Result<Response, ApiError> {
    let viewer = caller.person()?.clone();
    let position = existing(&app, &viewer, id).await?.position;
    // API clients rely on commas in every language.
    let format = file.sheet_format(Separator::Comma)?;
    let criteria = params.criteria(&app).await?;
    let language = file.language.unwrap_or_default();
    let title = format!("{} {}", position.title, message!(language, "export-file-name"));

    let read = move |db: &Connection| {
        let mut sheet = Sheet { header: labels::headings(language, &position), rows: Vec::new() };
        let scope = Some(ProfileScope::Position(position.id));
        let (pipeline, filter) = criteria.resolve(db, &position, viewer.id)?;
        let (mut all_details, mut screening) = (Vec::new(), Vec::new());
        for person in pipeline.people(&filter, 0, ALL)? {
            if let Some(application) =
                query::hiring::pipeline::application(db, position.id, person)?
            {
                let details = query::hiring::candidate_profile::details_in(db, person, scope)?;
                sheet.rows.push(row(db, language, &viewer, &position, &application, &details)?);
                all_details.push(imported_columns::fields(language, details));
                let answers =
                    screening_columns::fields(db, language, &position, viewer.id, &application)?;
                screening.push(answers);
            }
        }
        let suffix = message!(language, "export-imported");
        imported_columns::append(&mut sheet, language, Vec::new(), all_details, &suffix);
        let (first, questions) =
            (sheet.header.len(), query::hiring::intake::page(db, position.id)?.page.questions);
        let titles = questions.iter().map(|question| question.text.clone()).collect();
        let suffix = message!(language, "export-answer");
        imported_columns::append(&mut sheet, language, titles, screening, &suffix);
        let kinds = (first..).zip(questions).filter(|(_, question)| question.kind == Number);
        let numbers: Vec<usize> = kinds.map(|(column, _)| column).collect();
        format.download(&title, &sheet, &numbers)
    };
    Ok(app.replica.read(read).await?)
}

fn row(
    db: &Connection,
    language: Language,
    viewer: &Person,
    position: &Position,
    application: &Application,
    details: &CandidateDetails,
) -> Result<Vec<SheetCell>, Fault> {
    let text = |text: &str| SheetCell::Text(text.to_owned());
    let removed = message!(language, "export-removed-round");
    let title = |round: Option<&str>| match round {
        Some(id) => position.round(id).map_or(removed.as_str(), |round| round.title.as_str()),
        None => "",
    };
    let placement = application.placement(&position.rounds);
    let opinions = OpinionFilter::of(db, application.person, viewer.id)?;
    let status = application.status();
    let status =
        status.filter(|one| opinions.shows_reason(position.id, (one.by, one.at), &one.reason));
    let reason = status.map_or("", |status| status.reason.as_str());
    let mut cells = vec![
        text(&application.display_name),
        text(&application.email),
        text(&labels::stage(language, placement.stage)),
        text(title(placement.round.as_deref())),
        text(&labels::reason(language, reason)),
        SheetCell::Time(application.added_at),
        text(details.phone.as_deref().unwrap_or_default()),
        text(&labels::source(language, details.source.as_deref().unwrap_or_default())),
    ];
    let mut interviews: Vec<&ApplicationInterview> = application.interviews.iter().collect();
    interviews.retain(|item| item.sitting.state != InterviewState::Cancelled);
    for round in &position.rounds {
        match interviews.iter().rposition(|item| item.sitting.round.as_ref() == Some(&round.id)) {
            Some(n) => cells.extend(interview_cells(db, language, viewer, interviews.remove(n))?),
            None => cells.extend([""; ROUND_COLUMNS].map(text)),
        }
    }
    let mut others = Vec::new();
    for item in interviews {
        let mut parts: Vec<_> =
            interview_cells(db, language, viewer, item)?.iter().map(SheetCell::text).collect();
        parts.retain(|part| !part.is_empty());
        others.push(format!("{}: {}", title(item.sitting.round.as_deref()), parts.join(", ")));
    }
    cells.push(text(&others.join("\n")));
    Ok(cells)
}

/// The cells of one round.
fn interview_cells(
    db: &Connection,
    language: Language,
    viewer: &Person,
    item: &ApplicationInterview,
) -> Result<[SheetCell; ROUND_COLUMNS], Fault> {
    let sitting = &item.sitting;
    let (mut panel, mut votes, mut decision) = (Vec::new(), Vec::new(), None);
    if let Some(room) = query::interviews::room::load(db, sitting.interview)? {
        let members = room.members.iter().filter(|(_, part)| **part == MemberRole::Interviewer);
        panel.extend(names(db, members.map(|(person, _)| *person))?.into_values());
        let progress = query::hiring::scorecard::standing(db, sitting.interview)?;
        decision = decided(db, viewer, &room, &progress)?.pop();
        if may(viewer, AccessRequest::Cards(CardPermission::Read, &room, &progress)).is_ok() {
            for card in query::hiring::scorecard::all(db, sitting.interview)? {
                let Some((vote, at)) = recommendation(&card) else { continue };
                let mut vote = labels::recommendation(language, vote);
                if query::hiring::scorecard_wait::was_decided(db, card.interview, at)? {
                    vote = message!(language, "export-after-decision", vote);
                }
                let author = names(db, [card.person])?.into_values();
                votes.extend(author.map(|name| format!("{name}: {vote}")));
            }
        }
    }
    panel.sort();
    votes.sort();
    let has_cards = sitting.state == InterviewState::Finished;
    let cards = has_cards.then(|| {
        message!(language, "export-submitted", submitted = sitting.submitted, due = sitting.due)
    });
    Ok([
        sitting.starts_at.map_or(SheetCell::Text(String::new()), SheetCell::Time),
        SheetCell::Text(panel.join(", ")),
        SheetCell::Text(cards.unwrap_or_default()),
        SheetCell::Text(votes.join(", ")),
        SheetCell::Text(
            decision
                .as_ref()
                .map(|item| labels::decision(language, item.outcome))
                .unwrap_or_default(),
        ),
        SheetCell::Text(decision.map(|item| item.reason).unwrap_or_default()),
    ])
}

/// The recommendation of a submitted scorecard, after its amendments, and when it was given.
fn recommendation(card: &StoredCard) -> Option<(Recommendation, Time)> {
    let first = card.counted()?.recommendation.zip(card.submitted_at);
    let amended =
        card.amendments.iter().rev().find_map(|later| Some((later.recommendation?, later.at)));
    amended.or(first)
}
