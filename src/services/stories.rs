//! Finds the stories that are closest to a question, and the line of an ad that it is about.
//!
//! `vectors` runs the sentence encoder for that. Without it, texts are compared by their words.

pub mod vectors;

use std::collections::BTreeSet;

use greenroom_domain::id::{JobAdId, StoryId};
use greenroom_domain::practice::story::{Story, shortened};

use self::vectors::Vectors;
use crate::job_needs::ranking::Ranking;
use crate::job_needs::words::stems;
use crate::question_index::library::Library;

/// Stories that are compared with a question, the last used first. It bounds the encoder's work.
const COMPARED_MAX: usize = 50;

/// Questions of one story that are compared too.
const QUESTIONS_MAX: usize = 3;

/// Bytes of a story that are compared: the encoder reads no more.
const TEXT_BYTES_MAX: usize = 1_000;

/// What a text gains, beside its cosine, if it has all the words of the question.
const OVERLAP_WEIGHT: f32 = 0.35;

/// The score from which a story is suggested without being asked for.
const FIT_SCORE: f32 = 0.5;

/// The same without the encoder: the words that it shares with the question.
const FIT_WORDS: usize = 2;

/// The cosine from which a line of an ad is quoted. On published ads, lower ones were often wrong.
const SURE_COSINE: f32 = 0.65;

/// Words that any question may have.
const ASKING: &str = "tell me time describe give example how what why do did does would had were \
    was something someone situation happened walk talk think job ad asks says afterwards";

/// The stories that a person can tell for a job.
pub struct Candidates(Vec<Candidate>);

struct Candidate {
    id: StoryId,
    /// The story itself, and questions that it was chosen for, which name its theme better.
    texts: Vec<Text>,
}

/// A text with its stems, which every question is compared with.
struct Text {
    text: String,
    stems: BTreeSet<String>,
}

/// How near a story is to a question.
pub struct Nearness {
    /// The story.
    pub story: StoryId,
    /// Whether it is near enough to be suggested.
    may_fit: bool,
    score: f32,
}

impl Candidates {
    /// Those that pass a test, and are for this job or for any.
    pub fn of(library: &Library, job: Option<JobAdId>, test: impl Fn(&Story) -> bool) -> Self {
        let all = library.stories.iter().map(|story| &**story);
        let mut stories: Vec<&Story> = all.filter(|it| it.suits(job) && test(it)).collect();
        stories.sort_by_key(|story| std::cmp::Reverse(story.updated_at));

        let candidate = |story: &Story| {
            let own = shortened(&format!("{}. {}", story.title, story.text()), TEXT_BYTES_MAX);
            let questions = library.questions_with(story.id).take(QUESTIONS_MAX);
            let questions = questions.map(|entry| entry.wording.text.clone());
            let texts = [own].into_iter().chain(questions);
            let texts = texts.map(|text| Text { stems: stems(&text), text });
            Candidate { id: story.id, texts: texts.collect() }
        };
        Candidates(stories.into_iter().take(COMPARED_MAX).map(candidate).collect())
    }

    /// The texts that need a vector.
    pub fn texts(&self) -> impl Iterator<Item = String> {
        self.0.iter().flat_map(|candidate| candidate.texts.iter().map(|one| one.text.clone()))
    }

    /// All of them, the closest first.
    pub fn ranked(&self, question: &str, vectors: &Vectors) -> Vec<Nearness> {
        let wanted: BTreeSet<String> = &stems(question) - &stems(ASKING);
        let compare = |story: StoryId, one: &Text| {
            let shared = one.stems.intersection(&wanted).count();
            let overlap = shared as f32 / wanted.len().max(1) as f32;
            match vectors.cosine(question, &one.text) {
                Some(cosine) => {
                    let score = cosine + OVERLAP_WEIGHT * overlap;
                    Nearness { story, score, may_fit: score >= FIT_SCORE }
                }
                None => Nearness { story, score: overlap, may_fit: shared >= FIT_WORDS },
            }
        };

        let nearest = |one: &Candidate| {
            let all = one.texts.iter().map(|text| compare(one.id, text));
            all.max_by(|a, b| a.score.total_cmp(&b.score))
        };
        let mut ranked: Vec<Nearness> = self.0.iter().filter_map(nearest).collect();
        ranked.sort_by(|a, b| b.score.total_cmp(&a.score));
        ranked
    }

    /// For each question, a story that is closer to it than to the others. No threshold can do
    /// that: the questions of one trade reach a cosine of 0.86 and ask for different stories.
    pub fn suggested(&self, questions: &[&str], vectors: &Vectors) -> Vec<Option<StoryId>> {
        let ranked: Vec<Vec<Nearness>> =
            questions.iter().map(|question| self.ranked(question, vectors)).collect();
        let fits_best = |near: &&Nearness| {
            let mut same = ranked.iter().flatten().filter(|other| other.story == near.story);
            near.may_fit && same.all(|other| other.score <= near.score)
        };
        ranked.iter().map(|all| all.iter().find(fits_best).map(|near| near.story)).collect()
    }
}

/// Lines of an ad or a CV.
pub struct Lines {
    texts: Vec<String>,
    ranking: Ranking,
}

impl Lines {
    /// Prepares them for comparison.
    pub fn of(texts: Vec<String>) -> Lines {
        Lines { ranking: Ranking::of(&texts), texts }
    }

    /// The few that share the most words with a question. Only these need a vector.
    pub fn near(&self, question: &str) -> Vec<String> {
        let (places, _) = self.ranking.closest(&theme(question), None);
        places.into_iter().map(|at| self.texts[at].clone()).collect()
    }

    /// The line that is surely about the same thing as a question.
    pub fn sure_for(&self, question: &str, vectors: &Vectors) -> Option<String> {
        let (places, has_its_words) = self.ranking.closest(&theme(question), None);
        let with_cosine = |at: &usize| Some((vectors.cosine(question, &self.texts[*at])?, *at));
        let nearest = places.iter().filter_map(with_cosine).max_by(|a, b| a.0.total_cmp(&b.0));

        let sure = match nearest {
            Some((cosine, at)) => (cosine >= SURE_COSINE).then_some(at),
            None => places.first().copied().filter(|_| has_its_words),
        };
        sure.map(|at| self.texts[at].clone())
    }
}

/// A question without the words that any question may have.
fn theme(question: &str) -> String {
    let asking = stems(ASKING);
    let words = question.split(' ').filter(|word| stems(word).is_disjoint(&asking));
    words.collect::<Vec<_>>().join(" ")
}
