//! Adds a live interview's notes and transcript to CSV, Markdown and HTML exports.

use greenroom_domain::time::Time;
use greenroom_insight::reports::report::Report;
use greenroom_store::Fault;
use greenroom_store::query::conversation::{
    Conversation, ConversationLine, ConversationLineKind, ConversationNote,
};
use serde::Serialize;

use super::csv::{cells as answer_cells, head as report_head};
use super::escape::{html as safe, markdown, markdown_lines};
use super::{ReportFormat, render, table};

/// The CSV columns, which follow the existing ones so that rows keep their meaning.
pub(super) const COLUMNS: [&str; 2] = ["notes", "transcript"];

/// Excel holds 32,767 characters in a cell. The rest is left for the formula guards of `CsvWriter`.
const CELL_BYTES_MAX: usize = 16_000;

/// A note or a transcript line, as every format shows it.
struct Entry<'a> {
    /// The time and the speaker.
    label: String,
    text: &'a str,
}

/// A report's fields, followed by the notes and the transcript.
#[derive(Serialize)]
struct LiveReport<'a> {
    #[serde(flatten)]
    report: &'a Report,
    notes: &'a [ConversationNote],
    transcript: &'a [ConversationLine],
}

/// Renders the report of a live interview with its notes and transcript.
pub fn report(
    report: &Report,
    conversation: &Conversation,
    format: ReportFormat,
) -> Result<String, Fault> {
    Ok(match format {
        ReportFormat::Json => {
            let Conversation { notes, transcript } = conversation;
            serde_json::to_string_pretty(&LiveReport { report, notes, transcript })? + "\n"
        }
        ReportFormat::Csv => {
            let mut head = report_head();
            let mut blank = vec![String::new(); head.len()];
            blank[0].clone_from(&report.interview_id);
            head.extend(COLUMNS.map(str::to_owned));
            let answers = report.answers.iter().map(|item| answer_cells(report, item)).collect();
            table(&[vec![head], with_columns(answers, &blank, conversation)].concat())
        }
        ReportFormat::Md => render(report, format) + &as_markdown(conversation),
        ReportFormat::Html => {
            let mut page = render(report, format);
            let end = page.rfind("</main>").unwrap_or(page.len());
            page.insert_str(end, &as_html(conversation, "h2"));
            page
        }
    })
}

/// Adds [`COLUMNS`] to one interview's rows. The text starts in the first row, and continues in the
/// following ones if it is too long for a cell. Copies of `blank` are added if the rows run out.
pub(super) fn with_columns(
    mut rows: Vec<Vec<String>>,
    blank: &[String],
    conversation: &Conversation,
) -> Vec<Vec<String>> {
    let columns = sections(conversation).map(|(_, entries)| cells(&entries));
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
    for Entry { label, text } in entries {
        let line = format!("{label}: {text}");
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

/// Two HTML sections under headings with this tag.
pub(super) fn as_html(conversation: &Conversation, heading: &str) -> String {
    let mut out = String::new();
    for (title, entries) in sections(conversation) {
        out.push_str(&format!("<section>\n<{heading}>{title}</{heading}>\n"));
        if entries.is_empty() {
            out.push_str("<p>None.</p>\n");
        }
        for Entry { label, text } in entries {
            out.push_str(&format!(
                "<blockquote><small dir=\"auto\">{}</small><div dir=\"auto\">{}</div>\
                 </blockquote>\n",
                safe(&label),
                safe(text)
            ));
        }
        out.push_str("</section>\n");
    }
    out
}

fn as_markdown(conversation: &Conversation) -> String {
    let mut out = String::new();
    for (title, entries) in sections(conversation) {
        out.push_str(&format!("\n## {title}\n"));
        if entries.is_empty() {
            out.push_str("\nNone.\n");
        }
        for Entry { label, text } in entries {
            out.push_str(&format!("\n{}\n\n", markdown(&label)));
            out.extend(markdown_lines(text).map(|line| format!("> {line}\n")));
        }
    }
    out
}

/// The notes and the transcript with their titles, in the order of [`COLUMNS`].
fn sections(conversation: &Conversation) -> [(&'static str, Vec<Entry<'_>>); 2] {
    let notes = conversation.notes.iter().map(|note| {
        let about = note.question.as_ref().map(|text| format!(" on “{text}”")).unwrap_or_default();
        let label = format!("{} {}{about}", clock(note.at), note.display_name);
        Entry { label, text: &note.text }
    });
    let lines = conversation.transcript.iter().map(|line| {
        let speaker = match (line.kind, &line.display_name) {
            (ConversationLineKind::Question, Some(name)) => format!("Question by {name}"),
            (ConversationLineKind::Question, None) => "Question".to_owned(),
            (_, name) => name.clone().unwrap_or_else(|| "Greenroom".to_owned()),
        };
        Entry { label: format!("{} {speaker}", clock(line.at)), text: &line.text }
    });
    [("Interviewers’ notes", notes.collect()), ("Transcript", lines.collect())]
}

/// The time of day, such as `09:30:05 UTC`.
fn clock(at: Time) -> String {
    let text = at.to_string();
    format!("{} UTC", text.split(['T', '.']).nth(1).unwrap_or_default())
}
