//! Scoring modes: overlays that shift the weights. One mode of each kind can be combined in a mix.
//!
//! A mode's description is generated from its numbers, so the two cannot disagree.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::SignalWeight;

/// The kinds of mode. A mix has at most one of each.
pub(super) const KINDS: [&str; 4] = ["company", "role", "round", "purpose"];

/// Separates the modes of a mix.
const SEPARATOR: char = '+';

/// Maximum modes per file. More could not be reviewed.
pub(super) const MODES_MAX: usize = 200;

/// The built-in mode lists by name. Like a calibration, a released list never changes.
const LISTS: [(&str, &str); 1] =
    [("modes-2", include_str!("../../../assets/calibration/modes-2.toml"))];

/// A mode as shown to users.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = ScoringMode)]
pub struct Mode {
    /// Stable id.
    pub id: String,
    /// `company`, `role`, `round` or `purpose`.
    pub kind: String,
    /// The display name.
    pub label: String,
    /// What it changes, in plain words, or a note that it changes nothing.
    pub changes: Vec<String>,
    /// The rationale.
    pub why: String,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct ModeOverlay {
    pub(super) id: String,
    pub(super) kind: String,
    pub(super) label: String,
    pub(super) why: String,
    /// The change to each signal's weight.
    #[serde(default)]
    pub(super) shift: BTreeMap<String, i64>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ModeListFile {
    mode: Vec<ModeOverlay>,
}

impl ModeOverlay {
    pub(super) fn shift_of(&self, signal: &str) -> i64 {
        self.shift.get(signal).copied().unwrap_or(0)
    }

    /// Describes the mode relative to these weights.
    pub(super) fn described(&self, signals: &[SignalWeight]) -> Mode {
        let mut changes = describe_changes(signals, &shifted(signals, &[self]));
        if changes.is_empty() {
            changes.push("Changes nothing: the weights are the default ones.".to_owned());
        }
        Mode {
            id: self.id.clone(),
            kind: self.kind.clone(),
            label: self.label.clone(),
            changes,
            why: self.why.clone(),
        }
    }
}

/// The weights under a mix, clamped at zero.
pub(super) fn shifted(signals: &[SignalWeight], mixed: &[&ModeOverlay]) -> Vec<i64> {
    let shift =
        |signal: &SignalWeight| mixed.iter().map(|mode| mode.shift_of(&signal.name)).sum::<i64>();
    signals.iter().map(|signal| (signal.weight + shift(signal)).max(0)).collect()
}

/// Describes the weights that differ from the defaults.
pub(super) fn describe_changes(signals: &[SignalWeight], weights: &[i64]) -> Vec<String> {
    let differ = signals.iter().zip(weights).filter(|(curve, now)| curve.weight != **now);
    let descriptions = differ.map(|(curve, now)| {
        format!("{}: counts {now} % instead of {} %.", title(&curve.name), curve.weight)
    });
    descriptions.collect()
}

/// A signal's display name.
fn title(signal: &str) -> String {
    let words = match signal {
        "causal" => "reasons".to_owned(),
        "length_words" => "length".to_owned(),
        other => other.replace('_', " "),
    };
    let mut letters = words.chars();
    let first = letters.next().map(char::to_uppercase);
    first.into_iter().flatten().chain(letters).collect()
}

/// A file's modes: those of the list that it names, plus its own, which override by id.
pub(super) fn resolve(
    list: Option<&str>,
    own: Vec<ModeOverlay>,
) -> Result<Vec<ModeOverlay>, String> {
    let Some(name) = list else { return Ok(own) };
    let Some((_, text)) = LISTS.iter().find(|(known, _)| *known == name) else {
        let known: Vec<&str> = LISTS.iter().map(|(known, _)| *known).collect();
        return Err(format!("modes: there is no list {name}; use one of {}", known.join(", ")));
    };
    let list: ModeListFile =
        toml::from_str(text).map_err(|error| format!("modes {name}: {error}"))?;
    let mut modes = list.mode;
    for overlay in own {
        match modes.iter_mut().find(|mode| mode.id == overlay.id) {
            Some(namesake) => *namesake = overlay,
            None => modes.push(overlay),
        }
    }
    Ok(modes)
}

/// The known modes of a mix.
pub(super) fn mixed<'a>(
    modes: &'a [ModeOverlay],
    mix: &'a str,
) -> impl Iterator<Item = &'a ModeOverlay> + 'a {
    let mut kinds: Vec<&str> = Vec::new();
    let known = move |id: &str| {
        let mode = modes.iter().find(|mode| mode.id == id)?;
        // Only the first mode of each kind applies.
        let fresh = !kinds.contains(&mode.kind.as_str());
        kinds.push(&mode.kind);
        fresh.then_some(mode)
    };
    mix.split(SEPARATOR).take(KINDS.len()).filter_map(known)
}

/// Checks that each mode of a mix is known and that no two have the same kind.
pub(super) fn check_mix(modes: &[ModeOverlay], mix: &str) -> Result<(), String> {
    let mut kinds: BTreeMap<&str, &str> = BTreeMap::new();
    for id in mix.split(SEPARATOR) {
        let Some(mode) = modes.iter().find(|mode| mode.id == id) else {
            return Err(format!("no such mode: {id}; GET /api/v1/modes lists them"));
        };
        if let Some(other) = kinds.insert(&mode.kind, id) {
            let kind = &mode.kind;
            return Err(format!("{other} and {id} are both of kind {kind}; choose one of them"));
        }
    }
    Ok(())
}
