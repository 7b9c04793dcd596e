//! The scoring engine. Analyses one answer and returns its score, signals, hints and conflicts.

mod language;
mod profile;

mod parsed_answer;

use std::any::Any;
use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock, OnceLock};

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::{
    Analysis, AnsweredLabel, Conflict, QuestionType, Responsiveness, SIGNAL_NAMES, ScoreStatus,
    TimedWord, UNMETERED_SIGNAL_NAMES,
};
use greenroom_domain::interviews::content_check::Rubric;
use greenroom_domain::limit;
use greenroom_domain::practice::career::Career;
pub use language::is_foreign;
pub(crate) use parsed_answer::ParsedAnswer;
use serde::Deserialize;

use super::calibration::{Calibration, ScoreBreakdown, built_in};
use super::consistency::{ConflictResolver, Ledger};
use super::content::ContentTask;
use super::cv::profile::skills::SkillIndex;
use super::scoring::model::{PredictedGrade, ScoringModels};
use super::scoring::signals::{self, AnswerDocument};
use super::text::cache::TextCache;
use super::text::lexicon::{Lexicon, WordClass};
use super::work_budget::StopSignal;
use super::{
    consistency,
    scoring::{hints, signal_descriptions},
    text::language_detection,
};

/// An answer with its context.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AnswerInput {
    /// The question.
    pub question: Option<String>,
    /// The kind of question, if known. Otherwise it is predicted from the text.
    pub asks: Option<QuestionType>,
    /// The spoken or typed text.
    pub answer: String,
    /// The role interviewed for. It is stored with the answer and not used in scoring.
    pub role: Option<String>,
    /// Id of the mode whose weights apply, or several joined by `+`; unknown ones change nothing.
    pub mode: Option<String>,
    /// How long the answer took.
    pub duration_s: Option<Milli>,
    /// Spoken words with their times.
    pub words: Option<Vec<TimedWord>>,
    /// Whether the answer was spoken, even if it has no word times.
    #[serde(default)]
    pub spoken: bool,
    /// The speaker's CV.
    pub cv: Option<String>,
    /// The career as the speaker confirmed or corrected it. It overrides the parsed CV.
    pub career: Option<Career>,
    /// The speaker's earlier answers, oldest first.
    pub earlier: Option<Vec<String>>,
    /// The job description. Its terms are quoted as evidence of relevance but change no value.
    pub job_description: Option<String>,
    /// What the answer's content is checked against.
    #[serde(default)]
    pub rubric: Rubric,
    /// Whether the rubric's key points are the facts of the speaker's own story.
    #[serde(default)]
    pub is_telling: bool,
}

/// Word lists and weights. Immutable and cheap to clone.
#[derive(Clone, Debug)]
pub struct Engine {
    lexicon: Lexicon,
    /// Parsed on first use, since a node may never score with a given calibration.
    learned: Arc<OnceLock<ScoringModels>>,
    skills: Arc<SkillIndex>,
    cache: TextCache,
    calibration: Arc<Calibration>,
}

/// Minimum words for a score without a question, when the answer must supply its own context.
const WORDS_UNASKED_MIN: usize = 25;

/// With a lower percentage of distinct words, a text is mere repetition.
const DISTINCT_PERCENT_MIN: usize = 25;

/// Minimum percentage of words in the training vocabulary. English on any subject has far more, and
/// keyboard noise almost none.
const KNOWN_PERCENT_MIN: usize = 40;

const NOT_ENGLISH: &str = "The text cannot be read as English sentences.";

impl Engine {
    /// The engine with the newest calibration.
    pub fn built_in() -> Engine {
        static ENGINE: LazyLock<Engine> = LazyLock::new(|| {
            let calibration = Calibration::parse(built_in::NEWEST);
            Engine::new(calibration.expect("invariant: the built-in calibration is valid"))
        });
        // Each engine gets its own cache.
        Engine { cache: TextCache::default(), ..ENGINE.clone() }
    }

    /// An engine with this calibration.
    pub fn new(calibration: Calibration) -> Engine {
        Engine {
            learned: Arc::default(),
            lexicon: Lexicon::new(),
            skills: Arc::new(SkillIndex::new()),
            cache: TextCache::default(),
            calibration: Arc::new(calibration),
        }
    }

    /// This engine with another calibration, sharing the word lists.
    pub fn under(&self, calibration: Calibration) -> Engine {
        let has = |engine: &&Engine| engine.calibration.has_same_weights(&calibration);
        let learned = match [self, &Engine::built_in()].into_iter().find(has) {
            Some(engine) => engine.learned.clone(),
            None => Arc::default(),
        };
        Engine { calibration: Arc::new(calibration), learned, ..self.clone() }
    }

    /// This engine with experimental model weights. Results still name only the calibration.
    ///
    /// # Errors
    ///
    /// Names the invalid line, or says that the weights are for another engine.
    pub fn reading_by(&self, weights: &str) -> Result<Engine, String> {
        let learned = ScoringModels::parse(&self.lexicon, weights)?;
        if !learned.fits_engine() {
            return Err(
                "the weights are incomplete or for an earlier engine; train them again".to_owned()
            );
        }
        Ok(Engine { learned: Arc::new(learned.into()), ..self.clone() })
    }

    /// This engine with a stop signal. A cancelled call returns early with an incomplete result,
    /// which must be discarded.
    pub fn until(&self, stop: &StopSignal) -> Engine {
        Engine { lexicon: self.lexicon.until(stop), ..self.clone() }
    }

    /// This engine with a fresh step budget.
    pub(super) fn call(&self) -> Engine {
        self.until(self.lexicon.effort().stop())
    }

    /// The result of `parse` for these texts, which is cached. It must depend on nothing else, not
    /// even the calibration, and no other function may be cached with the same result type.
    pub fn cached<T: Any + Send + Sync>(
        &self,
        texts: &[&str],
        parse: impl FnOnce() -> T,
    ) -> Arc<T> {
        self.cache.read(texts, self.lexicon.effort().stop(), parse)
    }

    /// Drops the cached results that were not used since the last call.
    pub fn drop_unused_texts(&self) {
        self.cache.drop_unused();
    }

    /// Every conflict across a CV and answers, oldest first, with its current state.
    pub fn ledger(&self, cv: Option<&str>, answers: &[&str]) -> Ledger {
        consistency::ledger(&self.call().lexicon, &self.cache, &self.calibration, cv, answers)
    }

    /// A resolver that checks whether these answers settle earlier conflicts.
    pub(super) fn later<'a>(&self, answers: &[&'a str]) -> ConflictResolver<'a> {
        ConflictResolver::new(&self.lexicon, answers)
    }

    pub(super) fn lexicon(&self) -> &Lexicon {
        &self.lexicon
    }

    /// The models trained on model-written, model-labelled answers.
    pub(super) fn learned(&self) -> &ScoringModels {
        self.learned.get_or_init(|| {
            let learned = ScoringModels::parse(&self.lexicon, self.calibration.learned());
            learned.expect("invariant: the built-in weights are valid")
        })
    }

    /// Tokenises and classifies an answer with its question.
    pub(super) fn read(&self, input: &AnswerInput) -> ParsedAnswer {
        ParsedAnswer::of(self.learned(), &self.lexicon, input)
    }

    pub(super) fn skills(&self) -> &SkillIndex {
        &self.skills
    }

    /// The calibration that this engine uses.
    pub fn calibration(&self) -> &Calibration {
        &self.calibration
    }

    /// The full analysis of one answer.
    pub fn analyse(&self, input: &AnswerInput) -> Analysis {
        let lexicon = &self.call().lexicon;
        let whole = ParsedAnswer::of(self.learned(), lexicon, input);
        let ParsedAnswer { question, reading, read } = &whole;
        let mut signals = signals::measure(whole.measured(self), input);
        if let (Some(job), Some(signal)) = (&input.job_description, signals.get_mut("relevance")) {
            signals::quote_job_terms(lexicon, reading, job, signal);
        }
        for (name, signal) in &mut signals {
            signal_descriptions::describe(name, signal);
        }
        let is_foreign = language_detection::is_foreign(&reading.document);
        let subject = whole.subject(lexicon, input);
        let content = if is_foreign { subject.unchecked() } else { subject.check() };
        let weighs_content = self.calibration.weighs_content();
        let is_checked = weighs_content && content.has_reference && content.score.is_some();
        let because = if is_foreign && weighs_content {
            Some(NOT_ENGLISH.to_owned())
        } else {
            insufficient_because(self.learned(), &whole, &input.answer, is_checked)
        };
        let scored = because.is_none();
        let weighed = self.weigh(&whole.grade(self, input), input.mode.as_deref());
        let weighed = self.calibration.with_content(weighed, &content);
        let answered = if is_foreign { Responsiveness::default() } else { self.answered(&whole) };
        let sentences = signals::label_sentences(reading, &read.labels);
        let (mut conflicts, compared) =
            consistency::find(lexicon, &self.cache, &self.calibration, reading, input);
        if let (Some(cv), Some(career), false) = (&input.cv, &input.career, conflicts.is_empty()) {
            let corrected = self.corrected(cv, career);
            conflicts.retain(|conflict| !corrected.holds(conflict));
        }
        let mut hints = hints::give(reading, self.learned(), read, &sentences, question.as_ref());
        if !compared && conflicts.len() < limit::CONFLICTS_MAX {
            hints::add_uncompared(&mut hints);
        }
        if is_foreign {
            hints = vec![hints::not_english()];
        } else if input.rubric.looks_for.len() > limit::CONTENT_POINTS_MAX {
            hints::add_unchecked_points(&mut hints);
        }
        Analysis {
            id: None,
            status: if scored { ScoreStatus::Scored } else { ScoreStatus::Insufficient },
            score: scored.then_some(weighed.score),
            between: scored.then_some(weighed.between),
            baseline: weighed.baseline,
            calibration: self.calibration.id().clone(),
            asks: question.is_some().then_some(read.asks),
            signals,
            sentences,
            drivers: if scored { weighed.drivers } else { Vec::new() },
            answered,
            content: Some(content),
            conflicts,
            hints,
            insufficient_because: because,
        }
    }

    /// The work for the content model on this answer; `None` if there is nothing to check.
    pub fn content_task(&self, input: &AnswerInput) -> Option<ContentTask> {
        let lexicon = &self.call().lexicon;
        let whole = ParsedAnswer::of(self.learned(), lexicon, input);
        if language_detection::is_foreign(&whole.reading.document) {
            return None;
        }
        let form = self.weigh(&whole.grade(self, input), None).score;
        ContentTask::new(&whole.subject(lexicon, input), form)
    }

    /// Whether the question was answered, if the model is confident.
    fn answered(&self, whole: &ParsedAnswer) -> Responsiveness {
        if whole.question.is_none() || whole.reading.document.tokens.is_empty() {
            return Responsiveness::default();
        }
        let labels = [
            ("declined", AnsweredLabel::Declined),
            ("partial", AnsweredLabel::Partial),
            ("clear", AnsweredLabel::Clear),
        ];
        // "I had cancer" answers why there is a gap.
        let few = hints::is_too_short(&whole.reading.document);
        let mut labels = labels.iter().filter(|(name, _)| !few || *name == "clear");
        let confident = labels.find(|(name, _)| self.learned().can_report(&whole.read, name));
        Responsiveness { label: confident.map(|(_, label)| *label), ..Responsiveness::default() }
    }

    /// Converts a grade to a score, baseline and drivers.
    pub(super) fn weigh(&self, grade: &PredictedGrade, mode: Option<&str>) -> ScoreBreakdown {
        self.calibration.weigh(grade, mode)
    }

    /// The grade of an answer, before its signals are weighted.
    pub(super) fn grade(&self, input: &AnswerInput) -> PredictedGrade {
        self.call().read(input).grade(self, input)
    }

    /// Only the contradictions with earlier texts, without a full analysis.
    pub(super) fn conflicts(&self, input: &AnswerInput) -> Vec<Conflict> {
        let reading = AnswerDocument::new(&self.lexicon, &input.answer);
        consistency::find(&self.lexicon, &self.cache, &self.calibration, &reading, input).0
    }

    /// Live meters for an unfinished answer. Signals that do not apply to this kind of question are
    /// null.
    pub fn meters(&self, input: &AnswerInput) -> BTreeMap<String, Option<Milli>> {
        let whole = self.call().read(input);
        let measured = whole.measured(self);
        let names = SIGNAL_NAMES.into_iter().chain(UNMETERED_SIGNAL_NAMES);
        names.map(|name| (name.to_owned(), measured.meter(name))).collect()
    }
}

/// Why the answer cannot be scored, if so. An answer that `is_checked` against a reference may be
/// short, and full of technical terms that the models do not know.
fn insufficient_because(
    learned: &ScoringModels,
    whole: &ParsedAnswer,
    text: &str,
    is_checked: bool,
) -> Option<String> {
    let tokens = &whole.reading.document.tokens;
    let fresh: Vec<_> = tokens.iter().filter(|token| !token.repeated).collect();
    let least = match (&whole.question, whole.read.asks) {
        _ if is_checked => 1,
        (None, _) => WORDS_UNASKED_MIN,
        (Some(_), QuestionType::Fact) => 1,
        (Some(_), _) => hints::WORDS_MIN,
    };
    if fresh.len() < least {
        let counted = if tokens.len() > fresh.len() {
            "Words of the answer, repetition left out"
        } else {
            "Words of the answer"
        };
        return Some(format!("{counted}: {}; at least {least} are needed.", fresh.len()));
    }
    let broken = text.chars().filter(|c| *c == '\u{fffd}').count();
    if broken * 20 > tokens.len() {
        return Some("The text is damaged: many characters could not be read.".to_owned());
    }
    let words = fresh.iter().filter(|token| !token.bits.any(WordClass::FILLER));
    let mut stems: Vec<u32> = words.map(|token| token.stem).collect();
    stems.sort_unstable();
    stems.dedup();
    let few = fresh.len() >= 2 * hints::WORDS_MIN && stems.len() < hints::WORDS_MIN;
    if few || stems.len() * 100 < fresh.len().min(100) * DISTINCT_PERCENT_MIN {
        return Some("The answer says the same few words again and again.".to_owned());
    }
    let known = fresh.iter().filter(|token| learned.knows(token.stem) && !token.number).count();
    if known * 100 < fresh.len() * KNOWN_PERCENT_MIN
        && fresh.len() >= hints::WORDS_MIN
        && !is_checked
    {
        return Some(NOT_ENGLISH.to_owned());
    }
    None
}

#[cfg(test)]
mod property_tests;
#[cfg(test)]
mod tests;
