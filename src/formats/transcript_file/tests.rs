//! Tests of each export format, and properties of the parser.

use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::*;

fn turns(text: &str) -> Vec<String> {
    let shown = |line: TranscriptLine| format!("{} {}|{}", line.from_ms, line.speaker, line.text);
    parse(text, &[]).unwrap().into_iter().map(shown).collect()
}

#[test]
fn every_export_format_gives_the_same_turns() {
    let wanted = ["3000 Núñez, Ada|Why R&D? Tell me: why?", "65000 Bo (he/him)|It was 10:30. 42"];
    for text in [
        // Teams: ids, character references and cues out of order.
        "WEBVTT\n\nNOTE made\nby Teams\n\n0b2a/18-0\n00:01:05.000 --> 00:01:07.000 align:start\n\
         <v Bo (he/him)>It was 10:30.\n42</v>\n\n0b2a/12-0\n00:00:03.000 --> 00:00:05.000\n\
         <v.loud N&#250;&#xF1;ez, Ada>Why <i>R&amp;D</i>?\nTell me: why?</v>\n",
        // Zoom.
        "\u{feff}WEBVTT\n\n1\n00:00:03.000 --> 00:00:05.000\n\
         Núñez, Ada: Why R&D? Tell me: why?\n\n\
         2\n01:05.000 --> 01:07.000\nBo (he/him): It was 10:30. 42",
        // SRT without blank lines.
        "1\n00:00:03,000 --> 00:00:05,000\n{\\an8}Núñez, Ada: Why R&D?\nTell me: why?\n2\n\
         00:01:05,000 --> 00:01:07,000\n<b>Bo (he/him):</b> It was 10:30.\n42\n",
        // Meet captions.
        "1\n00:00:03,000 --> 00:00:05,000\n(Núñez, Ada)\nWhy R&D? Tell me: why?\n\n2\n\
         00:01:05,000 --> 00:01:07,000\n(Bo (he/him))\nIt was 10:30. 42\n",
        // Teams documents, old and new.
        "0:0:3.0 --> 0:0:5.120\nNúñez, Ada\nWhy R&D? Tell me: why?\n0:1:5.0 --> 0:1:7.0\n\
         Bo (he/him)\nIt was 10:30. 42\n",
        "Interview-Meeting Recording\n9 March 2026, 19:14\n10m 0s\n\nBo started transcription\n\n\
         Núñez, Ada   0:03\nWhy R&D?\nTell me: why?\n\nBo (he/him)   1:05\nIt was 10:30.\n42\n\n\
         Bo stopped transcription",
        // A Meet document.
        "Nov 2, 2026\nInterview: Baker - Transcript\n00:00:03\n\nNúñez, Ada: Why R&D?\n\
         Tell me: why?\n00:01:05\nBo (he/him): It was 10:30. 42\n\
         Transcription ended after 00:01:30\n\nThis editable transcript was computer generated.",
    ] {
        for ending in ["\n", "\r\n", "\r", " \n"] {
            assert_eq!(turns(&text.replace('\n', ending)), wanted, "{text}");
        }
    }
}

#[test]
fn a_cue_without_a_label_continues_the_previous_speaker() {
    let text = "WEBVTT\n\n00:01.000 --> 00:02.000\nHello?\n\n00:03.000 --> 00:04.000\n\
        - Ada: Is 1 < 2 > 0?\n- Bo: Yes.\n\n00:05.000 --> 00:06.000\nThe result was: good.\n";
    let wanted = [
        "1000 Unknown speaker|Hello?",
        "3000 Ada|Is 1 < 2 > 0?",
        "3000 Bo|Yes.",
        "5000 Bo|The result was: good.",
    ];
    assert_eq!(turns(text), wanted);
    assert_eq!(parse(text, &["The result was"]).unwrap()[3].speaker, "The result was");
}

#[test]
fn a_damaged_cue_and_a_text_without_speech_are_errors() {
    let damaged =
        "1\n00:00:01,000 --> 00:00:02,000\nAda: Hi\n\n2\n00:00:0x,000 --> 00:00:04,000\nBo";
    assert_eq!(parse(damaged, &[]), Err(TranscriptFileError::CueTime(6)));
    for text in ["", "WEBVTT\n\n", "A letter\nwithout speakers."] {
        assert_eq!(parse(text, &[]), Err(TranscriptFileError::Empty));
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        rng_seed: RngSeed::Fixed(40),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn written_cues_are_read_back(
        cues in prop::collection::vec(
            ("[A-Zé]{2,9}", "[a-z0-9&<>:é]{1,12}( [a-z:]{1,9}){0,5}"),
            1..9,
        ),
    ) {
        let mut file = "WEBVTT\n".to_owned();
        for (n, (speaker, text)) in cues.iter().enumerate() {
            let text = text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
            file += &format!("\n{n}\n00:0{n}.000 --> 00:0{n}.900\n<v {speaker}>{text}</v>\n");
        }
        let read = parse(&file, &[]).unwrap().into_iter().map(|line| (line.speaker, line.text));
        prop_assert_eq!(read.collect::<Vec<_>>(), cues);
    }

    #[test]
    fn any_text_gives_clean_lines_or_an_error(
        text in "(0:01|-->|<v |</v>|&#|[\n :：;<>()é.,\\[\\]a1\\x00]|0:01 --> 0:02\n){0,60}",
    ) {
        for line in parse(&text, &[]).unwrap_or_default() {
            prop_assert!(!line.text.is_empty() && !line.text.contains(char::is_control));
            prop_assert!(line.from_ms <= line.to_ms);
        }
    }
}
