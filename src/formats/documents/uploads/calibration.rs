//! Validates a calibration file. The result is empty.
//!
//! The engine needs the parsed calibration, so a node parses one again after it has passed here.

use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::refusal::Refusal;
use greenroom_insight::Calibration;
use serde::{Deserialize, Serialize};

use super::{UploadParser, utf8};

/// A calibration in TOML.
#[derive(Serialize, Deserialize)]
pub struct CalibrationFile;

impl UploadParser for CalibrationFile {
    const KIND: &'static str = "calibration";
    const ADVICE: &'static str = "start from `greenroom calibration show`";

    fn parse(self, file: &[u8]) -> Result<Vec<u8>, Refusal> {
        Calibration::parse(utf8(file)?).map_err(|why| {
            Refusal::field("toml", why.to_string()).with_key(ErrorKey::NotACalibration)
        })?;
        Ok(Vec::new())
    }
}
