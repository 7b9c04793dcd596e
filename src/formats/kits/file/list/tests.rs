//! Lists as other programs copy them. All are model-written.

use proptest::prelude::*;
use proptest::sample::select;

use super::*;
use crate::kits::file::{KitFormat, draft};

const QUESTIONS: [&str; 3] = [
    "Tell me about a time when you calmed an angry customer.",
    "How do you plan a busy shift?",
    "Why us, and why now?",
];

/// Each has those questions, as `{a}`, `{b}` and `{c}` or written out.
const LAYOUTS: &[&str] = &[
    "Customer care\n1.\t{a}\nPlanning\n2.\t{b}\n3.\t{c}",
    "Customer care\n{a}\nPlanning\n{b}\n{c}",
    "Porter\n\nGuests\n{a}\n\nShifts\n{b}\n{c}",
    "Interview questions\n{a}\n\n{b}\n\n{c}",
    "1. Tell me about a time when you calmed an\nangry customer.\n2. {b}\n3. {c}",
    "Tell me about a time when you\ncalmed an angry cus-\ntomer.\n{b}\n{c}",
    "1. Tell me about a time when you\n\nAcme | Page 1 of 2\n\ncalmed an angry customer.\n2. {b}\n2\n3. {c}\n- 3 -",
    "1.\tCare\n1.1.\t{a}\n2.\tPlanning\n2.1.\t{b}\n2.2.\t{c}",
    "1 Care\n1.1 {a}\n2 Planning\n2.1 {b}\n2.2 {c}",
    "I. Care\nA. {a}\nII. Planning\nA. {b}\nB. {c}",
    "A. Care\n1. {a}\nB. Planning\n2. {b}\n3. {c}",
    "Night porter\n\n{a}\n- What then?\n{b}\n- Give an example.\n{c}",
    "[ ] {a}\n[ ] {b}\n[ ] {c}",
    "Customer care\n{a}\n{b}\n{c}",
    "Please answer these.\n{a}\n{b}\nWhy\u{a0}us, and why now?",
    "F: {a}\nA: Ruhig und\nF: {b}\nF: {c}",
    "h) {a}\ni) {b}\nj) {c}",
    "  i. {a}\n ii. {b}\niii. {c}",
    "Q1: {a}\nA1: I listened.\nThen I helped.\nQ2: {b}\nA2: With a list.\nQ3: {c}",
    "Q. {a}\nA. I listened.\nQ. {b}\nA. With a list.\nQ. {c}",
    "Question 1\n{a}\n\nQuestion 2 of 3\n{b}\n\nQuestion 3 – {c}",
    "Question 1: Care\n{a}\nQuestion 2: Planning\n{b}\nQuestion 3: Motive\n{c}",
    "1.\n{a}\n2.\n\n{b}\n3.\n{c}",
    "No.\nQuestion\nScore\n1\n{a}\n/5\n2\n{b}\n/5\n3\n{c}\n/5",
    "\u{f0b7}\t{a}\no\tWhat then?\n\u{f0a7}\tWhy?\n\u{f0b7}\t{b}\n\u{f0d8}\t{c}",
    "● {a}\n○ What then?\n● {b}\n● {c}",
    "☐ {a}\n- [x] {b}\n[ ] {c}",
    "1️⃣ {a}\n2️⃣ {b}\n3️⃣ {c}",
    "9️⃣ {a}\n🔟 {b}\n1️⃣1️⃣ {c}",
    "1. {a}\n- What then?\n2. {b}\nFollow-up: Why?\n3. {c}\nProbes:\nSince when?",
    "{a}\nAnswer: I listened.\n{b}\nNotes: ______\n{c} ______\nScore: 1 2 3 4 5",
    "Name:\t\tDate:\n1.\t{a}\nLook for:\n•\tCalm\n2.\t{b}\t/5\n3.\t{c}",
    "Sure! Here are three:\n\n### Care\n1. **{a}**\n   *Tests patience.*\n2. **Planning:** {b}\n3. **“{c}”** – Shows motive.\n\n**Tips:**\n- Be brief.\n\nWould you like me to add answers?",
    "# Guide\nRead this first.\n## 1. {a}\nExplain it well.\n- Be calm\n## 2. {b}\nUse a list.\n## 3. {c}",
    "No.\tQuestion\tNotes\tScore\n1\t{a}\t\t/5\n2\t{b}\t\t/5\n3\t{c}\t\t/5",
    "Care\t{a}\t5\nPlanning\t{b}\t5\nPlanning\t{c}\t3",
    "1\t{a}\n2\t{b}\n3\t{c}",
    "| # | Question | Skill |\n|---|:--|---|\n| 1 | {a} | Care |\n| 2 | {b} | Care |\n| 3 | {c} | Care |",
    "Question | Minutes\n--- | ---\n{a} | 5\n{b} | 5\n{c} | 5",
    "## Care\nQuestion\tNotes\n{a}\t\n## Planning\nQuestion\tNotes\n{b}\t\n{c}\t",
    "Question,Minutes\n{a},5\n{b},7\n\"{c}\",3\nTotal,15",
    "Question\n{a}\n{b}\n\"{c}\"",
    "\"1. Tell me about a time\nwhen you calmed an angry customer.\"\n2. {b}\n\"3. {c}\"",
    "On 3 May, Ida wrote:\n> Hi all,\n>\n> Can you prepare these?\n> 1. {a}\n> 2. {b}\n> 3. {c}\n>\n> Thanks,\n> Ida",
    "Subject: Friday\n\nDear class,\nWe meet on Friday.\n\n{a}\n{b}\n{c}\n\nKind regards\nIda Berg\nCareers office",
    "1. {a} 2. {b} 3. {c}",
    "Please prepare: (1) {a} (2) {b} (3) {c}",
    "• {a} • {b} • {c}",
    "Tell me about a time when:\n- you calmed an angry customer.\n\nOther:\n- {b}\n- {c}",
];

fn texts(list: QuestionList) -> Vec<String> {
    list.questions.into_iter().map(|question| question.text).collect()
}

#[test]
fn every_layout_gives_the_same_questions_pasted_and_as_a_kit() {
    let [a, b, c] = QUESTIONS;
    let mut misread = Vec::new();
    for layout in LAYOUTS {
        let text = layout.replace("{a}", a).replace("{b}", b).replace("{c}", c);
        let kit = draft(KitFormat::detect("", &text), &text).0;
        let imported = kit.into_iter().flat_map(|kit| kit.questions).map(|one| one.text).collect();
        let found = [texts(read(&text)), imported];
        if found != [QUESTIONS; 2] {
            misread.push(format!("{layout:?}: {found:?}"));
        }
    }
    assert!(misread.is_empty(), "{}", misread.join("\n"));
}

#[test]
fn headings_wrapped_lines_and_nested_items_are_read_in_every_style() {
    for text in [
        "# Porter\n## Safety\n1. What, if anything,\n   went wrong?\n   - Why?\n---\n## Care\n- Name a **dispute**.",
        "Safety:\r\n1)\tWhat, if anything,\r\nwent wrong?\r\na. Why?\r\n**Care**\r\n•Name a dispute.",
        "1. Safety\n  - What, if anything, went wrong?\n    - Why?\n2. Care\n  - Name a dispute.",
        "Porter\n\nSafety\nWhat, if anything,\nwent wrong?\n\t* Why?\nCare\nName a dispute.",
        "Skill\tQuestion\tFollow-up\nSafety\tWhat, if anything, went wrong?\tWhy?\nCare\tName a dispute.\t",
    ] {
        let parts = |one: ListedQuestion| [one.heading, one.text, one.probes.concat()];
        let found: Vec<_> = read(text).questions.into_iter().map(parts).collect();
        let expected =
            [["Safety", "What, if anything, went wrong?", "Why?"], ["Care", "Name a dispute.", ""]];
        assert_eq!(found, expected, "{text}");
    }
}

#[test]
fn lists_in_other_languages_lose_their_markers_and_keep_every_request() {
    let list =
        read("Équipe :\nPrésentez-vous\nStellen Sie sich vor\nFrage 2: Warum?\n3.- ¿Por qué?");
    assert!(list.questions.iter().all(|one| one.heading == "Équipe" && one.probes.is_empty()));
    assert_eq!(texts(list), ["Présentez-vous", "Stellen Sie sich vor", "Warum?", "¿Por qué?"]);

    let list =
        read("一、能力\n1、请讲一次团队\n冲突？\n答：没有。\n2. Erzählen Sie von einem\nKonflikt.");
    assert_eq!(texts(list), ["请讲一次团队冲突？", "Erzählen Sie von einem Konflikt."]);
}

#[test]
fn a_wrapped_item_keeps_all_its_sentences() {
    for item in [
        "A guest has no key.\nThey are getting loud, and a queue forms behind\nthem. What now?",
        "Welche Schicht? (Früh /\nSpät)",
        "Pourquoi nous\n?",
    ] {
        let found = texts(read(&format!("1. {item}\n2. Why?")));
        assert_eq!(found, [&item.replace('\n', " "), "Why?"]);
    }
}

#[test]
fn numbers_inside_a_question_do_not_split_it() {
    for text in ["How calm are you from 1 to 5. Why?", "Rank these: 1. pay 2. hours 3. team"] {
        assert_eq!(texts(read(&format!("4. {text}"))), [text]);
    }
}

const TYPED: &[&str] = &[
    "Tell me about yourself",
    "2.5 tonnes arrive. What now?",
    "Notice period",
    "Pay",
    "My last job",
    "Emergency response: what comes first?",
    "Questions you would ask",
    "Your strengths",
    "why this job",
    "weaknesses",
    "Why us?",
    "Q4 sales fell. What do you do?",
    "E. coli is found in the kitchen.",
    "5 - 10 years from now",
    "Questions for us",
    "Salary expectations?",
    "What does a | b mean; and **kwargs?",
    "A time you failed",
];

const STARTS: &[&str] = &[
    "",
    "",
    "\n",
    "  ",
    "\t",
    "1. ",
    "2.1 ",
    "- ",
    "a) ",
    "## ",
    "> ",
    "| ",
    "\"",
    "**",
    "Why ",
    "Answer: ",
    "Probe: ",
    "Question\t",
    "Hi ",
    "3\n",
    "夜",
    "Tell me when:\n- ",
];
const ENDS: &[&str] =
    &["\n", "?\n", ".\n", ":\n", ",\n", "\t", " | ", "**\n", "\"\n", "? 2. ", "é-\n"];

proptest! {
    #[test]
    fn a_typed_list_stays_what_was_typed(
        lines in proptest::sample::subsequence(TYPED, 1..6).prop_shuffle(),
    ) {
        prop_assert_eq!(texts(read(&lines.join("\n"))), lines);
    }

    #[test]
    fn a_random_list_keeps_every_question_in_order(
        marker in select(&["", "- ", "•\t", "12. ", "(3) ", "Q4: "][..]),
        items in prop::collection::vec((
            select(&["", "\n", "## Care\n", "Care:\n", "---\n"][..]),
            select(&["é, ü", "C#", "\"x\"", "<b>", "**kwargs", "1. 夜"][..]),
            select(&[" ", "\n", "\n   "][..]),
            select(&["\n", "\r\n", "\n    - And then?\n"][..]),
        ), 5),
    ) {
        let mut text = String::new();
        let mut expected = Vec::new();
        for (n, (before, word, space, after)) in items.into_iter().enumerate() {
            text += &format!("{before}{marker}Why {word}{space}at {n}?{after}");
            expected.push(format!("Why {word} at {n}?"));
        }
        prop_assert_eq!(texts(read(&text)), expected, "{}", text);
    }

    #[test]
    fn no_word_is_dropped_silently(
        parts in prop::collection::vec((select(STARTS), select(STARTS), select(ENDS)), 1..12),
    ) {
        let part = |(n, (first, second, end)): (usize, &(&str, &str, &str))| {
            format!("{first}{second}word{n}z{end}")
        };
        let text: String = parts.iter().enumerate().map(part).collect();
        for list in [read(&text), read_each_line(&text)] {
            let shown = format!("{list:?}");
            let is_whole = (0..parts.len()).all(|n| shown.contains(&format!("word{n}z")));
            prop_assert!(is_whole, "{:?}\n{}", text, shown);
        }
    }

    #[test]
    fn any_text_gives_only_questions_with_words(text in "(\\PC|[\n\t .)1*\"|#Q]){0,80}") {
        prop_assert!(texts(read(&text)).iter().all(|text| text.contains(char::is_alphanumeric)));
    }
}
