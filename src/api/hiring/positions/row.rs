//! One candidate of one position, as every list shows them.

use greenroom_domain::hiring::application::ProfileScope;
use greenroom_domain::hiring::appointment::format::InterviewFormat;
use greenroom_domain::hiring::candidate_requests::AdjustmentState;
use greenroom_domain::hiring::intake::ApplicationAnswer;
use greenroom_domain::hiring::offer::OfferState;
use greenroom_domain::hiring::pipeline::{CandidateStatus, PipelineStage};
use greenroom_domain::hiring::position::{Position, Round};
use greenroom_domain::hiring::screening::Opinion;
use greenroom_domain::hiring::standard_text::StandardText;
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::interviews::interview::InterviewState;
use greenroom_domain::operations::mail::EmailState;
use greenroom_domain::time::Time;
use greenroom_store::Fault;
use greenroom_store::query::hiring::intake::search_word::SearchWord;
use greenroom_store::query::hiring::intake::terms;
use greenroom_store::query::hiring::pipeline::Application;
use greenroom_store::query::hiring::screening::{OpinionFilter, kept, mentions};
use greenroom_store::query::{self, Connection};
use serde::Serialize;
use utoipa::ToSchema;

use super::responses::PositionCandidate;
use super::snippet::{self, SnippetPart};
use super::view;

/// A candidate in a pipeline.
#[derive(Serialize, ToSchema)]
pub(crate) struct PipelineCandidate {
    #[serde(flatten)]
    candidate: PositionCandidate,
    stage: PipelineStage,
    /// The id of the round that the stage refers to.
    #[schema(required)]
    pub(crate) round: Option<String>,
    /// The ids of the rounds that they do not skip, held or not.
    needed_rounds: Vec<String>,
    /// The interview that the stage refers to.
    #[schema(required)]
    interview_id: Option<InterviewId>,
    /// The unstarted interviews that count as begun from their `starts_at`, such as phone calls.
    /// After that time a move does not cancel them, nor does any status but `no_show`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    begun_when_due: Vec<InterviewId>,
    /// Whether they have an offer without an answer, also during a further interview. Else absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    has_open_offer: bool,
    /// Whether the stage is `no_show` because they did not answer a call.
    no_answer: bool,
    added_at: Time,
    /// The time of the step that led to the stage. Null for an archived candidate.
    #[schema(required)]
    waiting_since: Option<Time>,
    /// How they came to apply.
    #[schema(required)]
    source: Option<String>,
    /// Present if Greenroom wrote the source.
    #[serde(skip_serializing_if = "Option::is_none")]
    source_key: Option<StandardText>,
    /// Whether they asked for an adjustment, and whether it has been arranged.
    #[schema(required)]
    adjustment: Option<AdjustmentState>,
    /// Whether the last email to them could not be delivered.
    bounced: bool,
    #[schema(required)]
    status: Option<CandidateStatusResponse>,
    #[schema(required)]
    phone: Option<String>,
    /// The country of a number without a country code; may be empty.
    phone_country: String,
    /// The answers on their newest form.
    answers: Vec<ApplicationAnswer>,
    /// Whether they agreed on that form to be considered for other positions.
    other_positions: bool,
    /// Whether they are rejected, and have neither a rejection email nor a mark as told.
    not_told: bool,
    /// When their rejection email goes out, while it is held.
    #[serde(skip_serializing_if = "Option::is_none")]
    rejection_due_at: Option<Time>,
    /// Whether the hiring team keeps them in mind for other positions.
    kept: bool,
    opinions: Vec<ColleagueOpinion>,
    /// The passage of the CV or an answer that matches `q`. Empty if the name or address does.
    snippet: Vec<SnippetPart>,
}

/// Why a candidate left the pipeline.
#[derive(Serialize, ToSchema)]
pub(crate) struct CandidateStatusResponse {
    status: CandidateStatus,
    /// Empty while the caller has interviewed the candidate and has not submitted a scorecard.
    reason: String,
    /// Present if Greenroom wrote the reason.
    #[serde(skip_serializing_if = "Option::is_none")]
    reason_key: Option<StandardText>,
    #[schema(required)]
    by: Option<PersonId>,
    at: Time,
}

/// A colleague who was asked about a candidate, or gave their opinion.
#[derive(Serialize, ToSchema)]
pub(crate) struct ColleagueOpinion {
    person_id: PersonId,
    display_name: String,
    /// Null until they reply.
    #[schema(required)]
    opinion: Option<Opinion>,
}

/// One row of the pipeline. `None` if the person is not a candidate for the position.
pub(crate) fn candidate(
    db: &Connection,
    (position, rounds): (PositionId, &[Round]),
    viewer: PersonId,
    person: PersonId,
    search: &[SearchWord],
) -> Result<Option<PipelineCandidate>, Fault> {
    let Some(found) = query::hiring::pipeline::application(db, position, person)? else {
        return Ok(None);
    };
    let placement = found.placement(rounds);
    let status = found.status().filter(|stored| stored.status.has_left());
    let mut reason = String::new();
    if let Some(stored) = status.filter(|stored| !stored.reason.is_empty())
        && OpinionFilter::of(db, person, viewer)?.shows_reason(
            position,
            (stored.by, stored.at),
            &stored.reason,
        )
    {
        reason.clone_from(&stored.reason);
    }
    let status = status.map(|stored| CandidateStatusResponse {
        status: stored.status,
        reason,
        reason_key: StandardText::from_stored(&stored.reason),
        by: stored.by,
        at: stored.at,
    });
    let current = placement.interview.and_then(|n| found.interviews.get(n));
    let mut no_answer = false;
    if let Some(missed) = current.filter(|_| placement.stage == PipelineStage::NoShow) {
        let format = query::hiring::appointment::format::of(db, missed.sitting.interview)?;
        no_answer = status.is_none() && format == InterviewFormat::Phone;
    }
    let is_active = !placement.stage.is_archived();
    let scope = Some(ProfileScope::Position(position));
    let emails = query::hiring::email_access::to_candidate(db, position, person)?;
    let details = query::hiring::candidate_profile::details_in(db, person, scope)?;
    let form = query::hiring::intake::newest_form(db, position, person)?;
    let (answers, other_positions) =
        form.map(|form| (form.answers, form.other_positions)).unwrap_or_default();
    Ok(Some(PipelineCandidate {
        snippet: passage(db, (position, &found), &answers, search)?,
        answers,
        other_positions,
        not_told: found.awaits_notice(&placement),
        rejection_due_at: emails.iter().find_map(query::operations::mail::LoggedEmail::held_until),
        kept: kept::is_kept(db, (position, person), viewer)?,
        opinions: opinions(db, (position, person), viewer)?,
        adjustment: query::hiring::tasks::adjustments::state(db, position, person)?,
        bounced: emails.first().is_some_and(|last| matches!(last.state, EmailState::Failed)),
        waiting_since: is_active.then(|| found.step_time(&placement)),
        source_key: details.source.as_deref().and_then(StandardText::from_stored),
        source: details.source,
        phone: details.phone,
        phone_country: query::hiring::appointment::phone::country(db, position)?,
        stage: placement.stage,
        round: placement.round,
        needed_rounds: found.needed_rounds(rounds),
        interview_id: current.map(|item| item.sitting.interview),
        begun_when_due: begun_when_due(db, &found)?,
        has_open_offer: query::hiring::offer::of(db, (position, person))?
            .is_some_and(|offer| offer.state == OfferState::Open),
        no_answer,
        added_at: found.added_at,
        status,
        candidate: PositionCandidate {
            person_id: person,
            interviews: found.interviews.iter().map(view::interview).collect(),
            display_name: found.display_name,
            email: found.email,
        },
    }))
}

/// The rows of those people who are candidates of the position.
pub(super) fn candidates(
    db: &Connection,
    position: &Position,
    viewer: PersonId,
    people: Vec<PersonId>,
) -> Result<Vec<PipelineCandidate>, Fault> {
    let position = (position.id, position.rounds.as_slice());
    let rows = people.into_iter().map(|person| candidate(db, position, viewer, person, &[]));
    rows.filter_map(Result::transpose).collect()
}

fn begun_when_due(db: &Connection, found: &Application) -> Result<Vec<InterviewId>, Fault> {
    let mut ids = Vec::new();
    for one in found.interviews.iter().map(|item| &item.sitting) {
        if matches!(one.state, InterviewState::Scheduled | InterviewState::Lobby)
            && query::hiring::interview_start::has_taken_place(db, one.interview, Time(i64::MAX))?
        {
            ids.push(one.interview);
        }
    }
    Ok(ids)
}

fn opinions(
    db: &Connection,
    application: (PositionId, PersonId),
    viewer: PersonId,
) -> Result<Vec<ColleagueOpinion>, Fault> {
    let mut all = Vec::new();
    for (person_id, opinion) in mentions::opinions(db, application, viewer)? {
        let name =
            query::accounts::person::by_id(db, person_id)?.map(|account| account.display_name);
        all.extend(name.map(|display_name| ColleagueOpinion { person_id, display_name, opinion }));
    }
    Ok(all)
}

/// The passage of the CV or of an answer that a search found. Whole words come first.
fn passage(
    db: &Connection,
    (position, found): (PositionId, &Application),
    answers: &[ApplicationAnswer],
    words: &[SearchWord],
) -> Result<Vec<SnippetPart>, Fault> {
    let mut words = words.to_vec();
    if !words.is_empty() {
        // A CV starts with the name, which says nothing about why it was found.
        let name = terms::indexed_words(&format!("{} {}", found.display_name, found.email));
        words.retain(|word| !name.iter().any(|part| part.starts_with(&word.text)));
    }
    if words.is_empty() {
        return Ok(Vec::new());
    }

    let documents =
        query::hiring::documents::all_in(db, found.person, ProfileScope::Position(position))?;
    let answers = answers.iter().map(|given| given.answer.as_str());
    let texts: Vec<&str> = documents.iter().map(|one| one.text.as_str()).chain(answers).collect();
    Ok(snippet::best(&texts, &words))
}
