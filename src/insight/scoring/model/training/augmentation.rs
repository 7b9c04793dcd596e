//! Data augmentation. Variants with courtesies or in speech-recogniser style keep the weights from
//! learning speaking style. Variants with a retraction get a lower grade.

use std::iter;

use greenroom_domain::interviews::analysis::{QuestionType, StarPart};

use super::data::{AugmentPhrases, LabelledAnswer};
use super::{FOLDS, fold_of};

/// Every second answer gets a variant with courtesies, and the rest get a spoken one.
const EVERY: usize = 2;

/// One answer in this many gets a retraction. Fewer would be swamped by the courtesies.
const RETRACTION_EVERY: usize = 5;

/// Punctuation that a speech recogniser omits.
const MARKS: &[char] = &['.', ',', ';', ':', '!', '?', '"', '(', ')', '–', '—'];

/// Variants of these answers, with the labels of their originals.
pub(super) fn of(rows: &[LabelledAnswer], around: &AugmentPhrases) -> Vec<LabelledAnswer> {
    let variants = rows.iter().enumerate().flat_map(|(at, row)| {
        let other = match at % EVERY {
            0 => courteous(row, around, at / EVERY),
            _ => Some(spoken(row)),
        };
        let back = (at % RETRACTION_EVERY == 0).then(|| with_retraction(row, around, at)).flatten();
        [other, back]
    });
    // Add prefaces, because in the written data long questions correlate with incomplete answers.
    let prefaces = around.prefaces.iter().flat_map(|preface| [preface.clone(), String::new()]);
    let variants = variants.flatten().zip(prefaces.cycle().chain(iter::repeat(String::new())));
    variants
        .map(|(row, preface)| LabelledAnswer {
            counts: 1,
            measures_precision: false,
            preface,
            ..row
        })
        .collect()
}

/// Negative examples: answers paired with another question.
pub(super) fn with_other_questions(rows: &[LabelledAnswer]) -> Vec<LabelledAnswer> {
    /// More negatives would bias the model towards "not answered".
    const EVERY: usize = 9;
    let mut found = Vec::new();
    for fold in 0..FOLDS {
        // Pair within a fold, so that no evaluation answer leaks into training.
        let own = |row: &&LabelledAnswer| row.measures_precision && fold_of(&row.question) == fold;
        let own: Vec<&LabelledAnswer> = rows.iter().filter(own).collect();
        for (at, row) in own.iter().enumerate().step_by(EVERY) {
            let other = own[(at + own.len() / 2) % own.len()];
            if row.answered == "declined" || row.question == other.question {
                continue;
            }
            found.push(LabelledAnswer {
                question: other.question.clone(),
                asks: other.asks,
                answered: "declined".to_owned(),
                grade: 1,
                counts: 1,
                measures_precision: false,
                is_mismatched: true,
                ..(*row).clone()
            });
        }
    }
    found
}

/// The question with one more request appended, and whether the answer still covers it all. The
/// written data mostly leaves the last request unanswered, so a model would otherwise learn that
/// asking for the outcome implies a missing outcome.
pub(super) fn asked_more(
    row: &LabelledAnswer,
    around: &AugmentPhrases,
    at: usize,
) -> Option<(String, bool)> {
    let (name, words) = around.more.get(at % around.more.len().max(1))?;
    let question = &row.question;
    let question = if words.starts_with(char::is_lowercase) {
        format!("{} and {words}", question.trim_end_matches(['.', '?']))
    } else {
        format!("{question} {words}")
    };
    let is_clear = row.answered == "clear" && row.has.contains(name);
    (row.asks == QuestionType::Story && row.answered != "declined").then_some((question, is_clear))
}

/// A variant with an opening, a closing or both, and with hesitations.
fn courteous(row: &LabelledAnswer, around: &AugmentPhrases, at: usize) -> Option<LabelledAnswer> {
    let (opening, closing) = (pick(&around.openings, at)?, pick(&around.closings, at)?);
    let sentences = row.sentences.iter().zip(at..);
    let sentences = sentences.map(|((stars, text), at)| (stars.clone(), hesitant(text, at)));
    let sentences = match at % 3 {
        0 => [opening].into_iter().chain(sentences).collect(),
        1 => sentences.chain([closing]).collect(),
        _ => [opening].into_iter().chain(sentences).chain([closing]).collect(),
    };
    Some(LabelledAnswer { sentences, ..row.clone() })
}

/// Inserts meaningless hesitation phrases.
fn hesitant(text: &str, at: usize) -> String {
    /// Shorter sentences get no hesitation.
    const WORDS_MIN: usize = 8;
    const PAUSES: [&str; 7] =
        ["you know", "sort of", "I mean", "like", "sorry", "you know", "how do you say"];
    const STARTS: [&str; 7] =
        ["Right, um,", "", "Okay, so,", "", "Well, you know,", "", "Yeah, so,"];
    let words: Vec<&str> = text.split(' ').collect();
    let (before, after) = words.split_at(words.len() / 2);
    let parted = before.last().is_some_and(|word| word.ends_with(MARKS));
    if words.len() < WORDS_MIN || parted {
        return text.to_owned();
    }
    let text = format!("{}, {}, {}", before.join(" "), PAUSES[at % 7], after.join(" "));
    let start = STARTS[at / 7 % 7];
    // Lower-case the old first word, which would otherwise look like a name.
    match text.chars().next().filter(|_| !start.is_empty() && !text.starts_with("I ")) {
        Some(first) => format!("{start} {}{}", first.to_lowercase(), &text[first.len_utf8()..]),
        None => format!("{start} {text}").trim_start().to_owned(),
    }
}

/// The answer with a retraction added, labelled at least one grade lower.
fn with_retraction(
    row: &LabelledAnswer,
    around: &AugmentPhrases,
    at: usize,
) -> Option<LabelledAnswer> {
    let back = pick(&around.retractions, at / RETRACTION_EVERY)?;
    let sentences = row.sentences.iter().cloned().chain([back]).collect();
    (row.grade > 1).then(|| LabelledAnswer { sentences, grade: row.grade - 1, ..row.clone() })
}

fn pick(of: &[String], at: usize) -> Option<(Vec<StarPart>, String)> {
    Some((vec![StarPart::Other], of.get(at % of.len().max(1))?.clone()))
}

fn spoken(row: &LabelledAnswer) -> LabelledAnswer {
    let as_transcript = |text: &str| {
        let words = text.split_whitespace().map(|word| word.trim_matches(MARKS).to_lowercase());
        words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
    };
    let sentences = row.sentences.iter().map(|(stars, text)| (stars.clone(), as_transcript(text)));
    LabelledAnswer { sentences: sentences.collect(), ..row.clone() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scoring::model::training::TrainingData;

    #[test]
    fn augmentation_adds_variants_of_the_same_content() {
        let mut labelled = TrainingData::default();
        let answer = "# story plain 3 clear action\n? What did you do?\na I paid 3.50, and left.\n";
        labelled.answers(&[answer; 2].join("\n"), 3, true).unwrap();
        labelled.around("o\tThank you.\nc\tThat is all.\nt\tI may be wrong.\n").unwrap();
        let variants = of(&labelled.rows, &labelled.around);
        let actual: Vec<(String, u8)> =
            variants.iter().map(|row| (row.answer(), row.grade)).collect();
        let expected = [
            ("Thank you. I paid 3.50, and left.", 3),
            ("I paid 3.50, and left. I may be wrong.", 2),
            ("i paid 3.50 and left", 3),
        ];
        assert_eq!(actual, expected.map(|(text, grade)| (text.to_owned(), grade)));
        assert!(variants.iter().all(|row| row.counts == 1 && !row.measures_precision));
        assert!(labelled.around("Thank you.").is_err());
    }

    #[test]
    fn extra_question_part_is_unanswered_only_if_the_answer_lacks_it() {
        let mut labelled = TrainingData::default();
        let answer =
            "# story plain 3 clear action result\n? What did you do?\na I paid, and left.\n";
        labelled.answers(answer, 1, true).unwrap();
        labelled.around("result\thow it ended.\nlesson\tWhat did you learn?\n").unwrap();
        let asked = |at| asked_more(&labelled.rows[0], &labelled.around, at).unwrap();
        assert_eq!(asked(0), ("What did you do and how it ended.".to_owned(), true));
        assert_eq!(asked(1), ("What did you do? What did you learn?".to_owned(), false));
    }
}
