//! The questions that suit a job, and the list that it starts with.
//!
//! **Invariant:** no question here has words of the CV, because a stored list outlasts the CV.

use greenroom_domain::id::{JobAdId, PersonId};
use greenroom_domain::interviews::kit::KitQuestion;
use greenroom_domain::practice::career::Career;
use greenroom_domain::practice::job_ad::{JobAd, JobQuestion, Reason};
use greenroom_domain::practice::questions::ListedQuestion;
use greenroom_formats::kits::for_practice;
use greenroom_insight::StopSignal;
use greenroom_insight::coach::job_questions::{Ranked, Sources, rank};
use greenroom_insight::coach::nearest_kit::{Job, NO_ROLE};
use greenroom_insight::coach::practice_plan::{CLOSING, COMMON_KIT};
use greenroom_services::app::SharedApp;
use greenroom_services::question_index::wording::key_of;
use greenroom_store::{Fault, query};

/// Three a day cover them in five days.
const QUESTIONS: usize = 14;

/// The common questions that nearly every interview has.
const COMMON: [&str; 5] = ["about-you", "why-this-job", "strengths", "weakness", "why-hire-you"];

/// The common questions that complete a short list. None is close to one of those above.
const FILLERS: [&str; 2] = ["greatest-achievement", "handle-criticism"];

/// Questions on the lines of the ad. One on the CV and the role's fill the rest.
const ON_AD_MAX: usize = 6;

/// Those among them that are not the role's own, if a role is near.
const BESIDE_ROLE_MAX: usize = 3;

/// Common questions that assume a past job or a gap. A person can still choose them.
const NOT_FOR_EVERYONE: [&str; 4] = ["cv-gap", "why-leaving", "liked-least", "leadership-style"];

/// What suits a job.
#[derive(Default)]
pub(super) struct Suggested {
    /// The list that it starts with, and then the spare questions.
    pub(super) questions: Vec<ListedQuestion>,
    /// The line of the CV that the question on a result was chosen for.
    pub(super) cv_quote: Option<String>,
    /// The id of the role's kit.
    pub(super) role: String,
    /// Whether the job title chose the role.
    pub(super) is_by_title: bool,
}

impl Suggested {
    /// The list that a job starts with.
    pub(super) fn list(&self) -> &[ListedQuestion] {
        &self.questions[..self.questions.len().min(QUESTIONS)]
    }
}

pub(super) fn suits_everyone(question: &KitQuestion) -> bool {
    !NOT_FOR_EVERYONE.contains(&question.id.as_str())
}

pub(super) async fn for_job(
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
    let read = move |db: &query::Connection| {
        let cv = query::accounts::person::context(db, person)?.unwrap_or_default().cv_text;
        Ok((
            query::practice::job_ad::find(db, person, job)?,
            cv,
            query::accounts::person::career(db, person)?,
        ))
    };
    let work = move |(ad, cv, career): (Option<JobAd>, String, Option<Career>),
                     stop: &StopSignal| {
        let Some(ad) = ad else { return Suggested::default() };
        let sources = Sources {
            ad: &ad.text,
            cv: &cv,
            career: career.as_ref(),
            asked_before: &[],
            kits: for_practice(),
            bank: &shared.bank,
        };
        let job = Job { title: &ad.title, role: role.as_deref(), needs: &[] };
        mix(rank(&shared.engine.until(stop), &sources, job), role.is_none())
    };
    app.analyst.desk.compute_from(Some(person), read, work).await
}

/// Takes a common question, one on the ad and one of the role in turn.
fn mix(Ranked { role, on_ad, on_cv, .. }: Ranked, is_by_title: bool) -> Suggested {
    let listed = |one: &KitQuestion| ListedQuestion { id: key_of(&one.text), for_ad: None };
    let made =
        |one: JobQuestion| ListedQuestion { id: key_of(&one.question.text), for_ad: Some(one) };
    let common = for_practice().iter().filter(|kit| kit.id == COMMON_KIT);
    let common = common.flat_map(|kit| &kit.questions);
    let mut likely = common.clone().filter(|one| COMMON.contains(&one.id.as_str())).map(listed);

    let mut of_role: Vec<_> = role.iter().flat_map(|kit| &kit.questions).collect();
    let role = role.as_ref().map_or(NO_ROLE, |kit| kit.id.as_str()).to_owned();
    let mut first_on_ad = on_ad.clone();
    let mut beside_role = 0;
    first_on_ad.retain(|one| {
        let is_own = role == NO_ROLE || of_role.iter().any(|it| it.text == one.question.text);
        beside_role += usize::from(!is_own);
        is_own || beside_role <= BESIDE_ROLE_MAX
    });
    first_on_ad.truncate(ON_AD_MAX);
    of_role.retain(|one| first_on_ad.iter().all(|it| it.question.text != one.text));

    // The other questions on the CV name a post or a skill.
    let mut result = on_cv.into_iter().find(|one| one.reason == Reason::CvAchievement);
    let cv_quote = result.as_mut().map(|one| std::mem::take(&mut one.quote));
    let room = QUESTIONS - 1 - COMMON.len() - first_on_ad.len();
    let of_role = result.map(made).into_iter().chain(of_role.into_iter().map(listed));
    let mut first_on_ad = first_on_ad.into_iter().map(made);
    let mut first_of_role = of_role.clone().take(room);
    let turns =
        (0..QUESTIONS).flat_map(|_| [likely.next(), first_on_ad.next(), first_of_role.next()]);
    let mut questions: Vec<ListedQuestion> = turns.flatten().collect();

    let fillers = common.clone().filter(|one| FILLERS.contains(&one.id.as_str()));
    let spare = common.clone().filter(|one| suits_everyone(one) && one.id != CLOSING);
    let spare = fillers.chain(spare).map(listed);
    let spare = on_ad.into_iter().map(made).chain(of_role).chain(spare);
    for question in spare {
        if questions.iter().all(|other| other.id != question.id) {
            questions.push(question);
        }
    }

    // If the role has too few questions, the first spare ones come before the closing.
    let last = questions.len().min(QUESTIONS - 1);
    questions.splice(last..last, common.filter(|one| one.id == CLOSING).map(listed));
    Suggested { questions, cv_quote, role, is_by_title }
}
