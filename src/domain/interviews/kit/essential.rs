//! The key points without which an answer is not good.
//!
//! A mark is the text of its point and not an index, so reordering cannot move it to another point.

use std::collections::{BTreeMap, BTreeSet};

use super::{Kit, KitQuestion};
use crate::error_key::{ErrorKey, Explanation};
use crate::limit;

/// A kit's essential points as they are stored: by the id of the question.
pub type EssentialPoints = BTreeMap<String, Vec<String>>;

/// Marks, prepared for finding them among many points.
pub struct Marks(BTreeSet<String>);

impl Marks {
    /// From their texts.
    pub fn of(marks: &[String]) -> Marks {
        Marks(marks.iter().filter_map(|mark| letters(mark)).collect())
    }

    /// The indices of the marked points. A point that is never checked cannot be essential.
    pub fn indices(&self, looks_for: &[String]) -> Vec<usize> {
        let checked = looks_for.iter().enumerate().take(limit::CONTENT_POINTS_MAX);
        let marked = checked.filter(|(_, point)| self.has(point));
        marked.map(|(at, _)| at).collect()
    }

    fn has(&self, point: &str) -> bool {
        letters(point).is_some_and(|point| self.0.contains(&point))
    }
}

/// [`Marks::indices`] for the marks of one question.
pub fn indices(looks_for: &[String], marks: &[String]) -> Vec<usize> {
    Marks::of(marks).indices(looks_for)
}

impl KitQuestion {
    /// Makes the marked points the essential ones. Marks that name no point are left out.
    pub fn mark_essential(&mut self, marks: &[String]) {
        let marked = indices(&self.looks_for, marks).into_iter();
        self.essential = marked.map(|at| self.looks_for[at].clone()).collect();
    }
}

impl Kit {
    /// The essential points of its questions.
    pub fn essential(&self) -> EssentialPoints {
        let marked = self.questions.iter().filter(|question| !question.essential.is_empty());
        marked.map(|question| (question.id.clone(), question.essential.clone())).collect()
    }

    /// Gives each question its essential points.
    pub fn set_essential(&mut self, mut points: EssentialPoints) {
        for question in &mut self.questions {
            question.essential = points.remove(&question.id).unwrap_or_default();
        }
    }
}

/// The warning about marks that name no point, if there are any.
pub fn unmatched(looks_for: &[String], marks: &[String]) -> Option<Explanation> {
    let max = limit::CONTENT_POINTS_MAX;
    let checked = Marks::of(&looks_for[..looks_for.len().min(max)]);
    let lost: Vec<&str> = marks.iter().map(String::as_str).filter(|it| !checked.has(it)).collect();
    let among = if looks_for.len() > max { format!("first {max} ") } else { String::new() };
    (!lost.is_empty()).then(|| {
        let detail = format!(
            "“{}” was not found among this question's {among}key points, so it is not marked as \
             essential; repeat the text of the point",
            lost.join("”, “")
        );
        let key = ErrorKey::EssentialNotFound {
            points: lost.iter().map(|mark| (*mark).to_owned()).collect(),
            max,
        };
        key.explain(detail)
    })
}

/// A text without what changes when it is typed again: case, spaces, apostrophes and the full stop.
/// `None` if nothing is left.
fn letters(text: &str) -> Option<String> {
    let all = text.trim_end().trim_end_matches('.').chars();
    let kept = all.filter(|c| !c.is_whitespace() && !matches!(c, '\'' | '’'));
    let letters: String = kept.flat_map(char::to_lowercase).collect();
    (!letters.is_empty()).then_some(letters)
}
