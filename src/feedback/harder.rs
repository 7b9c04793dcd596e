//! A built-in question's harder question, which a mock interview may ask as its follow-up.

use greenroom_domain::interviews::content_check::Content;

use crate::{NextStep, notes};

const ANOTHER: &str = "What do people most often get wrong about this, and how do you avoid it?";

/// The harder question of the built-in question that has these key points.
pub fn harder_question(content: &Content) -> Option<&'static str> {
    notes::of(content).map(|notes| notes.stretch.as_str())
}

impl NextStep {
    /// Suggests another harder question if this one has been asked.
    pub fn avoid_question(&mut self, asked: &str) {
        if self.question.as_deref() == Some(asked) {
            self.text = self.text.replace(asked, ANOTHER);
            self.question = Some(ANOTHER.to_owned());
        }
    }
}
