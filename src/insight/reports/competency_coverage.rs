//! Coverage: which kit competencies and job requirements the answers demonstrate, with evidence.
//!
//! A competency is matched against the answers to its questions. A requirement is matched by its
//! skills (whole words and aliases) or by its own words. It is met by an action or a result, and
//! thin if only mentioned. A competency is met only if a content check confirmed an answer, because
//! a well-told story can still be a bad one.

use greenroom_domain::interviews::analysis::{AnsweredLabel, Sentence, StarPart};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::stored_answer::AnsweredItem;
use crate::cv::profile::{Requirement, RequirementWeight};
use crate::engine::Engine;
use crate::text::inverted_index::InvertedIndex;
use crate::text::lexicon::{WordClass, WordList};
use crate::text::{Document, Token};

/// Something that the answers should demonstrate.
#[derive(Clone, Debug)]
pub enum CoverageTarget {
    /// A competency of the kit, with the ids of its questions.
    Competency {
        /// Its name.
        name: String,
        /// The questions that ask for it.
        questions: Vec<String>,
    },
    /// A requirement of the job description.
    Requirement(Requirement),
}

/// How well a target is demonstrated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum CoverageStatus {
    /// Confirmed by a content check or, for a requirement, by an action or a result.
    Met,
    /// Only mentioned.
    Thin,
    /// No evidence.
    None,
}

/// The coverage of one target.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = CoverageItem)]
pub struct CoverageRow {
    /// `kit` or `job`.
    pub of: String,
    /// The competency or the requirement.
    pub name: String,
    /// Whether a requirement is mandatory.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, value_type = Option<String>)]
    pub weight: Option<RequirementWeight>,
    /// How well it is demonstrated.
    pub status: CoverageStatus,
    /// The supporting quotes.
    pub evidence: Vec<EvidenceSpan>,
}

/// A span of an answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = AnswerSpan)]
pub struct EvidenceSpan {
    /// The answer's id.
    pub answer_id: String,
    /// First code point.
    pub from: u32,
    /// One past the last code point.
    pub to: u32,
}

/// Maximum quotes per row. More would not be read.
const PLACES_MAX: usize = 5;

/// Content words that a sentence must share with a requirement that names no known skill.
const COMMON_MIN: usize = 2;

/// An answer indexed by sentence, once for all requirements.
struct IndexedAnswer<'a> {
    answer: &'a AnsweredItem,
    by_words: InvertedIndex,
    /// Known skills with the sentences that name them.
    skills: Vec<(&'static str, usize)>,
}

impl Engine {
    /// The coverage of each target, in the order of `wanted`.
    pub fn coverage(
        &self,
        wanted: &[CoverageTarget],
        answers: &[AnsweredItem],
    ) -> Vec<CoverageRow> {
        let asks = wanted.iter().any(|one| matches!(one, CoverageTarget::Requirement(_)));
        let read: Vec<IndexedAnswer<'_>> =
            answers.iter().filter(|_| asks).map(|answer| self.by_words(answer)).collect();
        wanted
            .iter()
            .map(|one| match one {
                CoverageTarget::Competency { name, questions } => {
                    competency(name, questions, answers)
                }
                CoverageTarget::Requirement(requirement) => self.requirement(requirement, &read),
            })
            .collect()
    }

    fn by_words<'a>(&self, answer: &'a AnsweredItem) -> IndexedAnswer<'a> {
        let document = Document::read(self.lexicon(), &answer.text);
        let sentences = &answer.analysis.sentences;
        let sentence = |token: &Token| {
            let at = sentences.partition_point(|one| one.to <= token.from);
            sentences.get(at).filter(|one| one.from <= token.from).map(|_| at)
        };
        let mut words = vec![Vec::new(); sentences.len()];
        for token in &document.tokens {
            if let Some(at) = sentence(token) {
                words[at].push(token.stem);
            }
        }
        let hits = self.skills().find(&document, &answer.text).into_iter();
        let skills = hits.filter_map(|hit| {
            Some((self.skills().name(hit.skill), sentence(&document.tokens[hit.first])?))
        });
        IndexedAnswer {
            answer,
            skills: skills.collect(),
            by_words: InvertedIndex::of(words.iter().map(Vec::as_slice)),
        }
    }

    fn requirement(&self, requirement: &Requirement, answers: &[IndexedAnswer<'_>]) -> CoverageRow {
        let asked = stems(&Document::read(self.lexicon(), &requirement.text));
        let effort = self.lexicon().effort();
        let (mut done, mut mentioned) = (Vec::new(), Vec::new());
        for IndexedAnswer { answer, by_words, skills } in answers {
            let sentences = &answer.analysis.sentences;
            effort.take(sentences.len() + skills.len());
            if effort.is_over() {
                break;
            }
            let mut common = vec![0; sentences.len()];
            if requirement.skills.is_empty() {
                for stem in &asked {
                    let with = by_words.with(*stem);
                    effort.take(with.len());
                    with.for_each(|at| common[at] += 1);
                }
            }
            let named =
                skills.iter().filter(|(name, _)| requirement.skills.iter().any(|s| s == name));
            named.for_each(|(_, at)| common[*at] += COMMON_MIN);
            let least = COMMON_MIN.min(asked.len()).max(1);
            for (sentence, _) in sentences.iter().zip(common).filter(|(_, n)| *n >= least) {
                let place = place(answer, sentence);
                match sentence.star {
                    StarPart::Action | StarPart::Result => done.push(place),
                    _ => mentioned.push(place),
                }
            }
        }
        let status = match (done.is_empty(), mentioned.is_empty()) {
            (false, _) => CoverageStatus::Met,
            (true, false) => CoverageStatus::Thin,
            (true, true) => CoverageStatus::None,
        };
        done.extend(mentioned);
        done.truncate(PLACES_MAX);
        CoverageRow {
            of: "job".to_owned(),
            name: requirement.text.clone(),
            weight: Some(requirement.weight),
            status,
            evidence: done,
        }
    }
}

fn competency(name: &str, questions: &[String], answers: &[AnsweredItem]) -> CoverageRow {
    let mut evidence = Vec::new();
    let mut status = CoverageStatus::None;
    let asked = answers.iter().filter(|answer| questions.contains(&answer.question_id));
    for answer in asked {
        let label = answer.analysis.answered.label;
        if label == Some(AnsweredLabel::Declined) {
            continue;
        }
        let of = |star: StarPart| {
            let found = answer.analysis.sentences.iter().filter(move |one| one.star == star);
            found.map(|sentence| place(answer, sentence)).collect::<Vec<EvidenceSpan>>()
        };
        let content = answer.analysis.content.as_ref().filter(|content| content.is_confirmed());
        let shown = if content.is_some() { CoverageStatus::Met } else { CoverageStatus::Thin };
        if shown == CoverageStatus::Met || status == CoverageStatus::None {
            status = shown;
        }
        match content {
            Some(content) => {
                let quotes = content.points.iter().filter_map(|point| {
                    let id = point.answer_id.map_or(answer.answer_id.clone(), |id| id.to_string());
                    Some(EvidenceSpan { answer_id: id, from: point.from?, to: point.to? })
                });
                evidence.splice(..0, quotes);
            }
            None => evidence.extend(of(StarPart::Result).into_iter().chain(of(StarPart::Action))),
        }
    }
    evidence.truncate(PLACES_MAX);
    CoverageRow { of: "kit".to_owned(), name: name.to_owned(), weight: None, status, evidence }
}

fn place(answer: &AnsweredItem, sentence: &Sentence) -> EvidenceSpan {
    EvidenceSpan { answer_id: answer.answer_id.clone(), from: sentence.from, to: sentence.to }
}

/// The stems of a requirement's distinctive words.
fn stems(document: &Document) -> Vec<u32> {
    const STOP_WORDS: WordClass =
        WordClass::FUNCTION.or(WordClass::FILLER).or(WordClass::NUMBER).or(WordClass::EVERYDAY);
    const USUAL: WordList = WordList::of(
        "experience knowledge skill skills ability years year strong good \
        excellent proven required requirement must working understanding",
    );
    let content_words = document.tokens.iter().filter(|token| {
        let usual = USUAL.has(document.fold(token));
        !token.bits.any(STOP_WORDS) && !token.number && !usual
    });
    let mut stems: Vec<u32> = content_words.map(|token| token.stem).collect();
    stems.sort_unstable();
    stems.dedup();
    stems
}

#[cfg(test)]
mod tests {
    use greenroom_domain::interviews::content_check::{Content, PointStatus, RedFlag, RubricPoint};

    use super::*;
    use crate::AnswerInput;

    fn answer(engine: &Engine, question: &str, text: &str) -> AnsweredItem {
        let input = AnswerInput {
            question: Some("Tell me about something that you improved.".to_owned()),
            answer: text.to_owned(),
            ..AnswerInput::default()
        };
        AnsweredItem {
            question_id: question.to_owned(),
            question: input.question.clone().unwrap_or_default(),
            answer_id: format!("answer-{question}"),
            text: text.to_owned(),
            at: String::new(),
            seq: 1,
            analysis: engine.analyse(&input),
        }
    }

    #[test]
    fn requirement_is_met_by_actions_thin_by_mention_and_never_by_substring() {
        let engine = Engine::built_in();
        let job =
            engine.job("Requirements:\n- Go\n- PostgreSQL\n- Kubernetes\n- a driving licence\n");
        let wanted: Vec<CoverageTarget> =
            job.requirements.into_iter().map(CoverageTarget::Requirement).collect();
        assert_eq!(wanted.len(), 4);
        let text = "At Google we had a slow report. I moved the tables to Postgres and rewrote \
            nine queries. K8s is interesting.";
        let covered = engine.coverage(&wanted, &[answer(&engine, "1", text)]);
        let actual: Vec<(&str, CoverageStatus)> =
            covered.iter().map(|one| (one.name.as_str(), one.status)).collect();
        let expected = [
            ("Go", CoverageStatus::None),
            ("PostgreSQL", CoverageStatus::Met),
            ("Kubernetes", CoverageStatus::Thin),
            ("a driving licence", CoverageStatus::None),
        ];
        assert_eq!(actual, expected);
        let chars: Vec<char> = text.chars().collect();
        let place = &covered[1].evidence[0];
        let words: String = chars[place.from as usize..place.to as usize].iter().collect();
        assert!(words.contains("Postgres"), "{words}");
    }

    #[test]
    fn competency_coverage_uses_the_answers_to_its_questions() {
        let engine = Engine::built_in();
        let whole = "Our desk lost two parcels in ten. I improved the process: I mapped each step \
            and taught nine colleagues. Losses fell from 20 percent to 4 percent within 6 weeks.";
        let answers = [
            answer(&engine, "1", whole),
            answer(&engine, "2", "I would rather not talk about that, it is private to me."),
            answer(&engine, "3", "I improved the rota of our night shift and I wrote it down."),
        ];
        let wanted = ["1", "2", "3", "4"].map(|question| CoverageTarget::Competency {
            name: question.to_owned(),
            questions: vec![question.to_owned()],
        });
        let covered = engine.coverage(&wanted, &answers);
        let actual: Vec<CoverageStatus> = covered.iter().map(|one| one.status).collect();
        assert_eq!(
            actual,
            [
                CoverageStatus::Thin,
                CoverageStatus::None,
                CoverageStatus::Thin,
                CoverageStatus::None
            ],
            "none was checked"
        );
        assert!(!covered[0].evidence.is_empty());

        let [mut checked, ..] = answers;
        let points = vec![RubricPoint::new("I fixed it.", PointStatus::Covered, Some((0, 8)))];
        let flag = RedFlag { text: "I hid it.".to_owned(), from: 0, to: 8 };
        for (red_flags, expected) in
            [(vec![], CoverageStatus::Met), (vec![flag], CoverageStatus::Thin)]
        {
            let points = points.clone();
            checked.analysis.content = Some(Content { points, red_flags, ..Content::default() });
            let covered = engine.coverage(&wanted, std::slice::from_ref(&checked));
            assert_eq!(covered[0].status, expected);
        }
    }
}
