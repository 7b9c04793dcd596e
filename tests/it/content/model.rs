//! The entailment model and the sentence encoder, on tiny generated weights.

use greenroom_domain::fixed_point::Milli;
use greenroom_inference::embedding::{SentenceEncoder, WordPieceTokenizer, cosine};
use greenroom_inference::entailment::{EntailmentModel, ModelError, interruption};
use serde_json::{Value, json};

use super::tiny::{self, AGREES, DISAGREES};
use super::{number, quoted, score, statuses};
use crate::corpora::{corpus, feed_mutations};
use crate::durability::Rng;
use crate::fixtures::{self, check_analysis};
use crate::node::{greenroom, run};

const STORY: &str = "Tell me about a time when you improved something.";

type Damage = fn(&mut tiny::Files);

fn replace(bytes: &mut Vec<u8>, from: &str, to: &str) {
    let at = bytes.windows(from.len()).position(|part| part == from.as_bytes()).unwrap();
    bytes.splice(at..at + from.len(), to.bytes());
}

fn with_changed_digit(whole: &tiny::Files, rng: &mut Rng) -> tiny::Files {
    let mut below = |n: usize| rng.below(n as u64) as usize;
    let mut files = whole.clone();
    let bytes = &mut files[below(3)].1;
    // The index of the weights is in the first kilobytes.
    let digits: Vec<usize> =
        (0..bytes.len().min(7_000)).filter(|at| bytes[*at].is_ascii_digit()).collect();
    bytes[digits[below(digits.len())]] = b"0123456789-e"[below(12)];
    files
}

fn open_model(files: &tiny::Files) -> EntailmentModel {
    let dir = tempfile::tempdir().unwrap();
    tiny::write(dir.path(), files);
    EntailmentModel::open(dir.path()).unwrap()
}

fn embed(files: &tiny::Files, texts: &[&str]) -> Result<Vec<Vec<f32>>, ModelError> {
    let dir = tempfile::tempdir().unwrap();
    tiny::write(dir.path(), files);
    SentenceEncoder::open(dir.path())?.embed(texts)
}

fn with_marker_model(lines: &[Value]) -> Vec<Value> {
    let dir = tempfile::tempdir().unwrap();
    score(&["--content-model", &tiny::write(dir.path(), &tiny::marker())], lines, 0)
}

/// The expected values come from `DebertaV2ForSequenceClassification` in Python's `transformers`,
/// with the same weights. The long text reaches the logarithmic position buckets.
#[test]
fn logits_match_the_python_reference_in_both_precisions() {
    let long = "the quick brown fox jumps over the lazy dog ".repeat(6);
    for half in [false, true] {
        let dir = tempfile::tempdir().unwrap();
        tiny::write(dir.path(), &tiny::random(half));
        let model = EntailmentModel::open(dir.path()).unwrap();
        for (premise, hypothesis, expected) in [
            ("a zebra", "it runs", [-0.6723, -0.3761, 0.6005]),
            (&long, "a dog sleeps", [-0.7816, -0.9407, 0.2357]),
        ] {
            let logits = model.logits(premise, hypothesis).unwrap();
            let close = logits.iter().zip(expected).all(|(a, b)| (a - b).abs() < 0.005);
            assert!(close && logits.len() == 3, "{logits:?}, expected {expected:?}");
        }
        let [typed, unknown] = ["a [SEP] b", "a ??? b"].map(|text| model.logits(text, "c"));
        assert_eq!(typed, unknown, "text does not become a control token");
    }
}

#[test]
fn a_covered_point_has_a_quote_and_raises_the_score_and_a_red_flag_lowers_it() {
    let marked = format!("{} I fed the {AGREES}.", fixtures::ANSWER);
    let line = |answer: &str, red_flags: &[&str]| {
        json!({"id": 1, "question": STORY, "answer": answer, "looks_for": ["I measured it."],
            "red_flags": red_flags})
    };
    let denied = marked.replace(AGREES, DISAGREES);
    let lines = [line(&marked, &[]), line(&denied, &[]), line(&marked, &["I hid it."])];
    let results = with_marker_model(&lines);
    results.iter().for_each(check_analysis);
    let [covered, denied, flagged] = &results[..] else { panic!("three lines") };
    assert_eq!(covered["content"]["method"], "model");
    assert_eq!(statuses(covered), ["covered"]);
    assert!(quoted(&marked, &covered["content"]["points"][0]).ends_with('.'));
    assert_eq!(statuses(denied), ["contradicted"]);
    assert_eq!(denied["feedback"]["next"]["kind"], "check");
    assert_eq!(statuses(flagged), ["unknown"], "an answer with a warning gets no credit");
    assert_eq!(flagged["content"]["red_flags"][0]["text"], "I hid it.");
    for worse in [denied, flagged] {
        assert!(number(&covered["score"]) > number(&worse["score"]) + 20.0, "{worse}");
    }
}

#[test]
fn a_factual_point_is_contradicted_and_a_line_without_a_rubric_is_left_alone() {
    let answer = format!("It is because of the {DISAGREES} that lives in the dough.");
    let plain = json!({"id": 1, "question": "Why does dough rise?", "answer": answer});
    let mut factual = plain.clone();
    factual["reference"] = "Yeast releases a gas.".into();
    let results = with_marker_model(&[factual, plain.clone()]);
    assert_eq!(statuses(&results[0]), ["contradicted"]);
    assert_eq!(quoted(&answer, &results[0]["content"]["points"][0]), answer);
    assert_eq!(results[1], score(&[], &[plain], 0)[0]);
}

#[test]
fn the_end_of_an_answer_longer_than_the_window_is_read() {
    // The tiny vocabulary has a token per letter, so this is several windows.
    let filler = format!("{} ", fixtures::ANSWER).repeat(3);
    assert!(filler.len() > 2 * 320);
    let answer = format!("{filler}Then I fed the {AGREES}.");
    let line = json!({"id": 1, "question": STORY, "answer": answer, "looks_for": ["I did."]});
    let result = &with_marker_model(&[line])[0];
    assert_eq!(statuses(result), ["covered"]);
    let from = result["content"]["points"][0]["from"].as_u64().unwrap() as usize;
    assert!(from > answer.len() - 2 * 320, "the quote is in the last window");
}

#[test]
fn a_missing_unsupported_or_damaged_model_gives_its_cause() {
    let rows: [(Damage, &str); 8] = [
        (|files| files.clear(), "config.json cannot be read"),
        (|files| files.truncate(2), "model.safetensors cannot be read"),
        (|files| replace(&mut files[0].1, "deberta-v2", "bert"), "model_type is \"bert\""),
        (|files| replace(&mut files[0].1, "ENTAILMENT", "positive"), "its labels are"),
        (|files| files[1].1.truncate(50), "tokenizer.json is damaged"),
        (|files| files[2].1.truncate(20_000), "cut off"),
        (|files| files[2].1 = b"version https://git-lfs".to_vec(), "not a safetensors file"),
        (|files| replace(&mut files[2].1, "F32", "I32"), "expected F32 or F16"),
    ];
    for (damage, cause) in rows {
        let (dir, mut files) = (tempfile::tempdir().unwrap(), tiny::marker());
        damage(&mut files);
        let folder = tiny::write(dir.path(), &files);
        let output = run(greenroom().args(["score", "--content-model", &folder]), b"");
        let error = String::from_utf8_lossy(&output.stderr);
        let error = error.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(output.status.code() == Some(1) && error.contains(cause), "{cause}: {error}");
    }
}

#[test]
fn randomly_changed_model_files_load_or_are_refused_without_a_panic() {
    let (dir, whole) = (tempfile::tempdir().unwrap(), tiny::random(true));
    let (mut rng, mut loaded) = (Rng::new(), 0);
    for _ in 0..200 {
        tiny::write(dir.path(), &with_changed_digit(&whole, &mut rng));
        let logits =
            EntailmentModel::open(dir.path()).and_then(|model| model.logits("a zebra", "z"));
        loaded += usize::from(logits.is_ok());
    }
    assert!((1..200).contains(&loaded), "{loaded}");
}

#[test]
fn a_pass_that_is_no_longer_wanted_ends_after_its_current_layer() {
    let model = open_model(&tiny::random(false));
    let pass = || model.logits("a zebra", "it runs");
    let whole = pass().unwrap();

    let is_first_layer = std::cell::Cell::new(true);
    assert_eq!(interruption::run_while(move || is_first_layer.take(), pass), Ok(None));
    assert_eq!(pass().unwrap(), whole, "later passes on this thread run to their end");
    assert_eq!(interruption::run_while(|| true, pass), Ok(Some(whole)));
}

#[test]
fn a_pair_has_the_same_verdict_alone_and_in_a_batch() {
    let model = open_model(&tiny::random(true));
    let texts: Vec<String> = (1..12).map(|n| "the lazy dog ".repeat(n * n / 2 + 1)).collect();
    let pairs: Vec<(&str, &str)> = texts.iter().map(|text| (&text[..], "it runs")).collect();
    let alone: Vec<_> = pairs.iter().map(|pair| model.test_pairs(&[*pair]).unwrap()[0]).collect();
    assert_eq!(model.test_pairs(&pairs).unwrap(), alone);
    assert!(alone[0] != alone[1] && alone.iter().all(|verdict| verdict.quote.is_none()));
}

#[test]
fn an_estimate_follows_its_own_statement_and_every_window_of_the_text() {
    let model = open_model(&tiny::marker());
    let plain = "the lazy dog ".repeat(35);
    let marked = format!("{plain}{AGREES}");
    for (text, statement, expected) in
        [(&plain, "it runs", false), (&plain, AGREES, true), (&marked, "it runs", true)]
    {
        let sentences = [(0, text.len() as u32)];
        let (first, cache) = model.test_and_cache(text, &sentences, "a").unwrap().unwrap();
        let full = model.test(text, &sentences, &["a"], &Default::default()).unwrap();
        assert_eq!(Some(vec![first]), full);

        let estimate = cache.estimate(statement).unwrap().unwrap();
        assert_eq!(estimate.verdict.entailed > Milli::ZERO, expected, "{statement}");
        assert_eq!(cache.estimate(&plain).unwrap(), None, "this statement is too long");
    }
    for text in ["a dog".to_owned(), plain.repeat(2)] {
        assert!(model.test_and_cache(&text, &[], "a").unwrap().is_none());
    }
}

#[test]
fn a_long_premise_is_read_whole_and_an_unchecked_pair_is_not_entailed() {
    let long = format!("{}{AGREES}", "word ".repeat(300));
    let pairs = [("", "a"), (AGREES, ""), (AGREES, &long), (&long, "a"), ("b", "a")];
    let found = open_model(&tiny::two_label_marker()).test_pairs(&pairs).unwrap();
    assert!(found[..3].iter().all(|verdict| verdict.entailed == -Milli::MOST));
    assert!(found[3].entailed > Milli::ZERO && found[4].entailed < Milli::ZERO, "{found:?}");
}

#[test]
fn only_a_model_without_a_contradiction_label_reads_512_tokens_at_once() {
    for (files, has_label, premise_tokens_max) in
        [(tiny::marker(), true, 320), (tiny::two_label_marker(), false, 507)]
    {
        let model = open_model(&files);
        assert_eq!(model.has_contradiction_label(), has_label);
        // The two markers weaken each other only if one window has both.
        let entailed = |tokens: usize| {
            let text = format!("{AGREES} {} {DISAGREES}", "a".repeat(tokens - 3));
            model.test_pairs(&[(&text, "a")]).unwrap()[0].entailed.0
        };
        let [short, full, split] = [4, premise_tokens_max, premise_tokens_max + 1].map(entailed);
        assert!((full - short).abs() < 100 && split > full + 500, "{short} {full} {split}");
    }
}

/// The expected values come from `MPNetModel` in Python's `transformers`, with the same weights.
#[test]
fn sentence_vectors_match_the_python_reference_alone_and_in_a_batch() {
    let long = "the quick brown fox jumps over the lazy dog ".repeat(6);
    let rows = [
        ("", [-0.0247, -0.0888, -0.1924, 0.1935]),
        ("A Zébra", [0.0700, -0.0422, -0.0448, 0.2122]),
        (&long, [0.1656, -0.1015, -0.0735, 0.0851]),
    ];
    let (files, rows) = (tiny::random_encoder(), rows.repeat(2));
    let vectors = embed(&files, &Vec::from_iter(rows.iter().map(|row| row.0))).unwrap();
    assert_eq!(vectors.len(), rows.len());
    for (vector, (text, expected)) in vectors.iter().zip(rows) {
        assert!(vector.iter().zip(expected).all(|(a, b)| (a - b).abs() < 0.001), "{vector:?}");
        assert!((cosine(vector, vector) - 1.0).abs() < 1e-5);
        assert_eq!(*vector, embed(&files, &[text]).unwrap()[0]);
    }
}

#[test]
fn the_end_of_a_long_text_counts_as_much_as_its_start() {
    let long = "a ".repeat(700) + &"b ".repeat(700);
    let vectors = embed(&tiny::encoder(), &[&long, "aaaa", "bbbb", "cccc"]).unwrap();
    let [start, end, absent] = [1, 2, 3].map(|n| cosine(&vectors[0], &vectors[n]));
    assert!(end > 0.6 && (start - end).abs() < 1e-4 && absent < 0.1, "{start} {end} {absent}");
}

#[test]
fn a_missing_or_damaged_encoder_gives_its_cause_and_does_not_panic() {
    let rows: [(Damage, &str); 5] = [
        (|files| files.truncate(2), "model.safetensors cannot be read"),
        (|files| replace(&mut files[0].1, "mpnet", "bert"), "expected \"mpnet\""),
        (|files| replace(&mut files[1].1, "</s>", "end"), "no </s> token"),
        (|files| replace(&mut files[1].1, "BertNormalizer", "NFC"), "uncased BERT"),
        (|files| files[2].1.truncate(20_000), "encoder/model.safetensors is damaged"),
    ];
    let (whole, mut rng) = (tiny::random_encoder(), Rng::new());
    for (damage, cause) in rows {
        let mut files = whole.clone();
        damage(&mut files);
        let error = embed(&files, &[]).unwrap_err().to_string();
        assert!(error.contains(cause), "{cause}: {error}");
    }
    let changed = (0..200).map(|_| embed(&with_changed_digit(&whole, &mut rng), &["a zebra"]));
    assert!((1..200).contains(&changed.flatten().count()));
}

#[test]
fn the_wordpiece_corpus_is_tokenized_or_refused_also_when_mutated() {
    let is_read = |bytes: &[u8]| {
        let input = String::from_utf8_lossy(bytes);
        let (file, text) = input.split_once('\n').unwrap_or((&input, ""));
        let Ok(tokenizer) = WordPieceTokenizer::parse(file.as_bytes(), 16) else { return false };
        assert!(tokenizer.encode(text).iter().all(|id| *id < 16));
        true
    };
    for (name, bytes) in corpus("wordpiece") {
        assert_eq!(is_read(&bytes), name.starts_with("good-"), "{name}");
    }
    assert!(feed_mutations("wordpiece", is_read) > 0);
}
