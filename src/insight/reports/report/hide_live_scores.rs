//! Removes automated scores from the reports of live interviews, which people judge.

use greenroom_domain::interviews::content_check::Content;

use super::{DeliveryStats, Report};

/// The delivery signals.
pub const OF_DELIVERY: [&str; 3] = ["filler_rate", "words_per_minute", "pause_share"];

impl Report {
    /// Removes all scores, summaries and advice, because only people judge the candidate of a live
    /// interview. Delivery signals are kept only if `spoken`.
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
            // This one judges nothing: it says why the answer was not analysed.
            analysis.hints.retain(|hint| hint.code == "content.not_english");
            for hint in &mut analysis.hints {
                hint.text = "Not analysed, because it is not in English.".to_owned();
            }
            // The points come from the kit, which a candidate must not see.
            analysis.content = analysis.content.take().map(|_| Content::default());
            analysis.signals.retain(|name, _| spoken || !OF_DELIVERY.contains(&name.as_str()));
        }
        if !spoken {
            self.delivery = DeliveryStats::default();
        }
        for entry in &mut self.timeline {
            entry.score = None;
        }
    }
}
