//! Job ads and CVs as pasted text: `cargo +nightly fuzz run --fuzz-dir tests/fuzz job_ad`.

#![no_main]

use greenroom_insight::Engine;
use greenroom_insight::coach::job_questions::{QUESTIONS_MAX, Sources, choose};
use libfuzzer_sys::fuzz_target;

fuzz_target!(|text: &str| {
    let sources = Sources { ad: text, cv: text, ..Sources::default() };
    let questions = choose(&Engine::built_in(), &sources);
    assert!(questions.len() <= QUESTIONS_MAX);
    let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
    for question in questions {
        assert!(line.contains(&question.quote), "not a quote: {:?}", question.quote);
    }
});
