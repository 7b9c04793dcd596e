//! The feedback on a practice, as the opening of its Markdown and HTML exports.

use greenroom_feedback::review::{
    PointTotals, PracticeReview, ReviewedAnswer, ReviewedPointStatus,
};

use super::escape::{html, markdown};

/// The summary line of a practice.
pub(super) fn headline(review: &PracticeReview) -> String {
    match review.summary.totals {
        Some(PointTotals { confirmed, claimed: 0, points }) => {
            format!("{confirmed} of {points} key points confirmed.")
        }
        Some(PointTotals { confirmed, claimed, points }) => {
            format!("{confirmed} of {points} key points confirmed, {claimed} by own claim.")
        }
        None => "Content not checked, so there is no grade.".to_owned(),
    }
}

/// What is said about one answer: a title and a text for each line.
fn lines(answer: &ReviewedAnswer) -> Vec<(&'static str, String)> {
    let feedback = &answer.feedback;
    let count = format!("{} of {} key points confirmed.", answer.confirmed, answer.points.len());
    let mut lines = Vec::from_iter(feedback.band.map(|band| (band.title(), count)));
    lines.extend(feedback.praise.as_ref().map(|praise| ("What worked", praise.text.clone())));
    let next = if feedback.next.kind.is_warning() { "Warning" } else { "Next step" };
    lines.push((next, feedback.next.text.clone()));
    let open = if feedback.band.is_some() { "Not confirmed" } else { "Key points" };
    let group = |status| match status {
        ReviewedPointStatus::Confirmed => "Confirmed",
        ReviewedPointStatus::Claimed => "Own claim",
        ReviewedPointStatus::Contradicted | ReviewedPointStatus::Open => open,
    };
    for title in ["Confirmed", "Own claim", open] {
        let points = answer.points.iter().filter(|point| group(point.status) == title);
        let labels: Vec<&str> = points.map(|point| point.label.as_str()).collect();
        if !labels.is_empty() {
            lines.push((title, format!("{}.", labels.join(". "))));
        }
    }
    lines.extend(answer.example.clone().map(|example| ("Example answer", example)));
    lines
}

pub(super) fn as_markdown(review: &PracticeReview) -> String {
    let mut out = "\n## Feedback\n".to_owned();
    for answer in &review.answers {
        out.push_str(&format!("\n### {}\n\n", markdown(&answer.question)));
        for (title, text) in lines(answer) {
            out.push_str(&format!("- **{title}**: {}\n", markdown(&text)));
        }
    }
    out
}

pub(super) fn as_html(review: &PracticeReview) -> String {
    let mut out = "<section>\n<h2>Feedback</h2>\n".to_owned();
    for answer in &review.answers {
        out.push_str(&format!("<h3 dir=\"auto\">{}</h3>\n<ul>\n", html(&answer.question)));
        for (title, text) in lines(answer) {
            out.push_str(&format!("<li><strong>{title}</strong>: {}</li>\n", html(&text)));
        }
        out.push_str("</ul>\n");
    }
    out + "</section>\n"
}
