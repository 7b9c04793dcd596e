//! Closed-loop load driver: each writer waits for its write before sending the next.

use std::time::{Duration, Instant};

use crate::exit::CliError;

/// One writer.
pub(super) trait BenchWriter: Send + 'static {
    /// Performs one write and waits for its acknowledgement.
    fn write(&mut self) -> impl Future<Output = Result<(), CliError>> + Send;
}

/// The result of one run.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct BenchResult {
    /// Writes per second.
    pub(super) per_second: f64,
    /// The median latency in milliseconds.
    pub(super) p50_ms: f64,
    /// The 99th percentile latency in milliseconds.
    pub(super) p99_ms: f64,
    /// The process's CPU time per write in microseconds, including the writers.
    pub(super) cpu_us: f64,
}

/// The measurement period.
#[derive(Clone, Copy)]
pub(super) struct MeasureWindow {
    opens: Instant,
    ends: Instant,
}

/// The warm-up lasts the measurement time divided by this.
const WARM_SHARE: u32 = 8;

/// Runs the writers, and counts the writes acknowledged after the warm-up.
pub(super) async fn drive<W: BenchWriter>(
    writers: Vec<W>,
    time: Duration,
) -> Result<BenchResult, CliError> {
    let window = MeasureWindow::open(time);
    let tasks: Vec<_> = writers
        .into_iter()
        .map(|mut writer| {
            tokio::spawn(async move {
                let mut latencies = Vec::new();
                // Write at least once, because a busy machine may start after the deadline.
                loop {
                    let began = Instant::now();
                    writer.write().await?;
                    if window.counts() {
                        latencies.push(began.elapsed());
                    }
                    if window.is_over() {
                        return Ok(latencies);
                    }
                }
            })
        })
        .collect();
    tokio::time::sleep_until(window.opens.into()).await;
    let before = cpu()?;
    tokio::time::sleep_until(window.ends()).await;
    let spent = cpu()?.saturating_sub(before);
    let mut latencies = Vec::new();
    for task in tasks {
        let done: Result<Vec<Duration>, CliError> = task
            .await
            .map_err(|error| CliError::fault("a writer task failed").why(error.to_string()))?;
        latencies.extend(done?);
    }
    Ok(window.figure(latencies, spent))
}

impl MeasureWindow {
    /// A window that opens after the warm-up and lasts `time`.
    pub(super) fn open(time: Duration) -> MeasureWindow {
        let opens = Instant::now() + time / WARM_SHARE;
        MeasureWindow { opens, ends: opens + time }
    }

    /// When it closes.
    pub(super) fn ends(self) -> tokio::time::Instant {
        self.ends.into()
    }

    /// Whether the window is open now.
    pub(super) fn counts(self) -> bool {
        let now = Instant::now();
        now >= self.opens && now < self.ends
    }

    /// Whether it has closed.
    pub(super) fn is_over(self) -> bool {
        Instant::now() >= self.ends
    }

    /// Computes the result from the latencies and the CPU time.
    pub(super) fn figure(self, latencies: Vec<Duration>, spent: Duration) -> BenchResult {
        figure(latencies, self.ends - self.opens, spent)
    }
}

/// Measures `work` in a loop on this thread.
pub(super) fn repeat(
    time: Duration,
    mut work: impl FnMut() -> Result<(), CliError>,
) -> Result<BenchResult, CliError> {
    let mut latencies = Vec::new();
    let (began, before) = (Instant::now(), cpu()?);
    while began.elapsed() < time {
        let start = Instant::now();
        work()?;
        latencies.push(start.elapsed());
    }
    Ok(figure(latencies, began.elapsed(), cpu()?.saturating_sub(before)))
}

/// The median of each figure over several runs.
pub(super) fn median(runs: &[BenchResult]) -> BenchResult {
    let of = |number: fn(&BenchResult) -> f64| {
        let mut numbers: Vec<f64> = runs.iter().map(number).collect();
        numbers.sort_by(f64::total_cmp);
        numbers.get(numbers.len() / 2).copied().unwrap_or_default()
    };
    BenchResult {
        per_second: of(|run| run.per_second),
        p50_ms: of(|run| run.p50_ms),
        p99_ms: of(|run| run.p99_ms),
        cpu_us: of(|run| run.cpu_us),
    }
}

fn figure(mut latencies: Vec<Duration>, time: Duration, spent: Duration) -> BenchResult {
    latencies.sort_unstable();
    let at = |percent: usize| {
        let place = (latencies.len() * percent / 100).min(latencies.len().saturating_sub(1));
        latencies.get(place).map_or(0.0, |latencies| latencies.as_secs_f64() * 1_000.0)
    };
    let count = latencies.len() as f64;
    BenchResult {
        per_second: count / time.as_secs_f64(),
        p50_ms: at(50),
        p99_ms: at(99),
        cpu_us: if latencies.is_empty() { 0.0 } else { spent.as_secs_f64() * 1e6 / count },
    }
}

/// The process's user and kernel CPU time. Linux reports it in hundredths of a second, whatever its
/// tick rate.
fn cpu() -> Result<Duration, CliError> {
    let unread = |why: String| CliError::fault("/proc/self/stat cannot be read").why(why);
    let stat = std::fs::read_to_string("/proc/self/stat").map_err(|e| unread(e.to_string()))?;
    // The second field is the program's name in parentheses and may contain anything.
    let after = stat.rsplit_once(") ").map_or("", |(_, after)| after);
    let ticks: Vec<u64> =
        after.split(' ').skip(11).take(2).filter_map(|field| field.parse().ok()).collect();
    match ticks[..] {
        [user, kernel] => Ok(Duration::from_millis((user + kernel) * 10)),
        _ => Err(unread("it has an unexpected format".to_owned())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn result_has_throughput_percentiles_and_cpu_time() {
        let latencies = (1..=200).rev().map(Duration::from_millis).collect();
        let figure = figure(latencies, Duration::from_secs(2), Duration::from_millis(400));
        assert_eq!(figure.per_second, 100.0);
        assert_eq!((figure.p50_ms, figure.p99_ms), (101.0, 199.0));
        assert_eq!(figure.cpu_us, 2_000.0);
        assert_eq!(super::figure(Vec::new(), Duration::from_secs(1), Duration::ZERO).p99_ms, 0.0);
    }

    #[test]
    fn median_is_computed_per_metric() {
        let run = |per_second, p99_ms| BenchResult { per_second, p99_ms, ..BenchResult::default() };
        let middle = median(&[run(1.0, 9.0), run(3.0, 7.0), run(2.0, 8.0)]);
        assert_eq!((middle.per_second, middle.p99_ms), (2.0, 8.0));
    }

    #[test]
    fn cpu_time_grows_with_work() {
        let before = cpu().unwrap();
        let mut sum = 0_u64;
        while cpu().unwrap() == before {
            sum = std::hint::black_box(sum.wrapping_add(1));
        }
        assert!(cpu().unwrap() > before);
    }

    struct Broken;

    impl BenchWriter for Broken {
        async fn write(&mut self) -> Result<(), CliError> {
            Err(CliError::unavailable("no disk"))
        }
    }

    #[tokio::test]
    async fn a_write_that_fails_ends_the_run() {
        let error = drive(vec![Broken], Duration::from_millis(1)).await.unwrap_err();
        assert!(error.to_string().contains("no disk"));
    }
}
