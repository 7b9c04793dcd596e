//! The released paths of `greenroom::telemetry`.

pub use greenroom_runtime::telemetry::{
    LogError, LogFormat, check_filter, crash_on_panic, init, keep_crashes_in,
};
pub mod metrics {
    pub use greenroom_runtime::telemetry::metrics::{
        BackupResult, BucketCounts, BucketCounts as Counts, Closed, FrameDirection as Direction,
        FrameDirection, GaugeGuard, GaugeGuard as Present, LatencyHistogram,
        LatencyHistogram as Seconds, LoginResult, MEDIA_TYPE, Metrics, ModelResult, ResumeSource,
        RouteStats, RouteStats as Served, ScrapeGauges, ScrapeGauges as Seen, ShareLink,
        SpanResult, SpeechTotals as SpeechRead, SpeechTotals, TrafficTotals as Traffic,
        TrafficTotals,
    };
}
pub mod process {
    pub use greenroom_runtime::telemetry::process::{
        memory_bytes, number, open_files, open_files_max,
    };
}
