//! A person's attempts, grouped by question and replaced one practice at a time.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hasher};
use std::sync::Arc;

use greenroom_domain::id::{AnswerId, InterviewId, JobAdId, QuestionId, QuestionKey, StoryId};
use greenroom_domain::practice::questions::daily_plan::{INTERVALS, Outcome};
use greenroom_domain::practice::story::{FACTS_MAX, Story};
use greenroom_domain::search::fold;
use greenroom_domain::time::{Day, Time};
use greenroom_feedback::recall::Lack;
use greenroom_feedback::review::ReviewedAnswer;
use greenroom_feedback::{Band, Feedback, NextKind};
use greenroom_store::query::interviews::interview::StoredAnswer;
use serde::Serialize;
use utoipa::ToSchema;

use super::wording::Wording;

/// The share of confirmed or ticked key points from which an answer is ready.
const READY_PERCENT: usize = 60;

/// An estimate for a question or an attempt, without its text.
const ROW_BYTES: usize = 250;

/// What was measured in an attempt.
#[derive(Clone, Copy, Serialize, ToSchema)]
pub struct AttemptGrade {
    /// Null if the content was not checked.
    #[schema(required)]
    pub band: Option<Band>,
    /// Whether `band` is a coach's grade.
    pub by_coach: bool,
    /// Present if it tells a story. Its key points are then the story's facts.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_telling: bool,
    /// The key points that were confirmed or ticked.
    pub made: usize,
    /// All key points.
    pub total: usize,
    /// How many of `made` are the person's own claim.
    pub claimed: usize,
    /// The kind of its next step, if that is a warning, a doubt that it fits the question, advice
    /// on how it is told, or failing tests.
    #[schema(required)]
    pub concern: Option<NextKind>,
    /// Whether it has most key points, each essential one and no concern, or a coach found it good.
    #[serde(skip)]
    pub is_ready: bool,
}

/// An answer that is no reply to a follow-up question.
#[derive(Clone)]
pub struct Attempt {
    /// Its practice.
    pub interview: InterviewId,
    /// The job that the practice was for.
    pub job: Option<JobAdId>,
    /// The question in that practice.
    pub question: QuestionId,
    /// The answer.
    pub answer: AnswerId,
    /// When it was given.
    pub at: Time,
    /// `None` without a band or a ticked point.
    pub grade: Option<AttemptGrade>,
    /// `None` unless it tells a story.
    pub told: Option<Told>,
    /// Each of its words once, folded.
    pub(super) words: Arc<str>,
}

/// What counts of a telling.
#[derive(Clone, Copy)]
pub struct Told {
    pub(super) story: StoryId,
    pub(super) at: Time,
    pub(super) day: Day,
    pub(super) from_memory: bool,
    pub(super) lacks: Option<Lack>,
    /// Hashes of the story's facts at that time.
    facts: [u32; FACTS_MAX],
}

impl Told {
    /// Whether it was checked against at least half of the facts that its story has now.
    pub(super) fn is_current(&self, story: &Story) -> bool {
        let same = story.facts.iter().filter(|fact| self.facts.contains(&hash_of(&fact.text)));
        2 * same.count() >= story.facts.len()
    }
}

fn hash_of(fact: &str) -> u32 {
    let mut hasher = DefaultHasher::new();
    hasher.write(fact.as_bytes());
    u32::try_from(hasher.finish() >> 32).unwrap_or_default()
}

/// A question in one practice.
#[derive(Clone)]
pub struct Occurrence {
    /// The practice.
    pub interview: InterviewId,
    /// The question as it was first asked.
    pub question: QuestionId,
    /// Its text there.
    pub wording: Arc<Wording>,
    /// When the practice was created, if the person typed the question for it.
    pub typed_at: Option<Time>,
    /// Whether its key points were chosen there.
    pub has_chosen_points: bool,
    /// Whether it was made for a line of the ad or the CV.
    pub is_for_job: bool,
    /// The job and the id of that line, if it is the ad's.
    pub ad_line: Option<(JobAdId, QuestionKey)>,
    /// The practice's kit.
    pub kit_id: Option<String>,
}

/// What a list shows of a history.
#[derive(Clone, Copy, Default)]
pub struct Summary {
    /// The time of the last attempt.
    pub last_at: Option<Time>,
    /// The best attempt's grade.
    pub best: Option<AttemptGrade>,
    /// The first grade and the time of the best, if that is better.
    pub improved_from: Option<(AttemptGrade, Time)>,
    /// When it was last typed for a practice.
    pub typed_at: Option<Time>,
}

/// Everything about one question in a person's practices, oldest first.
#[derive(Clone, Default)]
pub struct History {
    /// The practices that have it.
    pub occurrences: Vec<Occurrence>,
    /// The answers to it.
    pub attempts: Vec<Attempt>,
    pub(super) summary: Summary,
}

/// One practice, as it was read.
#[derive(Default)]
pub struct PracticeRecord {
    /// Its kit.
    pub kit_id: Option<String>,
    /// Its questions, each with its attempts.
    pub questions: Vec<(Occurrence, Vec<Attempt>)>,
}

/// The histories of all questions.
#[derive(Default)]
pub struct Practices {
    indexed: BTreeMap<InterviewId, Indexed>,
    pub(super) histories: BTreeMap<QuestionKey, Arc<History>>,
    bytes: usize,
}

struct Indexed {
    revision: Option<i64>,
    kit_id: Option<String>,
    questions: BTreeSet<QuestionKey>,
    bytes: usize,
}

impl AttemptGrade {
    fn of(answer: &ReviewedAnswer) -> AttemptGrade {
        let Feedback { band, by_coach, ref next, .. } = answer.feedback;
        let has_concern = next.kind.is_warning()
            || next.kind == NextKind::Relevance
            || next.about.is_some()
            || answer.feedback.has_finding
            || answer.tests_fail && !by_coach;

        let (made, total) = (answer.confirmed, answer.points.len());
        let has_points = 100 * made >= READY_PERCENT * total
            && answer.points.iter().all(|point| point.is_made() || !point.essential);
        let is_ready = if by_coach { band >= Some(Band::Good) } else { has_points && !has_concern };

        // A telling makes its story ready, and only on its second day.
        let is_ready = is_ready && answer.recall.is_none();

        let concern = has_concern.then_some(next.kind);
        let (is_telling, claimed) = (answer.recall.is_some(), answer.claimed());
        AttemptGrade { band, by_coach, is_telling, made, total, claimed, concern, is_ready }
    }

    fn percent(self) -> usize {
        100 * self.made / self.total.max(1)
    }

    /// A better attempt has a higher rank. Only a coach's band counts, because the automatic one
    /// does not tell weak answers from sound ones.
    pub fn rank(self) -> (bool, bool, Band, usize, bool) {
        let coach_band = self.band.filter(|_| self.by_coach).unwrap_or(Band::Developing);
        (self.band.is_some(), self.is_ready, coach_band, self.percent(), self.concern.is_none())
    }

    /// Being checked is no improvement on an attempt that was only ticked.
    fn improves_on(self, first: AttemptGrade) -> bool {
        if first.band.is_some() {
            self.rank() > first.rank()
        } else {
            self.percent() > first.percent()
        }
    }
}

impl Attempt {
    /// From an answer, the reply to its follow-up, and its feedback if it can have a grade.
    pub fn of(
        (interview, job): (InterviewId, Option<JobAdId>),
        answer: &StoredAnswer,
        reply: Option<&StoredAnswer>,
        review: Option<&ReviewedAnswer>,
    ) -> Attempt {
        let reply = reply.map_or("", |reply| reply.text.as_str());
        let text = fold(&format!("{} {reply}", answer.text));
        let mut words: Vec<&str> = text.split(' ').collect();
        words.sort_unstable();
        words.dedup();
        Attempt {
            interview,
            job,
            question: answer.question_id,
            answer: answer.id,
            at: answer.at,
            grade: review
                .filter(|review| review.is_judged() || review.feedback.by_coach)
                .map(AttemptGrade::of),
            told: review.and_then(|review| review.recall.as_ref()).map(|recall| Told {
                story: recall.story_id,
                at: answer.at,
                day: recall.day,
                from_memory: recall.from_memory,
                lacks: recall.lacks,
                facts: std::array::from_fn(|at| {
                    recall.facts.get(at).map_or(0, |fact| hash_of(&fact.text))
                }),
            }),
            words: words.join(" ").into(),
        }
    }

    fn is_ready(&self) -> bool {
        self.grade.is_some_and(|grade| grade.is_ready)
    }
}

impl History {
    /// The latest of the best attempts. One that says half as much as an equal one was probably cut
    /// short or misheard, and does not replace it.
    pub fn best(&self) -> Option<&Attempt> {
        let rank = |attempt: &Attempt| attempt.grade.map(AttemptGrade::rank);
        let top = self.attempts.iter().map(rank).max()?;
        let mut best = self.attempts.iter().filter(|attempt| rank(attempt) == top);
        let longest = best.clone().map(|attempt| attempt.words.len()).max()?;
        best.rfind(|attempt| 2 * attempt.words.len() > longest || longest == 0)
    }

    /// The same with only some of its attempts.
    pub(super) fn only(&self, keep: impl Fn(&Attempt) -> bool) -> History {
        let mut part = self.clone();
        part.attempts.retain(keep);
        part.summarise();
        part
    }

    /// The last attempt before a time.
    pub fn last_before(&self, time: Time) -> Option<(Time, Outcome)> {
        let earlier = &self.attempts[..self.attempts.partition_point(|one| one.at < time)];
        let last = earlier.last()?;
        let latest = earlier.iter().rev().take(INTERVALS.len());
        let outcome = match latest.take_while(|one| one.is_ready()).count() {
            0 if last.grade.is_none() => Outcome::Unchecked,
            0 => Outcome::Weak,
            streak => Outcome::Ready(streak),
        };
        Some((last.at, outcome))
    }

    /// Adds the history of an earlier wording.
    pub(super) fn merge(&mut self, other: &History) {
        self.occurrences.extend_from_slice(&other.occurrences);
        self.attempts.extend_from_slice(&other.attempts);
        self.summarise();
    }

    fn summarise(&mut self) {
        self.occurrences.sort_by_key(|one| one.interview);
        self.attempts.sort_by_key(|one| (one.at, one.answer));
        let best = self.best().and_then(|best| Some((best.grade?, best.at)));
        let first = self.attempts.iter().find_map(|attempt| attempt.grade);
        let improved = first.zip(best).filter(|(first, (best, _))| best.improves_on(*first));
        self.summary = Summary {
            last_at: self.attempts.last().map(|last| last.at),
            best: best.map(|(grade, _)| grade),
            improved_from: improved.map(|(first, (_, at))| (first, at)),
            typed_at: self.occurrences.iter().filter_map(|one| one.typed_at).max(),
        };
    }
}

impl Practices {
    /// Whether a practice is indexed at this revision. Without one, that cannot be known.
    pub fn is_current(&self, practice: InterviewId, revision: Option<i64>) -> bool {
        revision.is_some() && self.indexed.get(&practice).is_some_and(|it| it.revision == revision)
    }

    /// Replaces what is known of a practice.
    pub fn put(&mut self, practice: InterviewId, revision: Option<i64>, record: PracticeRecord) {
        self.remove(practice);
        let (mut questions, mut bytes) = (BTreeSet::new(), ROW_BYTES);
        for (occurrence, attempts) in record.questions {
            // The texts are copied once more for a search.
            bytes += ROW_BYTES + 3 * occurrence.wording.text.len();
            bytes += attempts.iter().map(|one| ROW_BYTES + 2 * one.words.len()).sum::<usize>();
            questions.insert(occurrence.wording.id);
            let history = Arc::make_mut(self.histories.entry(occurrence.wording.id).or_default());
            history.occurrences.push(occurrence);
            history.attempts.extend(attempts);
            history.summarise();
        }
        self.bytes += bytes;
        let kit_id = record.kit_id;
        self.indexed.insert(practice, Indexed { revision, kit_id, questions, bytes });
    }

    /// Keeps the practices that pass a test of their id and their kit's.
    pub fn retain(&mut self, keep: impl Fn(InterviewId, Option<&str>) -> bool) {
        let gone = self.indexed.iter().filter(|(id, it)| !keep(**id, it.kit_id.as_deref()));
        for practice in gone.map(|(id, _)| *id).collect::<Vec<_>>() {
            self.remove(practice);
        }
    }

    pub(super) fn bytes(&self) -> usize {
        self.bytes
    }

    fn remove(&mut self, practice: InterviewId) {
        let Some(indexed) = self.indexed.remove(&practice) else { return };
        self.bytes -= indexed.bytes;
        for id in indexed.questions {
            let Some(history) = self.histories.get_mut(&id).map(Arc::make_mut) else { continue };
            history.occurrences.retain(|one| one.interview != practice);
            history.attempts.retain(|one| one.interview != practice);
            history.summarise();
            if history.occurrences.is_empty() {
                self.histories.remove(&id);
            }
        }
    }
}
