//! The report behind a share link: one practice, and nothing from the owner's other data.

use greenroom_domain::content_check::DRIVER;

use super::Report;

/// The evidence rule for words that an answer shares with the job ad.
const JOB_TERM: &str = "relevance.job_term";

impl Report {
    /// Removes what quotes or follows from the CV, the job ad or other practices.
    pub fn keep_to_this_practice(&mut self) {
        let had_conflicts = !self.conflicts.is_empty();
        self.conflicts
            .retain(|one| one.conflict.a.source != "cv" && one.earlier_answer_id.is_some());
        for item in &mut self.answers {
            let (id, analysis) = (&item.answer.answer_id, &mut item.analysis);
            analysis.conflicts.retain(|conflict| {
                let mut kept = self.conflicts.iter().filter(|kept| kept.answer_id == *id);
                kept.any(|kept| kept.conflict.a == conflict.a && kept.conflict.b == conflict.b)
            });
            for signal in analysis.signals.values_mut() {
                signal.evidence.retain(|evidence| evidence.rule != JOB_TERM);
            }
        }
        self.coverage.retain(|line| line.of != "job");
        if !had_conflicts {
            return;
        }
        self.risks.retain(|risk| risk.signal != "consistency");
        let kept = self.conflicts.iter();
        let risks = kept.map(|one| super::findings::conflict(&one.answer_id, &one.conflict));
        let at = self.risks.iter().take_while(|risk| risk.signal == DRIVER).count();
        self.risks.splice(at..at, risks);
        self.risks.truncate(super::findings::FINDINGS_MAX);
        let consistency = super::consistency(self.answers.len(), self.conflicts.len());
        self.summary.insert("consistency".to_owned(), consistency);
        if self.conflicts.is_empty() {
            self.in_words = self.in_words.replace(super::summary::CONFLICT, "").trim().to_owned();
        }
    }
}
