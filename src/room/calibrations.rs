//! Which calibration weighs an answer: the one in force in the state, whoever leads.

use std::sync::{Arc, Mutex, PoisonError};

use crate::domain::interview::Kind;
use crate::insight::calibration::built_in;
use crate::insight::{Calibration, Engine};
use crate::store::{Fault, query};

/// The engine under whatever calibration is in force.
#[derive(Clone)]
pub struct Calibrations {
    usual: Engine,
    /// The one that was used last, by the version in force; a version never changes.
    latest: Arc<Mutex<Option<(String, Engine)>>>,
}

/// An upgrade changed the calibration that scores answers, and no admin has activated one since.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replaced {
    /// The version that scored answers before the upgrade.
    pub before: String,
    /// The version that scores them now.
    pub now: String,
}

/// The mode that every live interview has besides its own: no fact about delivery weighs in it.
const HIRING: &str = "hiring";

impl Calibrations {
    /// Around the engine with the calibration that is in force where nobody activated any.
    pub fn new(usual: Engine) -> Calibrations {
        Calibrations { usual, latest: Arc::default() }
    }

    /// The engine as it weighs now.
    pub fn in_force(&self, db: &query::Connection) -> Result<Engine, Fault> {
        let Some(version) = query::calibration::in_force(db)? else {
            return Ok(self.usual.clone());
        };
        let latest = self.latest.lock().unwrap_or_else(PoisonError::into_inner).clone();
        if let Some((_, engine)) = latest.filter(|(known, _)| *known == version) {
            return Ok(engine);
        }
        let engine = match self.find(db, &version)? {
            Some(engine) => engine,
            None => {
                // After an upgrade answers go on being read; each result names what weighed it.
                let usual = &self.usual.calibration().id().version;
                tracing::warn!(
                    "calibration {version} is in force, but written for another engine: {usual} \
                     weighs until another one is activated"
                );
                self.usual.clone()
            }
        };
        *self.latest.lock().unwrap_or_else(PoisonError::into_inner) =
            Some((version, engine.clone()));
        Ok(engine)
    }

    /// Whether another calibration scores than the one that the organisation had chosen or begun
    /// with. Ask only after setup: setup activates a calibration, so an organisation without an
    /// activation was set up by the first release, whose default was `core-1`.
    pub fn replaced(&self, db: &query::Connection) -> Result<Option<Replaced>, Fault> {
        let now = self.in_force(db)?.calibration().id().version.clone();
        let Some(before) = query::calibration::in_force(db)? else {
            let [(before, ..)] = built_in::EARLIER;
            return Ok(Some(Replaced { before: before.to_owned(), now }));
        };
        Ok((before != now).then_some(Replaced { before, now }))
    }

    /// The engine under one calibration, if there is one of this version that it can use.
    pub fn find(&self, db: &query::Connection, version: &str) -> Result<Option<Engine>, Fault> {
        let stored = query::calibration::find(db, version)?;
        let calibration = match stored {
            Some(stored) => Calibration::parse(&stored.toml).ok(),
            None => built_in::find(version),
        };
        Ok(calibration.map(|calibration| self.usual.under(calibration)))
    }
}

/// The mode that an answer is weighed by: a live interview is a hiring matter, whatever else it is.
pub fn effective_mode(kind: Kind, mode: Option<&str>) -> Option<String> {
    match (kind, mode) {
        (Kind::Practice, mode) => mode.map(str::to_owned),
        (Kind::Live, None) => Some(HIRING.to_owned()),
        (Kind::Live, Some(mode)) if mode.split('+').any(|one| one == HIRING) => {
            Some(mode.to_owned())
        }
        (Kind::Live, Some(mode)) => Some(format!("{mode}+{HIRING}")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_live_interview_is_always_weighed_as_hiring() {
        let live = |mode| effective_mode(Kind::Live, mode).unwrap();
        assert_eq!(live(None), "hiring");
        assert_eq!(live(Some("sap+sales")), "sap+sales+hiring");
        assert_eq!(live(Some("hiring+sap")), "hiring+sap");
        assert_eq!(effective_mode(Kind::Practice, None), None);
        assert_eq!(effective_mode(Kind::Practice, Some("sap")).as_deref(), Some("sap"));
    }
}
