//! Calibrations of the organisation.

use greenroom_domain::id::PersonId;
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, Row};

use crate::query::{Fault, time};

/// An uploaded calibration.
#[derive(Clone, Debug)]
pub struct StoredCalibration {
    /// Its version.
    pub version: String,
    /// SHA-256 of its canonical form.
    pub sha256: String,
    /// The file.
    pub toml: String,
    /// Its results on the golden set at upload, as JSON.
    pub golden: String,
    /// The uploader; `None` for the operator.
    pub by: Option<PersonId>,
    /// The upload time.
    pub at: Time,
}

/// The activation of a calibration.
#[derive(Clone, Debug)]
pub struct Activation {
    /// Its version.
    pub version: String,
    /// Who activated it; `None` for the operator.
    pub by: Option<PersonId>,
    /// The activation time.
    pub at: Time,
}

/// All calibrations, oldest first.
pub fn list(db: &Connection) -> Result<Vec<StoredCalibration>, Fault> {
    let all = db
        .prepare_cached("SELECT * FROM calibration ORDER BY at, version")?
        .query_map([], stored)?
        .collect::<Result<_, _>>()?;
    Ok(all)
}

/// The calibration with this version.
pub fn find(db: &Connection, version: &str) -> Result<Option<StoredCalibration>, Fault> {
    let found = db
        .prepare_cached("SELECT * FROM calibration WHERE version = ?1")?
        .query_row([version], stored)
        .optional()?;
    Ok(found)
}

/// The number of calibrations.
pub fn count(db: &Connection) -> Result<usize, Fault> {
    let count: i64 = db.query_row("SELECT count(*) FROM calibration", [], |row| row.get(0))?;
    Ok(count as usize)
}

/// The active version; `None` if none was ever activated.
pub fn in_force(db: &Connection) -> Result<Option<String>, Fault> {
    Ok(activations(db, 1)?.into_iter().next().map(|newest| newest.version))
}

/// The newest activations, newest first.
pub fn activations(db: &Connection, items_max: usize) -> Result<Vec<Activation>, Fault> {
    let newest = db
        .prepare_cached("SELECT * FROM calibration_in_force ORDER BY seq DESC LIMIT ?1")?
        .query_map([items_max as i64], |row| {
            Ok(Activation {
                version: row.get("version")?,
                by: row.get("by")?,
                at: time(row, "at")?,
            })
        })?
        .collect::<Result<_, _>>()?;
    Ok(newest)
}

fn stored(row: &Row<'_>) -> Result<StoredCalibration, rusqlite::Error> {
    Ok(StoredCalibration {
        version: row.get("version")?,
        sha256: row.get("sha256")?,
        toml: row.get("toml")?,
        golden: row.get("golden")?,
        by: row.get("by")?,
        at: time(row, "at")?,
    })
}
