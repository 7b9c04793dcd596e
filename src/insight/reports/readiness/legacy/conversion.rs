//! Computes the legacy index from Greenroom's own reports.
//!
//! Inputs are mapped to their legacy meaning: figures as a share of eight points, 20 per trade-off
//! element, and drift as contradictions per answer. The legacy system never counted its urgent
//! hints, so they are zero here too.

use greenroom_domain::fixed_point::Milli;
use serde::Serialize;
use utoipa::ToSchema;

use super::{ConfidenceBand, LegacyMetrics, index};
use crate::reports::progress::is_learned;
use crate::reports::report::Report;

/// The name by which clients request this index.
pub const NAME: &str = "seed-v1";

/// The legacy index as the API returns it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct LegacyReadiness {
    /// [`NAME`].
    pub calibration: &'static str,
    /// Out of 100; null without a practice.
    #[schema(required)]
    pub index: Option<Milli>,
    /// The uncertainty interval, from the band.
    #[schema(required, value_type = Option<(f64, f64)>)]
    pub interval: Option<[Milli; 2]>,
    /// The change since the previous practice.
    pub delta: Milli,
    /// Points per practice.
    pub velocity: Milli,
    /// The confidence.
    pub band: ConfidenceBand,
    /// The number of practices included.
    pub practices: u64,
    /// An explanation of the index for users.
    pub about: &'static str,
}

const ABOUT: &str = "The hand-weighted index of your previous system, kept unchanged for \
     comparison. It does not predict an offer: its range is compressed to about 35 to 95, its \
     weights were never checked against outcomes, and later practices change its earlier \
     values.";

/// The evidence points at which the legacy scale saturated.
const EVIDENCE_MAX: i64 = 8;

/// The score must fall by more than this below the best so far to count as a drop.
const DROP: Milli = Milli::whole(12);

/// The index over practices, oldest first, in a company's mode.
pub fn from_sessions(sessions: &[LegacyMetrics], mode: &str) -> LegacyReadiness {
    // Of a mix of modes, the legacy system knew only the company.
    let company = mode.split('+').find(|one| ["google", "amazon", "meta"].contains(one));
    let found = index(sessions, company.unwrap_or("general"));
    let off = match found.band {
        ConfidenceBand::High => Milli::whole(4),
        ConfidenceBand::Medium => Milli::whole(8),
        ConfidenceBand::Low => Milli::whole(12),
    };
    let end = |value: Milli| Milli(value.0.clamp(0, 100_000));
    let any = !sessions.is_empty();
    LegacyReadiness {
        calibration: NAME,
        index: any.then_some(found.value),
        interval: any.then(|| [end(found.value - off), end(found.value + off)]),
        delta: found.delta,
        velocity: found.velocity,
        band: found.band,
        practices: sessions.len() as u64,
        about: ABOUT,
    }
}

/// Maps a report to legacy metrics.
pub fn session(report: &Report) -> LegacyMetrics {
    // An imported session has its original metrics.
    if let Some(kept) = super::record::session(report) {
        return kept;
    }
    let mean = |name: &str| report.summary.get(name).copied().flatten().unwrap_or_default();
    let of_100 = |value: i64| Milli(value.clamp(0, 100_000));
    let answers = report.answers.len().max(1) as i64;
    let implausible = report.answers.iter().filter(|answer| {
        let evidence = answer.analysis.signals.get("quantified_evidence");
        evidence.is_some_and(|s| s.evidence.iter().any(|e| e.rule == "quantified.implausible"))
    });
    let mut best = Milli::ZERO;
    let mut drops = 0;
    for score in report.answers.iter().filter_map(|answer| answer.analysis.score) {
        drops += u32::from(score < best - DROP);
        best = best.max(score);
    }
    let contradictions = u32::try_from(report.conflicts.len()).unwrap_or(u32::MAX);
    LegacyMetrics {
        score: report.score.unwrap_or_default(),
        metric_usage: of_100(mean("quantified_evidence").0 * 100 / EVIDENCE_MAX),
        ownership: of_100(mean("ownership").0),
        // Earlier engines counted five elements.
        trade_off: of_100(mean("trade_off").0 * if is_learned(&report.summary) { 1 } else { 20 }),
        contradictions,
        drift: Milli((i64::from(contradictions) * 1000 / answers).min(1000)),
        inflation_flags: implausible.count() as u32,
        confidence_drops: drops,
        assist_spikes: 0,
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::reports::report::{ReportInput, build};

    fn practice(score: i64, evidence: i64, ownership: i64, trade_off: i64) -> LegacyMetrics {
        let mut report = build(&ReportInput::default());
        report.score = Some(Milli::whole(score));
        let whole = |value: i64| Some(Milli::whole(value));
        report.summary = BTreeMap::from([
            ("quantified_evidence".to_owned(), whole(evidence)),
            ("ownership".to_owned(), whole(ownership)),
            ("trade_off".to_owned(), whole(trade_off)),
        ]);
        session(&report)
    }

    /// A legacy golden vector: the score and all other metrics are 100.
    #[test]
    fn complete_report_reproduces_the_legacy_index() {
        let result = from_sessions(&[practice(100, 8, 100, 5)], "general");
        assert_eq!(result.index, Some(Milli(95_260)));
        assert_eq!(result.interval, Some([Milli(83_260), Milli::whole(100)]));
        assert_eq!((result.band, result.practices), (ConfidenceBand::Low, 1));
    }

    #[test]
    fn no_index_without_a_practice_and_company_mode_applies_in_a_mix() {
        assert_eq!(from_sessions(&[], "general").index, None);
        let practices = [practice(80, 5, 70, 3)];
        let usual = from_sessions(&practices, "sales+behavioral").index;
        assert!(from_sessions(&practices, "google+sales").index < usual);
        assert_eq!(from_sessions(&practices, "netflix").index, usual);
    }
}
