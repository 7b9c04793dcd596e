//! Expands a calendar feed. The result is its busy times, or the problem with it.

use greenroom_domain::refusal::Refusal;

use super::{UploadParser, json};
pub use crate::calendar::CalendarFeed;

impl UploadParser for CalendarFeed {
    const KIND: &'static str = "calendar";
    const ADVICE: &'static str = "publish the calendar with busy times only";

    fn parse(self, file: &[u8]) -> Result<Vec<u8>, Refusal> {
        Ok(json(&self.busy_times(file)))
    }
}
