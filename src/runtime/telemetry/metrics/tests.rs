//! Checks the exported metrics against their documentation and the dashboard.

use std::collections::{BTreeMap, BTreeSet};

use super::requests::ROUTES_MAX;
use super::*;

static DOCUMENTATION: std::sync::LazyLock<String> = std::sync::LazyLock::new(|| {
    let path = concat!(env!("CARGO_WORKSPACE_DIR"), "/docs/reference/metrics.md");
    std::fs::read_to_string(path).unwrap()
});
const DASHBOARD: &str = include_str!("../../../../packaging/grafana/greenroom.json");

/// A metric's type and labels.
type MetricShape = (String, BTreeSet<String>);

/// Metrics in which every family has at least one series.
fn touched() -> Arc<Metrics> {
    let metrics = Metrics::new();
    metrics.request("GET", Some("/kits"), 200, 0.003);
    metrics.frame(FrameDirection::In, "say");
    metrics.event("question.asked");
    metrics.refusal(RefusalCode::RoomFull);
    metrics
}

/// The metrics in an exposition, by their query names.
fn exported(page: &str) -> BTreeMap<String, MetricShape> {
    let mut all = BTreeMap::new();
    let (mut name, mut kind) = (String::new(), String::new());
    for line in page.lines() {
        if let Some((metric, metric_type)) =
            line.strip_prefix("# TYPE ").and_then(|rest| rest.split_once(' '))
        {
            let end = if metric_type == "counter" { "_total" } else { "" };
            (name, kind) = (format!("{metric}{end}"), metric_type.to_owned());
            all.insert(name.clone(), (kind.clone(), BTreeSet::new()));
        } else if !line.starts_with('#') {
            let labels = line.split_once('{').and_then(|(_, rest)| rest.split_once("} "));
            let labels = labels.map_or("", |(labels, _)| labels).split("\",");
            let names = labels.filter_map(|label| label.split_once('=')).map(|(name, _)| name);
            let metric = all.get_mut(&name).expect("a sample stands below its type");
            metric.1.extend(names.filter(|name| *name != "le").map(str::to_owned));
        }
    }
    assert!(!kind.is_empty());
    all
}

/// The rows of the documentation: name, type, unit, labels, meaning, what to do.
fn documented() -> BTreeMap<String, (MetricShape, String)> {
    let rows = DOCUMENTATION.lines().filter(|line| line.starts_with("| `greenroom_"));
    let mut all = BTreeMap::new();
    for row in rows {
        let cells: Vec<&str> = row.trim_matches('|').split(" | ").map(str::trim).collect();
        let [name, kind, unit, labels, meaning, high] = cells[..] else {
            panic!("six cells: {row}");
        };
        assert!(!meaning.is_empty() && !high.is_empty(), "{row}");
        let labels = labels.split(',').map(|label| label.trim().trim_matches('`'));
        let labels = labels.filter(|label| !label.is_empty() && *label != "none");
        let shape = (kind.to_owned(), labels.map(str::to_owned).collect());
        let twice = all.insert(name.trim_matches('`').to_owned(), (shape, unit.to_owned()));
        assert!(twice.is_none(), "{name} is promised twice");
    }
    all
}

#[test]
fn exported_metrics_match_the_documentation() {
    let (exported, documented) = (exported(&touched().encode()), documented());
    let missing: Vec<_> = documented.keys().filter(|name| !exported.contains_key(*name)).collect();
    assert!(missing.is_empty(), "promised and not there: {missing:?}");
    for (name, shape) in &exported {
        let (wanted, unit) =
            documented.get(name).unwrap_or_else(|| panic!("{name} is not promised"));
        assert_eq!(shape, wanted, "{name}: what is there, and what is promised");
        for in_name in ["seconds", "bytes"] {
            let stem = name.trim_end_matches("_total");
            assert_eq!(stem.ends_with(in_name), unit == in_name, "{name}: {unit}");
        }
    }
}

#[test]
fn dashboard_queries_only_existing_metrics() {
    let dashboard: serde_json::Value = serde_json::from_str(DASHBOARD).unwrap();
    let mut queries = Vec::new();
    let mut rest = vec![&dashboard];
    while let Some(value) = rest.pop() {
        match value {
            serde_json::Value::Object(fields) => {
                queries.extend(fields.get("expr").and_then(|expr| expr.as_str()));
                queries.extend(fields.get("query").and_then(|query| query.as_str()));
                rest.extend(fields.values());
            }
            serde_json::Value::Array(items) => rest.extend(items),
            _ => {}
        }
    }
    let documented = documented();
    let mut names = 0;
    for query in queries {
        let words = query.split(|c: char| !c.is_ascii_alphanumeric() && c != '_');
        for word in words.filter(|word| word.starts_with("greenroom_")) {
            let parts = ["_bucket", "_sum", "_count"];
            let stem = parts.iter().find_map(|part| word.strip_suffix(part));
            let is_part = stem.and_then(|stem| documented.get(stem));
            let known = match is_part {
                Some(((kind, _), _)) => kind == "histogram",
                None => documented.get(word).is_some_and(|((kind, _), _)| kind != "histogram"),
            };
            assert!(known, "{word} in {query}");
            names += 1;
        }
    }
    assert!(names > 20, "{names}");
}

#[test]
fn recorded_values_are_exported() {
    let metrics = touched();
    metrics.login(LoginResult::Wrong);
    metrics.resume(ResumeSource::Ring);
    metrics.sockets.set(3);
    let here = GaugeGuard::among(&metrics.speakers);
    drop(GaugeGuard::among(&metrics.speakers));
    metrics.backup(BackupResult::Verified);
    metrics.socket_closed(Closed::by_code(1012));
    metrics.apply.observe(0.003);
    let (sound_seconds, processor_seconds) = (12.5, 1.75);
    metrics.speech(SpeechTotals { passages: 3, sound_seconds, processor_seconds, refused: 1 });
    let page = metrics.encode();
    let version = env!("CARGO_PKG_VERSION");
    for line in [
        "greenroom_http_request_seconds_count{method=\"GET\",route=\"/kits\",status=\"200\"} 1",
        "greenroom_frames_total{direction=\"in\",type=\"say\"} 1",
        "greenroom_events_total{kind=\"question.asked\"} 1",
        "greenroom_refusals_total{code=\"room.full\"} 1",
        "greenroom_logins_total{result=\"wrong\"} 1",
        "greenroom_logins_total{result=\"busy\"} 0",
        "greenroom_resumes_total{source=\"ring\"} 1",
        "greenroom_sockets 3",
        "greenroom_speakers 1",
        "greenroom_sockets_closed_total{reason=\"moved\"} 1",
        "greenroom_apply_seconds_sum 0.003",
        "greenroom_apply_seconds_bucket{le=\"0.0025\"} 0",
        "greenroom_apply_seconds_bucket{le=\"0.005\"} 1",
        "greenroom_apply_seconds_bucket{le=\"+Inf\"} 1",
        "greenroom_quorum_seconds_count 0",
        "greenroom_backup_newest_timestamp_seconds 0",
        "greenroom_backup_runs_total{result=\"verified\"} 1",
        "greenroom_speech_passages_total 3",
        "greenroom_speech_sound_seconds_total 12.5",
        "greenroom_speech_processor_seconds_total 1.75",
        "greenroom_speech_looks_refused_total 1",
        &format!("greenroom_build_info{{version=\"{version}\"}} 1"),
    ] {
        assert!(page.lines().any(|found| found == line), "{line}: {page}");
    }
    assert!(page.ends_with("# EOF\n"));
    drop(here);
}

#[test]
fn label_cardinality_is_bounded() {
    let metrics = Metrics::new();
    for n in 0..ROUTES_MAX + 50 {
        metrics.request(&format!("M{n}"), Some(&format!("/{n}")), 404, 0.0);
    }
    metrics.request("GET", None, 404, 0.0);
    metrics.request("GET", Some("/7"), 404, 0.0);
    let page = metrics.encode();
    let series = |part: &str| {
        let counts = page.lines().filter(|line| line.contains("request_seconds_count"));
        counts.filter(|line| line.contains(part)).count()
    };
    // Routes up to the limit, `other`, `none`, and one known route with another method.
    assert_eq!(series("request_seconds_count{"), ROUTES_MAX + 3);
    assert_eq!(series("method=\"other\",route=\"other\""), 1);
    assert_eq!(series("method=\"GET\",route=\"none\""), 1);
    assert_eq!(series("method=\"GET\",route=\"/7\""), 1);
}

#[test]
fn new_node_has_the_documented_number_of_time_series() {
    let page = Metrics::new().encode();
    let series = page.lines().filter(|line| !line.starts_with('#')).count();
    let stated =
        DOCUMENTATION.split("a new node has ").nth(1).and_then(|rest| rest.split(' ').next());
    assert_eq!(stated, Some(series.to_string().as_str()), "as the documentation says");
}
