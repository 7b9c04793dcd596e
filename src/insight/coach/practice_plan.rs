//! Chooses the questions of a full practice, which opens and closes as an interview does.
//!
//! **Invariant:** no question is asked twice, and one that was answered lately comes last.

use greenroom_domain::analysis::QuestionType;
use greenroom_domain::job_ad::{JobQuestion, Reason};
use greenroom_domain::kit::{Kit, KitQuestion};

/// The kit with the questions that every interview has.
pub const COMMON_KIT: &str = "common-questions";

/// The kit of programming problems.
pub const CODING_KIT: &str = "coding";

/// The common question that ends a practice.
pub const CLOSING: &str = "your-questions";

const OPENING: [&str; 2] = ["about-you", "why-this-job"];

/// Questions from a kit: about 25 minutes with the opening and the closing.
const KIT_QUESTIONS_MAX: usize = 5;

/// Programming problems: about half an hour.
const PROBLEMS_MAX: usize = 3;

/// Questions on the lines of a job ad.
const AD_QUESTIONS_MAX: usize = 4;

/// How a request for a story begins.
const STORY_OPENERS: [&str; 4] = ["Tell me", "Describe", "Give me", "Walk me"];

/// What questions are chosen with.
#[derive(Clone, Copy, Debug)]
pub struct Planner<'a> {
    /// The built-in kits.
    pub kits: &'a [Kit],
    /// The questions that the person last answered, newest first.
    pub answered: &'a [String],
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Story,
    Situational,
    Factual,
}

impl Planner<'_> {
    /// A practice with a kit: one situational and one factual question if it has them, and others.
    pub fn for_kit(&self, kit: &Kit) -> Vec<KitQuestion> {
        let frame = self.frame(Vec::new());
        let mut open = self.least_recent(kit, &frame);
        let mut chosen = take_varied(&mut open);
        chosen.extend(open.into_iter().take(KIT_QUESTIONS_MAX - chosen.len()));
        let in_order = kit.questions.iter().filter(|question| chosen.contains(question));
        self.frame(in_order.cloned().collect())
    }

    /// A practice with a kit of programming problems, which has no opening or closing question.
    pub fn for_problems(&self, kit: &Kit) -> Vec<KitQuestion> {
        self.least_recent(kit, &[]).into_iter().take(PROBLEMS_MAX).cloned().collect()
    }

    /// A practice for a job. `questions` is cut to those on the ad and the CV that are asked.
    pub fn for_job(&self, questions: &mut Vec<JobQuestion>, kit: Option<&Kit>) -> Vec<KitQuestion> {
        let (mut on_ad, on_cv): (Vec<_>, Vec<_>) =
            questions.drain(..).partition(|one| one.reason.is_in_ad());
        on_ad.truncate(AD_QUESTIONS_MAX);
        // The opening question already asks about the current post.
        let on_cv = on_cv.into_iter().min_by_key(|one| one.reason == Reason::CvPost);
        questions.extend(on_ad.into_iter().chain(on_cv));
        let mut middle: Vec<KitQuestion> = questions.iter().map(|q| q.question.clone()).collect();
        if let Some(kit) = kit {
            middle.extend(take_varied(&mut self.least_recent(kit, &middle)).into_iter().cloned());
        }
        self.frame(middle)
    }

    /// Puts the opening before some questions and the closing after them.
    fn frame(&self, middle: Vec<KitQuestion>) -> Vec<KitQuestion> {
        let common = self.kits.iter().filter(|kit| kit.id == COMMON_KIT);
        let common = common.flat_map(|kit| &kit.questions);
        let opening = common.clone().filter(|question| OPENING.contains(&question.id.as_str()));
        let closing = common.filter(|question| question.id == CLOSING);
        opening.cloned().chain(middle).chain(closing.cloned()).collect()
    }

    /// A kit's questions that are not `taken`, those that were not answered lately first.
    fn least_recent<'k>(&self, kit: &'k Kit, taken: &[KitQuestion]) -> Vec<&'k KitQuestion> {
        let is_new = |question: &&KitQuestion| taken.iter().all(|old| old.text != question.text);
        let mut open: Vec<&KitQuestion> = kit.questions.iter().filter(is_new).collect();
        open.sort_by_key(|question| {
            self.answered.iter().position(|text| *text == question.text).map(std::cmp::Reverse)
        });
        open
    }
}

/// Takes the first situational and the first factual question.
fn take_varied<'k>(open: &mut Vec<&'k KitQuestion>) -> Vec<&'k KitQuestion> {
    let take = |wanted| {
        let at = open.iter().position(|question| kind(question) == wanted)?;
        Some(open.remove(at))
    };
    [Kind::Situational, Kind::Factual].into_iter().filter_map(take).collect()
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
