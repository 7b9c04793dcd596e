//! The questions that suit a job, and the list that it starts with.
//!
//! **Invariant:** no question here has words of the CV, because a stored list outlasts the CV.

use std::sync::Arc;

use greenroom_domain::id::{JobAdId, PersonId, QuestionKey};
use greenroom_domain::interviews::kit::KitQuestion;
use greenroom_domain::practice::career::Career;
use greenroom_domain::practice::job_ad::{JobAd, JobQuestion, Reason};
use greenroom_domain::practice::questions::{JobPlan, ListedQuestion};
use greenroom_formats::kits::for_practice;
use greenroom_insight::StopSignal;
use greenroom_insight::coach::job_questions::{ANY_RESULT, Ranked, Sources, rank};
use greenroom_insight::coach::nearest_kit::{Job, NO_ROLE};
use greenroom_insight::coach::needs::Need;
use greenroom_insight::coach::practice_plan::{CLOSING, COMMON_KIT, FIRST_JOB_KIT};
use greenroom_insight::coach::work_history::WorkHistory;
use greenroom_services::app::SharedApp;
use greenroom_services::job_needs;
use greenroom_services::question_index::wording::key_of;
use greenroom_store::{Fault, query};

/// Questions of the job's trade. With the others, the daily plan covers them in about a week.
const OF_TRADE_MAX: usize = 8;

/// Questions for any job, which stand in if the trade has no kit.
const GENERAL_MAX: usize = 4;

/// The common questions that nearly every interview has, the likeliest first.
const COMMON: [&str; 5] = ["about-you", "why-hire-you", "why-this-job", "strengths", "weakness"];

const LEAVING: &str = "why-leaving";
const GAP: &str = "cv-gap";

/// The common questions on a person's circumstances, which are hard to answer unprepared.
const CIRCUMSTANCES: [&str; 3] = [LEAVING, GAP, "salary"];

/// Common questions that assume a past job or a gap. They are not offered as spares.
const NOT_FOR_EVERYONE: [&str; 4] = [GAP, LEAVING, "liked-least", "leadership-style"];

/// The ad, the CV, its corrections, and the job's needs.
type Stored = (Option<JobAd>, String, Option<Career>, Option<Vec<Need>>);

/// What suits a job.
#[derive(Clone, Default)]
pub(super) struct Suggested {
    /// The list that it starts with, and then the spare questions.
    pub(super) questions: Vec<ListedQuestion>,
    /// How many it starts with.
    length: usize,
    /// A line of the CV that answers the question on a result.
    pub(super) cv_quote: Option<String>,
    /// The id of the role's kit.
    pub(super) role: String,
    /// Whether the job title chose the role.
    pub(super) is_by_title: bool,
}

impl Suggested {
    /// The list that a job starts with.
    pub(super) fn list(&self) -> &[ListedQuestion] {
        &self.questions[..self.length]
    }
}

pub(super) fn suits_everyone(question: &KitQuestion) -> bool {
    !NOT_FOR_EVERYONE.contains(&question.id.as_str())
}

/// The question that ends a list.
pub(super) fn closing() -> Option<QuestionKey> {
    common().find(|one| one.id == CLOSING).map(|one| key_of(&one.text))
}

/// The questions that nearly every interview has, the likeliest first.
pub(super) fn usual() -> Vec<QuestionKey> {
    named(&COMMON).map(|one| key_of(&one.text)).collect()
}

/// The questions on the last job, a gap and pay.
pub(super) fn on_circumstances() -> Vec<QuestionKey> {
    named(&CIRCUMSTANCES).map(|one| key_of(&one.text)).collect()
}

/// A question that was made for a job, as a list stores it.
pub(super) fn made(one: JobQuestion) -> ListedQuestion {
    ListedQuestion { id: key_of(&one.question.text), for_ad: Some(one) }
}

/// The question for each of a job's needs.
pub(super) async fn on_needs(
    app: &SharedApp,
    person: PersonId,
    job: &JobPlan,
) -> Result<Vec<ListedQuestion>, Fault> {
    let (engine, id, stored) = (app.engine.clone(), job.id, job.needs.clone());
    let read = move |db: &query::Connection| query::practice::job_ad::find(db, person, id);
    let work = move |ad: Option<JobAd>, stop: &StopSignal| {
        let (engine, ad) = (engine.until(stop), ad.map(|ad| ad.text).unwrap_or_default());
        let needs = job_needs::or_in_ad(&engine, stored, &ad);
        needs.iter().map(|need| made(job_needs::question(&engine, need))).collect()
    };
    app.analyser.pool.compute_from(Some(person), read, work).await
}

pub(crate) async fn for_job(
    app: &SharedApp,
    person: PersonId,
    job: JobAdId,
) -> Result<Vec<ListedQuestion>, Fault> {
    Ok(all(app, person, job).await?.list().to_vec())
}

pub(super) async fn all(
    app: &SharedApp,
    person: PersonId,
    job: JobAdId,
) -> Result<Suggested, Fault> {
    let chosen = app.replica.read(move |db| query::practice::job_ad::role(db, job)).await?;
    for_role(app, person, job, chosen).await
}

/// Without a role, the job title chooses one.
pub(super) async fn for_role(
    app: &SharedApp,
    person: PersonId,
    job: JobAdId,
    role: Option<String>,
) -> Result<Suggested, Fault> {
    let shared = app.clone();
    let mut month = app.replica.now().to_string();
    month.truncate("2027-01".len());

    let read = move |db: &query::Connection| {
        let cv = query::accounts::person::context(db, person)?.unwrap_or_default().cv_text;
        Ok((
            query::practice::job_ad::find(db, person, job)?,
            cv,
            query::accounts::person::career(db, person)?,
            job_needs::for_questions(db, job)?,
        ))
    };
    let work = move |(ad, cv, career, needs): Stored, stop: &StopSignal| {
        let Some(ad) = ad else { return Suggested::default() };
        let sources = Sources {
            ad: &ad.text,
            cv: &cv,
            career: career.as_ref(),
            asked_before: &[],
            kits: for_practice(),
            bank: &shared.bank,
        };
        let engine = shared.engine.until(stop);
        let ticked = needs.as_deref().unwrap_or_default();
        let job = Job { title: &ad.title, role: role.as_deref(), needs: ticked };

        let suggest = || {
            let mut ranked = rank(&engine, &sources, job);
            if needs.as_ref().is_some_and(Vec::is_empty) {
                ranked.on_ad.clear();
            }
            let history = WorkHistory::read(&engine, &cv, career.as_ref(), &month);
            arrange(ranked, history, role.is_none())
        };

        // Three requests of the job's page need the same result.
        let choices = format!("{:?}", (&ad.title, &role, &needs, &career, &month));
        let texts = [ad.text.as_str(), cv.as_str(), choices.as_str()];
        Arc::unwrap_or_clone(engine.cached(&texts, suggest))
    };
    app.analyser.pool.compute_from(Some(person), read, work).await
}

fn common() -> impl Iterator<Item = &'static KitQuestion> {
    for_practice().iter().filter(|kit| kit.id == COMMON_KIT).flat_map(|kit| &kit.questions)
}

/// The common questions with these ids, in their order.
fn named(ids: &[&str]) -> impl Iterator<Item = &'static KitQuestion> {
    ids.iter().filter_map(|id| common().find(|one| one.id == *id))
}

/// The role's questions come first, then those on the ad and the CV, and then the common ones.
fn arrange(ranked: Ranked, history: WorkHistory, is_by_title: bool) -> Suggested {
    let listed = |one: &KitQuestion| ListedQuestion { id: key_of(&one.text), for_ad: None };
    let role = ranked.role.as_ref().map_or(NO_ROLE, |kit| kit.id.as_str()).to_owned();
    let of_role: Vec<_> = ranked.role.iter().flat_map(|kit| &kit.questions).map(listed).collect();
    let room = if role == NO_ROLE { GENERAL_MAX } else { OF_TRADE_MAX };

    // The other questions on the CV name a post or a skill.
    let mut result = ranked.on_cv.into_iter().find(|one| one.reason == Reason::CvAchievement);
    let cv_quote = result.as_mut().map(|one| {
        ANY_RESULT.clone_into(&mut one.question.text);
        std::mem::take(&mut one.quote)
    });

    let applies = |one: &&KitQuestion| match one.id.as_str() {
        GAP => history.has_gap,
        LEAVING => role != FIRST_JOB_KIT || !history.has_no_job,
        _ => true,
    };
    let usual = named(&COMMON).chain(named(&CIRCUMSTANCES)).chain(named(&[CLOSING]));

    let mut questions: Vec<ListedQuestion> = of_role.iter().take(room).cloned().collect();
    questions.extend(ranked.on_ad.into_iter().chain(result).map(made));
    questions.extend(usual.filter(applies).map(listed));
    let length = questions.len();

    let other_common = common().filter(|one| suits_everyone(one)).map(listed);
    let spare = ranked.stand_ins.iter().map(listed).chain(other_common);
    for question in of_role.into_iter().chain(spare) {
        if questions.iter().all(|other| other.id != question.id) {
            questions.push(question);
        }
    }
    Suggested { questions, length, cv_quote, role, is_by_title }
}
