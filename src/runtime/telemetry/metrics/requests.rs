//! HTTP request counts and latencies, by route, method and status.
//!
//! **Invariant:** routes are the router's templates, and methods and statuses come from closed
//! sets, so the number of time series is bounded.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard};

use prometheus_client::encoding::{EncodeMetric, MetricEncoder};
use prometheus_client::metrics::MetricType;

use super::histogram::{BucketCounts, LatencyHistogram};

/// The metrics of all requests. Clones share them.
#[derive(Clone, Debug, Default)]
pub(super) struct RequestMetrics(Arc<RequestSeries>);

#[derive(Debug, Default)]
struct RequestSeries {
    all: LatencyHistogram,
    errors: AtomicU64,
    routes: RwLock<SeriesByRoute>,
}

type SeriesByRoute = BTreeMap<Arc<str>, Vec<RouteSeries>>;

/// One time series.
#[derive(Clone, Debug)]
struct RouteSeries {
    method: &'static str,
    status: u16,
    took: LatencyHistogram,
}

/// One route's statistics since the node started.
#[derive(Clone, Debug)]
pub struct RouteStats {
    /// Its method.
    pub method: &'static str,
    /// The router's template.
    pub route: Arc<str>,
    /// Its latency histogram.
    pub took: BucketCounts,
    /// Its total time, in seconds.
    pub seconds: f64,
    /// Responses with status 500 or above.
    pub errors: u64,
}

/// Route templates that get their own time series. The router has about 160; any beyond the limit
/// count as `other`.
pub(super) const ROUTES_MAX: usize = 256;

/// The label when no route matched.
const NONE: &str = "none";

/// The lowest status that counts as a server error.
const ERROR: u16 = 500;

impl RequestMetrics {
    pub(super) fn observe(&self, method: &str, route: Option<&str>, status: u16, seconds: f64) {
        self.0.all.observe(seconds);
        if status >= ERROR {
            self.0.errors.fetch_add(1, Ordering::Relaxed);
        }
        let method = known_method(method);
        let is_match = |series: &&RouteSeries| series.method == method && series.status == status;
        let all_series = self.open();
        let known = all_series
            .get(route.unwrap_or(NONE))
            .and_then(|all_series| all_series.iter().find(is_match));
        if let Some(series) = known {
            series.took.observe(seconds);
            return;
        }
        drop(all_series);
        let mut routes = self.0.routes.write().unwrap_or_else(PoisonError::into_inner);
        let route = match route {
            None => NONE,
            Some(route) if routes.len() < ROUTES_MAX || routes.contains_key(route) => route,
            Some(_) => "other",
        };
        let all_series = routes.entry(route.into()).or_default();
        // Another thread may have added it in the meantime.
        let at = all_series.iter().position(|series| is_match(&series)).unwrap_or(all_series.len());
        if at == all_series.len() {
            all_series.push(RouteSeries { method, status, took: LatencyHistogram::default() });
        }
        all_series[at].took.observe(seconds);
    }

    /// The overall latency histogram and the number of server errors.
    pub(super) fn all(&self) -> (BucketCounts, u64) {
        (self.0.all.counts(), self.0.errors.load(Ordering::Relaxed))
    }

    /// Statistics per route, by descending total time.
    pub(super) fn served(&self) -> Vec<RouteStats> {
        let mut all: Vec<RouteStats> = Vec::new();
        for (route, all_series) in self.open().iter() {
            let first = all.len();
            for series in all_series {
                let same = all[first..].iter().position(|served| served.method == series.method);
                let at = same.map_or(all.len(), |n| first + n);
                if at == all.len() {
                    let (method, route, took) =
                        (series.method, route.clone(), BucketCounts::default());
                    all.push(RouteStats { method, route, took, seconds: 0.0, errors: 0 });
                }
                let (counts, served) = (series.took.counts(), &mut all[at]);
                served.errors += if series.status >= ERROR { counts.total() } else { 0 };
                served.seconds += series.took.sum();
                served.took.add(&counts);
            }
        }
        all.sort_by(|a, b| b.seconds.total_cmp(&a.seconds));
        all
    }

    fn open(&self) -> RwLockReadGuard<'_, SeriesByRoute> {
        self.0.routes.read().unwrap_or_else(PoisonError::into_inner)
    }
}

impl EncodeMetric for RequestMetrics {
    fn encode(&self, mut encoder: MetricEncoder<'_>) -> Result<(), fmt::Error> {
        // Encode a copy, so that requests are not blocked meanwhile.
        let routes = self.open().clone();
        for (route, all_series) in &routes {
            for series in all_series {
                let status = series.status.to_string();
                let labels =
                    [("method", series.method), ("route", route), ("status", status.as_str())];
                series.took.encode(encoder.encode_family(&labels)?)?;
            }
        }
        Ok(())
    }

    fn metric_type(&self) -> MetricType {
        MetricType::Histogram
    }
}

/// Clients can send any method, so unknown ones share one label.
fn known_method(method: &str) -> &'static str {
    const METHODS: [&str; 7] = ["GET", "POST", "PUT", "PATCH", "DELETE", "HEAD", "OPTIONS"];
    METHODS.into_iter().find(|known| *known == method).unwrap_or("other")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn route_stats_merge_all_statuses_and_list_the_slowest_first() {
        let requests = RequestMetrics::default();
        for (method, route, status, seconds) in [
            ("GET", "/kits", 200, 0.001),
            ("GET", "/kits", 503, 0.002),
            ("POST", "/kits", 201, 0.001),
            ("GET", "/people", 200, 4.0),
        ] {
            requests.observe(method, Some(route), status, seconds);
        }
        let served = requests.served();
        let summary: Vec<_> = served
            .iter()
            .map(|stats| (stats.method, &*stats.route, stats.took.total(), stats.errors))
            .collect();
        assert_eq!(
            summary,
            [("GET", "/people", 1, 0), ("GET", "/kits", 2, 1), ("POST", "/kits", 1, 0)]
        );
        let (all, errors) = requests.all();
        assert_eq!((all.total(), errors), (4, 1));
    }
}
