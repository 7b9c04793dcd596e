//! Chooses the questions of a full practice, which opens and closes as an interview does.
//!
//! **Invariant:** five practices in a row for a built-in kit or a job ad share only their first and
//! last question.

mod general;

use std::cmp::Reverse;

use general::{PLACES, topics};
use greenroom_domain::interviews::analysis::QuestionType;
use greenroom_domain::interviews::kit::{Kit, KitQuestion};
use greenroom_domain::practice::job_ad::{JobQuestion, Reason};

use super::job_questions::{AD_QUESTIONS_MAX, without_specialities};

/// The kit with the questions that every interview has.
pub const COMMON_KIT: &str = "common-questions";

/// The kit of programming problems.
pub const CODING_KIT: &str = "coding";

/// The fallback kit for a role whose own questions were all asked recently.
const ANY_JOB_KIT: &str = "any-job";

/// The kit for people who may not have had a job.
pub const FIRST_JOB_KIT: &str = "first-job";

/// The common question that ends a practice.
pub const CLOSING: &str = "your-questions";

const OPENING: &str = "about-you";

/// The practices before this one whose questions it does not repeat.
pub const RECENT_PRACTICES: usize = 4;

/// Questions between the second and the last: about 25 minutes in all.
const MIDDLE: usize = 5;

/// Those from a built-in role. With 15 questions it lasts for five practices.
const ROLE_QUESTIONS: usize = 3;

/// Programming problems: about half an hour.
const PROBLEMS_MAX: usize = 3;

/// Questions from the nearest role beside those on a job ad.
const JOB_ROLE_QUESTIONS_MIN: usize = 2;

/// How a request for a story begins.
pub const STORY_OPENERS: [&str; 4] = ["Tell me", "Describe", "Give me", "Walk me"];

/// What questions are chosen with.
#[derive(Clone, Copy, Debug)]
pub struct Planner<'a> {
    /// The built-in kits, with their practice-only questions.
    pub kits: &'a [Kit],
    /// The questions of the person's earlier practices for this kit or ad, the newest first.
    pub earlier: &'a [Vec<String>],
    /// The questions that the person last answered anywhere, newest first.
    pub answered: &'a [String],
}

/// In the order in which they are asked.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Story,
    Situational,
    Factual,
}

type Questions<'a> = Vec<&'a KitQuestion>;

impl<'a> Planner<'a> {
    /// A practice with a built-in kit: some of its questions, and general ones.
    pub fn for_role(&self, kit: &'a Kit) -> Vec<KitQuestion> {
        if kit.id != COMMON_KIT {
            let mut own = self.role_questions(&without_specialities(kit), ROLE_QUESTIONS, &[]);
            own.sort_by_key(|question| kind(question));
            return self.complete(own, self.suited(&PLACES.general, Some(kit)), Some(kit));
        }
        let mut general = self.suited(&PLACES.general, None);
        let is_listed = |id| PLACES.second.contains(id) || PLACES.general.contains(id);
        general.extend(kit.questions.iter().filter(|question| !is_listed(&question.id)));
        self.complete(Vec::new(), general, None)
    }

    /// A practice with an organisation's kit, whose questions keep their order.
    pub fn for_kit(&self, kit: &'a Kit) -> Vec<KitQuestion> {
        let chosen = self.pick(kit.questions.iter().collect(), MIDDLE, &self.ends());
        let in_order = kit.questions.iter().filter(|question| chosen.contains(question));
        self.complete(in_order.collect(), Vec::new(), None)
    }

    /// A practice with a kit of programming problems, which has no opening or closing question.
    pub fn for_problems(&self, kit: &'a Kit) -> Vec<KitQuestion> {
        self.pick(kit.questions.iter().collect(), PROBLEMS_MAX, &[]).into_iter().cloned().collect()
    }

    /// A practice for a job. `questions` is cut to those on the ad and the CV that are asked.
    pub fn for_job(&self, questions: &mut Vec<JobQuestion>, kit: Option<&Kit>) -> Vec<KitQuestion> {
        questions.retain(|one| !self.is_recent(&one.question));
        let (mut on_ad, on_cv): (Vec<_>, Vec<_>) =
            questions.drain(..).partition(|one| one.reason.is_in_ad());
        on_ad.truncate(AD_QUESTIONS_MAX);
        // The opening question already asks about the current post.
        let on_cv = on_cv.into_iter().min_by_key(|one| one.reason == Reason::CvPost);
        questions.extend(on_ad.into_iter().chain(on_cv));
        let mut own: Questions<'_> = questions.iter().map(|one| &one.question).collect();
        let count = MIDDLE.saturating_sub(own.len()).clamp(JOB_ROLE_QUESTIONS_MIN, ROLE_QUESTIONS);
        let role: Option<Questions<'_>> = kit.map(|kit| kit.questions.iter().collect());
        let mut of_role =
            role.map(|all| self.role_questions(&all, count, &own)).unwrap_or_default();
        of_role.retain(|question| !self.is_recent(question));
        of_role.sort_by_key(|question| kind(question));
        own.extend(of_role);
        self.complete(own, self.suited(&PLACES.general, kit), kit)
    }

    /// How many of a role's questions this practice may ask, so that each later one has one too.
    fn share(&self, role: &[&KitQuestion]) -> usize {
        let fresh = role.iter().filter(|question| !self.is_recent(question)).count();
        // What a recent practice asked becomes free again for one of the next.
        let recent = self.earlier.iter().take(RECENT_PRACTICES);
        let supplied = recent.filter(|asked| asked.iter().any(|text| has(role, text))).count();
        fresh.saturating_sub(RECENT_PRACTICES - supplied).max(1)
    }

    /// A role's questions. One with too few for five practices mixes them with those for any job.
    fn role_questions(
        &self,
        role: &[&'a KitQuestion],
        count: usize,
        taken: &[&'a KitQuestion],
    ) -> Questions<'a> {
        let mut own = self.pick(role.to_vec(), count, taken);
        if role.len() >= ROLE_QUESTIONS * (RECENT_PRACTICES + 1) {
            return own;
        }

        own.retain(|question| !self.is_recent(question));
        own.truncate(self.share(role));

        let any_job = self.kits.iter().filter(|other| other.id == ANY_JOB_KIT);
        let open = any_job.flat_map(|other| &other.questions).collect();
        let taken = [taken, own.as_slice()].concat();
        let borrowed = self.pick(open, count.saturating_sub(own.len()), &taken);
        [own, borrowed].concat()
    }

    /// Adds the opening, the second question, enough of `general`, and the closing.
    fn complete(
        &self,
        own: Questions<'a>,
        general: Questions<'a>,
        role: Option<&Kit>,
    ) -> Vec<KitQuestion> {
        let mut taken = self.ends();
        taken.extend(&own);
        let second = self.pick(self.suited(&PLACES.second, role), 1, &taken);
        taken.extend(&second);
        let mut early = self.pick(general, MIDDLE.saturating_sub(own.len()), &taken);
        let place = |question: &&KitQuestion| PLACES.late.iter().position(|id| *id == question.id);
        early.sort_by_key(place);
        let late = early.split_off(early.partition_point(|question| place(question).is_none()));
        let middle = [second, early, own, late].concat();
        self.common(OPENING)
            .into_iter()
            .chain(middle)
            .chain(self.common(CLOSING))
            .cloned()
            .collect()
    }

    fn ends(&self) -> Questions<'a> {
        [OPENING, CLOSING].into_iter().filter_map(|id| self.common(id)).collect()
    }

    fn common(&self, id: &str) -> Option<&'a KitQuestion> {
        let kit = self.kits.iter().find(|kit| kit.id == COMMON_KIT)?;
        kit.questions.iter().find(|question| question.id == id)
    }

    /// Those of some common questions that a person in this role can answer.
    fn suited(&self, ids: &[String], role: Option<&Kit>) -> Questions<'a> {
        let has_worked = role.is_none_or(|kit| kit.id != FIRST_JOB_KIT);
        let ids = ids.iter().filter(|id| has_worked || !PLACES.need_a_past_job.contains(id));
        ids.filter_map(|id| self.common(id)).collect()
    }

    /// How many practices ago a question was last planned, counted from 0.
    fn age(&self, question: &KitQuestion) -> Option<usize> {
        self.earlier.iter().position(|practice| practice.contains(&question.text))
    }

    fn is_recent(&self, question: &KitQuestion) -> bool {
        self.age(question).is_some_and(|age| age < RECENT_PRACTICES)
    }

    /// Takes the questions that are newest to the person, and least like each other and `taken`.
    /// Ties go to the earlier one.
    fn pick(&self, open: Questions<'a>, count: usize, taken: &[&'a KitQuestion]) -> Questions<'a> {
        let open: Vec<_> = open.into_iter().map(|one| (one, topics(&one.text))).collect();
        let mut all = taken.to_vec();
        for _ in 0..count {
            let touched = all.iter().fold(0, |bits, one| bits | topics(&one.text));
            let left = || open.iter().filter(|(one, _)| all.iter().all(|old| old.text != one.text));
            let best = left().min_by_key(|(one, topics)| {
                let age = self.age(one).map(Reverse);
                // Questions of one topic must not be left over for the same last practice.
                let alike =
                    left().filter(|other| other.1 & topics != 0 && !self.is_recent(other.0));
                let is_urgent =
                    alike.count() > RECENT_PRACTICES.saturating_sub(self.earlier.len()).max(1);
                let is_general =
                    PLACES.general.contains(&one.id) || PLACES.second.contains(&one.id);
                let others = || all.iter().filter(|_| !is_general);
                (
                    age.filter(|_| self.is_recent(one)),
                    topics & touched != 0,
                    age,
                    !is_urgent || is_general,
                    self.answered.iter().position(|text| *text == one.text).map(Reverse),
                    others().filter(|old| kind(old) == kind(one)).count(),
                    others().any(|old| old.competency == one.competency),
                )
            });
            let Some(&(best, _)) = best else { break };
            all.push(best);
        }
        all.split_off(taken.len())
    }
}

fn has(role: &[&KitQuestion], text: &str) -> bool {
    role.iter().any(|question| question.text == text)
}

fn kind(question: &KitQuestion) -> Kind {
    let opens_story = STORY_OPENERS.iter().any(|opener| question.text.starts_with(opener));
    match question.asks {
        Some(QuestionType::Knowledge | QuestionType::Fact) => Kind::Factual,
        Some(QuestionType::Story) => Kind::Story,
        None if opens_story => Kind::Story,
        _ => Kind::Situational,
    }
}
