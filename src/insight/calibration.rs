//! Calibration: how much of what was learned counts. A TOML file, checked when it is read, named by
//! its hash.
//!
//! What was learned says how much each signal adds to the grade of an ordinary answer to the same
//! kind of question; a calibration says how much of that counts, in hundredths, and modes let some
//! count for more or less. A grade of 1 is 0 points and one of 5 is 100. A sum that would leave
//! that scale is drawn in with all its parts, so that they still add up.
//!
//! **Invariant:** the hash covers every value, those of the learned weights and of a mode list that
//! a file names too, and no comment: same hash, same scores.

pub mod built_in;
mod check;
mod content;
pub mod drift;
pub mod golden;
mod modes;

use std::collections::BTreeMap;
use std::fmt;

use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::learned::{Grade, TOLD_BY};
use crate::domain::analysis::{CalibrationId, Driver};
use crate::domain::number::Milli;

pub use modes::Mode;
use modes::Overlay;

/// Weights with their identity.
#[derive(Clone, Debug)]
pub struct Calibration {
    id: CalibrationId,
    source: String,
    file: File,
    modes: Vec<Mode>,
}

/// Why a calibration was refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CalibrationError(String);

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    version: String,
    engine: u32,
    /// The learned weights in the binary, by name.
    reading: String,
    /// A list of modes in the binary, by its name; own modes stand beside it or in its place.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    modes: Option<String>,
    /// Without it, what an answer says does not count in its score.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    content: Option<content::Weights>,
    signal: Vec<Weight>,
    #[serde(default)]
    mode: Vec<Overlay>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Weight {
    name: String,
    /// How much of what was learned counts, in hundredths.
    weight: i64,
    why: String,
}

/// A score with what makes it: the baseline and the drivers add up to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Weighed {
    /// 0 to 100.
    pub score: Milli,
    /// What an ordinary answer to this kind of question gets.
    pub baseline: Milli,
    /// What each signal adds.
    pub drivers: Vec<Driver>,
    /// The score range that contains 80% of model-labelled grades.
    pub between: [Milli; 2],
}

/// The revisions of the signals' definitions that a file may be written for: the oldest and the
/// newest.
const ENGINES: [u32; 2] = [2, 3];

/// A file as it is sent has at most this many bytes; the built-in ones have some ten thousand.
pub const FILE_BYTES_MAX: usize = 256 << 10;

/// Signals that had a weight in `core-1` and count for nothing in later calibrations.
pub const UNWEIGHTED: [&str; 4] = ["filler_rate", "pause_share", "trade_off", "words_per_minute"];

/// The best score.
const WHOLE: i64 = 100_000;

impl fmt::Display for CalibrationError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for CalibrationError {}

impl Calibration {
    /// Reads and checks a calibration file.
    ///
    /// # Errors
    /// Says which rule the file breaks, and where.
    pub fn parse(text: &str) -> Result<Calibration, CalibrationError> {
        if text.len() > FILE_BYTES_MAX {
            return Err(CalibrationError(format!("larger than {FILE_BYTES_MAX} bytes")));
        }
        let head: toml::Table = toml::from_str(text)
            .map_err(|error| CalibrationError(format!("not a calibration file: {error}")))?;
        check::engine(&head).map_err(CalibrationError)?;
        let mut file: File = toml::from_str(text)
            .map_err(|error| CalibrationError(format!("not a calibration file: {error}")))?;
        file.mode = modes::resolve(file.modes.as_deref(), file.mode).map_err(CalibrationError)?;
        check::file(&file).map_err(CalibrationError)?;
        let learned = built_in::reading(&file.reading).map_err(CalibrationError)?;
        let canonical = serde_json::to_vec(&(&file, hex(learned)))
            .map_err(|error| CalibrationError(format!("cannot be written again: {error}")))?;
        let id = CalibrationId { version: file.version.clone(), sha256: hex(&canonical) };
        let modes = file.mode.iter().map(|mode| mode.described(&file.signal)).collect();
        Ok(Calibration { id, source: text.to_owned(), file, modes })
    }

    /// Version and hash.
    pub fn id(&self) -> &CalibrationId {
        &self.id
    }

    /// The revision of the signals' definitions.
    pub(super) fn engine(&self) -> u32 {
        self.file.engine
    }

    /// The file as it was written.
    pub fn source(&self) -> &str {
        &self.source
    }

    /// The learned weights that it names.
    pub(super) fn learned(&self) -> &'static str {
        built_in::reading(&self.file.reading).unwrap_or_default()
    }

    /// The modes in the order of the file.
    pub fn modes(&self) -> &[Mode] {
        &self.modes
    }

    /// The weight of each signal in a mode or a mix of modes.
    pub fn weights_by_name(&self, mode: Option<&str>) -> BTreeMap<String, i64> {
        let names = self.file.signal.iter().map(|signal| signal.name.clone());
        names.zip(self.weights(mode)).collect()
    }

    /// The same for the API, whose clients also look up each of [`UNWEIGHTED`]: its weight is 0.
    pub fn published_weights(&self, mode: Option<&str>) -> BTreeMap<String, i64> {
        let unweighted = UNWEIGHTED.map(|name| (name.to_owned(), 0));
        unweighted.into_iter().chain(self.weights_by_name(mode)).collect()
    }

    /// Whether a mode, or several joined by `+`, can be used.
    ///
    /// # Errors
    /// Says which one is not known, or which two cannot be mixed.
    pub fn check_mode(&self, mode: &str) -> Result<(), String> {
        modes::check_mix(&self.file.mode, mode)
    }

    /// What a mode or a mix changes, in plain words; empty if nothing.
    pub fn changes(&self, mode: &str) -> Vec<String> {
        modes::told(&self.file.signal, &self.weights(Some(mode)))
    }

    /// The weights of a mode or a mix; an unknown mode changes nothing.
    fn weights(&self, mode: Option<&str>) -> Vec<i64> {
        let mixed: Vec<&Overlay> =
            mode.map(|mode| modes::mixed(&self.file.mode, mode).collect()).unwrap_or_default();
        modes::shifted(&self.file.signal, &mixed)
    }

    /// What a grade is worth.
    pub(super) fn weigh(&self, grade: &Grade, mode: Option<&str>) -> Weighed {
        // Thousandths of a grade above 1 are so many thousandths of a point.
        const STEP: i64 = 25;
        let baseline = ((grade.usual - 1000) * STEP).clamp(0, WHOLE);
        let weights = self.file.signal.iter().zip(self.weights(mode));
        let mut drivers: Vec<Driver> = weights
            .map(|(signal, weight)| {
                let at = TOLD_BY.iter().position(|name| *name == signal.name);
                let part = at.map_or(0, |at| grade.parts[at]);
                Driver { signal: signal.name.clone(), points: Milli(part * STEP * weight / 100) }
            })
            .filter(|driver| driver.points != Milli::ZERO)
            .collect();
        let sum: i64 = drivers.iter().map(|driver| driver.points.0).sum();
        let score = (baseline + sum).clamp(0, WHOLE);
        if score != baseline + sum {
            draw_in(&mut drivers, sum, score - baseline);
        }
        let apart = grade.apart * STEP;
        let end = |by: i64| Milli((score + by).clamp(0, WHOLE));
        let between = [end(-apart), end(apart)];
        Weighed { score: Milli(score), baseline: Milli(baseline), drivers, between }
    }
}

/// The weights in a file that was written for another engine, by signal; empty if it has none.
pub fn weights_as_written(text: &str) -> BTreeMap<String, i64> {
    let file: toml::Table = toml::from_str(text).unwrap_or_default();
    let signals = file.get("signal").and_then(toml::Value::as_array).into_iter().flatten();
    let weight = |signal: &toml::Value| {
        Some((signal.get("name")?.as_str()?.to_owned(), signal.get("weight")?.as_integer()?))
    };
    signals.filter_map(weight).collect()
}

/// Makes drivers smaller in proportion, until they add up to what there is room for.
fn draw_in(drivers: &mut [Driver], sum: i64, room: i64) {
    let mut left = room;
    for driver in drivers.iter_mut() {
        driver.points = Milli(driver.points.0 * room / sum);
        left -= driver.points.0;
    }
    if let Some(largest) = drivers.iter_mut().max_by_key(|driver| driver.points.0.abs()) {
        largest.points += Milli(left);
    }
}

fn hex(bytes: impl AsRef<[u8]>) -> String {
    Sha256::digest(bytes).iter().map(|byte| format!("{byte:02x}")).collect()
}

#[cfg(test)]
mod tests;
