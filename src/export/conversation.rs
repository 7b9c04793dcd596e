//! Adds an interview's notes, transcript, chat and code to CSV, Markdown and HTML exports.

use std::collections::BTreeMap;

use greenroom_domain::interviews::code_run::RunStatus;
use greenroom_domain::time::Time;
use greenroom_insight::reports::report::Report;
use greenroom_store::Fault;
use greenroom_store::query::interviews::chat_and_code::{ChatAndCode, NamedRun};
use greenroom_store::query::interviews::conversation::{
    Conversation, ConversationLine, ConversationLineKind, ConversationNote,
};
use serde::Serialize;

use super::csv::{cells as answer_cells, head as report_head};
use super::escape::{html as safe, markdown, markdown_lines};
use super::outline::ExportedOutline;
use super::{ReportFormat, render, table};

/// The CSV columns, which follow the existing ones so that rows keep their meaning.
const COLUMNS: [&str; 5] = ["notes", "transcript", "chat", "code", "runs"];

/// How many of them every file has. The others are there only if they are used.
const FIXED_COLUMNS: usize = 2;

/// Excel holds 32,767 characters in a cell. The rest is left for the formula guards of `CsvWriter`.
const CELL_BYTES_MAX: usize = 16_000;

/// A part of a section, as every format shows it.
enum Entry<'a> {
    /// A note, a line or code. Its label has the time and the speaker.
    Text { label: String, text: &'a str },
    /// A heading of the transcript's outline.
    Heading(String),
    /// A question that was not found in the transcript.
    Question(String),
}

/// A titled list of entries.
pub(super) struct Section<'a> {
    title: &'static str,
    entries: Vec<Entry<'a>>,
    /// Whether its entries keep their indentation. Such a section is left out if it is empty.
    is_code: bool,
}

/// A report's fields, followed by what was said and written.
#[derive(Serialize)]
struct LiveReport<'a> {
    #[serde(flatten)]
    report: &'a Report,
    notes: &'a [ConversationNote],
    transcript: &'a [ConversationLine],
    #[serde(skip_serializing_if = "ExportedOutline::is_empty")]
    outline: &'a ExportedOutline,
    #[serde(flatten)]
    written: &'a ChatAndCode,
}

/// The same with its outline, chat and code.
pub fn full_report(
    report: &Report,
    conversation: &Conversation,
    outline: &ExportedOutline,
    written: &ChatAndCode,
    format: ReportFormat,
) -> Result<String, Fault> {
    let sections = sections(conversation, outline, written);
    Ok(match format {
        ReportFormat::Json => {
            let Conversation { notes, transcript } = conversation;
            let whole = LiveReport { report, notes, transcript, outline, written };
            serde_json::to_string_pretty(&whole)? + "\n"
        }
        ReportFormat::Csv => {
            let mut head = report_head();
            let mut blank = vec![String::new(); head.len()];
            blank[0].clone_from(&report.interview_id);
            let columns = columns(!written.is_empty());
            head.extend(columns.iter().copied().map(str::to_owned));
            let answers = report.answers.iter().map(|item| answer_cells(report, item)).collect();
            let rows = with_columns(answers, &blank, &sections[..columns.len()]);
            table(&[vec![head], rows].concat())
        }
        ReportFormat::Md | ReportFormat::Html => append(render(report, format), &sections, format),
    })
}

/// Adds a practice's code to its report in Markdown or HTML.
pub fn append_code(file: String, written: &ChatAndCode, format: ReportFormat) -> String {
    append(file, &written_sections(written), format)
}

fn append(mut file: String, sections: &[Section<'_>], format: ReportFormat) -> String {
    match format {
        ReportFormat::Md => file.push_str(&as_markdown(sections)),
        ReportFormat::Html => {
            let end = file.rfind("</main>").unwrap_or(file.len());
            file.insert_str(end, &as_html(sections, 2));
        }
        ReportFormat::Json | ReportFormat::Csv => {}
    }
    file
}

/// The headings of the CSV columns, in the order of [`sections`].
pub(super) fn columns(has_chat_or_code: bool) -> &'static [&'static str] {
    if has_chat_or_code { &COLUMNS } else { &COLUMNS[..FIXED_COLUMNS] }
}

/// Adds a column for each section to one interview's rows. The text starts in the first row, and
/// continues in the following ones if it is too long for a cell. Copies of `blank` are added if the
/// rows run out.
pub(super) fn with_columns(
    mut rows: Vec<Vec<String>>,
    blank: &[String],
    sections: &[Section<'_>],
) -> Vec<Vec<String>> {
    let columns: Vec<_> = sections.iter().map(|section| cells(&section.entries)).collect();
    let needed = columns.iter().map(Vec::len).fold(rows.len(), usize::max);
    rows.resize(needed, blank.to_vec());
    for (n, row) in rows.iter_mut().enumerate() {
        row.extend(columns.iter().map(|cells| cells.get(n).cloned().unwrap_or_default()));
    }
    rows
}

/// One line per entry, in as few cells as possible. Only an entry longer than a cell is split.
fn cells(entries: &[Entry<'_>]) -> Vec<String> {
    let mut cells: Vec<String> = Vec::new();
    for entry in entries {
        let line = match entry {
            Entry::Text { label, text } => format!("{label}: {text}"),
            Entry::Heading(title) => format!("[{title}]"),
            Entry::Question(text) => text.clone(),
        };
        if let Some(cell) = cells.last_mut()
            && cell.len() + line.len() < CELL_BYTES_MAX
        {
            cell.push('\n');
            cell.push_str(&line);
            continue;
        }
        let mut cell = String::new();
        for character in line.chars() {
            if cell.len() >= CELL_BYTES_MAX {
                cells.push(std::mem::take(&mut cell));
            }
            cell.push(character);
        }
        cells.push(cell);
    }
    cells
}

/// The sections as HTML, under headings of this level.
pub(super) fn as_html(sections: &[Section<'_>], level: u8) -> String {
    let mut out = String::new();
    for Section { title, entries, is_code } in sections.iter().filter(|one| one.is_shown()) {
        out.push_str(&format!("<section>\n<h{level}>{title}</h{level}>\n"));
        if entries.is_empty() {
            out.push_str("<p>None.</p>\n");
        }
        let (open, close) = if *is_code {
            ("<pre style=\"white-space: pre-wrap\">\n", "</pre>")
        } else {
            ("<div dir=\"auto\">", "</div>")
        };
        for entry in entries {
            out.push_str(&match entry {
                Entry::Heading(title) => {
                    format!("<h{0} dir=\"auto\">{1}</h{0}>\n", level + 1, safe(title))
                }
                Entry::Question(text) => format!("<p dir=\"auto\">{}</p>\n", safe(text)),
                Entry::Text { label, text } => format!(
                    "<blockquote><small dir=\"auto\">{}</small>{open}{}{close}</blockquote>\n",
                    safe(label),
                    safe(text)
                ),
            });
        }
        out.push_str("</section>\n");
    }
    out
}

fn as_markdown(sections: &[Section<'_>]) -> String {
    let mut out = String::new();
    for Section { title, entries, is_code } in sections.iter().filter(|one| one.is_shown()) {
        out.push_str(&format!("\n## {title}\n"));
        if entries.is_empty() {
            out.push_str("\nNone.\n");
        }
        out.extend(entries.iter().map(|entry| entry.as_markdown(*is_code)));
    }
    out
}

impl Entry<'_> {
    fn as_markdown(&self, is_code: bool) -> String {
        match self {
            Entry::Heading(title) => format!("\n### {}\n", markdown(title)),
            Entry::Question(text) => format!("\n- {}\n", markdown(text)),
            Entry::Text { label, text } if is_code => {
                // The fence is longer than any run of backticks inside, so no text can close it.
                let longest = text.split(|c| c != '`').map(str::len).max().unwrap_or(0);
                let fence = "`".repeat(longest.max(2) + 1);
                format!("\n{}\n\n{fence}\n{}\n{fence}\n", markdown(label), text.trim_end())
            }
            Entry::Text { label, text } => {
                let lines: String =
                    markdown_lines(text).map(|line| format!("> {line}\n")).collect();
                format!("\n{}\n\n{lines}", markdown(label))
            }
        }
    }
}

impl Section<'_> {
    fn is_shown(&self) -> bool {
        !(self.is_code && self.entries.is_empty())
    }
}

/// The notes, the transcript, the chat, the code and its runs.
pub(super) fn sections<'a>(
    conversation: &'a Conversation,
    outline: &ExportedOutline,
    written: &'a ChatAndCode,
) -> Vec<Section<'a>> {
    let notes = conversation.notes.iter().map(|note| {
        let about = note.question.as_ref().map(|text| format!(" on “{text}”")).unwrap_or_default();
        let label = format!("{} {}{about}", clock(note.at), note.display_name);
        Entry::Text { label, text: &note.text }
    });
    let lines = transcript(&conversation.transcript, outline);
    let spoken = [("Interviewers’ notes", notes.collect()), ("Transcript", lines)];
    let spoken = spoken.map(|(title, entries)| Section { title, entries, is_code: false });
    spoken.into_iter().chain(written_sections(written)).collect()
}

/// The lines under the outline's headings.
fn transcript<'a>(lines: &'a [ConversationLine], outline: &ExportedOutline) -> Vec<Entry<'a>> {
    let starts: BTreeMap<_, _> =
        outline.sections.iter().map(|section| (section.seqs.first(), section)).collect();
    let (mut entries, mut follows_question) = (Vec::new(), false);
    for line in lines {
        if let Some(section) = starts.get(&Some(&line.seq)) {
            // A question is selected in the guide before it is spoken, and belongs to its section.
            let earlier = usize::from(follows_question && section.question_id.is_some());
            entries.insert(entries.len() - earlier, Entry::Heading(section.heading()));
        }
        follows_question = line.kind == ConversationLineKind::Question;
        let speaker = match (line.kind, &line.display_name) {
            (ConversationLineKind::Question, Some(name)) => format!("Question by {name}"),
            (ConversationLineKind::Question, None) => "Question".to_owned(),
            (_, name) => name.clone().unwrap_or_else(|| "Greenroom".to_owned()),
        };
        let label = format!("{} {speaker}", clock(line.at));
        entries.push(Entry::Text { label, text: &line.text });
    }
    for (heading, questions) in [
        ("Possibly asked, but not confirmed", &outline.unconfirmed),
        ("Not found in the transcript", &outline.not_found),
    ] {
        if !outline.is_empty() && !questions.is_empty() {
            entries.push(Entry::Heading(heading.to_owned()));
            entries.extend(questions.iter().cloned().map(Entry::Question));
        }
    }
    entries
}

fn written_sections(written: &ChatAndCode) -> [Section<'_>; 3] {
    let chat = written.chat.iter().map(|line| Entry::Text {
        label: format!("{} {}", clock(line.at), line.display_name),
        text: &line.text,
    });
    let code = written.code.iter().flat_map(|code| {
        let about = code.question.as_ref().map(|text| format!(" for “{text}”")).unwrap_or_default();
        let label = format!("Code in {}{about}", code.language);
        let others = code.other_versions.iter().map(move |other| Entry::Text {
            label: format!("Code in {}{about}, {}", other.language, other.reason.label()),
            text: &other.text,
        });
        std::iter::once(Entry::Text { label, text: &code.text }).chain(others)
    });
    let runs =
        written.runs.iter().map(|one| Entry::Text { label: run_label(one), text: &one.run.output });
    [("Chat", chat.collect()), ("Final code", code.collect()), ("Runs", runs.collect())]
        .map(|(title, entries)| Section { title, entries, is_code: true })
}

fn run_label(NamedRun { at, display_name, earlier_code, run }: &NamedRun) -> String {
    let status = match run.status {
        RunStatus::Ok => "finished",
        RunStatus::Error => "failed",
        RunStatus::Timeout => "reached the time limit",
        RunStatus::OutOfMemory => "ran out of memory",
        RunStatus::OutputLimit => "reached the output limit",
    };
    let code = if *earlier_code { " on earlier code" } else { "" };
    let mut label = format!("{} Run by {display_name}{code}, {status}", clock(*at));
    if let Some(tests) = run.tests {
        label.push_str(&format!(", {} of {} example tests passed", tests.passed, tests.total));
    }
    if run.truncated {
        label.push_str(" (only the start of the output was kept)");
    }
    label
}

/// The time of day, such as `09:30:05 UTC`.
fn clock(at: Time) -> String {
    let text = at.to_string();
    format!("{} UTC", text.split(['T', '.']).nth(1).unwrap_or_default())
}
