//! Shows who has done an assignment, by name. It has no grade, and nothing from a private practice.

use axum::Json;
use axum::extract::{Query, State};
use axum::http::Extensions;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::groups::assignment::AssignmentState;
use greenroom_domain::groups::hand_in::Round;
use greenroom_domain::groups::progress::WorkStatus;
use greenroom_domain::id::{AnswerId, AssignmentId, InterviewId, PersonId};
use greenroom_domain::permission::GroupPermission;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::text_validation::Email;
use greenroom_domain::time::Time;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::extract::pagination::Paging;
use greenroom_services::app::SharedApp;
use greenroom_store::Fault;
use greenroom_store::query::groups::roster::{self, Place, RosterView, Submissions};
use greenroom_store::query::{self, Connection, groups};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{assignment_for, hand_ins};

#[derive(Deserialize)]
pub(crate) struct RosterQuery {
    #[serde(default)]
    view: RosterView,
    question: Option<usize>,
    limit: Option<usize>,
    cursor: Option<String>,
}

/// A page of a roster.
#[derive(Serialize, ToSchema)]
pub(crate) struct Roster {
    items: Vec<RosterRow>,
    /// The cursor of the next page.
    #[schema(required)]
    next: Option<String>,
    counts: RosterCounts,
    /// Your unsent comments in the whole assignment.
    drafts: u32,
}

/// The members of the whole group, by how far they are.
#[derive(Serialize, ToSchema)]
pub(crate) struct RosterCounts {
    members: u32,
    /// Reviewed or not, and also in part.
    handed_in: u32,
    /// Those who still owe answers, even if they have handed in some. A reminder goes to them.
    not_handed_in: u32,
    /// Those who have not handed in, and need not. Absent if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    excused: Option<u32>,
    to_review: u32,
}

/// One member.
#[derive(Serialize, ToSchema)]
pub(crate) struct RosterRow {
    person_id: PersonId,
    /// The class list's name, or else their own.
    display_name: String,
    /// Absent if they have none.
    #[serde(skip_serializing_if = "Option::is_none")]
    student_number: Option<String>,
    /// Tells namesakes apart.
    email: Email,
    /// True if the address was only typed, and may be another person's. Else absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    email_unconfirmed: bool,
    state: AssignmentState,
    status: WorkStatus,
    /// Their latest round that waits, or else their latest. Null if all were deleted.
    #[schema(required)]
    interview_id: Option<InterviewId>,
    #[schema(required)]
    handed_in_at: Option<Time>,
    /// Whether their first hand-in came after the due date.
    late: bool,
    /// The number of their hand-ins.
    rounds: usize,
    /// Your unsent comments on them.
    drafts: u32,
    /// With `question`: their answer in the latest hand-in that has one.
    #[schema(required)]
    answer: Option<RosterAnswer>,
}

/// An answer that was handed in.
#[derive(Serialize, ToSchema)]
pub(crate) struct RosterAnswer {
    interview_id: InterviewId,
    answer_id: AnswerId,
    text: String,
}

impl RosterCounts {
    pub(super) fn of(
        db: &Connection,
        assignment: AssignmentId,
        submissions: &Submissions,
    ) -> Result<RosterCounts, Fault> {
        Ok(RosterCounts {
            members: submissions.count(RosterView::All),
            handed_in: submissions.count(RosterView::HandedIn),
            not_handed_in: submissions.count(RosterView::NotHandedIn),
            excused: Some(submissions.excused()).filter(|count| *count > 0),
            to_review: roster::to_review(db, assignment)?,
        })
    }
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(id): Id<AssignmentId>,
    extensions: Extensions,
    Query(asked): Query<RosterQuery>,
) -> Result<Json<Roster>, ApiError> {
    let coach = caller.person()?;
    let assignment = assignment_for(&app, coach, id, GroupPermission::Coach).await?;
    let (coach, paging) = (coach.id, Paging::of(asked.limit, asked.cursor));
    let (after, limit) = (paging.cursor::<Cursor>()?.map(|it| it.0), paging.limit()?);
    if asked.question.is_some_and(|position| position >= assignment.questions.len()) {
        let detail = "no such question; they are counted from 0";
        return Err(Refusal::field("question", detail).with_key(ErrorKey::Stale).into());
    }

    let is_open = assignment.is_open(app.replica.now());
    let read = move |db: &Connection| {
        let submissions = Submissions::of(db, &assignment)?;
        let mut places = match asked.view {
            RosterView::NotHandedIn if !is_open => Vec::new(),
            view => submissions.page(db, view, after, limit + 1)?,
        };
        let next = (places.len() > limit).then(|| Cursor::after(&places[limit - 1]));
        places.truncate(limit);
        let drafts = groups::comment::draft_counts(db, coach, id)?;
        let mut items = Vec::new();
        for (_, member) in places {
            let Some(member) = query::accounts::person::by_id(db, member)? else { continue };
            let progress = groups::hand_in::progress(db, id, member.id)?;
            let rounds = groups::hand_in::rounds(db, id, member.id)?;
            let listed = groups::class_list::row_for(db, assignment.group_id, &member)?.details;
            items.push(RosterRow {
                person_id: member.id,
                email: member.shown_email().clone(),
                email_unconfirmed: member.is_unconfirmed(),
                display_name: listed.name.full,
                student_number: listed.student_number,
                state: progress.state(),
                status: progress.status(&assignment),
                interview_id: progress.receipt.and_then(|it| it.practice),
                handed_in_at: rounds.last().map(|it| it.hand_in.handed_in_at),
                late: progress.is_late(&assignment),
                rounds: rounds.len(),
                drafts: rounds.iter().filter_map(|it| drafts.get(&it.hand_in.interview)).sum(),
                answer: asked.question.map_or(Ok(None), |it| answer(db, &rounds, it))?,
            });
        }
        let counts = RosterCounts::of(db, id, &submissions)?;
        Ok(Roster { items, next, counts, drafts: drafts.values().sum() })
    };
    let roster = app.replica.read(read).await?;

    let answers = roster.items.iter().filter_map(|row| row.answer.as_ref());
    let shown = answers.map(|answer| answer.interview_id).collect();
    hand_ins::record_opening(&app, &caller, (&extensions).into(), id, shown).await?;
    Ok(Json(roster))
}

fn answer(
    db: &Connection,
    rounds: &[Round],
    position: usize,
) -> Result<Option<RosterAnswer>, Fault> {
    for round in rounds.iter().rev() {
        if let Some(&answer_id) = round.answers.get(&position) {
            let (text, _) = groups::hand_in::answer(db, answer_id)?;
            return Ok(Some(RosterAnswer {
                interview_id: round.hand_in.interview,
                answer_id,
                text,
            }));
        }
    }
    Ok(None)
}

struct Cursor(Place);

impl Cursor {
    fn after((name, person): &Place) -> String {
        format!("{person}.{}", URL_SAFE_NO_PAD.encode(name))
    }
}

impl std::str::FromStr for Cursor {
    type Err = ();

    fn from_str(text: &str) -> Result<Cursor, ()> {
        let (person, name) = text.split_once('.').ok_or(())?;
        let name = URL_SAFE_NO_PAD.decode(name).ok().and_then(|it| String::from_utf8(it).ok());
        name.zip(person.parse().ok()).map(Cursor).ok_or(())
    }
}
