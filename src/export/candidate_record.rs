//! Exports a candidate's scorecards, decisions, notes and transcripts as CSV rows or a printable
//! page. Both are built from the API's JSON, so that all three agree.

use greenroom_store::query::interviews::chat_and_code::ChatAndCode;
use greenroom_store::query::interviews::conversation::Conversation;
use serde::Deserialize;
use serde_json::Value;

use super::conversation::{as_html, columns, sections, with_columns};
use super::escape::html as safe;
use super::outline::ExportedOutline;
use super::quotes;

/// The same stylesheet as for reports.
const STYLE: &str = include_str!("html/page.css");

const HEAD: [&str; 12] = [
    "position",
    "candidate",
    "email",
    "round",
    "interview_id",
    "interviewer",
    "competency",
    "rating",
    "evidence",
    "recommendation",
    "summary",
    "decision",
];

/// One row per rating; amended ratings get extra rows. The last columns have each interview's
/// notes, transcript, chat and code, starting in its first row.
pub fn rows(record: &Value) -> Vec<Vec<String>> {
    let columns = columns(list(&record["interviews"]).iter().any(|one| !written(one).is_empty()));
    let mut rows: Vec<Vec<String>> =
        vec![HEAD.iter().chain(columns).copied().map(str::to_owned).collect()];
    for interview in list(&record["interviews"]) {
        let mut start = vec![
            text(&record["position"]["title"]),
            text(&record["candidate"]["display_name"]),
            text(&record["candidate"]["email"]),
            text(&interview["round"]),
            text(&interview["interview_id"]),
        ];
        let ratings = rating_rows(interview, &start);
        start.resize(HEAD.len(), String::new());
        let (conversation, written) = (conversation(interview), written(interview));
        let sections = sections(&conversation, &outline(interview), &written);
        rows.extend(with_columns(ratings, &start, &sections[..columns.len()]));
    }
    rows
}

/// The fields of a scorecard that each of its rows repeats, and that an amendment can replace.
const VERDICT_FIELDS: [&str; 2] = ["recommendation", "summary"];

/// The ratings of one interview, each after the cells in `start`.
fn rating_rows(interview: &Value, start: &[String]) -> Vec<Vec<String>> {
    let mut rows = Vec::new();
    let decided = list(&interview["decisions"]).last().map(|one| text(&one["outcome"]));
    for card in list(&interview["scorecards"]) {
        let line = |rating: &Value, note: &str, verdict: &[String; 2]| {
            let level = match rating["rating"].as_u64() {
                Some(level) => level.to_string(),
                None if rating.is_null() => String::new(),
                None => "not assessed".to_owned(),
            };
            let mut row = start.to_vec();
            row.extend([
                format!("{}{note}", author(card)),
                name(interview, &rating["competency"]),
                level,
                quotes::evidence_cell(card, rating),
                verdict[0].clone(),
                verdict[1].clone(),
                decided.clone().unwrap_or_default(),
            ]);
            row
        };
        let mut verdict = VERDICT_FIELDS.map(|field| text(&card[field]));
        rows.extend(list(&card["ratings"]).iter().map(|rating| line(rating, "", &verdict)));

        for (later, mark) in amendments(card) {
            for (cell, field) in verdict.iter_mut().zip(VERDICT_FIELDS) {
                if later[field].is_string() {
                    *cell = text(&later[field]);
                }
            }
            let ratings = list(&later["ratings"]);
            if ratings.is_empty() {
                rows.push(line(&Value::Null, mark, &verdict));
            }
            rows.extend(ratings.iter().map(|rating| line(rating, mark, &verdict)));
        }
    }
    rows
}

/// A self-contained, printable page.
pub fn page(record: &Value) -> String {
    let candidate_name = safe(&text(&record["candidate"]["display_name"]));
    let title = safe(&text(&record["position"]["title"]));
    let mut out = format!(
        "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <meta http-equiv=\"Content-Security-Policy\" \
         content=\"default-src 'none'; style-src 'unsafe-inline'\">\n\
         <title>{candidate_name} · {title}</title>\n<style>\n{STYLE}</style>\n</head>\n\
         <body>\n<main>\n<header>\n<h1>{candidate_name}</h1>\n<p>{title}</p>\n</header>\n"
    );
    for interview in list(&record["interviews"]) {
        section(&mut out, interview);
    }
    out.push_str("</main>\n</body>\n</html>\n");
    out
}

fn section(out: &mut String, interview: &Value) {
    let round = text(&interview["round"]);
    let round = if round.is_empty() { "Interview" } else { &round };
    let day = text(&interview["at"]);
    let day = day.split('T').next().unwrap_or_default();
    out.push_str(&format!("<section class=\"new-page\">\n<h2>{} {day}</h2>\n", safe(round)));
    if interview["open"] != Value::Bool(true) {
        out.push_str(&format!(
            "<p>Not open yet: {}.</p>\n</section>\n",
            safe(&text(&interview["why"]))
        ));
        return;
    }
    for decision in list(&interview["decisions"]) {
        out.push_str(&format!(
            "<p><strong>{}</strong>, {}: {}</p>\n",
            safe(&text(&decision["outcome"])),
            safe(&text(&decision["display_name"])),
            safe(&text(&decision["reason"]))
        ));
    }
    for card in list(&interview["scorecards"]) {
        out.push_str(&format!("<div class=\"keep\">\n<h3>{}", safe(&author(card))));
        out.push_str(&format!("{}</h3>\n", recommendation(card)));
        content(out, interview, card, card);
        for (later, mark) in amendments(card) {
            out.push_str(&format!(
                "<h4>{}{mark}{}</h4>\n<p>Amended on {}: {}</p>\n",
                safe(&text(&card["display_name"])),
                recommendation(later),
                safe(&text(&later["at"])),
                safe(&text(&later["reason"]))
            ));
            content(out, interview, card, later);
        }
        out.push_str("</div>\n");
    }
    out.extend(list(&interview["consents"]).iter().map(consent));
    out.extend(list(&interview["link_copies"]).iter().map(link_copy));
    for one in list(&interview["contested"]) {
        out.push_str(&format!(
            "<p>The candidate contests “{}”: {}</p>\n",
            safe(&text(&one["passage"])),
            safe(&text(&one["text"]))
        ));
    }
    let (conversation, written) = (conversation(interview), written(interview));
    out.push_str(&as_html(&sections(&conversation, &outline(interview), &written), 3));
    out.push_str("</section>\n");
}

/// A scorecard's amendments, each with the mark that follows its author's name.
fn amendments(card: &Value) -> impl Iterator<Item = (&Value, &'static str)> {
    let all = list(&card["amendments"]);
    let is_last_late = card["amended_after_decision"] == true;
    all.iter().enumerate().map(move |(n, later)| {
        let is_late = is_last_late && n + 1 == all.len();
        (later, if is_late { " (amended after the decision)" } else { " (amended)" })
    })
}

/// The end of the heading of a scorecard or an amendment.
fn recommendation(version: &Value) -> String {
    let given = version["recommendation"].as_str();
    given.map_or_else(String::new, |given| format!(": {}", safe(&given.replace('_', " "))))
}

/// The summary and the ratings of `version`, which is `card` or one of its amendments.
fn content(out: &mut String, interview: &Value, card: &Value, version: &Value) {
    if let Some(summary) = version["summary"].as_str() {
        out.push_str(&format!("<p>{}</p>\n", safe(summary)));
    }
    let ratings = list(&version["ratings"]);
    if ratings.is_empty() {
        return;
    }

    out.push_str(
        "<table>\n<thead><tr><th>Competency</th><th>Rating</th><th>Evidence</th></tr></thead>\n\
         <tbody>\n",
    );
    for rating in ratings {
        let level = rating["rating"].as_u64();
        let level = level.map_or("not assessed".to_owned(), |level| format!("{level} of 5"));
        out.push_str(&format!(
            "<tr><td>{}</td><td>{level}</td><td dir=\"auto\">{}{}</td></tr>\n",
            safe(&name(interview, &rating["competency"])),
            safe(&text(&rating["evidence"])),
            quotes::as_html(card, rating)
        ));
    }
    out.push_str("</tbody>\n</table>\n");
}

/// A response to the consent text, with the text that was shown.
fn consent(response: &Value) -> String {
    let verb = if response["given"] == true { "given" } else { "not given" };
    let [at, language, shown] =
        ["at", "language", "text"].map(|field| safe(&text(&response[field])));
    format!("<p>Consent {verb} on {at}: <q lang=\"{language}\">{shown}</q></p>\n")
}

fn link_copy(used: &Value) -> String {
    let by = safe(used["copied_by"].as_str().unwrap_or("a former colleague"));
    format!("<p>Opened on {} with a link that {by} copied.</p>\n", safe(&text(&used["at"])))
}

fn author(card: &Value) -> String {
    let mark = if card["after_decision"] == true { " (written after the decision)" } else { "" };
    format!("{}{mark}", text(&card["display_name"]))
}

/// An interview's notes and transcript. It has neither until its scorecards are open.
fn conversation(interview: &Value) -> Conversation {
    Conversation::deserialize(interview).unwrap_or_default()
}

fn outline(interview: &Value) -> ExportedOutline {
    ExportedOutline::deserialize(&interview["outline"]).unwrap_or_default()
}

fn written(interview: &Value) -> ChatAndCode {
    ChatAndCode::deserialize(interview).unwrap_or_default()
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

/// A competency's display name.
fn name(interview: &Value, id: &Value) -> String {
    let known = list(&interview["competencies"]).iter().find(|one| one["id"] == *id);
    known.map_or_else(|| text(id), |one| text(&one["name"]))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::{page, rows};

    #[test]
    fn every_rating_is_a_row_and_text_is_escaped() {
        let record = json!({
            "position": {"title": "Baker"},
            "candidate": {"display_name": "<b>Noor</b>", "email": "n@example.org"},
            "interviews": [{
                "open": true, "round": "First", "interview_id": "1", "at": "2027-01-02T00:00:00Z",
                "competencies": [{"id": "care", "name": "Care"}],
                "scorecards": [{
                    "display_name": "Ann", "recommendation": "yes", "summary": "S",
                    "ratings": [{"competency": "care", "rating": 4, "evidence": "E"}],
                    "amendments": [{"at": "2027", "reason": "R", "ratings": [
                        {"competency": "care", "rating": 3, "evidence": "E"}]}],
                }],
                "decisions": [{"outcome": "offer", "display_name": "Max", "reason": "W"}],
                "consents": [{"given": true, "at": "2027", "language": "de", "text": "Ja <b>"}],
            }, {"open": false, "why": "missing"}],
        });
        let rows = rows(&record);
        assert_eq!(rows.len(), 3);
        assert_eq!(rows[1][5..8], ["Ann", "Care", "4"].map(str::to_owned));
        assert_eq!(rows[2][5], "Ann (amended)");
        assert_eq!(rows[2][11], "offer");
        let page = page(&record);
        assert!(page.contains("&lt;b&gt;Noor") && !page.contains("<b>"), "{page}");
        assert!(page.contains("Consent given on 2027: <q lang=\"de\">Ja &lt;b&gt;</q>"), "{page}");
        assert!(page.contains("Not open yet: missing."));
    }
}
