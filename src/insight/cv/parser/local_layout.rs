//! Headings and job lines in other languages, which the tagger's released vocabulary lacks.

use std::ops::Range;

use greenroom_domain::practice::career::CareerStageKind;
use greenroom_domain::search::fold;

use super::CareerEntry;
use super::doubts::Doubt;
use super::layout::{CvLine, CvPage};
use super::layout_job::period_of;
use crate::text::cut;
use crate::text::lexicon::WordList;

/// How the headings of work, studies and other sections start.
const HEADINGS: [(char, &str); 3] = [
    (
        'W',
        "situación profesional|situación laboral|actividad profesional|antecedentes laborales|\
         situation professionnelle|activités professionnelles|berufliche tätigkeit|\
         berufliche station|опыт работы|досвід роботи|επαγγελματική εμπειρία|الخبرة|الخبرات|\
         ניסיון|職歴|職務経歴|工作经|工作經|实习经|경력|kinh nghiệm|pengalaman kerja",
    ),
    (
        'S',
        "образование|освіта|εκπαίδευση|التعليم|المؤهلات|השכלה|学歴|教育经|教育背景|學歷|학력|học vấn",
    ),
    (
        'O',
        "навыки|навички|δεξιότητες|المهارات|اللغات|כישורים|資格|スキル|技能|专业技能|项目经|자격|kỹ năng",
    ),
];

const HEADING_WORDS_MAX: usize = 3;

/// A longer line is a description.
const HEADING_CHARS_MAX: u32 = 40;

/// "At", between a title and its employer.
const AT: WordList = WordList::of("bei beim chez presso bij hos");

/// Parts of the names of schools and degrees, in scripts that the tagger does not know.
const SCHOOLS: &str = "大学|大學|学院|學院|学校|學校|中学|高中|高校|本科|硕士|학교|대학|университет|институт|\
    колледж|університет|πανεπιστήμιο|جامعة|كلية|معهد|אוניברסיט|מכלל";

/// Starts a section at each such heading. Returns whether there was one.
pub(super) fn mark_headings(page: &mut CvPage<'_>) -> bool {
    let starts = HEADINGS.map(|(kind, starts)| (kind, fold(starts)));
    let (mut section, mut is_changed) = (None, false);
    for at in 0..page.lines.len() {
        let line = &page.lines[at];
        if line.heading {
            section = None;
        } else if line.units.len() <= HEADING_WORDS_MAX && may_be_heading(page, line) {
            let words: Vec<&str> = line.units.clone().map(|at| page.word(Some(at))).collect();
            let text = fold(&words.join(" "));
            let found =
                starts.iter().find(|(_, all)| all.split('|').any(|it| text.starts_with(it)));
            if let Some((kind, _)) = found {
                (section, is_changed, page.lines[at].heading) = (Some(*kind), true, true);
            }
        }
        page.lines[at].section = section.unwrap_or(page.lines[at].section);
    }
    is_changed
}

fn may_be_heading(page: &CvPage<'_>, line: &CvLine) -> bool {
    let (from, to) = page.document.span(page.tokens(&line.units));
    !line.heading && !line.closed && line.time.is_none() && to - from <= HEADING_CHARS_MAX
}

/// Whether these tokens name such a school under a heading for studies.
fn names_school(page: &CvPage<'_>, name: &Range<usize>) -> bool {
    let first = page.units.get(page.units_of(name).start);
    first.is_some_and(|unit| page.lines[unit.line].section == 'S') && {
        let text = cut(&page.document.text, page.document.span(name.clone())).to_lowercase();
        SCHOOLS.split('|').any(|school| text.contains(school))
    }
}

/// Adds each period that the tagger dropped, if such a school is on its line or the next.
pub(super) fn add_studies(page: &CvPage<'_>, entries: &mut Vec<(CareerEntry, Vec<Doubt>)>) {
    let study = |line: &CvLine| {
        let at = period_of(page, line)?;
        let period = &page.units[at];
        let time = period.time.as_ref()?;

        let next = page.lines.get(period.line + 1).filter(|next| next.time.is_none());
        let beside = [at + 1..line.units.end, line.units.start..at];
        let places = beside.into_iter().chain(next.map(|next| next.units.clone()));
        let mut names = places.filter(|units| !units.is_empty()).map(|units| page.tokens(&units));
        Some(CareerEntry {
            kind: CareerStageKind::Study,
            role: None,
            employer: Some(names.find(|name| names_school(page, name))?),
            begun: Some(time.from()),
            ended: Some(time.to()),
            at: Some(period.tokens.clone()),
            place: period.tokens.clone(),
        })
    };

    for new in page.lines.iter().filter(|line| line.section == 'S').filter_map(study) {
        let mut dates = entries.iter().filter_map(|(entry, _)| entry.at.as_ref());
        if !dates.any(|at| at.contains(&new.place.start)) {
            entries.push((new, vec![Doubt::Role]));
        }
    }
}

/// Splits a Chinese employer from the title after it, if no title or only a sentence was read.
pub(super) fn split_at_space(page: &CvPage<'_>, entry: &mut CareerEntry, doubts: &mut Vec<Doubt>) {
    let Some(name) = entry.employer.clone() else { return };
    let (from, to) = page.document.span(name.clone());
    let text = cut(&page.document.text, (from, to));
    let is_chinese = text.chars().all(|c| matches!(c, '\u{4e00}'..='\u{9fff}' | ' ' | '\t'));
    let Some(space) = text.chars().position(char::is_whitespace) else { return };

    let is_sentence =
        |role: Range<usize>| cut(&page.document.text, page.document.span(role)).contains('，');
    if is_chinese && entry.role.clone().is_none_or(is_sentence) {
        let at = page.document.tokens.partition_point(|token| token.from < from + space as u32);
        entry.employer = Some(name.start..at);
        entry.role = Some(at..name.end);
        doubts.extend((!doubts.contains(&Doubt::Role)).then_some(Doubt::Role));
    }
}

/// Corrects a job that names such a school.
pub(super) fn mark_study(page: &CvPage<'_>, entry: &mut CareerEntry, doubts: &mut Vec<Doubt>) {
    let is_school = |name: &Range<usize>| names_school(page, name);
    if entry.kind == CareerStageKind::Work
        && entry.role.iter().chain(&entry.employer).any(is_school)
    {
        entry.kind = CareerStageKind::Study;
        doubts.retain(|doubt| *doubt != Doubt::Kind);
    }
}

/// Splits "Koch bei Adler" where it was read as one name.
pub(super) fn split_names(page: &CvPage<'_>, entry: &mut CareerEntry, doubts: &[Doubt]) {
    let split = |name: &Range<usize>| {
        let at = (name.start + 1..name.end - 1).find(|at| AT.has(page.document.fold_at(*at)))?;
        let is_link = !page.document.tokens[at].capital;
        is_link.then_some((Some(name.start..at), Some(at + 1..name.end)))
    };
    let names = entry.role.iter().chain(&entry.employer).find_map(split);
    // An employer's own name may have the word too: "Klinik bei Bonn".
    if entry.kind == CareerStageKind::Work
        && doubts.iter().any(|it| matches!(it, Doubt::Role | Doubt::Employer))
        && let Some(names) = names
    {
        (entry.role, entry.employer) = names;
    }
}

/// Splits a job's only name at a Chinese, Japanese or Arabic comma. Their order is a guess.
pub(super) fn split_at_comma(page: &CvPage<'_>, entry: &mut CareerEntry, doubts: &mut Vec<Doubt>) {
    let Some(name) = entry.role.clone().xor(entry.employer.clone()) else { return };
    let (from, to) = page.document.span(name.clone());
    let text = cut(&page.document.text, (from, to));
    let Some(comma) = text.chars().position(|c| "、，،".contains(c)) else { return };
    let at = page.document.tokens.partition_point(|token| token.from < from + comma as u32);
    (entry.role, entry.employer) = (Some(name.start..at), Some(at..name.end));
    doubts.retain(|doubt| !matches!(doubt, Doubt::Role | Doubt::Employer));
    doubts.extend([Doubt::Role, Doubt::Employer]);
}
