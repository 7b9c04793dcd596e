//! Serves the evidence that the engine found in a live interview's answers to those who may read
//! the scorecards. It has quotes and their spans, but never an overall score.

use std::collections::BTreeMap;

use axum::Json;
use axum::extract::State;
use greenroom_domain::fixed_point::Milli;
use greenroom_domain::id::{AnswerId, InterviewId, PersonId, QuestionId};
use greenroom_domain::interviews::analysis::{
    Analysis, Conflict, Evidence, Sentence, Signal, StarPart,
};
use greenroom_domain::interviews::content_check::PointStatus;
use greenroom_domain::interviews::interview::{MemberRole, Question};
use greenroom_domain::interviews::room::Room;
use greenroom_domain::permission::{CardPermission, RoomPermission};
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_insight::reports::report::OF_DELIVERY;
use greenroom_services::app::SharedApp;
use greenroom_services::outline;
use greenroom_store::query;
use greenroom_store::query::interviews::interview::StoredAnswer;
use serde::Serialize;
use utoipa::ToSchema;

use crate::interviews::interview_context::room_for;
use crate::interviews::interview_context::scorecards::{card_access, kit_of};
use crate::interviews::interview_context::speech::{self, SpokenAnswer, SuggestedAnswer};
use crate::interviews::kits::catalog::{KitDefinition, whole};
use crate::interviews::kits::published;

const ABOUT: &str = "Greenroom highlights these passages to help you find them again. It does not \
     rate the candidate: use your scorecards for that.";

/// What the engine highlighted in the answers of a live interview. It has no scores.
#[derive(Serialize, ToSchema)]
pub(crate) struct EvidenceListResponse {
    items: Vec<AnswerEvidence>,
    /// The answers in the transcript, in order of time.
    spoken: Vec<SpokenAnswer>,
    /// The weak matches that wait for confirmation, in order of time.
    suggested: Vec<SuggestedAnswer>,
    /// The questions that the candidate answered in the code pad, in the order of the guide.
    coded: Vec<CodedAnswer>,
    /// Whether a model is still matching the transcript to the guide, so that `spoken` may change.
    pending: bool,
    about: &'static str,
}

/// A question for which the candidate wrote code.
#[derive(Serialize, ToSchema)]
pub(crate) struct CodedAnswer {
    question_id: QuestionId,
    question: String,
    #[schema(required)]
    competency: Option<String>,
}

/// One answer with its highlighted passages.
#[derive(Serialize, ToSchema)]
pub(crate) struct AnswerEvidence {
    answer_id: AnswerId,
    question_id: QuestionId,
    question: String,
    /// For a follow-up, that of the question before it.
    #[schema(required)]
    competency: Option<String>,
    seq: u64,
    text: String,
    signals: BTreeMap<String, SignalEvidence>,
    sentences: Vec<Sentence>,
    conflicts: Vec<Conflict>,
    quotes: Vec<EvidenceQuote>,
}

/// A signal's value and the passages behind it.
#[derive(Serialize, ToSchema)]
pub(crate) struct SignalEvidence {
    #[schema(required)]
    value: Option<Milli>,
    evidence: Vec<Evidence>,
}

/// A passage for the debrief. Offsets count code points.
#[derive(Serialize, ToSchema)]
pub(crate) struct EvidenceQuote {
    text: String,
    from: u32,
    to: u32,
    why: String,
}

/// The kit as it was when the interview was created.
#[derive(Serialize, ToSchema)]
pub(crate) struct InterviewKitResponse {
    #[schema(required)]
    kit: Option<KitDefinition>,
    /// The kit's question id for each question of the interview.
    questions: BTreeMap<QuestionId, String>,
    assigned: Vec<CompetencyAssignment>,
}

/// The competencies that an interviewer rates.
#[derive(Serialize, ToSchema)]
pub(crate) struct CompetencyAssignment {
    person_id: PersonId,
    competencies: Vec<String>,
}

pub(crate) async fn list(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(id): Id<InterviewId>,
) -> Result<Json<EvidenceListResponse>, ApiError> {
    let access = card_access(&app, id, caller.person()?, CardPermission::Read).await?;
    let shared_app = app.clone();
    let read = move |db: &query::Connection| {
        let room = &access.room;
        let answers = query::interviews::interview::answers(db, room.plan.id)?;
        let spoken = !query::hiring::guest_request::no_delivery(db, room.plan.id)?;
        let competencies = competencies_of(room);
        let items = answers
            .iter()
            .map(|answer| view(answer, competencies.get(&answer.question_id), spoken))
            .collect();

        let in_code = query::interviews::pad_authors::answered_questions(db, room)?;
        let coded = room.questions.iter().filter(|question| in_code.contains(&question.id));
        let coded = coded.map(|question| CodedAnswer {
            question_id: question.id,
            question: question.text.clone(),
            competency: competencies.get(&question.id).cloned().flatten(),
        });

        let outline = outline::read(&shared_app, db, room)?;
        let spoken = speech::answers(room, &outline);
        let suggested = speech::suggestions(room, &outline);
        Ok(EvidenceListResponse {
            items,
            spoken,
            suggested,
            coded: coded.collect(),
            pending: outline.pending,
            about: ABOUT,
        })
    };
    Ok(Json(app.replica.read(read).await?))
}

/// What each question assesses. One that is not in the guide follows up the question before it, as
/// the room shows it.
fn competencies_of(room: &Room) -> BTreeMap<QuestionId, Option<String>> {
    let mut questions: Vec<&Question> = room.questions.iter().collect();
    questions.sort_by_key(|question| question.asked_seq.unwrap_or(u64::MAX));

    let mut found = BTreeMap::new();
    let mut topic = None;
    for question in questions {
        let in_guide = room.questions.iter().find(|other| {
            other.text == question.text && query::interviews::room::was_planned(other, &room.plan)
        });
        if question.competency.is_some() {
            topic = question.competency.as_ref();
        } else if let Some(planned) = in_guide {
            topic = planned.competency.as_ref();
        }
        found.insert(question.id, topic.cloned());
    }
    found
}

fn view(
    answer: &StoredAnswer,
    competency: Option<&Option<String>>,
    spoken: bool,
) -> AnswerEvidence {
    let mut view = AnswerEvidence {
        answer_id: answer.id,
        question_id: answer.question_id,
        question: answer.question.clone(),
        competency: competency.cloned().flatten(),
        seq: answer.seq,
        text: answer.text.clone(),
        signals: BTreeMap::new(),
        sentences: Vec::new(),
        conflicts: Vec::new(),
        quotes: Vec::new(),
    };
    if let Some(analysis) = &answer.analysis {
        view.signals = signals(analysis, spoken);
        view.sentences = analysis.sentences.clone();
        view.conflicts = analysis.conflicts.clone();
        let marked = analysis.sentences.iter().filter_map(|item| quote(&answer.text, item));
        let points = analysis.content.iter().flat_map(|content| &content.points);
        let covered = points
            .filter(|point| point.status == PointStatus::Covered)
            .filter_map(|point| Some(passage(&answer.text, (point.from?, point.to?), &point.text)));
        view.quotes = covered.chain(marked).collect();
    }
    view
}

/// Signals with their evidence spans. Improvement hints are for practices only.
fn signals(analysis: &Analysis, spoken: bool) -> BTreeMap<String, SignalEvidence> {
    let shown = analysis.signals.iter().filter(|(name, _)| {
        let delivery = OF_DELIVERY.contains(&name.as_str());
        spoken || !delivery
    });
    let entry = |(name, signal): (&String, &Signal)| {
        (name.clone(), SignalEvidence { value: signal.value, evidence: signal.evidence.clone() })
    };
    shown.map(entry).collect()
}

/// Quotes a STAR action, result or reflection with its label, for use in a debrief.
fn quote(text: &str, sentence: &Sentence) -> Option<EvidenceQuote> {
    let why = match sentence.star {
        StarPart::Action => "what they did",
        StarPart::Result => "what the result was",
        StarPart::Reflection => "what they learned",
        _ => return None,
    };
    Some(passage(text, (sentence.from, sentence.to), why))
}

fn passage(text: &str, (from, to): (u32, u32), why: &str) -> EvidenceQuote {
    let length = to.saturating_sub(from) as usize;
    let words: String = text.chars().skip(from as usize).take(length).collect();
    EvidenceQuote { text: words, from, to, why: why.to_owned() }
}

/// Returns a live interview's kit to its interviewers: questions, follow-ups and rating scales.
pub(crate) async fn kit(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(id): Id<InterviewId>,
) -> Result<Json<InterviewKitResponse>, ApiError> {
    let room = room_for(&app, id, caller.person()?, RoomPermission::SeeKit).await?;
    let read = move |db: &query::Connection| {
        let kit = kit_of(db, &room)?;
        let stored = query::hiring::appointment::of(db, room.plan.id)?;
        let position = match stored.as_ref().and_then(|item| item.appointment.position) {
            Some(id) => query::hiring::position::by_id(db, id)?,
            None => None,
        };
        let asked = kit.iter().flat_map(|kit| &kit.questions);
        let asked: BTreeMap<&str, &str> =
            asked.map(|item| (item.text.as_str(), item.id.as_str())).collect();
        let questions: BTreeMap<QuestionId, String> = room
            .questions
            .iter()
            .filter_map(|item| Some((item.id, (*asked.get(item.text.as_str())?).to_owned())))
            .collect();
        // Every interviewer assesses the round's competencies, or all of them if there is no round.
        let round = stored.as_ref().and_then(|item| item.appointment.round.as_deref());
        let round = position.as_ref().and_then(|item| item.position.round(round?));
        let all = || kit.iter().flat_map(|kit| &kit.competencies).map(|item| item.id.clone());
        let competencies: Vec<String> = match round {
            Some(round) if !round.competencies.is_empty() => round.competencies.clone(),
            _ => all().collect(),
        };
        let assigned = room
            .members
            .iter()
            .filter(|(_, part)| **part == MemberRole::Interviewer)
            .map(|(person, _)| CompetencyAssignment {
                person_id: *person,
                competencies: competencies.clone(),
            })
            .collect();
        let kit = kit.map(|kit| published::complete(db, kit)).transpose()?;
        let kit = kit.as_ref().map(whole);
        Ok(InterviewKitResponse { kit, questions, assigned })
    };
    Ok(Json(app.replica.read(read).await?))
}
