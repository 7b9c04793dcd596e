//! Reports of live interviews: there people judge, and no number of ours does.

use super::{Delivery, Report};
use crate::domain::content::Content;

/// Signals about how somebody speaks.
pub const OF_DELIVERY: [&str; 3] = ["filler_rate", "words_per_minute", "pause_share"];

impl Report {
    /// Takes out everything that sums answers up: the candidate of a live interview is judged by
    /// people, and by no number of ours.
    pub fn leave_judgement(&mut self, spoken: bool) {
        (self.score, self.baseline) = (None, None);
        self.in_words.clear();
        self.drivers.clear();
        self.summary.clear();
        self.strengths.clear();
        self.risks.clear();
        for one in &mut self.answers {
            let analysis = &mut one.analysis;
            (analysis.score, analysis.between) = (None, None);
            analysis.drivers.clear();
            analysis.hints.clear();
            // The points are the kit's, which a candidate does not see.
            analysis.content = analysis.content.take().map(|_| Content::default());
            analysis.signals.retain(|name, _| spoken || !OF_DELIVERY.contains(&name.as_str()));
        }
        if !spoken {
            self.delivery = Delivery::default();
        }
        for entry in &mut self.timeline {
            entry.score = None;
        }
    }
}
