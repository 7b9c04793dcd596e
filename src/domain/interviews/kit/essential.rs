//! The key points without which an answer is not good.
//!
//! A mark is the text of its point and not an index, so reordering cannot move it to another point.

use std::collections::BTreeMap;

use super::Kit;
use super::diff::{ChangeKind, ChangeTarget, KitChange};
use crate::error_key::{ErrorKey, Explanation};
use crate::limit;

/// A kit's essential points, by the id of the question.
pub type EssentialPoints = BTreeMap<String, Vec<String>>;

/// The indices of the marked points. A point that is never checked cannot be essential.
pub fn indices(looks_for: &[String], marks: &[String]) -> Vec<usize> {
    let checked = looks_for.iter().enumerate().take(limit::CONTENT_POINTS_MAX);
    let marked = checked.filter(|(_, point)| marks.iter().any(|mark| is_same(mark, point)));
    marked.map(|(at, _)| at).collect()
}

/// Pairs a kit's questions with their marks, which are in the same order. Marks that name no point
/// are left out.
pub fn by_question<'a>(
    kit: &Kit,
    marks: impl IntoIterator<Item = &'a [String]>,
) -> EssentialPoints {
    let all = kit.questions.iter().zip(marks).map(|(question, marks)| {
        let marked = indices(&question.looks_for, marks).into_iter();
        (question.id.clone(), marked.map(|at| question.looks_for[at].clone()).collect::<Vec<_>>())
    });
    all.filter(|(_, points)| !points.is_empty()).collect()
}

/// The warning about marks that name no point, if there are any.
pub fn unmatched(looks_for: &[String], marks: &[String]) -> Option<Explanation> {
    let max = limit::CONTENT_POINTS_MAX;
    let is_lost = |mark: &&String| !looks_for.iter().take(max).any(|point| is_same(mark, point));
    let lost: Vec<&str> = marks.iter().filter(is_lost).map(String::as_str).collect();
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

/// The differences in the marks of the questions that both versions have.
pub fn changes(
    before: (&Kit, &EssentialPoints),
    after: (&Kit, &EssentialPoints),
) -> Vec<KitChange> {
    let is_kept = |id: &str| before.0.questions.iter().any(|question| question.id == id);
    let kept = after.0.questions.iter().filter(|question| is_kept(&question.id));
    let changed = kept.filter_map(|question| {
        let [old, new] = [before.1, after.1].map(|all| {
            let mut points = all.get(&question.id)?.clone();
            points.sort();
            Some(points.join("\n"))
        });
        (old != new).then(|| KitChange {
            kind: ChangeKind::Changed,
            of: ChangeTarget::Question,
            name: question.text.clone(),
            field: Some("essential".to_owned()),
            before: old,
            after: new,
        })
    });
    changed.collect()
}

/// Ignores what changes when a point is typed again: case, spaces, apostrophes and the full stop.
fn is_same(mark: &str, point: &str) -> bool {
    fn letters(text: &str) -> impl Iterator<Item = char> {
        let all = text.trim_end().trim_end_matches('.').chars();
        all.filter(|c| !c.is_whitespace() && !"'’".contains(*c)).flat_map(char::to_lowercase)
    }
    letters(mark).next().is_some() && letters(mark).eq(letters(point))
}
