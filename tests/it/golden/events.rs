//! Every kind of event.

use std::collections::BTreeSet;

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::TimedWord;
use greenroom_domain::interviews::code_run::{CodeRun, RunStatus, TestCounts};
use greenroom_domain::interviews::event::{AudioSpan, Event, EventKind};
use greenroom_domain::interviews::interview::{MemberRole, QuestionReason};
use greenroom_domain::time::Time;

use super::{analysis, assert_stable_format, id, insufficient};

fn event_kinds() -> Vec<EventKind> {
    let words = vec![TimedWord("caf\u{e9}".to_owned(), Milli(120), Milli::whole(1))];
    let answered = |analysis| EventKind::Answered {
        answer_id: id(3),
        question_id: id(2),
        text: "I asked.\nThen I chose \u{1f35e}.".to_owned(),
        analysis,
    };
    vec![
        EventKind::Started {},
        EventKind::Asked {
            question_id: id(2),
            text: "Why \"nights\"?".to_owned(),
            auto: true,
            because: None,
        },
        EventKind::Said {
            question_id: None,
            text: "Because.".to_owned(),
            words: None,
            spoken: None,
            attribution: None,
        },
        EventKind::Said {
            question_id: Some(id(2)),
            text: "caf\u{e9}".to_owned(),
            words: Some(words.clone()),
            spoken: None,
            attribution: None,
        },
        answered(Some(Box::new(analysis()))),
        answered(Some(Box::new(insufficient()))),
        answered(None),
        EventKind::MemberAdded { person_id: id(1), part: MemberRole::Observer },
        EventKind::MemberRemoved { person_id: id(1) },
        EventKind::Finished {},
        EventKind::Cancelled {},
        EventKind::ReportReady {},
        EventKind::Skipped { question_id: id(2) },
        EventKind::Asked {
            question_id: id(4),
            text: "What came of it?".to_owned(),
            auto: false,
            because: Some(QuestionReason {
                rule: "probe.result".to_owned(),
                text: "No result.".to_owned(),
                about: Some(id(2)),
            }),
        },
        EventKind::Said {
            question_id: None,
            text: "caf\u{e9}".to_owned(),
            words: Some(words),
            spoken: Some(AudioSpan {
                listen: "microphone-1".to_owned(),
                from_ms: 90,
                to_ms: 1_300,
                at: Time(1_795_000_000_000),
            }),
            attribution: None,
        },
        EventKind::Corrected { of: 15, text: "caf\u{e9}s".to_owned() },
        EventKind::Reset {},
        EventKind::Chat { text: "    x = 1".to_owned() },
        EventKind::CodeRan(code_run()),
        EventKind::ImportRemoved { listen: "import-0123456789abcdef".to_owned() },
        EventKind::AnswerDeleted { answer_id: id(4), question_id: id(3), follow_ups: vec![id(5)] },
        EventKind::SpeakerNamed { seqs: vec![3], person_id: id(2) },
    ]
}

/// An event kind's index. A new kind fails to compile here, and then fails the test until it has a
/// sample.
fn variant_index(what: &EventKind) -> usize {
    match what {
        EventKind::Started {} => 0,
        EventKind::Asked { .. } => 1,
        EventKind::Said { .. } => 2,
        EventKind::Answered { .. } => 3,
        EventKind::MemberAdded { .. } => 4,
        EventKind::MemberRemoved { .. } => 5,
        EventKind::Finished {} => 6,
        EventKind::Cancelled {} => 7,
        EventKind::ReportReady {} => 8,
        EventKind::Skipped { .. } => 9,
        EventKind::Corrected { .. } => 10,
        EventKind::Reset {} => 11,
        EventKind::Chat { .. } => 12,
        EventKind::CodeRan(_) => 13,
        EventKind::ImportRemoved { .. } => 14,
        EventKind::AnswerDeleted { .. } => 15,
        EventKind::SpeakerNamed { .. } => 16,
    }
}

#[test]
fn every_event_matches_its_golden_serialisation() {
    let kinds = event_kinds();
    let indices: BTreeSet<usize> = kinds.iter().map(variant_index).collect();
    assert!(indices.into_iter().eq(0..=16), "one of each kind at least");
    let event = |(n, what): (usize, EventKind)| {
        let by = if n % 2 == 0 { Some(id(1)) } else { None };
        Event { seq: n as u64 + 1, at: Time(1_795_000_000_120 + n as i64), by, what }
    };
    let events: Vec<Event> = kinds.into_iter().enumerate().map(event).collect();
    assert_stable_format("events.json", &events);
}

fn code_run() -> CodeRun {
    CodeRun {
        version: 8,
        language: "python".to_owned(),
        question_id: Some(id(2)),
        status: RunStatus::OutOfMemory,
        output: "MemoryError\n".to_owned(),
        truncated: false,
        duration_ms: 120,
        tests: Some(TestCounts { passed: 1, total: 3 }),
    }
}
