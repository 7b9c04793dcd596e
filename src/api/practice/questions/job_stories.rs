//! Shows which of a job's likely questions have a story, and where to start for the others.

use axum::Json;
use axum::extract::State;
use greenroom_domain::id::{JobAdId, QuestionKey};
use greenroom_domain::practice::job_ad::{Origin, Reason};
use greenroom_domain::practice::questions::JobPlan;
use greenroom_domain::practice::questions::daily_plan::Likelihood;
use greenroom_domain::practice::story::Story;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_insight::StopSignal;
use greenroom_insight::coach::short_name;
use greenroom_services::app::SharedApp;
use greenroom_services::job_needs::{Evidence, JobNeeds};
use greenroom_services::question_index::library::{Entry, Library};
use greenroom_services::stories::vectors::Vectors;
use greenroom_services::stories::{Candidates, Lines};
use serde::Serialize;
use utoipa::ToSchema;

use super::scope::{Scope, ScopeQuery, job_by_id};
use super::{likelihood, needs, suggestion};
use crate::practice::stories::view::StoryName;

/// Lines of an ad that are compared with the questions, the most important first.
const AD_LINES_MAX: usize = 30;

/// A job's list with your stories.
#[derive(Serialize, ToSchema)]
pub(crate) struct JobStories {
    /// The likeliest first.
    items: Vec<JobStoryItem>,
}

/// A question for a job, and what you have for it.
#[derive(Serialize, ToSchema)]
pub(crate) struct JobStoryItem {
    question_id: QuestionKey,
    /// A few words for a question of a built-in kit or on the ad, in English like its text.
    #[schema(required)]
    name: Option<String>,
    text: String,
    likelihood: QuestionLikelihood,
    /// False for the questions of every interview, such as those on yourself, the job and pay.
    wants_example: bool,
    /// The line of the ad that it is about. Null unless that is sure.
    #[schema(required)]
    quote: Option<String>,
    /// Without a story: a line of your CV to start from.
    #[schema(required)]
    cv_line: Option<String>,
    #[schema(required)]
    story: Option<StoryName>,
    /// If you chose the story for another question of the same theme: that question's name.
    #[schema(required)]
    chosen_for: Option<String>,
    /// Without a story: one of yours that may fit.
    #[schema(required)]
    suggestion: Option<StoryName>,
    /// Whether it asks for knowledge, for code or for what you would do.
    needs_no_story: bool,
    #[serde(skip)]
    wants_no_story: bool,
}

/// How likely an interviewer is to ask a question.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum QuestionLikelihood {
    Certain,
    Likely,
    Possible,
}

/// What the items are made from.
struct Sources<'a> {
    library: &'a Library,
    job: &'a JobPlan,
    needs: &'a JobNeeds,
    /// The questions of every interview.
    common: Vec<QuestionKey>,
    /// A result in the CV that has a figure.
    cv_result: Option<String>,
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(id): Id<JobAdId>,
) -> Result<Json<JobStories>, ApiError> {
    let person = caller.person()?;
    let asked = ScopeQuery { job: Some(id.to_string()), time_zone: None };
    let scope = Scope::of(&app, person, asked).await?;
    let needs = needs::load(&app, person.id, id).await?;
    let cv_result = suggestion::all(&app, person.id, id).await?.cv_quote;

    let library = scope.library.clone();
    let mut common = [suggestion::usual(), suggestion::on_circumstances()].concat();
    common.extend(suggestion::closing());
    common.extend(super::round_questions::without_example());
    let job = job_by_id(&library, id)?;
    let sources = Sources { library: &library, job, needs: &needs, common, cv_result };

    let ordered = likelihood::order(&scope).into_iter();
    let mut items: Vec<JobStoryItem> =
        ordered.map(|(entry, likely)| sources.item(entry, likely)).collect();
    // An interviewer learns less from a story that is told twice.
    let is_used = |story: &Story| {
        items.iter().any(|item| item.story.as_ref().is_some_and(|used| used.id == story.id))
    };
    let candidates = Candidates::of(&library, None, |it| sources.is_example(it) && !is_used(it));

    let offered = needs.ad.offered.iter().take(AD_LINES_MAX);
    let ad = Lines::of(offered.map(|(line, _)| line.clone()).collect());
    let cv: Vec<String> = needs.lines.iter().map(|line| line.text.clone()).collect();
    let texts = to_encode(&items, &ad, &candidates);
    let vectors = Vectors::of(&app, person.id, texts).await;

    let library = scope.library.clone();
    let compare = move |_: &StopSignal| {
        let cv = Lines::of(cv);
        let mut open: Vec<&mut JobStoryItem> = Vec::new();
        for item in items.iter_mut().filter(|item| item.wants_example) {
            item.quote = item.quote.take().or_else(|| ad.sure_for(&item.text, &vectors));
            if item.story.is_some() || item.needs_no_story {
                continue;
            }

            // No vector is made of a CV, because it would stay in memory.
            let theme = item.quote.as_deref().unwrap_or(&item.text);
            item.cv_line = item.cv_line.take().or_else(|| cv.sure_for(theme, &Vectors::default()));
            open.push(item);
        }

        let questions: Vec<&str> = open.iter().map(|item| item.text.as_str()).collect();
        let suggested = candidates.suggested(&questions, &vectors);
        for (item, story) in open.into_iter().zip(suggested) {
            // It would offer the story that the person has just declined.
            let story = story.filter(|_| !item.wants_no_story);
            item.suggestion = story.and_then(|id| library.story(id)).map(StoryName::of);
        }
        JobStories { items }
    };
    Ok(Json(app.analyser.pool.compute(Some(person.id), compare).await?))
}

/// The texts whose vectors can change an item. The page waits for each.
fn to_encode(items: &[JobStoryItem], ad: &Lines, candidates: &Candidates) -> Vec<String> {
    let mut texts: Vec<String> = candidates.texts().collect();
    let has_stories = !texts.is_empty();
    for item in items.iter().filter(|item| item.wants_example) {
        let lines = if item.quote.is_none() { ad.near(&item.text) } else { Vec::new() };
        if !lines.is_empty() || has_stories && item.story.is_none() {
            texts.push(item.text.clone());
        }
        texts.extend(lines);
    }
    texts
}

/// A few words for a question of a built-in kit.
fn name_of(entry: &Entry) -> Option<String> {
    let kit = entry.kits.first().filter(|kit| kit.is_built_in)?;
    Some(short_name::of(&kit.kit_id, &kit.question.id))
}

impl Sources<'_> {
    /// An item with what is known without comparing texts.
    fn item(&self, entry: &Entry, likelihood: Likelihood) -> JobStoryItem {
        let listed = self.job.questions.iter().find(|listed| listed.id == entry.id);
        let made = listed.and_then(|listed| listed.for_ad.as_ref());
        // An older list ties a kit's question to a line with which it only shares a word.
        let on_line = made.filter(|it| it.reason.is_in_ad() && it.origin != Origin::BuiltIn);
        let cv_line = match made {
            Some(made) if made.reason == Reason::CvAchievement => self.cv_result.clone(),
            _ => on_line.and_then(|made| self.evidence_in_cv(&made.quote)),
        };

        let story = self.library.story_for(entry, Some(self.job.id));
        JobStoryItem {
            question_id: entry.id,
            name: name_of(entry).or_else(|| on_line.map(|made| short_name::of_line(&made.quote))),
            text: entry.wording.text.clone(),
            likelihood: match likelihood {
                Likelihood::Certain => QuestionLikelihood::Certain,
                Likelihood::Likely => QuestionLikelihood::Likely,
                Likelihood::Possible => QuestionLikelihood::Possible,
            },
            wants_example: !self.common.contains(&entry.id),
            quote: on_line.map(|made| made.quote.clone()),
            cv_line: cv_line.filter(|_| story.is_none()),
            story: story.map(StoryName::of),
            chosen_for: self.library.shared_story(entry).and_then(|(_, other)| name_of(other)),
            suggestion: None,
            needs_no_story: entry.kits.first().is_some_and(|kit| kit.needs_no_story()),
            wants_no_story: entry.wants_no_story(),
        }
    }

    fn evidence_in_cv(&self, need: &str) -> Option<String> {
        match self.needs.evidence(self.needs.items.iter().find(|item| item.text == need)?)? {
            Evidence::Chosen(line) | Evidence::FilledIn(line) => Some(line.text.clone()),
            Evidence::Own(_) | Evidence::NoExperience | Evidence::Cleared => None,
        }
    }

    /// An introduction is near every question of its trade, and answers none of them.
    fn is_example(&self, story: &Story) -> bool {
        let mut questions = self.library.questions_with(story.id).peekable();
        let is_unused = questions.peek().is_none();
        !story.facts.is_empty() && (is_unused || questions.any(|it| !self.common.contains(&it.id)))
    }
}
