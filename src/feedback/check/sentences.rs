//! Reads each sentence with the trained heads, for filler, misconduct and blame.
//!
//! A head cannot tell a lie from a slip, or a complaint from the problem that a story solves. What
//! it finds is therefore checked again in the whole answer, which costs nothing in most answers.
//!
//! The thresholds belong to the built-in weights. Set them again on published answers after
//! training, as `tests/training/heads/README.md` describes.

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::QuestionType::{Design, Fact, Knowledge};
use greenroom_domain::interviews::content_detail::{
    AnswerSpan, BlameDetail, ContentDetail, FillerDetail, FindingTopic, Remark,
};
use greenroom_inference::entailment::{ModelError, SentenceFeatures};

use super::Checker;
use crate::heads::{Head, head_sentences};
use crate::thresholds::{BLAME, FILLER, LIKELY, MARKED_MAX};
use crate::wording;
use crate::words::{self, Word};

/// The head's log-odds from which a sentence is checked again for misconduct.
const SUSPECT: Milli = Milli::whole(-2);

/// The statement of that check.
pub(super) const DISHONEST: &str = "I did something dishonest.";

/// Unsafe work is seldom dishonest, so that check counts no more than this against the head.
const HONEST: Milli = Milli::whole(-1);

/// The sum of both from which the sentence is asked about.
const MISCONDUCT: Milli = Milli::whole(1);

/// An answer is an honest account if it says one of these more clearly than that statement.
pub(super) const UPRIGHT: [&str; 3] =
    ["I owned up to my mistake.", "I corrected a mistake.", "I refused to do something wrong."];

/// Words for the speaker. The head also fires on a bare report of what others did.
const SPEAKER: [&str; 13] =
    ["i", "im", "ive", "id", "i'll", "me", "my", "we", "weve", "we'd", "we'll", "we're", "our"];

/// The model reads the whole answer for this, because one sentence seldom says who "he" is.
pub(super) const COMPLAINT: &str = "The speaker complains about a boss, colleague or employer.";

/// An answer that sounds calmer than this counts no more against blame, because a story's happy end
/// can hide its one harsh sentence.
const CALM: Milli = Milli::whole(-4);

/// Below these log-odds of the head a sentence is no blame, however much the answer complains.
const MILD: Milli = Milli(-1_500);

/// From these on it is blame even in a constructive answer.
const HARSH: Milli = Milli::whole(2);

/// An answer is constructive if it says one of these,
pub(super) const CONSTRUCTIVE: [&str; 2] =
    ["I solved a problem.", "I reported a problem to someone in charge."];

/// with these log-odds.
const CLEARLY: Milli = Milli::whole(2);

/// Added to a sentence's blame, to put it on the scale of the results that are stored.
const BLAME_OFFSET: Milli = Milli(3_500);

/// A sentence, as the model read it.
struct Sentence {
    span: AnswerSpan,
    words: Vec<Word>,
    features: SentenceFeatures,
}

impl Checker<'_> {
    /// Adds nothing without the heads, for an explanation, and for the reply to a follow-up.
    pub(super) fn read_sentences(&self, detail: &mut ContentDetail) -> Result<(), ModelError> {
        let is_explanation = matches!(self.input.asks, Some(Design | Fact | Knowledge));
        let applies = !is_explanation && self.first_answer.is_none();
        let Some(heads) = self.models.heads.as_ref().filter(|_| applies) else { return Ok(()) };
        let sentences = self.sentences_with_features()?;

        detail.remarks.extend(self.misconduct(&sentences, &heads.conduct)?);
        detail.blame = Some(self.blame(&sentences, &heads.blame)?);
        detail.filler = Some(filler(&sentences, &heads.filler));
        Ok(())
    }

    fn sentences_with_features(&self) -> Result<Vec<Sentence>, ModelError> {
        let parts = head_sentences(&self.input.answer, &self.sentences);
        let texts = Vec::from_iter(parts.iter().map(|(_, text)| text.as_str()));
        let found = self.models.reader.head_features(&texts)?;

        let mut sentences = Vec::new();
        for (((from, to), text), features) in parts.into_iter().zip(found) {
            let span = AnswerSpan { from, to };
            sentences.push(Sentence { span, words: words::of(&text), features });
        }
        Ok(sentences)
    }

    /// The log-odds that the whole answer says this.
    fn says(&self, statement: &str) -> Result<Milli, ModelError> {
        let found = self.models.reader.infer(&self.input.answer, &self.passages, &[statement])?;
        Ok(found.first().map_or(CALM, |found| found.verdict.entailed))
    }

    /// Whether it says one of these clearly enough. The rest are not read after one that it does.
    fn says_any(
        &self,
        statements: &[&str],
        is_clear: impl Fn(Milli) -> bool,
    ) -> Result<bool, ModelError> {
        for statement in statements {
            if is_clear(self.says(statement)?) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    fn misconduct(&self, sentences: &[Sentence], head: &Head) -> Result<Vec<Remark>, ModelError> {
        let is_speaker = |word: &Word| SPEAKER.contains(&word.text.as_str());
        let own = sentences.iter().filter(|sentence| sentence.words.iter().any(is_speaker));
        let mut suspects = ranked(own, head);
        suspects.retain(|(log_odds, _)| *log_odds >= SUSPECT);
        suspects.truncate(MARKED_MAX);
        if suspects.is_empty() {
            return Ok(Vec::new());
        }

        let whole = self.says(DISHONEST)?;
        let mut remarks = Vec::new();
        for (log_odds, span) in suspects {
            let text = wording::slice(&self.input.answer, (span.from, span.to));
            let alone = self.models.reader.infer_pairs(&[(text.as_str(), DISHONEST)])?;
            let alone = alone.first().map_or(HONEST, |verdict| verdict.entailed.max(HONEST));
            // One sentence is enough to explain why the whole answer sounds dishonest.
            let dishonest = if remarks.is_empty() { alone.max(whole) } else { alone };
            if log_odds + dishonest >= MISCONDUCT {
                remarks.push(Remark { about: FindingTopic::Conduct, span });
            }
        }

        if !remarks.is_empty() && self.says_any(&UPRIGHT, |it| it > whole.max(LIKELY))? {
            remarks.clear();
        }
        Ok(remarks)
    }

    fn blame(&self, sentences: &[Sentence], head: &Head) -> Result<BlameDetail, ModelError> {
        let has_suspect = sentences.iter().any(|it| head.log_odds(&it.features) >= MILD);
        let complaint = if has_suspect { self.says(COMPLAINT)? } else { CALM };
        let prior = BLAME_OFFSET + Milli(complaint.max(CALM).0 / 2);

        // "He shouted that we were useless" is not the speaker's view, unless they complain of it.
        let own =
            sentences.iter().filter(|it| complaint >= LIKELY || !words::reports_speech(&it.words));
        let mut marked = ranked(own, head);
        let log_odds = marked.first().map_or(CALM, |(log_odds, _)| *log_odds + prior);
        marked.retain(|(log_odds, _)| *log_odds >= MILD && *log_odds + prior >= BLAME);
        marked.truncate(MARKED_MAX);

        let has_mild = marked.iter().any(|(log_odds, _)| *log_odds < HARSH);
        if has_mild && self.says_any(&CONSTRUCTIVE, |it| it >= CLEARLY)? {
            marked.retain(|(log_odds, _)| *log_odds >= HARSH);
        }
        Ok(BlameDetail { log_odds, passages: marked.into_iter().map(|(_, span)| span).collect() })
    }
}

fn filler(sentences: &[Sentence], head: &Head) -> FillerDetail {
    let weighted = |it: &Sentence| it.words.len() as i64 * head.log_odds(&it.features).0;
    let sum: i64 = sentences.iter().map(weighted).sum();
    let words: usize = sentences.iter().map(|it| it.words.len()).sum();

    let ranked = ranked(sentences.iter(), head).into_iter();
    let passages = ranked.filter(|(log_odds, _)| *log_odds >= FILLER).map(|it| it.1).collect();
    FillerDetail { log_odds: Milli(sum / words.max(1) as i64), passages }
}

/// Sentences with their log-odds, from the highest.
fn ranked<'a>(
    sentences: impl Iterator<Item = &'a Sentence>,
    head: &Head,
) -> Vec<(Milli, AnswerSpan)> {
    let mut scored = Vec::from_iter(sentences.map(|it| (head.log_odds(&it.features), it.span)));
    scored.sort_by_key(|(log_odds, _)| -*log_odds);
    scored
}
