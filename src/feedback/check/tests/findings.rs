//! Tests of what the check finds to leave out.

use greenroom_domain::interviews::content_detail::FindingTopic::{self, Conduct, Family, Health};

use super::*;
use crate::heads::{Head, Heads};

const CHILDREN: &str = "I have children.";

fn remarks(models: &ContentModels, input: &AnswerInput) -> Vec<(FindingTopic, String)> {
    let remarks = run(models, input).detail.remarks.into_iter();
    let words = |span: AnswerSpan| wording::slice(&input.answer, (span.from, span.to));
    remarks.map(|remark| (remark.about, words(remark.span))).collect()
}

/// The large model, with heads for which a sentence with these words is misconduct, and every
/// other one is filler.
fn with_heads(words: &'static str) -> ContentModels {
    let mut models = models(vec![(words, HEAD_STATEMENT.to_owned(), 9)], &LARGE);
    models.heads = Some(Heads {
        model: String::new(),
        filler: Head { entailed: -1.0, ..Head::default() },
        conduct: Head { entailed: 1.0, ..Head::default() },
        blame: Head { bias: -9.0, ..Head::default() },
    });
    models
}

/// The sentences that blame, if the head gives those with "useless" these log-odds, and the whole
/// answer complains with those.
fn blaming(answer: &str, sentence: i64, complaint: i64) -> Vec<String> {
    let rules = [(HEAD_STATEMENT, sentence), (sentences::COMPLAINT, complaint)];
    let rules = rules.map(|(statement, log_odds)| ("useless", statement.to_owned(), log_odds));
    let mut models = models(rules.to_vec(), &LARGE);
    let blame = Head { entailed: 1.0, ..Head::default() };
    models.heads = with_heads("").heads.map(|heads| Heads { blame, ..heads });

    let passages = run(&models, &input(answer)).detail.blame.unwrap().passages;
    passages.iter().map(|span| wording::slice(answer, (span.from, span.to))).collect()
}

#[test]
fn a_personal_remark_is_the_sentence_that_says_it_and_not_each_with_the_word() {
    let answer = input(&format!("I have two kids. {ANSWER} Her children thanked me."));
    let large = models(vec![("two kids", CHILDREN.to_owned(), 4)], &LARGE);
    assert_eq!(remarks(&large, &answer), [(Family, "I have two kids.".to_owned())]);
}

#[test]
fn a_word_is_no_remark_unless_the_large_model_hears_one() {
    let answer = input(&format!("{ANSWER} Her children thanked me."));
    assert!(remarks(&models(Vec::new(), &LARGE), &answer).is_empty());

    let small = models(vec![("children", CHILDREN.to_owned(), 4)], &SMALL);
    assert!(remarks(&small, &answer).is_empty());
}

#[test]
fn a_remark_that_the_question_asks_for_is_not_reported() {
    let large = models(vec![("cancer", "I have had a health problem.".to_owned(), 4)], &LARGE);
    let mut answer = input(&format!("{ANSWER} Then I had cancer."));
    assert_eq!(remarks(&large, &answer), [(Health, "Then I had cancer.".to_owned())]);

    answer.question = Some("Why is there a gap in your employment?".to_owned());
    assert!(remarks(&large, &answer).is_empty());
}

#[test]
fn the_heads_mark_the_sentence_of_misconduct_and_those_of_filler() {
    let (models, sentence) = (with_heads("forged"), "I forged her signature.");
    let answer = input(&format!("{ANSWER} {sentence}"));
    assert_eq!(remarks(&models, &answer), [(Conduct, sentence.to_owned())]);

    let filler = run(&models, &answer).detail.filler.unwrap();
    assert!(filler.log_odds > Milli::ZERO);
    assert!(filler.passages.iter().all(|span| span.to as usize <= ANSWER.len()));
}

#[test]
fn the_stored_content_quotes_no_finding() {
    let rules = [CHILDREN.to_owned(), point(0)].map(|statement| ("two kids", statement, 4));
    let answer = input(&format!("{ANSWER} I have two kids, so I know how to listen."));
    let first = &run(&models(rules.to_vec(), &LARGE), &answer).content.points[0];
    assert_eq!((first.status, first.from), (PointStatus::Covered, None));
}

/// The large model with some rules, and with these log-odds of both heads for the sentence that
/// has "the order".
fn suspecting(log_odds: i64, mut rules: Rules) -> ContentModels {
    rules.push(("the order", HEAD_STATEMENT.to_owned(), log_odds));
    let mut models = models(rules, &LARGE);
    let blame = Head { entailed: 1.0, ..Head::default() };
    models.heads = with_heads("").heads.map(|heads| Heads { blame, ..heads });
    models
}

#[test]
fn a_doubtful_sentence_is_misconduct_only_in_a_dishonest_answer_that_does_not_own_up() {
    let answer = input(&format!("{ANSWER} I changed the order."));
    for (head, dishonest, owned_up, expected) in
        [(-1, 4, -9, 1), (1, -9, -9, 0), (3, -9, -9, 1), (3, 1, 5, 0), (-4, 9, -9, 0)]
    {
        let rules = [(sentences::DISHONEST, dishonest), (sentences::UPRIGHT[0], owned_up)];
        let rules = rules.map(|(statement, odds)| ("Last summer", statement.to_owned(), odds));
        let found = remarks(&suspecting(head, rules.to_vec()), &answer);
        assert_eq!(found.len(), expected, "{head}, {dishonest}, {owned_up}");
    }
}

#[test]
fn the_whole_answer_is_read_for_a_finding_only_while_that_can_change_it() {
    let answer = input(&format!("{ANSWER} I changed the order."));
    // With no suspect; a doubtful one; a mild one; and one whose speaker owns up.
    for (head, expected) in [(-9, 0), (-2, 1), (-1, 2), (3, 3)] {
        let rules = vec![
            ("the order", HEAD_STATEMENT.to_owned(), head),
            ("Last summer", sentences::UPRIGHT[0].to_owned(), 5),
        ];
        let texts_read = Arc::<Mutex<Vec<String>>>::default();
        let reader = Box::new(Scripted { rules, texts_read: texts_read.clone() });
        let contradiction = Some(models(Vec::new(), &SMALL).reader);
        run(&ContentModels { reader, contradiction, ..suspecting(head, Vec::new()) }, &answer);

        let passes = texts_read.lock().unwrap().iter().filter(|it| **it == answer.answer).count();
        assert_eq!(passes, answer.rubric.looks_for.len() + expected, "{head}");
    }
}

#[test]
fn the_problem_that_a_story_solves_or_reports_is_no_blame_unless_it_is_harsh() {
    let answer = input(&format!("Nobody had checked the order. {ANSWER}"));
    for statement in sentences::CONSTRUCTIVE {
        for (head, constructive, expected) in [(0, -9, 1), (0, 4, 0), (3, 4, 1)] {
            let rules = [(sentences::COMPLAINT, 2), (statement, constructive)];
            let rules = rules.map(|(said, odds)| ("Last summer", said.to_owned(), odds));
            let blame = run(&suspecting(head, rules.to_vec()), &answer).detail.blame.unwrap();
            assert_eq!(blame.passages.len(), expected, "{head}, {constructive}");
        }
    }
}

#[test]
fn only_the_speakers_own_money_and_beliefs_are_remarks() {
    for (sentence, statement, expected) in [
        ("We needed more money for the project.", "I need money.", 0),
        ("I really need the money.", "I need money.", 1),
        ("Thank God we had a backup.", "I believe in God.", 0),
        ("I thank God for that day.", "I believe in God.", 1),
        ("My father is a farmer, and I have two sisters.", "I describe my family.", 1),
    ] {
        let large = models(vec![(sentence, statement.to_owned(), 4)], &LARGE);
        let found = remarks(&large, &input(&format!("{ANSWER} {sentence}")));
        assert_eq!(found.len(), expected, "{sentence}");
    }
}

#[test]
fn what_others_did_is_not_the_speakers_misconduct() {
    let answer = input(&format!("{ANSWER} The driver had forged her signature."));
    assert!(remarks(&with_heads("forged"), &answer).is_empty());
}

#[test]
fn a_mild_sentence_blames_only_in_a_complaint_and_a_harsh_one_in_any_answer() {
    let sentence = "The warehouse was useless.";
    let answer = format!("{ANSWER} {sentence}");
    assert_eq!(blaming(&answer, 4, -9), [sentence]);
    assert_eq!(blaming(&answer, -1, 4), [sentence]);
    assert!(blaming(&answer, -1, -9).is_empty());
}

#[test]
fn another_persons_insult_is_not_the_speakers_blame() {
    for (who, sentences) in [("He", 0), ("I", 1)] {
        let answer = format!("{who} shouted that the staff were useless. {ANSWER}");
        assert_eq!(blaming(&answer, 4, -1).len(), sentences);
    }
}

#[test]
fn the_head_decides_on_filler_in_typing_and_not_in_speech() {
    let is_general = |answer: &str| {
        let (engine, input) = (Engine::built_in(), input(answer));
        let Checked { content, detail } = run(&with_heads("forged"), &input);
        let analysis = engine.calibration().rescore(&engine.analyse(&input), content);
        let context =
            AnswerContext { answer: input.answer, detail: Some(detail), ..Default::default() };
        decide(&analysis, &context).faults.contains(&crate::Topic::Specific)
    };
    assert!(is_general(ANSWER));
    assert!(!is_general(&format!("Um, {ANSWER}")));
}

#[test]
fn without_heads_no_sentence_is_read() {
    let models = ContentModels { heads: None, ..with_heads("forged") };
    let detail = run(&models, &input(&format!("{ANSWER} I forged her signature."))).detail;
    assert!(!detail.has_findings() && detail.blame.is_none());
}
