//! Shows a scorecard's quotes in exports, with their time, a link and what has changed since.

use greenroom_domain::interviews::speakers::SpeakerAttribution;
use serde::Deserialize;
use serde_json::Value;

use super::escape::html as safe;

/// Excel holds 32,767 characters in a cell. The rest is left for the formula guards of `CsvWriter`.
const EVIDENCE_BYTES_MAX: usize = 24_000;

/// A quote, as the API returns it.
#[derive(Deserialize)]
struct ExportedQuote {
    status: String,
    text: Option<String>,
    corrected_text: Option<String>,
    disputes: Vec<String>,
    speaker: Option<String>,
    attribution: Option<SpeakerAttribution>,
    offset_ms: Option<u64>,
    link: String,
}

/// A rating's evidence and quotes as one cell, with a line for each quote.
pub(super) fn evidence_cell(card: &Value, rating: &Value) -> String {
    let mut cell = rating["evidence"].as_str().unwrap_or_default().to_owned();
    let quotes = of(card, rating);
    for (n, quote) in quotes.iter().enumerate() {
        if !cell.is_empty() {
            cell.push('\n');
        }
        let place = quote.place().map(|place| format!(" ({place}) {}", quote.link));
        let line = format!("{}{}{}", quote.words(), place.unwrap_or_default(), quote.remarks());
        if cell.len() + line.len() > EVIDENCE_BYTES_MAX {
            return format!("{cell}{} more in the HTML and JSON exports.", quotes.len() - n);
        }
        cell.push_str(&line);
    }
    cell
}

/// A rating's quotes as HTML.
pub(super) fn as_html(card: &Value, rating: &Value) -> String {
    let render = |quote: &ExportedQuote| {
        let place = match quote.place() {
            Some(place) if quote.link.starts_with("http") => {
                format!(" <a href=\"{}\">{}</a>", safe(&quote.link), safe(&place))
            }
            Some(place) => format!(" {}", safe(&place)),
            None => String::new(),
        };
        let (words, remarks) = (safe(&quote.words()), safe(&quote.remarks()));
        format!("<blockquote dir=\"auto\">{words}{place}{remarks}</blockquote>")
    };
    of(card, rating).iter().map(render).collect()
}

/// The time since an interview began, in minutes and seconds.
pub(super) fn elapsed(ms: u64) -> String {
    format!("{}:{:02}", ms / 60_000, ms / 1_000 % 60)
}

fn of(card: &Value, rating: &Value) -> Vec<ExportedQuote> {
    let all = card["quotes"].as_array().into_iter().flatten();
    let own = all.filter(|quote| quote["competency"] == rating["competency"]);
    own.filter_map(|quote| ExportedQuote::deserialize(quote).ok()).collect()
}

impl ExportedQuote {
    fn words(&self) -> String {
        match (&self.text, self.status.as_str()) {
            (Some(text), _) => format!("“{text}”"),
            (None, "erased") => "The quoted words were erased with their speaker’s data.".into(),
            (None, _) => "The quoted words were removed with their imported transcript.".into(),
        }
    }

    /// The speaker and the time. Words that are gone have no place.
    fn place(&self) -> Option<String> {
        let speaker = SpeakerAttribution::label(self.attribution, self.speaker.clone()?);
        Some(self.offset_ms.map_or(speaker.clone(), |ms| format!("{speaker}, {}", elapsed(ms))))
    }

    fn remarks(&self) -> String {
        let corrected = self.corrected_text.iter().map(|text| format!("\nCorrected to: “{text}”"));
        let disputed =
            self.disputes.iter().map(|why| format!("\nDisputed by the candidate: {why}"));
        corrected.chain(disputed).collect()
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn quotes_that_do_not_fit_in_a_cell_are_counted() {
        let quote = json!({
            "competency": "care", "status": "current", "text": "a".repeat(2_000), "disputes": [],
            "speaker": "Noor", "offset_ms": 4_025_000, "link": "https://example.org/",
        });
        let cell =
            evidence_cell(&json!({"quotes": vec![quote; 50]}), &json!({"competency": "care"}));
        assert_eq!(cell.matches("(Noor, 67:05)").count(), 11);
        assert!(cell.ends_with("\n39 more in the HTML and JSON exports."));
    }
}
