//! Tests of invariants that hold for every answer and calibration.

use super::*;

const STORY: &str = "Last spring our returns desk was overloaded and two parcels in ten went \
    missing. My task was to cut the backlog before the summer. I mapped every step, removed \
    the second scan and taught the new order to nine colleagues. As a result missing parcels \
    fell from 20 percent to 4 percent within six weeks.";

/// Shared by all tests, because building an engine costs more than an analysis.
fn engine() -> &'static Engine {
    static ENGINE: std::sync::LazyLock<Engine> = std::sync::LazyLock::new(Engine::built_in);
    &ENGINE
}

fn analyse(answer: &str) -> Analysis {
    let question = Some("Tell me about a time you improved a process.".to_owned());
    let input = AnswerInput { question, answer: answer.to_owned(), ..AnswerInput::default() };
    engine().analyse(&input)
}

#[test]
fn score_is_baseline_plus_drivers() {
    let analysis = analyse(STORY);
    let points: Milli = analysis.drivers.iter().map(|driver| driver.points).sum();
    assert_eq!(analysis.score, Some(analysis.baseline + points));
    assert!(analysis.score > Some(analysis.baseline), "{:?}", analysis.drivers);
}

#[test]
fn answer_is_clear_only_for_its_own_question() {
    const GIVEN: [(&str, &str); 4] = [
        (
            "Tell me about a conflict with a coworker.",
            "Two of the porters weren't speaking after the rota changed, and I was one of them. I \
             went and found Dave in the canteen and said I'd been short with him. We swapped a \
             weekend and it was fine after that.",
        ),
        (
            "Describe a time when you missed a deadline.",
            "The printer of the parish magazine broke down on the Thursday, so I rang the vicar \
             and told him it would be Monday. I drove the copies round myself. Nobody minded in \
             the end.",
        ),
        ("What salary do you expect?", "Around 2,800 a month, and a bit more if there are nights."),
        (
            "Why do you want to work here?",
            "My gran was in a home like yours, and the girls there sang with her every morning. I \
             want to do that for somebody.",
        ),
    ];
    for (own, answer) in GIVEN {
        let analyse_for = |question: &str| {
            let (question, answer) = (Some(question.to_owned()), answer.to_owned());
            engine().analyse(&AnswerInput { question, answer, ..AnswerInput::default() })
        };
        let right = analyse_for(own);
        assert_eq!(right.answered.label, Some(AnsweredLabel::Clear), "{own}");
        for (other, _) in GIVEN.into_iter().filter(|(question, _)| *question != own) {
            let wrong = analyse_for(other);
            assert_ne!(wrong.answered.label, Some(AnsweredLabel::Clear), "{other} {answer}");
            assert!(wrong.score < right.score, "{other} {answer}");
        }
    }
}

#[test]
fn saying_it_three_times_gains_nothing() {
    let once = analyse(STORY).score.expect("scored");
    let thrice = analyse(&[STORY; 3].join(" ")).score.expect("scored");
    assert!(thrice - once <= Milli::whole(1), "{once:?} {thrice:?}");
}

#[test]
fn a_stated_result_never_lowers_structure_or_evidence() {
    const RESULTS: [&str; 4] = [
        "As a result complaints fell by 30 percent within two months.",
        "In the end we saved $40,000 a year.",
        "Sales rose from 20 to 26 orders a day within one quarter.",
        "As a result lost parcels fell from 9% to 2% in six weeks.",
    ];
    for answer in [STORY, "I fixed it.", "", "We had no plan. I wrote one because we had to."] {
        let before = analyse(answer);
        for after in RESULTS
            .iter()
            .flat_map(|result| [format!("{answer} {result}"), format!("{result} {answer}")])
        {
            let with_result = analyse(&after);
            for name in ["structure", "quantified_evidence"] {
                let value = |a: &Analysis| a.signals[name].value;
                assert!(value(&with_result) >= value(&before), "{name}: {after}");
            }
            assert!(
                with_result.signals["quantified_evidence"].value > Some(Milli::ZERO),
                "{after}"
            );
        }
    }
}

#[test]
fn noise_gets_no_score_but_all_signals() {
    for noise in ["", "\u{0}", "word ".repeat(60).as_str(), "blorp fnitz ".repeat(30).as_str()] {
        let analysis = analyse(noise);
        assert_eq!(analysis.score, None, "{noise:?}");
        assert!(analysis.insufficient_because.is_some() && analysis.drivers.is_empty());
        for name in greenroom_domain::interviews::analysis::SIGNAL_NAMES {
            assert!(analysis.signals.contains_key(name), "{name}");
        }
    }
}

#[test]
fn every_span_is_within_the_answer() {
    let foreign = "Um, café “naïve” — 我们 tested it, you know, for 3 weeks.";
    let text = format!("😀 {STORY} {foreign}");
    let length = text.chars().count() as u32;
    let analysis = analyse(&text);
    let spans = analysis.signals.values().flat_map(|signal| &signal.evidence);
    for (from, to) in spans
        .map(|e| (e.from, e.to))
        .chain(analysis.sentences.iter().map(|sentence| (sentence.from, sentence.to)))
    {
        assert!(from < to && to <= length, "{from}..{to} of {length}");
    }
}

/// Deterministic random texts, made of fragments that trigger rules.
fn strange_texts() -> Vec<String> {
    const PIECES: [&str; 40] = [
        "I",
        "we",
        "built",
        "fell",
        "from",
        "to",
        "40%",
        "one",
        "$",
        "9999999999999999999",
        "2.5",
        ",",
        ".",
        "\n",
        "?",
        "—",
        "-",
        "'",
        "’",
        "😀",
        "é",
        "e\u{301}",
        "我们",
        "\u{fffd}",
        "\u{0}",
        "not",
        "nobody",
        "if",
        "would",
        "chose",
        "instead of",
        "because",
        "um",
        "years of",
        "led a team of",
        "million",
        "was",
        "the",
        "complaints",
        "so",
    ];
    let mut state: u64 = 7;
    let mut draw = |below: usize| {
        state =
            state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) as usize % below
    };
    (0..400)
        .map(|_| {
            let count = draw(60);
            (0..count)
                .map(|_| format!("{}{}", PIECES[draw(40)], ["", " "][usize::from(draw(4) > 0)]))
                .collect()
        })
        .collect()
}

#[test]
fn any_text_is_analysed_with_valid_spans_and_an_exact_sum() {
    let engine = engine();
    let texts = strange_texts();
    for (text, other) in texts.iter().zip(texts.iter().rev()) {
        let input = AnswerInput {
            question: Some(other.clone()),
            answer: text.clone(),
            cv: Some(other.clone()),
            earlier: Some(vec![text.clone(), other.clone()]),
            ..AnswerInput::default()
        };
        let analysis = engine.analyse(&input);
        let length = text.chars().count() as u32;
        let evidence = analysis.signals.values().flat_map(|signal| &signal.evidence);
        let spans = evidence.map(|e| (e.from, e.to));
        for (from, to) in spans.chain(analysis.sentences.iter().map(|s| (s.from, s.to))) {
            assert!(from < to && to <= length, "{from}..{to} of {length}: {text:?}");
        }
        let points: Milli = analysis.drivers.iter().map(|driver| driver.points).sum();
        assert!(analysis.score.is_none_or(|score| score == analysis.baseline + points));
        assert!(analysis.score.is_none_or(|s| (Milli::ZERO..=Milli::whole(100)).contains(&s)));
        for (name, value) in engine.meters(&input) {
            let same = value.is_none() || value == analysis.signals[&name].value;
            assert!(same, "meters and analysis differ: {name}");
        }
    }
}

#[test]
fn job_description_terms_are_quoted_and_do_not_change_the_score() {
    let mut input = AnswerInput { answer: STORY.to_owned(), ..AnswerInput::default() };
    let before = engine().analyse(&input);
    input.job_description = Some("We seek somebody who plans parcel routes.".to_owned());
    let after = engine().analyse(&input);
    let quoted = &after.signals["relevance"].evidence;
    assert!(quoted.iter().any(|evidence| evidence.rule == "relevance.job_term"), "{quoted:?}");
    assert_eq!(before.score, after.score);
}

#[test]
fn the_whole_answer_counts_whatever_its_length() {
    let rest = (0..60).map(|n| format!("The clerk in office {n} had a grey cabinet. "));
    let long: String = rest.collect::<String>() + STORY;
    let value = |answer: &str| analyse(answer).signals["quantified_evidence"].value;
    assert!(value(&long) >= value(STORY), "the end of a long answer is not read");
}

#[test]
fn generic_answer_gets_a_hint_to_give_an_example() {
    let question = "What is your greatest strength?";
    for (answer, is_vague) in [
        (
            "I have always been a natural leader. I believe that good leadership means listening \
             to people and bringing out the best in everyone. I stay positive under pressure, I \
             communicate openly, and I always make sure that the whole team is motivated.",
            true,
        ),
        // Poorly phrased, but specific.
        (
            "so the boss he was sick and the ovens they must be on at four, and nobody did move, \
             so I did say you do the dough and you the trays, and I burn my hand, but we had bread",
            false,
        ),
        (STORY, false),
    ] {
        let question = Some(question.to_owned());
        let input = AnswerInput { question, answer: answer.to_owned(), ..AnswerInput::default() };
        let hints = engine().analyse(&input).hints;
        let asked = hints.iter().any(|hint| hint.code == "wording.vague");
        assert_eq!(asked, is_vague, "{answer}: {hints:?}");
        // Speech rambles, so spoken answers never get this hint, with or without word times.
        let hints = engine().analyse(&AnswerInput { spoken: true, ..input }).hints;
        assert!(hints.iter().all(|hint| hint.code != "wording.vague"), "{answer}: {hints:?}");
    }
}
