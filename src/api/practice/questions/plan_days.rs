//! A job's days: what was done on each earlier one, and what is planned from today.

use std::collections::{BTreeMap, BTreeSet};

use greenroom_domain::id::{InterviewId, QuestionKey};
use greenroom_domain::practice::questions::JobPlan;
use greenroom_domain::practice::questions::daily_plan::{Activity, DAILY_QUESTIONS, Plan};
use greenroom_domain::time::{Day, Time};
use greenroom_services::app::SharedApp;
use greenroom_store::{Fault, query};
use serde::Serialize;
use utoipa::ToSchema;
use uuid::Uuid;

use super::scope::Scope;

/// Days before today that are listed: four weeks.
const PAST_DAYS_MAX: i64 = 28;

/// The latest mock interviews that are looked at. Answers in older ones count as coached.
const MOCKS_MAX: u32 = 200;

/// One day of the preparation for a job.
#[derive(Serialize, ToSchema)]
pub(crate) struct PlanDay {
    /// In your time zone.
    date: Day,
    activity: Activity,
    /// Before today, those that you answered. From today, those that are planned.
    questions: usize,
    /// An estimate for that many questions.
    minutes: usize,
    /// An earlier day is done if you answered a usual day's three questions, or all of a shorter
    /// list. Today is done once you have answered all of its questions, or finished its mock
    /// interview.
    done: bool,
}

/// What a person did for a job, day by day.
pub(super) struct PracticeDays {
    today: Day,
    /// Whether the interview is over.
    is_past: bool,
    first: Day,
    /// The questions that make an earlier day done. What was planned for it is not stored.
    enough: usize,
    /// The questions that were answered.
    answered: BTreeMap<Day, BTreeSet<QuestionKey>>,
    /// The days with a finished mock interview that was not cut short.
    with_mock: BTreeSet<Day>,
    open_mock: Option<InterviewId>,
}

impl PracticeDays {
    pub(super) async fn read(
        app: &SharedApp,
        scope: &Scope,
        job: &JobPlan,
    ) -> Result<PracticeDays, Fault> {
        let (id, today) = (job.id, scope.today);
        let read = move |db: &query::Connection| {
            query::practice::job_ad::mock_interviews(db, id, MOCKS_MAX)
        };
        let mocks = app.replica.read(read).await?;
        let day_of = |id: Uuid| created_at(id).map(|at| scope.zone.date_of(at));

        // The day on which the job was saved cannot be missed: it may have been late.
        let mut first = day_of(id.0).map_or(today, |saved| Day(saved.0 + 1).min(today));
        let earliest = Day(today.0 - PAST_DAYS_MAX);
        let from = scope.zone.days(earliest, today).from;
        let mut answered: BTreeMap<Day, BTreeSet<QuestionKey>> = BTreeMap::new();
        let mut answers: BTreeMap<(InterviewId, Day), usize> = BTreeMap::new();
        for entry in scope.library.entries.iter().map(|entry| scope.view(entry)) {
            let is_listed = scope.is_in_job(entry);
            for attempt in entry.attempts().iter().filter(|it| is_listed || it.job == Some(id)) {
                let day =
                    if attempt.at < from { None } else { Some(scope.zone.date_of(attempt.at)) };
                if attempt.job == Some(id) {
                    first = first.min(day.unwrap_or(earliest));
                }
                if let Some(day) = day {
                    answered.entry(day).or_default().insert(entry.id);
                    *answers.entry((attempt.interview, day)).or_default() += 1;
                }
            }
        }

        let held = answers.iter().filter(|((practice, _), count)| {
            **count >= DAILY_QUESTIONS && mocks.contains(&(*practice, true))
        });
        let open =
            mocks.first().filter(|(mock, is_over)| !is_over && day_of(mock.0) == Some(today));
        Ok(PracticeDays {
            today,
            is_past: job.date.is_some_and(|date| date < today),
            first: first.max(earliest),
            enough: scope.listed().len().clamp(1, DAILY_QUESTIONS),
            answered,
            with_mock: held.map(|((_, day), _)| *day).collect(),
            open_mock: open.map(|(mock, _)| *mock),
        })
    }

    pub(super) fn open_mock(&self) -> Option<InterviewId> {
        self.open_mock
    }

    /// The earlier days, today, and the planned ones.
    pub(super) fn with_plan(&self, plan: &Plan, is_all_answered: bool) -> Vec<PlanDay> {
        if self.is_past {
            return Vec::new();
        }

        let earlier = (self.first.0..self.today.0).map(Day).map(|date| {
            let questions = self.answered.get(&date).map_or(0, BTreeSet::len);
            let has_mock = self.with_mock.contains(&date);
            let activity = if has_mock { Activity::Mock } else { Activity::Questions };
            PlanDay::of(date, activity, questions, has_mock || questions >= self.enough)
        });

        let is_done = match plan.today.activity {
            Activity::Mock => self.with_mock.contains(&self.today),
            Activity::Questions | Activity::Interview => is_all_answered,
        };
        let today = PlanDay::of(self.today, plan.today.activity, plan.today.picks.len(), is_done);
        let later = plan.later.iter().map(|(ahead, session)| {
            PlanDay::of(Day(self.today.0 + ahead), session.activity, session.picks.len(), false)
        });
        earlier.chain([today]).chain(later).collect()
    }
}

impl PlanDay {
    fn of(date: Day, activity: Activity, questions: usize, done: bool) -> PlanDay {
        PlanDay { date, activity, questions, minutes: activity.minutes(questions), done }
    }
}

/// The time in an id, to the second.
fn created_at(id: Uuid) -> Option<Time> {
    let (seconds, _) = id.get_timestamp()?.to_unix();
    Some(Time(i64::try_from(seconds).ok()?.checked_mul(1_000)?))
}
