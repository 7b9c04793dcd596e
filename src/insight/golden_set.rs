//! The golden set: fixed answers whose results are stored with every calibration.
//!
//! The snapshot records the results when the calibration was added. It exposes a later engine that
//! scores them differently under the same version.

use std::collections::BTreeMap;

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::Analysis;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::engine::Engine;
use crate::score_command_io::read;

/// The answers, one line of the scoring protocol each.
const ANSWERS: &str = include_str!("../../assets/calibration/golden.ndjson");

/// A calibration's result for one golden answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = ReferenceResult)]
pub struct GoldenResult {
    /// The answer's id in the set.
    pub id: String,
    /// Its score; null if the answer was insufficient.
    #[schema(required)]
    pub score: Option<Milli>,
    /// The values of its signals.
    #[schema(value_type = BTreeMap<String, Option<f64>>)]
    pub values: BTreeMap<String, Option<Milli>>,
    /// The points of its signals.
    pub points: BTreeMap<String, Milli>,
}

/// One number that differs between two snapshots.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = ReferenceDifference)]
pub struct GoldenDifference {
    /// The answer's id in the set.
    pub id: String,
    /// `score`, `value.SIGNAL` or `points.SIGNAL`.
    pub what: String,
    /// In the first snapshot; null where it has none.
    #[schema(required)]
    pub from: Option<Milli>,
    /// In the second one.
    #[schema(required)]
    pub to: Option<Milli>,
}

/// An engine's results for the golden set.
pub fn snapshot(engine: &Engine) -> Vec<GoldenResult> {
    let read = ANSWERS.lines().filter_map(|line| read(&[], line).ok());
    read.map(|(id, input)| golden(id, &engine.analyse(&input))).collect()
}

/// Every number that differs, in the order of the first snapshot.
pub fn differences(from: &[GoldenResult], to: &[GoldenResult]) -> Vec<GoldenDifference> {
    let find = |all: &[GoldenResult], id: &str| all.iter().find(|golden| golden.id == id).cloned();
    let ids = from.iter().chain(to.iter().filter(|golden| find(from, &golden.id).is_none()));
    let mut found = Vec::new();
    for id in ids.map(|golden| golden.id.clone()) {
        let (a, b) = (numbers(find(from, &id)), numbers(find(to, &id)));
        let names = a.keys().chain(b.keys().filter(|name| !a.contains_key(*name)));
        for what in names {
            let of = |all: &BTreeMap<String, Option<Milli>>| all.get(what).copied().flatten();
            if of(&a) != of(&b) {
                let what = what.clone();
                let (from, to) = (of(&a), of(&b));
                found.push(GoldenDifference { id: id.clone(), what, from, to });
            }
        }
    }
    found
}

fn golden(id: String, analysis: &Analysis) -> GoldenResult {
    let signals = analysis.signals.iter();
    GoldenResult {
        id,
        score: analysis.score,
        values: signals.map(|(name, signal)| (name.clone(), signal.value)).collect(),
        points: analysis.drivers.iter().map(|d| (d.signal.clone(), d.points)).collect(),
    }
}

fn numbers(golden: Option<GoldenResult>) -> BTreeMap<String, Option<Milli>> {
    let Some(golden) = golden else { return BTreeMap::new() };
    let mut numbers = BTreeMap::from([("score".to_owned(), golden.score)]);
    let values = golden.values.into_iter();
    numbers.extend(values.map(|(name, value)| (format!("value.{name}"), value)));
    let points = golden.points.into_iter();
    numbers.extend(points.map(|(name, points)| (format!("points.{name}"), Some(points))));
    numbers
}

#[cfg(test)]
mod tests;
