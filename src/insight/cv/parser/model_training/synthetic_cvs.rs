//! Generates synthetic training CVs from a grammar of layouts.
//!
//! Written training CVs are tidy, and there are few per layout. The grammar adds uninformative
//! names, unknown towns, and departments where an employer could be. Its format is described in
//! `tests/training/cvs/README.md`.

use std::collections::HashMap;

use greenroom_domain::practice::career::CareerStageKind;

use super::perceptron::SeededRng;
use super::{EntryLabel, LabelledCv};

/// Accuracy does not improve with more generated CVs than this.
const CVS: usize = 6_000;

/// Maximum nesting of rules. Anything deeper is treated as infinite recursion.
const DEPTH_MAX: usize = 200;

/// Line widths in characters: unwrapped text, a full page, and columns.
const WIDTHS: [usize; 6] = [usize::MAX, usize::MAX, 115, 95, 70, 45];

/// The alternatives of a grammar rule.
#[derive(Debug, Default)]
struct GrammarRule {
    /// Each is repeated according to its weight.
    alternatives: Vec<String>,
    /// Whether one alternative is used throughout a CV.
    once: bool,
}

/// The state of generating one CV.
struct CvGenerator<'a> {
    rules: &'a HashMap<String, GrammarRule>,
    chance: SeededRng,
    kept: HashMap<&'a str, &'a str>,
    width: usize,
    /// Whether headings are in capitals.
    upper_case_headings: bool,
    /// Start of the last generated entry, in months since year 0. Entries go back in time.
    month: u64,
    stage: EntryLabel,
    entries: Vec<EntryLabel>,
}

/// Generates CVs from a grammar, adding names and sentences from the labelled CVs.
///
/// # Errors
///
/// Names the rule that is missing, malformed or infinitely recursive.
pub fn made(grammar: &str, labelled: &[LabelledCv]) -> Result<Vec<LabelledCv>, String> {
    let rules = rules(grammar, labelled);
    let one = |number: usize| {
        let mut chance = SeededRng(number as u64 * 7_919);
        let width = WIDTHS[chance.below(WIDTHS.len() as u64) as usize];
        let upper_case_headings = chance.below(5) < 3;
        let (kept, stage, labels) = Default::default();
        let mut writer = CvGenerator {
            rules: &rules,
            chance,
            kept,
            width,
            upper_case_headings,
            month: NOW,
            stage,
            entries: labels,
        };
        let text = writer.expand("cv", DEPTH_MAX)?;
        Ok(LabelledCv { name: format!("made {number}"), entries: writer.entries, text })
    };
    (0..CVS).map(one).collect()
}

/// The fixed present from which each CV goes back.
const NOW: u64 = 2026 * 12;

fn rules(grammar: &str, labelled: &[LabelledCv]) -> HashMap<String, GrammarRule> {
    let mut rules: HashMap<String, GrammarRule> = HashMap::new();
    let mut add = |name: &str, once: bool, alternative: &str, times: usize| {
        let rule =
            rules.entry(name.to_owned()).or_insert(GrammarRule { alternatives: Vec::new(), once });
        rule.alternatives.extend(std::iter::repeat_n(alternative.to_owned(), times));
    };
    let mut rule = ("", false);
    for line in grammar.lines().filter(|line| !line.is_empty() && !line.starts_with("# ")) {
        if let Some((name, how)) = line.strip_prefix('[').and_then(|line| line.split_once(']')) {
            rule = (name, how.trim() == "once");
            continue;
        }
        let weighed = line
            .split_once('\t')
            .and_then(|(times, alternative)| Some((times.parse().ok()?, alternative)));
        let (times, alternative) = weighed.unwrap_or((1, line));
        add(
            rule.0,
            rule.1,
            &alternative.replace("\\n", "\n").replace("\\t", "\t").replace("\\s", " "),
            times,
        );
    }
    let plain = |words: &&str| !words.contains(['{', '}']);
    for cv in labelled {
        for label in &cv.entries {
            let names = match label.kind {
                CareerStageKind::Work => ["labelled title", "labelled employer"],
                CareerStageKind::Study => ["labelled degree", "labelled school"],
            };
            for (name, words) in names.into_iter().zip([&label.role, &label.employer]) {
                words
                    .as_deref()
                    .filter(plain)
                    .into_iter()
                    .for_each(|words| add(name, false, words, 1));
            }
        }
        let items = cv.text.lines().filter_map(|line| line.strip_prefix("• ")).filter(plain);
        let is_prose =
            |line: &&str| line.len() > 40 && !line.contains("20") && !line.contains("19");
        items.filter(is_prose).for_each(|line| add("labelled deed", false, line, 1));
    }
    rules
}

impl<'a> CvGenerator<'a> {
    /// Expands a placeholder in braces.
    fn expand(&mut self, name: &'a str, depth: usize) -> Result<String, String> {
        let depth = depth.checked_sub(1).ok_or_else(|| format!("[{name}] never ends"))?;
        if let Some((how, name)) = name.split_once(':') {
            let words = self.expand(name, depth)?;
            match how {
                "title" => self.stage.role = Some(words.clone()),
                "employer" => self.stage.employer = Some(words.clone()),
                "capitals" => return Ok(words.to_uppercase()),
                "heading" if self.upper_case_headings => return Ok(words.to_uppercase()),
                "heading" => {}
                "broken" => return Ok(wrap(&words, self.width)),
                _ => {
                    return Err(format!(
                        "{how}: expected title, employer, capitals, heading or broken"
                    ));
                }
            }
            return Ok(words);
        }
        match name {
            "" => {}
            "period" | "date" | "end" => return Ok(self.time(name)),
            "anew" => self.stage = EntryLabel::default(),
            "post" | "study" => {
                let kind =
                    if name == "post" { CareerStageKind::Work } else { CareerStageKind::Study };
                let next =
                    EntryLabel { employer: self.stage.employer.clone(), ..EntryLabel::default() };
                self.entries.push(EntryLabel { kind, ..std::mem::replace(&mut self.stage, next) });
            }
            _ => return self.follow(name, depth),
        }
        Ok(String::new())
    }

    fn follow(&mut self, name: &'a str, depth: usize) -> Result<String, String> {
        let rule = self
            .rules
            .get(name)
            .filter(|rule| !rule.alternatives.is_empty())
            .ok_or_else(|| format!("there is no rule [{name}]"))?;
        let drawn = &rule.alternatives[self.chance.below(rule.alternatives.len() as u64) as usize];
        let mut rest: &str = if rule.once { self.kept.entry(name).or_insert(drawn) } else { drawn };
        let mut text = String::new();
        while let Some((before, inner)) = rest.split_once('{') {
            let open = || format!("[{name}] has a brace that is not closed");
            let (inner, after) = inner.split_once('}').ok_or_else(open)?;
            text = text + before + &self.expand(inner, depth)?;
            rest = after;
        }
        Ok(text + rest)
    }

    /// Generates a date or period before all previous ones. Date formats are not learned.
    fn time(&mut self, kind: &str) -> String {
        let is_current = self.month == NOW && kind == "period" && self.chance.below(2) == 0;
        let end = self.month.saturating_sub(1);
        self.month = end.saturating_sub(1 + self.chance.below(20));
        let [from, to] = [self.month, end].map(|at| (at / 12, at % 12 + 1));
        let label_date = |(year, month): (u64, u64)| Some(format!("{year}-{month:02}"));
        let format_date = |(year, month): (u64, u64)| format!("{month:02}/{year}");
        let (begun, ended, text) = match kind {
            "date" => (label_date(to), label_date(to), format_date(to)),
            "end" => (None, label_date(to), format_date(to)),
            _ if is_current => {
                (label_date(from), Some("now".to_owned()), format_date(from) + " – Present")
            }
            _ => (
                label_date(from),
                label_date(to),
                format!("{} – {}", format_date(from), format_date(to)),
            ),
        };
        (self.stage.begun, self.stage.ended) = (begun, ended);
        text
    }
}

/// Wraps text to a width.
fn wrap(words: &str, width: usize) -> String {
    let (mut text, mut line) = (String::new(), 0usize);
    for word in words.split_inclusive(' ') {
        if line > 0 && line + word.len() > width {
            text = text.trim_end().to_owned() + "\n";
            line = 0;
        }
        text.push_str(word);
        line += word.len();
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn synthetic_cv_has_matching_labels_and_a_consistent_layout() {
        let grammar = "[cv]\n{employer:firm}\\n{step}{step}\n[firm]\nOak Ward\n\
            [step]\n{title:job}{between}{date}\\n{post}\n[job]\nNurse\n[between] once\n,\\s\n\\t";
        let all = made(grammar, &[]).unwrap();
        let tabs = |cv: &LabelledCv| cv.text.matches('\t').count();
        assert!(all.iter().all(|cv| tabs(cv) != 1) && all.iter().any(|cv| tabs(cv) == 2));
        let [_, second] = &all[0].entries[..] else { panic!("{:?}", all[0]) };
        assert_eq!(second.employer.as_deref(), Some("Oak Ward"));
        let (year, month) = second.begun.as_ref().unwrap().split_once('-').unwrap();
        assert!(all[0].text.ends_with(&format!("{month}/{year}\n")), "{:?}", all[0]);
    }

    #[test]
    fn invalid_grammar_is_rejected_with_the_failing_rule() {
        for (grammar, why) in [
            ("[cv]\n{head}", "there is no rule [head]"),
            ("[cv]\n{cv}", "[cv] never ends"),
            ("[cv]\n{head", "[cv] has a brace that is not closed"),
        ] {
            assert_eq!(made(grammar, &[]).unwrap_err(), why);
        }
    }

    #[test]
    fn built_in_grammar_generates_cvs() {
        let grammar = concat!(
            include_str!("../../../../../tests/training/cvs/layouts.rules"),
            include_str!("../../../../../tests/training/cvs/names.rules")
        );
        let labelled =
            super::super::parse(include_str!("../../../../../tests/training/cvs/pages-1.txt"));
        let all = made(grammar, &labelled.unwrap()).unwrap();
        assert!(all.iter().all(|cv| !cv.entries.is_empty()));
    }
}
