//! Counters with one label, and the transcription counters.

use std::sync::atomic::{AtomicU64, Ordering};

use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::registry::Registry;

use super::labels::{
    BackupResult, Closed, LoginResult, ModelResult, ResumeSource, ShareLink, SpanResult,
};
use super::metric;
use crate::telemetry::warning_counter;

/// A counter family with one label.
pub(super) struct LabelledCounter {
    label: &'static str,
    family: Family<[(&'static str, &'static str); 1], Counter>,
}

/// All counters with one label.
pub(super) struct LabelledCounters {
    pub(super) events: LabelledCounter,
    pub(super) refusals: LabelledCounter,
    pub(super) logins: LabelledCounter,
    pub(super) resumes: LabelledCounter,
    pub(super) backups: LabelledCounter,
    pub(super) closed: LabelledCounter,
    pub(super) share_links: LabelledCounter,
    pub(super) model: LabelledCounter,
    pub(super) spans: LabelledCounter,
    log_lines: LabelledCounter,
}

/// Transcription totals since the node started.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct SpeechTotals {
    /// Transcribed passages.
    pub passages: u64,
    /// Their total duration.
    pub sound_seconds: f64,
    /// The CPU time spent on them.
    pub processor_seconds: f64,
    /// Interim transcriptions that were skipped for other work.
    pub refused: u64,
}

pub(super) struct SpeechCounters {
    passages: Counter,
    sound: Counter<f64, AtomicU64>,
    processor: Counter<f64, AtomicU64>,
    refused: Counter,
}

impl LabelledCounter {
    /// Registers the family, with a zero series for each known label value.
    fn new(
        to: &mut Registry,
        (name, help): (&str, &str),
        label: &'static str,
        values: &[&'static str],
    ) -> LabelledCounter {
        let labelled = LabelledCounter { label, family: metric(to, name, help) };
        for value in values {
            drop(labelled.family.get_or_create(&[(label, *value)]));
        }
        labelled
    }

    /// Increments a series.
    pub(super) fn inc(&self, value: &'static str) {
        self.add(value, 1);
    }

    /// Adds to a series.
    pub(super) fn add(&self, value: &'static str, more: u64) {
        self.family.get_or_create(&[(self.label, value)]).inc_by(more);
    }

    /// Sets a series to a total that was counted elsewhere.
    fn set(&self, value: &'static str, count: u64) {
        let counter = self.family.get_or_create(&[(self.label, value)]);
        counter.inner().store(count, Ordering::Relaxed);
    }
}

impl LabelledCounters {
    pub(super) fn new(to: &mut Registry) -> LabelledCounters {
        let mut labelled = |name, help, label, values: &[&'static str]| {
            LabelledCounter::new(to, (name, help), label, values)
        };
        LabelledCounters {
            events: labelled("events", "Durable events of the rooms", "kind", &[]),
            refusals: labelled("refusals", "Requests and frames that were refused", "code", &[]),
            logins: labelled("logins", "Attempts to sign in", "result", LoginResult::ALL),
            resumes: labelled("resumes", "Sockets that resumed", "source", ResumeSource::ALL),
            backups: labelled(
                "backup_runs",
                "Scheduled backups by result",
                "result",
                BackupResult::ALL,
            ),
            closed: labelled("sockets_closed", "Sockets that were closed", "reason", Closed::ALL),
            share_links: labelled(
                "share_links",
                "Share links created and revoked",
                "what",
                ShareLink::ALL,
            ),
            model: labelled(
                "model_requests",
                "Requests to the language model",
                "result",
                ModelResult::ALL,
            ),
            spans: labelled("spans", "Trace spans exported or dropped", "result", SpanResult::ALL),
            log_lines: labelled("log_lines", "Warning and error log lines", "level", &[]),
        }
    }

    /// Copies the process-wide log line counts.
    pub(super) fn refresh(&self) {
        for (level, lines) in warning_counter::lines() {
            self.log_lines.set(level, lines);
        }
    }
}

impl SpeechCounters {
    pub(super) fn new(to: &mut Registry) -> SpeechCounters {
        SpeechCounters {
            passages: metric(to, "speech_passages", "Transcribed passages"),
            sound: metric(to, "speech_sound_seconds", "Duration of transcribed audio"),
            processor: metric(to, "speech_processor_seconds", "CPU time spent on transcription"),
            refused: metric(
                to,
                "speech_looks_refused",
                "Interim transcriptions skipped under load",
            ),
        }
    }

    pub(super) fn set(&self, read: SpeechTotals) {
        for (counter, value) in [
            (self.passages.inner(), read.passages),
            (self.refused.inner(), read.refused),
            // Floats are kept as their bits.
            (self.sound.inner(), read.sound_seconds.to_bits()),
            (self.processor.inner(), read.processor_seconds.to_bits()),
        ] {
            counter.store(value, Ordering::Relaxed);
        }
    }
}
