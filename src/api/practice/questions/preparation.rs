//! Today's questions, the days up to the interview, and how far a person's preparation has come.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use axum::Json;
use axum::extract::{Query, State};
use greenroom_domain::id::{InterviewId, JobAdId, QuestionKey};
use greenroom_domain::local_time::TimeOfDay;
use greenroom_domain::practice::questions::JobPlan;
use greenroom_domain::practice::questions::daily_plan::{
    Activity, Candidate, Likelihood, Outcome, Pick, PickReason, Plan,
};
use greenroom_domain::schema_version::STORIES;
use greenroom_domain::time::{Day, Time};
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_insight::coach::practice_plan::{CLOSING, COMMON_KIT};
use greenroom_services::app::SharedApp;
use greenroom_services::question_index::history::AttemptGrade;
use greenroom_services::question_index::library::Entry;
use serde::Serialize;
use utoipa::ToSchema;

use super::likelihood;
use super::open_practices::{self, OpenPractice};
use super::plan_days::{PlanDay, PracticeDays};
use super::round_questions::is_unrepaired;
use super::scope::{Scope, ScopeQuery};
use super::suggestion::suits_everyone;
use super::view::PracticeQuestion;

/// More improvements would be a history, not news.
const IMPROVED_MAX: usize = 5;

/// What to practise today, and what is ready.
#[derive(Serialize, ToSchema)]
pub(crate) struct Preparation {
    /// Today, in your time zone.
    date: Day,
    #[schema(required)]
    job: Option<PreparedJob>,
    /// Newest first.
    jobs: Vec<PreparedJob>,
    /// Three questions, up to six if the interview is near, or those of today's mock interview.
    /// Answering them does not change the choice.
    today: Vec<DailyQuestion>,
    /// The next three that you have not answered today.
    more: Vec<DailyQuestion>,
    /// Further untried questions to answer today, to see all before the interview. They are the
    /// least likely ones, for which no day has room.
    extra_needed: usize,
    /// The job's days: at most 28 before today and 60 after it, and then the eve and the day of the
    /// interview. Without a date, six follow today. Empty without a job, and after its date.
    days: Vec<PlanDay>,
    /// The questions of a mock interview for the job, in the order in which to ask them.
    mock_question_ids: Vec<QuestionKey>,
    /// A mock interview for the job that you began today and have not finished.
    #[schema(required)]
    open_mock_id: Option<InterviewId>,
    /// The coached practices for the job, or for no job, that have questions left. Newest first,
    /// from your latest 20 practices.
    open_practices: Vec<OpenPractice>,
    /// Over the questions that you answered or wrote.
    totals: ReadyCounts,
    /// The five latest questions whose best attempt is better than their first graded one.
    improved: Vec<ImprovedQuestion>,
    improved_count: usize,
}

/// A job, and how many of its questions are ready.
#[derive(Serialize, ToSchema)]
pub(crate) struct PreparedJob {
    id: JobAdId,
    title: String,
    #[schema(required)]
    interview_date: Option<Day>,
    #[schema(required)]
    interview_time: Option<TimeOfDay>,
    /// 0 on the day, and negative after it.
    #[schema(required)]
    days_left: Option<i64>,
    /// Whether its date has passed, or the interview began over two hours ago.
    is_over: bool,
    #[serde(flatten)]
    counts: ReadyCounts,
}

/// Each question counts once, however often it was answered.
#[derive(Default, Serialize, ToSchema)]
pub(crate) struct ReadyCounts {
    questions: usize,
    tried: usize,
    ready: usize,
}

/// A question for today.
#[derive(Serialize, ToSchema)]
pub(crate) struct DailyQuestion {
    #[serde(flatten)]
    question: PracticeQuestion,
    reason: PickReason,
    step: DailyStep,
    /// Whether you answered it today, or told its story.
    done: bool,
}

/// What to do for a question.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum DailyStep {
    /// Build a story for it, and then tell that.
    Build,
    /// Tell its story.
    Tell,
    /// Answer it. It needs no story, or is ready without one.
    Answer,
}

/// A question's first graded attempt and its best one.
#[derive(Serialize, ToSchema)]
pub(crate) struct ImprovedQuestion {
    id: QuestionKey,
    text: String,
    at: Time,
    from: AttemptGrade,
    to: AttemptGrade,
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    caller: Caller,
    Query(asked): Query<ScopeQuery>,
) -> Result<Json<Preparation>, ApiError> {
    let person = caller.person()?;
    let scope = Scope::of(&app, person, asked).await?;
    let mut pool = likelihood::order(&scope);
    let job = scope.job.as_ref().filter(|job| !pool.is_empty() && !job.rounds.has_ended());
    if job.is_none() {
        pool = without_job(&scope).into_iter().map(|it| (it, Likelihood::Possible)).collect();
    }

    let candidates: Vec<_> = pool.iter().map(|one| candidate(one, &scope)).collect();
    let days_left = job.and_then(|job| scope.days_left(job));
    let mut plan = Plan::of(&candidates, scope.midnight, days_left);

    let as_asked = likelihood::as_asked(&scope);
    let turn = |&(n, _): &Pick| as_asked.iter().position(|id| *id == pool[n].0.id);
    plan.mock.sort_by_key(turn);
    if plan.today.activity == Activity::Mock {
        plan.today.picks.sort_by_key(turn);
    }

    let has_stories = app.has_schema(STORIES).await?;
    let daily = |&(n, reason): &Pick| DailyQuestion {
        question: PracticeQuestion::of(pool[n].0, &scope),
        reason,
        step: if has_stories { step(pool[n].0, &scope) } else { DailyStep::Answer },
        done: candidates[n].today.is_some(),
    };
    let today: Vec<_> = plan.today.picks.iter().map(daily).collect();
    let (days, open_mock_id) = match job {
        Some(job) => {
            let record = PracticeDays::read(&app, &scope, job).await?;
            (record.with_plan(&plan, today.iter().all(|one| one.done)), record.open_mock())
        }
        None => (Vec::new(), None),
    };
    let mock = plan.mock.iter().filter(|_| job.is_some());

    let entries = &scope.library.entries;
    let (improved, improved_count) = improved(entries);
    Ok(Json(Preparation {
        date: scope.today,
        job: scope.job.as_ref().map(|job| prepared(&scope, job)),
        jobs: scope.library.jobs.iter().map(|job| prepared(&scope, job)).collect(),
        today,
        more: plan.more.iter().map(daily).collect(),
        extra_needed: plan.left_out,
        days,
        mock_question_ids: mock.map(|(n, _)| pool[*n].0.id).collect(),
        open_mock_id,
        open_practices: open_practices::read(&app, person.id, &scope).await?,
        totals: count(
            &scope,
            None,
            entries.iter().filter(|entry| entry.is_tried() || entry.is_own),
        ),
        improved,
        improved_count,
    }))
}

/// What the person answered or wrote before today, then their roles' and the common questions in
/// turn.
fn without_job(scope: &Scope) -> Vec<&Entry> {
    let is_earlier = |at: Time| at < scope.midnight;
    let (mut pool, others): (Vec<&Entry>, Vec<&Entry>) =
        scope.library.entries.iter().partition(|entry| {
            let saved_at = entry.saved.as_ref().map(|saved| saved.row.created_at);
            entry.attempts().first().is_some_and(|first| is_earlier(first.at))
                || entry.is_own
                    && saved_at.into_iter().chain(entry.summary.typed_at).any(is_earlier)
        });
    let kits = pool.iter().filter_map(|entry| entry.kits.first());
    let roles: BTreeSet<&str> = kits.map(|kit| kit.kit_id.as_str()).collect();
    let (mut common, mut of_roles) = (Vec::new(), Vec::new());
    for entry in others {
        match entry.kits.first().filter(|kit| suits_everyone(&kit.question)) {
            Some(kit) if kit.kit_id == COMMON_KIT => common.push(entry),
            Some(kit) if roles.contains(kit.kit_id.as_str()) => of_roles.push(entry),
            _ => {}
        }
    }
    for n in 0..common.len().max(of_roles.len()) {
        pool.extend(of_roles.get(n).into_iter().chain(common.get(n)).copied());
    }
    pool
}

fn candidate<'a>(&(entry, likelihood): &(&'a Entry, Likelihood), scope: &Scope) -> Candidate<'a> {
    let job = scope.job.as_ref().map(|job| job.id);
    let story = scope.library.story_to_tell(entry, job).map(|story| story.id);

    let last_before = |time| {
        let answered = entry.history.as_ref().and_then(|history| history.last_before(time));
        let Some(story) = story else { return answered };

        // Another answer, as in a mock interview, is work on the question but no telling.
        let told = scope.library.tellings.last_before(story, time);
        let at = told.map(|(at, _)| at).max(answered.map(|(at, _)| at))?;
        Some((at, told.map_or(Outcome::Learning, |(_, outcome)| outcome)))
    };
    let mut last = last_before(scope.midnight);
    if is_unrepaired(scope, entry.id, last.map(|(at, _)| at)) {
        last = Some((scope.midnight, Outcome::WentBadly));
    }

    Candidate {
        likelihood,
        kit: entry.needed_kit(),
        story,
        last,
        today: last_before(Time(i64::MAX)).filter(|(at, _)| *at >= scope.midnight),
    }
}

fn step(entry: &Entry, scope: &Scope) -> DailyStep {
    let story = scope.library.story_for(entry, scope.job.as_ref().map(|job| job.id));
    let has_other_answer =
        entry.kits.first().is_some_and(|kit| kit.needs_no_story() || kit.question.id == CLOSING);

    if story.is_some_and(|story| !story.facts.is_empty()) {
        DailyStep::Tell
    } else if has_other_answer || entry.has_ready_attempt() {
        DailyStep::Answer
    } else {
        DailyStep::Build
    }
}

fn improved(entries: &[Entry]) -> (Vec<ImprovedQuestion>, usize) {
    // A telling counts the facts of its story, which cannot be compared with key points.
    let answered = entries.iter().filter(|it| it.attempts().iter().all(|one| one.told.is_none()));
    let all = answered.filter_map(|it| Some((it, it.summary.improved_from?, it.summary.best?)));
    let mut all: Vec<_> = all.collect();
    all.sort_by_key(|(_, (_, at), _)| Reverse(*at));
    let latest = all.iter().take(IMPROVED_MAX).map(|&(entry, (from, at), to)| ImprovedQuestion {
        id: entry.id,
        text: entry.wording.text.clone(),
        at,
        from,
        to,
    });
    (latest.collect(), all.len())
}

fn prepared(scope: &Scope, job: &JobPlan) -> PreparedJob {
    PreparedJob {
        id: job.id,
        title: job.title.clone(),
        interview_date: job.date,
        interview_time: job.time,
        days_left: scope.days_left(job),
        is_over: scope.is_over(job),
        counts: count(scope, Some(job.id), scope.library.listed(job).into_iter()),
    }
}

fn count<'a>(
    scope: &Scope,
    job: Option<JobAdId>,
    entries: impl Iterator<Item = &'a Entry>,
) -> ReadyCounts {
    let is_told = |entry: &Entry| {
        let story = scope.library.story_to_tell(entry, job);
        story.is_some_and(|story| scope.library.recall(story.id).last_told_at.is_some())
    };
    entries.fold(ReadyCounts::default(), |sum, entry| ReadyCounts {
        questions: sum.questions + 1,
        tried: sum.tried + usize::from(entry.is_tried() || is_told(entry)),
        ready: sum.ready + usize::from(scope.library.is_ready(entry, job)),
    })
}
