//! Tests of each export format, and properties of the parser.

mod properties;

use proptest::prelude::*;

use super::*;

fn turns(text: &str) -> Vec<String> {
    let shown = |line: TranscriptLine| format!("{} {}|{}", line.from_ms, line.speaker, line.text);
    parse(text, &[]).unwrap().into_iter().map(shown).collect()
}

#[test]
fn a_speaker_in_brackets_above_their_words_starts_a_turn() {
    let text = "[Speaker 1]\nWhat did you do?\n\n[Speaker 2]\nI planned the routes.\n\n\
                [Speaker 1]\nWhat was hard?\n\n[Speaker 2]\nThe rota.\n";
    let turns = turns(text);
    assert_eq!(turns.len(), 4);
    assert_eq!(turns[1], "0 Speaker 2|I planned the routes.");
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
        // The pane of Teams, in German.
        "AN\n\nNúñez, Ada\n0 Minuten 3 Sekunden0:03\nNúñez, Ada 0 Minuten 3 Sekunden\n\
         Why R&D? Tell me: why?\nB\n\nBo (he/him)\n1 Minute 5 Sekunden1:05\n\
         Bo (he/him) 1 Minute 5 Sekunden\nIt was 10:30. 42\n\nBo hat die Transkription beendet",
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
fn a_line_break_is_a_space_only_in_scripts_that_have_spaces() {
    for (rows, gap) in [
        ("確認し\nます", ""),
        ("好，\n3个", ""),
        ("ทำ\nงาน", ""),
        ("네\n좋아요", " "),
        ("of\n東京", " "),
    ] {
        let text = format!("WEBVTT\n\n00:01.000 --> 00:02.000\n<v Ada>{rows}");
        assert_eq!(turns(&text), [format!("1000 Ada|{}", rows.replace('\n', gap))]);
    }
}

#[test]
fn a_cue_without_a_label_has_an_unknown_speaker() {
    let text = "WEBVTT\n\n00:01.000 --> 00:02.000\nHello?\n\n00:03.000 --> 00:04.000\n\
        - Ada: Is 1 < 2 > 0?\n- Bo: Yes.\n\n00:05.000 --> 00:06.000\nThe result was: good.\n";
    let wanted = [
        "1000 Unknown speaker|Hello?",
        "3000 Ada|Is 1 < 2 > 0?",
        "3000 Bo|Yes.",
        "5000 Unknown speaker|The result was: good.",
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

#[test]
fn subtitles_that_label_only_changes_of_speaker_continue() {
    let cues = ["Ada: Tell me", "why.", "Go on.", "Bo: It was", "late.", "Very late."];
    let cues = cues.iter().enumerate().map(|(n, text)| format!("0:0{n} --> 0:0{n}.9\n{text}\n\n"));
    let lines = parse(&cues.collect::<String>(), &[]).unwrap();
    let speakers: Vec<&str> = lines.iter().map(|line| line.speaker.as_str()).collect();
    assert_eq!(speakers, ["Ada", "Ada", "Ada", "Bo", "Bo", "Bo"]);
}

const TEAMS: &str = "Ada King   0:00\nWhy?\n\nBo   0:05\nWell.\n";
const MEET: &str = "00:00:00\nAda King: Why?\nBo: Well.\nAda King: And?\nBo: Well.\n";

#[test]
fn notices_and_summaries_are_listed_as_skipped() {
    use SkipReason::{Notice, Summary};
    for (file, text, reason) in [
        (TEAMS, "Petra Quill liittyi kokoukseen", Notice),
        (TEAMS, "Ada King 文字起こしを停止しました", Notice),
        (TEAMS, "Ada King hat die Transkription beendet.", Notice),
        (TEAMS, "Petra Quill a quitté la réunion.", Notice),
        (TEAMS, "Transcriptie gestopt door Ada King", Notice),
        (TEAMS, "Action items\nBo: Send the task.", Summary),
        (MEET, "Transkription nach 00:41:07 beendet\nEs kann Fehler enthalten.", Notice),
        (MEET, "00:41:07 より後に文字起こしが終了しました", Notice),
        (MEET, "Next steps:\nBo: Send the task.", Summary),
    ] {
        let transcript = read(&format!("{file}\n{text}"), &[]).unwrap();
        assert_eq!(transcript.lines, parse(file, &[]).unwrap(), "{text}");
        assert_eq!(transcript.skipped, [Skipped { text: text.to_owned(), reason }]);
    }
}

#[test]
fn speech_that_resembles_structure_is_imported() {
    for said in [
        "Ada King left the meeting.",
        "Then I left the meeting",
        "We met at 10:30\nand left.",
        "Monday 10:30\nwas the deadline.",
        "\nAda King told me so.",
        "Summary.",
        "Result: fewer losses.",
    ] {
        for file in [TEAMS, MEET] {
            let transcript = read(&format!("{file}{said}"), &[]).unwrap();
            assert_eq!(transcript.lines.last().unwrap().text, one_line(&format!("Well. {said}")));
        }
    }
}

#[test]
fn speech_after_a_marker_of_fathom_is_imported() {
    let text = "0:04 - Ada\n  Why?\n  ACTION ITEM: Call - WATCH: https://example.org/1  Go on.\n\n\
        0:09 - Bo (example.org)\n  Well.";
    assert_eq!(turns(text), ["4000 Ada|Why? Go on.", "9000 Bo (example.org)|Well."]);
}

#[test]
fn a_name_without_a_time_starts_a_turn() {
    for edit in ["\nAda King\nGo on.", "Ada King: Go on."] {
        assert_eq!(turns(&format!("{TEAMS}{edit}"))[2], "5000 Ada King|Go on.");
    }
    let text = "Ada:\n[00:01] Why?\n[00:02] Go on.\nBo:\n[00:03] Well.";
    assert_eq!(turns(text), ["1000 Ada|Why?", "2000 Ada|Go on.", "3000 Bo|Well."]);
}

#[test]
fn joined_transcripts_keep_their_order() {
    let wanted = ["0 Ada King|Why?", "5000 Bo|Well.", "5000 Ada King|Why?", "10000 Bo|Well."];
    assert_eq!(turns(&format!("{TEAMS}\n{TEAMS}")), wanted);
}

#[test]
fn other_documents_are_refused_with_their_cause() {
    use TranscriptReadError::{Chat, Notes, UnknownLayout};
    for (text, error) in [
        ("Bo Li\nEmail: bo@example.org\nHobbies: Chess\nNationality: Irish", UnknownLayout),
        ("Company: Mill\nRole: Baker\nCompany: Inn\nRole: Cook", UnknownLayout),
        ("Permit: EU\nClerk.\nSector: Food\nCook.\nSector: Inns\nHost.", UnknownLayout),
        ("Agenda\n09:00 Welcome\n09:15 Budget\n10:00 Lunch", UnknownLayout),
        ("[{\n\"by\": \"Ada\",\n\"text\": \"Why?\"\n},{\n\"by\": \"Bo\"\n}]", UnknownLayout),
        ("Quick recap\nThey met.\nNext steps\nAda: Call.\nAda: Write.\nBo: Wait.", Notes),
        ("Resumen\nHablaron.\nMétodo: Contó zonas (00:01:00).\nSalario: Pide más.", Notes),
        ("14:00:21 From Ada to Everyone:\n\tHi\n14:00:30 From Bo to Everyone:\n\tHi", Chat),
        ("00:11:09\tAda:\tHi\n00:11:40\tBo:\tHello", Chat),
        ("04/11/2026, 10:02 - Ada: Hi\n04/11/2026, 10:03 - Bo: Hello", Chat),
        ("00:00:21.000,00:00:24.000\nAda: Hi", Chat),
    ] {
        assert_eq!(read(text, &[]), Err(error), "{text}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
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

#[test]
fn twelve_hour_times_without_seconds_count_from_the_first_turn() {
    let lines = parse("[12:59 PM] Ada: Why?\n[1:01 PM] Bo: It was late.", &[]).unwrap();
    let turns: Vec<_> = lines.iter().map(|line| (line.speaker.as_str(), line.from_ms)).collect();
    assert_eq!(turns, [("Ada", 0), ("Bo", 120_000)]);
}

#[test]
fn a_label_inside_a_row_starts_a_turn_and_other_colons_do_not() {
    for (text, wanted) in [
        ("Me: Why? Them: For pay.", "Me|Why?/Them|For pay."),
        ("Me: Why?Them: For pay.Me: Oh.", "Me|Why?/Them|For pay./Me|Oh."),
        ("Me: why Them: for pay Me: oh", "Me|why/Them|for pay/Me|oh"),
        ("Title: Cook\nTranscript: Me: Why? Them: Pay. Me: Oh.", "Me|Why?/Them|Pay./Me|Oh."),
        (
            "Me: Why? Them: For\npay. Me: And? Them:\nFun.",
            "Me|Why?/Them|For pay./Me|And?/Them|Fun.",
        ),
        (
            "Me: How? Them: So. Task: Sell. Result: Sold.",
            "Me|How?/Them|So. Task: Sell. Result: Sold.",
        ),
        ("Al: Why?\nBo: Pay. Al: And?\nBo: Fun.", "Al|Why?/Bo|Pay./Al|And?/Bo|Fun."),
        ("Al: Why?\nBo: I told Al: Go. Java: Slow.", "Al|Why?/Bo|I told Al: Go. Java: Slow."),
    ] {
        assert_eq!(turns(text).join("/").replace("0 ", ""), wanted);
    }
}

#[test]
fn a_rare_label_is_a_speaker_only_if_it_is_written_like_the_others() {
    let french = "Zoé Roy : Et vous ?\nLuc Petit : Je relis.\n@\nZoé Roy : Bien.\nLuc Petit : Oui.";
    let english = "Ann Lee: Are you there?\nBob Ray: Yes.\n@\nAnn Lee: Good.\nBob Ray: Go on.";
    let chinese = "王芳：你怎么交班？\n李明：逐项核对。\n@\n王芳：结果呢？\n李明：很好。";
    for (text, row, speakers) in [
        (french, "Mon principe : tout noter.", 2),
        (french, "Résultat : aucune erreur.", 2),
        (french, "Meine Regel: Erst prüfen.", 2),
        (french, "Ana Gil : Bonjour.", 3),
        (french, "Ana : Bonjour.", 3),
        (french, "iPhone de marc : Vous m’entendez ?", 3),
        (english, "Sam: yes, agreed.", 3),
        (chinese, "我的做法：先看记录。", 2),
        (chinese, "欧阳文：你好。", 3),
    ] {
        let lines = parse(&text.replace('@', row), &[]).unwrap();
        let found = labels::count(lines.iter().map(|line| line.speaker.as_str()));
        assert_eq!(found.len(), speakers, "{row}");
    }
}
