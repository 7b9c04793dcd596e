//! Tests of the passes that a check saves.

use greenroom_inference::entailment::interruption;

use super::*;

/// A model with some rules for its full passes, and others for its estimates.
struct Estimating {
    full: Scripted,
    rough: Scripted,
}

impl Entailment for Estimating {
    fn infer(
        &self,
        text: &str,
        sentences: &[Span],
        statements: &[&str],
    ) -> Result<Vec<Inference>, ModelError> {
        self.full.infer(text, sentences, statements)
    }

    fn infer_with_estimator(
        &self,
        text: &str,
        sentences: &[Span],
        statement: &str,
    ) -> Result<Option<(Inference, Estimator<'_>)>, ModelError> {
        let found = self.infer(text, sentences, &[statement])?.remove(0);
        let text = text.to_owned();
        let sentences = sentences.to_vec();
        let estimate: Estimator<'_> =
            Box::new(move |other: &str| Ok(self.rough.infer(&text, &sentences, &[other])?.pop()));
        Ok(Some((found, estimate)))
    }

    fn infer_pairs(&self, pairs: &[(&str, &str)]) -> Result<Vec<EntailmentVerdict>, ModelError> {
        self.full.infer_pairs(pairs)
    }

    fn head_features(&self, sentences: &[&str]) -> Result<Vec<SentenceFeatures>, ModelError> {
        self.full.head_features(sentences)
    }
}

fn estimating(full: Rules, rough: Rules) -> Box<dyn Entailment> {
    let [full, rough] = [full, rough].map(|rules| Scripted { rules, texts_read: Arc::default() });
    Box::new(Estimating { full, rough })
}

/// A reader with these log-odds for the four points, in a full pass and as an estimate.
fn reader(full: [i64; 4], rough: [i64; 4], thresholds: &'static Thresholds) -> ContentModels {
    let rules = |odds: [i64; 4]| (0..4).map(|at| ("drove over", point(at), odds[at])).collect();
    ContentModels::new(estimating(rules(full), rules(rough)), thresholds)
}

fn log_odds(checked: &Checked) -> Vec<i64> {
    checked.detail.points.iter().map(|point| point.log_odds.0 / 1_000).collect()
}

#[test]
fn only_the_first_point_and_those_near_a_threshold_get_a_full_pass() {
    let large = reader([5, 5, -1, -1], [6, 6, 1, -2], &LARGE);
    assert_eq!(log_odds(&run(&large, &input(ANSWER))), [5, 6, -1, -2]);
}

#[test]
fn the_small_model_gives_no_verdict_on_an_estimate() {
    let small = reader([5; 4], [8; 4], &SMALL);
    assert_eq!(log_odds(&run(&small, &input(ANSWER))), [5; 4]);
}

#[test]
fn a_check_that_resumes_at_a_later_point_has_the_same_result() {
    let large = reader([5; 4], [6; 4], &LARGE);
    let engine = Engine::built_in();
    let answer = input(ANSWER);
    let setting = AnswerSetting::default();

    let mut ahead = PausedCheck::default();
    let is_first = std::cell::Cell::new(true);
    let read = || ahead.read_ahead(&large, &engine, &answer, setting, &|_| ());
    assert_eq!(interruption::run_while(move || is_first.take(), read), Ok(None));
    assert_eq!(ahead.verdicts().len(), 1);

    let stage = |paused| check_stage(&large, &engine, &answer, setting, Some(paused), &|_, _| ());
    let CheckStage::Paused(paused) = stage(ahead).unwrap() else { panic!("it did not pause") };
    assert_eq!(stage(paused).unwrap(), CheckStage::Done(Some(run(&large, &answer))));
}

#[test]
fn a_red_flag_is_decided_by_a_full_pass() {
    let flag = "I shouted at the customer.";
    let mut answer = input(ANSWER);
    answer.rubric.red_flags = vec![flag.to_owned()];
    for (full, rough, expected) in [(6, 2, 1), (0, 6, 0)] {
        let rules = |odds| vec![("warehouse", flag.to_owned(), odds)];
        let mut large = models(Vec::new(), &LARGE);
        large.contradiction = Some(estimating(rules(full), rules(rough)));
        assert_eq!(run(&large, &answer).content.red_flags.len(), expected, "{full}, {rough}");
    }
}

#[test]
fn passages_are_tested_only_for_a_quote_and_until_one_is_good() {
    for (odds, passages_tested) in [(9, 1), (-3, 0)] {
        let rules = vec![("", point(0), odds)];
        let texts_read = Arc::<Mutex<Vec<String>>>::default();
        let reader = Box::new(Scripted { rules, texts_read: texts_read.clone() });
        let mut large = ContentModels::new(reader, &LARGE);
        large.contradiction = Some(models(Vec::new(), &SMALL).reader);
        large.encoder = Some(Box::new(Topic("no such word")));

        let checked = run(&large, &input(ANSWER));

        let passages = texts_read.lock().unwrap().iter().filter(|it| **it != ANSWER).count();
        assert_eq!(passages, passages_tested);
        assert_ne!(
            checked.content.points[0].from.is_some(),
            checked.detail.points[0].maybe.is_some()
        );
    }
}

/// The large model, with a prior that follows only a passage's place and the attention to it.
fn with_prior(rules: Rules) -> ContentModels {
    let mut large = models(rules, &LARGE);
    large.contradiction = Some(models(Vec::new(), &SMALL).reader);
    large.encoder = Some(Box::new(Topic("no such word")));
    large
}

#[test]
fn the_model_chooses_the_words_for_an_unsure_point_if_the_prior_is_tied() {
    // For the third point, the last three sentences have nearly the same prior.
    let answer =
        format!("{ANSWER} She came back for it the next day and thanked everyone in the shop.");
    for words in ["Then I called", "I drove over", "She came back"] {
        let checked = run(&with_prior(vec![(words, point(2), -3)]), &input(&answer));

        let AnswerSpan { from, to } = checked.detail.points[2].maybe.unwrap();
        assert!(wording::slice(&answer, (from, to)).starts_with(words), "{words}");
    }
}

#[test]
fn a_short_passage_is_shown_only_if_the_model_prefers_it() {
    let sentence = "I drove over and collected it that afternoon.";
    // The prior chooses it for the last point, because it ends the answer and gets most attention.
    let short = "Um, yes, gladly.";
    let answer = format!("{ANSWER} {short}");

    for (sentence_odds, short_odds, status, expected) in [
        (-3, -9, PointStatus::Unknown, sentence),
        (5, 0, PointStatus::Covered, sentence),
        (1, 5, PointStatus::Covered, short),
    ] {
        let rules = vec![(sentence, point(3), sentence_odds), (short, point(3), short_odds)];

        let checked = run(&with_prior(rules), &input(&answer));

        let found = &checked.content.points[3];
        let highlight = checked.detail.points[3].maybe.map(|span| (span.from, span.to));
        let shown = found.from.zip(found.to).or(highlight).unwrap();
        assert_eq!(found.status, status);
        assert_eq!(wording::slice(&answer, shown), expected);
    }
}
