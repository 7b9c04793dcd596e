//! Labels and number formats for exported reports.

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::{
    Analysis, AnsweredLabel, Quote, SIGNAL_NAMES, ScoreStatus, Severity, Signal, StarPart,
};
use greenroom_domain::text_validation::in_one_line;
use greenroom_domain::time::Time;
use greenroom_insight::reports::readiness::legacy;
use greenroom_insight::reports::report::{Report, ReportConflict};

/// Formats a number without trailing zeros: `62.5`.
pub(super) fn figure(number: Milli) -> String {
    let sign = if number.0 < 0 { "-" } else { "" };
    let (whole, rest) = (number.0.abs() / 1000, number.0.abs() % 1000);
    if rest == 0 {
        return format!("{sign}{whole}");
    }
    let places = format!("{rest:03}");
    format!("{sign}{whole}.{}", places.trim_end_matches('0'))
}

/// A number that may be missing.
pub(super) fn figure_or(number: Option<Milli>, missing: &str) -> String {
    number.map_or_else(|| missing.to_owned(), figure)
}

/// A signal's display name.
pub(super) fn signal_title(name: &str) -> String {
    let title = match name {
        "structure" => "Structure",
        "ownership" => "Ownership",
        "quantified_evidence" => "Evidence in numbers",
        "specificity" => "Specificity",
        "trade_off" => "Trade-offs",
        "causal" => "Reasons",
        "relevance" => "Relevance",
        "filler_rate" => "Fillers",
        "words_per_minute" => "Pace",
        "pause_share" => "Pauses",
        "length_words" => "Length",
        "consistency" => "Consistency",
        "content" => "Content",
        _ => return plain(name),
    };
    title.to_owned()
}

/// A signal's unit.
pub(super) fn unit(name: &str) -> &'static str {
    match name {
        "structure" | "ownership" | "specificity" | "relevance" | "consistency" => "of 100",
        "quantified_evidence" => "points of measured claims",
        "trade_off" | "causal" => "of 100; a count in reports of earlier engines",
        "pause_share" => "of the time, 0 to 1",
        "type_token_ratio" => "different words of 50, 0 to 1",
        "words_per_minute" | "distinct_per_minute" => "words per minute",
        "fluent_share" => "of the sentences, 0 to 1",
        "speech_rate" | "articulation_rate" => "syllables per minute",
        "pause_rate" => "pauses of 0.6 s or more per minute",
        "length_words" | "distinct_words" | "mean_length_of_run" => "words",
        "word_length" => "letters",
        _ if name.ends_with("_rate") => "per 100 words",
        _ => "",
    }
}

/// A code in words: `unmeasured_result` becomes `Unmeasured result`.
pub(super) fn plain(code: &str) -> String {
    let words = code.replace(['_', '.'], " ");
    let mut letters = words.trim().chars();
    match letters.next() {
        Some(first) => first.to_uppercase().chain(letters).collect(),
        None => String::new(),
    }
}

/// The label of a STAR part.
pub(super) const fn star(star: StarPart) -> &'static str {
    match star {
        StarPart::Situation => "Situation",
        StarPart::Task => "Task",
        StarPart::Action => "Action",
        StarPart::Result => "Result",
        StarPart::Reflection => "Lesson",
        StarPart::Other => "Other",
    }
}

/// Its name in JSON.
pub(super) const fn star_code(star: StarPart) -> &'static str {
    match star {
        StarPart::Situation => "situation",
        StarPart::Task => "task",
        StarPart::Action => "action",
        StarPart::Result => "result",
        StarPart::Reflection => "reflection",
        StarPart::Other => "other",
    }
}

/// A status's name in JSON.
pub(super) const fn status_code(status: ScoreStatus) -> &'static str {
    match status {
        ScoreStatus::Scored => "scored",
        ScoreStatus::Insufficient => "insufficient",
    }
}

/// A label's name in JSON; empty for `None`.
pub(super) const fn answered_code(label: Option<AnsweredLabel>) -> &'static str {
    match label {
        Some(AnsweredLabel::Clear) => "clear",
        Some(AnsweredLabel::Partial) => "partial",
        Some(AnsweredLabel::Declined) => "declined",
        None => "",
    }
}

/// Whether the question was answered, as a sentence.
pub(super) const fn answered(label: Option<AnsweredLabel>) -> &'static str {
    match label {
        Some(AnsweredLabel::Clear) => "The question is answered.",
        Some(AnsweredLabel::Partial) => "Is a part of the question still open?",
        Some(AnsweredLabel::Declined) => "Does this get to what was asked?",
        None => "Whether the question is answered could not be said.",
    }
}

/// How much a conflict matters.
pub(super) const fn severity(severity: Severity) -> &'static str {
    match severity {
        Severity::Minor => "minor",
        Severity::Material => "material",
    }
}

/// The earlier and the later statement of a conflict, each with its source.
pub(super) fn sides<'a>(report: &Report, found: &'a ReportConflict) -> [(String, &'a Quote); 2] {
    let place = |id: Option<&str>, quote: &Quote| {
        let at = |id| {
            let mut answers = report.answers.iter();
            answers.position(|item| item.answer.answer_id == id)
        };
        match (id.and_then(at), quote.source.as_str()) {
            (Some(n), _) => format!("Answer {}", n + 1),
            (None, "cv") => "CV".to_owned(),
            (None, "earlier") => "Earlier interview".to_owned(),
            (None, source) => plain(source),
        }
    };
    let (a, b) = (&found.conflict.a, &found.conflict.b);
    [(place(found.earlier_answer_id.as_deref(), a), a), (place(Some(&found.answer_id), b), b)]
}

/// The heading of a report.
pub(super) fn heading(report: &Report) -> &'static str {
    match report.kind.as_str() {
        "practice" => "Report on a practice interview",
        _ => "Report on an interview",
    }
}

/// The previous system's score, or why there is none.
pub(super) fn score(report: &Report) -> String {
    match report.score {
        Some(score) => format!("{} of 100, as scored by the previous system.", figure(score)),
        None if is_live(report) => "No score: people rate a live interview.".to_owned(),
        None => "No score: no answer was long enough to be scored.".to_owned(),
    }
}

/// What the timeline shows in place of a score, for an entry of this kind.
pub(super) fn without_score(report: &Report, kind: &str) -> &'static str {
    let has_speech = || report.timeline.iter().any(|entry| entry.kind == "spoken");
    match kind {
        "spoken" => "spoken answer",
        "code" => "answer in code",
        "unanswered" if is_live(report) && has_speech() => "Not found in the transcript",
        "unanswered" if is_live(report) => "no score",
        "unanswered" => "not answered",
        _ => "no score",
    }
}

pub(super) fn is_live(report: &Report) -> bool {
    report.kind == "live"
}

/// The facts at the head of a report: name and value, in order. One without a value is left out.
pub(super) fn facts(report: &Report) -> Vec<(&'static str, String)> {
    let role = report.role.as_deref().map(in_one_line).filter(|role| !role.is_empty());
    let mut facts = Vec::new();
    facts.extend(role.map(|role| ("Role", role)));
    facts.extend(report.mode.clone().map(|mode| ("Mode", mode)));
    facts.extend(report.finished_at.as_deref().map(|at| ("Finished", moment(at))));
    if let Some(calibration) = &report.calibration {
        facts.push(("Calibration", calibration.version.clone()));
        facts.push(("Calibration SHA-256", calibration.sha256.clone()));
    }
    facts.push(("Interview", report.interview_id.clone()));
    facts
}

/// Those facts that are not about the score.
pub(super) fn practice_facts(report: &Report) -> Vec<(&'static str, String)> {
    let mut facts = facts(report);
    facts.retain(|(name, _)| ["Role", "Finished", "Interview"].contains(name));
    facts
}

/// The questions that were not answered.
pub(super) fn unanswered(report: &Report) -> Vec<&str> {
    let open = report.timeline.iter().filter(|entry| entry.kind == "unanswered");
    open.map(|entry| entry.label.as_str()).collect()
}

/// Means of facts about speech: the signal's name and its value.
pub(super) fn delivery(report: &Report) -> [(&'static str, Option<Milli>); 4] {
    let facts = &report.delivery;
    [
        ("words_per_minute", facts.words_per_minute),
        ("pause_share", facts.pause_share),
        ("filler_rate", facts.filler_rate),
        ("length_words", facts.length_words),
    ]
}

/// Whether the report was imported from the legacy system. That kept no answers, so there are no
/// findings to show, not even "nothing stood out".
pub(super) fn is_legacy(report: &Report) -> bool {
    report.calibration.as_ref().is_some_and(|calibration| calibration.version == legacy::NAME)
}

/// The legacy system's figures, overall and per question.
pub(super) fn legacy_figures(report: &Report) -> Vec<(String, String)> {
    let counted = report.summary.iter();
    let counted = counted.map(|(name, value)| (plain(name), figure_or(*value, "not kept")));
    let questions = report.timeline.iter().map(|entry| {
        let figures = entry.figures.iter();
        let figures = figures.map(|(name, value)| format!("{} {}", plain(name), figure(*value)));
        (entry.label.clone(), figures.collect::<Vec<_>>().join(", "))
    });
    counted.chain(questions).collect()
}

/// The fixed signals of an answer, in reading order.
pub(super) fn signals(analysis: &Analysis) -> impl Iterator<Item = (&'static str, &Signal)> {
    let names = SIGNAL_NAMES.into_iter();
    names.filter_map(|name| Some((name, analysis.signals.get(name)?)))
}

/// The unweighted counts in one line: `Hedge rate 0.5 per 100 words, …`.
pub(super) fn unweighted_counts<'a>(
    values: impl Iterator<Item = (&'a String, Option<Milli>)>,
) -> String {
    let fixed = |name: &str| name == "consistency" || SIGNAL_NAMES.contains(&name);
    let others = values.filter(|(name, _)| !fixed(name));
    let formatted = others.filter_map(|(name, value)| {
        let amount = amount(name, value?);
        Some(format!("{} {amount}", signal_title(name)))
    });
    formatted.collect::<Vec<String>>().join(", ")
}

/// A value with its unit: `53 of 100`.
pub(super) fn amount(name: &str, value: Milli) -> String {
    format!("{} {}", figure(value), unit(name)).trim().to_owned()
}

/// Formats a time to the minute: `2026-11-22 09:31 UTC`. Other text is returned unchanged.
pub(super) fn moment(text: &str) -> String {
    let Some(time) = Time::parse(text) else {
        return text.to_owned();
    };
    let exact = time.to_string();
    match (exact.get(..10), exact.get(11..16)) {
        (Some(day), Some(minute)) if exact.starts_with(|c: char| c.is_ascii_digit()) => {
            format!("{day} {minute} UTC")
        }
        _ => exact,
    }
}
