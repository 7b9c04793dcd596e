//! Chooses a follow-up question from the words of an answer, without a content check.
//!
//! **Invariant:** a question is a whole prepared sentence, and has no words from the answer.
//! **Invariant:** a missing phrase is weak evidence, so only a sparse answer is asked for a point.

mod script;

use std::collections::BTreeSet;

use greenroom_domain::interviews::analysis::{Analysis, QuestionType};
use greenroom_domain::interviews::kit::KitQuestion;
use script::{SCRIPT, Topic, has, words};

/// A denial or refusal counts within this many words of the start. Later it is part of a story.
const OPENING_WORDS: usize = 25;

/// A longer answer has something to tell, however it begins.
const NON_ANSWER_WORDS_MAX: usize = 70;

/// Words with a meaning of their own that explain a denial or refusal, and answer nothing yet.
const EXCUSE_WORDS_MAX: usize = 5;

/// A shorter answer gives a specific question nothing to refer to.
const ANSWER_WORDS_MIN: usize = 8;

/// A longer answer can make a point in words that no list of phrases has.
const SPARSE_WORDS_MAX: usize = 40;

/// Words are compared by this many letters, so that "measured" matches "measurement".
const STEM_CHARS: usize = 5;

/// Words of a follow-up that are this close together in the answer are about the same thing.
const PASSAGE_WORDS: usize = 30;

/// One word of this length can name the subject of a follow-up. A shorter one has many meanings.
const SUBJECT_CHARS_MIN: usize = 6;

/// How a person responded to a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Response {
    /// With an answer, good or bad.
    Answer,
    /// With "I don't know" or "that never happened".
    NonAnswer,
    /// With a denial, and then something else. The question's premise may not hold.
    Qualified,
    /// With "I would rather not say".
    Refusal,
}

/// A follow-up question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FollowUp<'a> {
    /// The question's text.
    pub text: &'a str,
    /// The key point that the reply counts for.
    pub point: Option<usize>,
}

/// A question with its answer.
#[derive(Clone, Debug)]
pub struct Exchange {
    question: Vec<String>,
    answer: Vec<String>,
    asks: QuestionType,
    reads_as_declined: bool,
    other_questions: Vec<Vec<String>>,
    other_answers: Vec<Vec<String>>,
}

impl Exchange {
    /// Reads both texts. The analysis need not have a content check.
    pub fn new(question: &str, answer: &str, analysis: &Analysis) -> Exchange {
        Exchange {
            question: words(question),
            answer: words(answer),
            asks: analysis.asks.unwrap_or(QuestionType::Story),
            reads_as_declined: analysis.hints.iter().any(|hint| hint.code == "answered.declined"),
            other_questions: Vec::new(),
            other_answers: Vec::new(),
        }
    }

    /// Adds the practice's other questions, whether asked or planned, and its other answers.
    pub fn among(self, questions: &[String], answers: &[String]) -> Exchange {
        let read = |texts: &[String]| texts.iter().map(|text| words(text)).collect();
        Exchange { other_questions: read(questions), other_answers: read(answers), ..self }
    }

    /// Whether the person has already said what a follow-up asks for. Any wording can be tested.
    pub fn has_told(&self, follow_up: &str) -> bool {
        let follow_up = words(follow_up);
        let is_in = |texts: &[Vec<String>], phrases: &str| texts.iter().any(|it| has(it, phrases));
        let mut subjects = SCRIPT.subjects.iter().filter(|subject| has(&follow_up, &subject.asked));
        let is_told = subjects.any(|subject| {
            has(&self.answer, &subject.told)
                || subject.is_personal
                    && (is_in(&self.other_answers, &subject.told)
                        || is_in(&self.other_questions, &subject.asked))
        });
        is_told || self.has_words_of(follow_up)
    }

    /// Whether the question was answered.
    pub fn response(&self) -> Response {
        let opening = &self.answer[..self.answer.len().min(OPENING_WORDS)];
        let mut own = self.answer.clone();
        own.retain(|word| word.len() <= 3 || !self.question.contains(word));
        let substance = own.chunks(1).filter(|it| it[0].len() > 3 && !has(it, "@padding")).count();
        let is_excuse = substance <= EXCUSE_WORDS_MAX;
        if has(opening, "@refusal") && (is_excuse || self.reads_as_declined) {
            return Response::Refusal;
        }

        let denies = has(opening, "@denial");
        let admits = denies || has(opening, "@unknown");
        let says_no = has(opening, "@negative") && !has(opening, "@admission");
        let is_bare = (admits && substance <= 1) || (says_no && substance == 0);
        let goes_on = self.answer.len() > NON_ANSWER_WORDS_MAX || has(&own, "@pivot");
        let is_story = self.asks == QuestionType::Story;
        let lacks_story = is_story && is_excuse && !has(opening, "@past");
        let declines = (denies && (is_story || is_excuse))
            || (admits && (self.reads_as_declined || lacks_story));
        if is_bare || (declines && !goes_on) {
            Response::NonAnswer
        } else if denies {
            Response::Qualified
        } else {
            Response::Answer
        }
    }

    /// Requests for the nearest experience that suit the question, the best first.
    pub fn nearest(&self) -> impl Iterator<Item = &'static str> {
        self.topics().into_iter().flat_map(|topic| &topic.nearest).map(String::as_str)
    }

    /// The questions that suit an answer, the best first. `harder` is the rubric's harder question.
    pub fn follow_ups<'a>(
        &self,
        rubric: &KitQuestion,
        harder: Option<&'a str>,
    ) -> Vec<FollowUp<'a>> {
        let topics = self.topics();
        if self.answer.len() < ANSWER_WORDS_MIN && topics.iter().any(|it| !it.probes.is_empty()) {
            return SCRIPT.more.iter().map(|text| FollowUp { text, point: None }).collect();
        }

        let is_met = |needs: Option<&str>| needs.is_none_or(|needs| has(&self.answer, needs));
        let is_sparse = self.is_sparse();
        let mut found = Vec::new();
        for topic in topics.into_iter().filter(|topic| is_met(topic.needs.as_deref())) {
            let what_if = harder.filter(|text| topic.what_if && self.leads_to(text, rubric));
            found.extend(what_if.map(|text| FollowUp { text, point: None }));

            for probe in topic.probes.iter().filter(|probe| is_sparse || probe.is_safe) {
                if is_met(probe.needs.as_deref()) && !has(&self.answer, &probe.unless) {
                    let point = (0..rubric.looks_for.len()).find(|at| {
                        rubric.follow_up(*at).is_some_and(|own| has(&words(own), &probe.point))
                    });
                    found.push(FollowUp { text: &probe.text, point });
                }
            }
        }
        found
    }

    /// The rubric's own questions for the key points that share no word with a sparse answer.
    pub fn untouched<'a>(&self, rubric: &'a KitQuestion) -> Vec<FollowUp<'a>> {
        if !self.is_sparse() {
            return Vec::new();
        }

        let points = rubric.looks_for.iter().enumerate();
        points
            .filter(|(_, point)| self.shared_words(point) == 0)
            .filter_map(|(at, _)| Some(FollowUp { text: rubric.follow_up(at)?, point: Some(at) }))
            .collect()
    }

    /// How many of a text's longer words the answer has.
    pub fn shared_words(&self, text: &str) -> usize {
        stems(&words(text)).intersection(&stems(&self.answer)).count()
    }

    /// Whether the answer has a figure, or any wording of an outcome or a change.
    pub(super) fn may_have_outcome(&self) -> bool {
        let has_figure = self.answer.iter().any(|word| word.contains(char::is_numeric));
        has_figure || has(&self.answer, "@result, @change")
    }

    /// Whether the answer says so little that a point without its phrases is clearly missing.
    fn is_sparse(&self) -> bool {
        self.answer.len() <= SPARSE_WORDS_MAX && !self.may_have_outcome()
    }

    /// Whether one passage of the answer has every word that names a follow-up's subject.
    fn has_words_of(&self, mut follow_up: Vec<String>) -> bool {
        follow_up.retain(|it| it.len() > 3 && !has(std::slice::from_ref(it), "@padding, @asking"));
        let is_specific = follow_up.iter().map(String::len).sum::<usize>() >= SUBJECT_CHARS_MIN;
        let wanted = stems(&follow_up);

        let mut passages = self.answer.windows(PASSAGE_WORDS.min(self.answer.len()).max(1));
        is_specific
            && passages.any(|passage| {
                wanted.iter().all(|stem| passage.iter().any(|word| word.starts_with(stem)))
            })
    }

    /// Whether the answer is on the subject, and has at most half of what a harder question adds.
    fn leads_to(&self, harder: &str, rubric: &KitQuestion) -> bool {
        let harder = words(harder);
        let said = stems(&self.answer);
        let asked = stems(&self.question);
        let added = &stems(&harder) - &asked;

        let is_on_subject =
            !asked.is_disjoint(&said) || self.shared_words(&rubric.looks_for.join(" ")) > 1;
        let is_new = 2 * added.intersection(&said).count() <= added.len();
        is_on_subject && is_new && has(&harder, "@what_if")
    }

    fn topics(&self) -> Vec<&'static Topic> {
        let suits = |topic: &&Topic| {
            (topic.asks.is_empty() || topic.asks.contains(&self.asks))
                && topic.question.as_ref().is_none_or(|phrases| has(&self.question, phrases))
        };
        let mut topics: Vec<&Topic> = SCRIPT.topics.iter().filter(suits).collect();
        if let Some(last) = topics.iter().position(|topic| topic.is_last) {
            topics.truncate(last + 1);
        }
        topics
    }
}

fn stems(words: &[String]) -> BTreeSet<String> {
    let long = words.chunks(1).filter(|it| it[0].len() > 3 && !has(it, "@padding"));
    long.map(|it| it[0].chars().take(STEM_CHARS).collect()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_follow_up_of_any_source_is_told_by_its_subject_or_its_words() {
        let exchange = Exchange {
            question: Vec::new(),
            answer: words("I managed a budget of two million. The hard part was the audit."),
            asks: QuestionType::Story,
            reads_as_declined: false,
            other_questions: vec![words("What is your greatest achievement?")],
            other_answers: vec![words("In the end we won.")],
        };
        for (follow_up, is_told) in [
            ("What was hardest, and how did you solve it?", true),
            ("Which budget did you manage?", true),
            ("What are you proudest of?", true),
            ("How did it turn out?", false),
            ("What was your own part in that?", false),
            ("Who approved the budget?", false),
        ] {
            assert_eq!(exchange.has_told(follow_up), is_told, "{follow_up}");
        }
    }

    #[test]
    fn the_script_has_whole_questions_and_every_list_that_it_names() {
        for topic in &SCRIPT.topics {
            for text in topic.probes.iter().map(|probe| &probe.text).chain(&topic.nearest) {
                assert!(text.starts_with(char::is_uppercase) && text.contains('?'), "{text}");
                assert!(text.ends_with(['?', '.']), "{text}");
            }
        }

        let lines = script::FILE.lines().filter(|line| !line.starts_with('#'));
        for rest in lines.flat_map(|line| line.split('@').skip(1)) {
            let name = rest.split([',', '"']).next().unwrap();
            assert!(SCRIPT.phrases.contains_key(name), "{name}");
        }
    }
}
