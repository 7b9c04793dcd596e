//! Plans a practice in which the person tells stories of their choice.

use greenroom_domain::id::JobAdId;
use greenroom_domain::interviews::interview::{InterviewPlan, Question};
use greenroom_domain::interviews::kit::KitQuestion;
use greenroom_domain::practice::PracticeStyle;
use greenroom_domain::practice::story::Story;
use greenroom_domain::refusal::Refusal;
use greenroom_http::error::ApiError;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::SharedApp;
use greenroom_services::question_index::library::Library;

use super::{NewPractice, chosen, plan, question, title_of};
use crate::practice::questions::scope::job_in;
use crate::practice::questions::{refresh, saved};
use crate::practice::tellings;

/// No word of a story is in the practice's title or questions, which a share link shows.
pub(super) async fn planned(
    app: &SharedApp,
    write: &WriteRequest<NewPractice>,
    ids: &[String],
) -> Result<(InterviewPlan, Vec<Question>), ApiError> {
    saved::check_count("story_ids", ids)?;
    if write.body.style != Some(PracticeStyle::Coached) {
        return Err(Refusal::field("style", "stories are told in a coached practice").into());
    }

    let person = write.caller.person()?;
    let library = refresh::library(app, person).await?;
    let stories = ids.iter().map(|id| tellings::story_in(&library, id));
    let stories = stories.collect::<Result<Vec<_>, _>>()?;
    let job = write.body.job_id.as_deref().map(|id| job_in(&library, id)).transpose()?;
    let job_id = job.map(|job| job.id);

    let texts: Vec<String> = stories.iter().map(|it| question_for(&library, it, job_id)).collect();
    let title = match &texts[..] {
        [only] => title_of(only),
        _ => format!("{} stories", stories.len()),
    };
    let plan = plan(app, person.id, title, job.map(|job| job.title.clone()));
    write.staged.after(chosen::attach_job(&plan, job_id, Vec::new()));

    let mut questions = Vec::new();
    for (story, text) in stories.into_iter().zip(texts) {
        let asked = question(&KitQuestion { text, ..KitQuestion::default() });
        let telling = tellings::for_story(app, person, (plan.id, asked.id), (story.id, None));
        write.staged.after(telling.await?);
        questions.push(asked);
    }
    Ok((plan, questions))
}

/// A question that a story answers, if possible one of this job.
fn question_for(library: &Library, story: &Story, job: Option<JobAdId>) -> String {
    let job = story.job_ad.or(job);
    let answered = library
        .questions_with(story.id)
        .filter(|entry| library.story_for(entry, job).is_some_and(|it| it.id == story.id));
    let entry = answered.min_by_key(|entry| job.is_some_and(|id| !entry.jobs.contains(&id)));
    entry.map_or(tellings::ANY_STORY, |entry| entry.wording.text.as_str()).to_owned()
}
