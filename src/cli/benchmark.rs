//! `greenroom bench`: measures write and fan-out throughput on a temporary node.
//!
//! **Invariant:** each figure is compared with a control that writes the same bytes to the same
//! disk, interleaved in the same run.

mod disk;
mod load_generator;
mod node;

mod fan_out;

use std::fs::DirBuilder;
use std::os::unix::fs::DirBuilderExt;
use std::path::Path;
use std::time::Duration;

use greenroom_domain::limit;
use greenroom_store::data_dir::DataDir;
use load_generator::{BenchResult, drive, median};
use node::BenchCluster;
use serde_json::{Value, json};

use super::GlobalOptions;
use super::exit::CliError;
use super::output::{self, note};
use super::temp_dir;

/// Options of `greenroom bench`.
#[derive(clap::Args)]
pub struct BenchArgs {
    /// Duration of each measurement in seconds
    #[arg(long, value_name = "N", default_value_t = 1,
        value_parser = clap::value_parser!(u64).range(1..=60))]
    seconds: u64,
    /// Number of rounds; the median is reported
    #[arg(long, value_name = "N", default_value_t = 3,
        value_parser = clap::value_parser!(u64).range(1..=25))]
    rounds: u64,
    /// Number of nodes, all in this process and on this disk
    #[arg(long, value_name = "N", default_value_t = 1,
        value_parser = clap::value_parser!(u8).range(1..=5))]
    nodes: u8,
    /// Number of people to create beforehand, in addition to the writer
    #[arg(long, value_name = "N", default_value_t = 0,
        value_parser = clap::value_parser!(u32).range(..PEOPLE_MAX))]
    people: u32,
    /// Run only this measurement
    #[arg(long, value_name = "WHAT",
        value_parser = [SYNC, ROWS, GROUP, PROPOSE, HTTP, FRAMES, FAN_OUT])]
    only: Option<String>,
    /// Print the results as JSON
    #[arg(long)]
    json: bool,
}

/// The numbers of concurrent writers to measure.
const WRITERS: [usize; 3] = [1, 16, 128];

/// One measurement with its results from all rounds.
struct Measurement {
    name: &'static str,
    writers: usize,
    runs: Vec<BenchResult>,
    /// The measurement that it is compared with.
    control: Option<(&'static str, usize)>,
}

/// The exclusive bound for `--people`, because the admin counts towards the limit.
const PEOPLE_MAX: i64 = limit::PEOPLE_MAX as i64;

const SYNC: &str = "fsync";
const GROUP: &str = "group";
const ROWS: &str = "sqlite";
const PROPOSE: &str = "propose";
const HTTP: &str = "http";
const FRAMES: &str = "frames";
const FAN_OUT: &str = "fan-out";

pub(super) async fn run(context: &GlobalOptions, args: BenchArgs) -> Result<(), CliError> {
    if cfg!(debug_assertions) {
        note(
            "This build is not fully optimised, so its results understate a server's speed. \
             Use a package, or: cargo run --release -- bench",
        );
    }

    let folder = folder(&context.settings()?.data_dir)?;
    let cluster = BenchCluster::start(folder.path(), args.nodes.into()).await?;
    let measured = measure(&args, &cluster, folder.path()).await;
    let stopped = cluster.stop().await;
    let (bytes, lines) = measured?;
    stopped?;
    if args.json {
        output::json(&document(&args, bytes, &lines))
    } else {
        output::text(&page(bytes, &lines))
    }
}

async fn measure(
    args: &BenchArgs,
    cluster: &BenchCluster,
    folder: &Path,
) -> Result<(usize, Vec<Measurement>), CliError> {
    let time = Duration::from_secs(args.seconds);
    if args.people > 0 {
        note(&format!("adding people: {}", args.people));
        cluster.populate(args.people as usize).await?;
    }
    let mut sample = cluster.speakers(1).await?;
    let bytes = serde_json::to_vec(&sample[0].envelope())
        .map_err(|e| CliError::fault("cannot serialise a command").why(e.to_string()))?
        .len();
    drop(sample);
    let mut lines = lines();
    lines.retain(|line| args.only.as_ref().is_none_or(|only| only == line.name));
    for round in 1..=args.rounds {
        for line in &mut lines {
            let Measurement { name, writers, .. } = *line;
            note(&format!("round {round} of {}: {name}, writers: {writers}", args.rounds));
            line.runs.push(match name {
                SYNC => run_blocking(folder, bytes, time, disk::syncs).await?,
                ROWS => run_blocking(folder, bytes, time, disk::rows).await?,
                GROUP => drive(disk::group(folder, bytes, writers)?, time).await?,
                PROPOSE => drive(cluster.speakers(writers).await?, time).await?,
                FRAMES => fan_out::frames(time).await?,
                FAN_OUT => fan_out::events(cluster, time).await?,
                _ => drive(cluster.http_writers(writers).await?, time).await?,
            });
        }
    }
    Ok((bytes, lines))
}

/// The measurements in running order, each after its control.
fn lines() -> Vec<Measurement> {
    let line = |name, writers, control| Measurement { name, writers, runs: Vec::new(), control };
    let mut lines = vec![line(SYNC, 1, None), line(ROWS, 1, Some((SYNC, 1)))];
    for writers in WRITERS {
        let control = if writers == 1 { (SYNC, 1) } else { (GROUP, writers) };
        lines.push(line(GROUP, writers, Some((SYNC, 1))));
        lines.push(line(PROPOSE, writers, Some(control)));
        lines.push(line(HTTP, writers, Some(control)));
    }
    lines.push(line(FRAMES, fan_out::SPEAKING, None));
    lines.push(line(FAN_OUT, fan_out::SPEAKING, Some((FRAMES, fan_out::SPEAKING))));
    lines
}

/// Runs a control on a blocking thread.
async fn run_blocking(
    folder: &Path,
    bytes: usize,
    time: Duration,
    work: fn(&Path, usize, Duration) -> Result<BenchResult, CliError>,
) -> Result<BenchResult, CliError> {
    let folder = folder.to_owned();
    tokio::task::spawn_blocking(move || work(&folder, bytes, time))
        .await
        .map_err(|e| CliError::fault("a control did not finish").why(e.to_string()))?
}

impl Measurement {
    fn ratio(&self, lines: &[Measurement]) -> Option<f64> {
        let control = lines.iter().find(|line| Some((line.name, line.writers)) == self.control)?;
        let under = median(&control.runs).per_second;
        (under > 0.0).then(|| median(&self.runs).per_second / under)
    }
}

fn page(bytes: usize, lines: &[Measurement]) -> String {
    let rows: Vec<_> = lines
        .iter()
        .map(|line| {
            let BenchResult { per_second, p50_ms, p99_ms, cpu_us } = median(&line.runs);
            let ratio = line.ratio(lines).map_or(String::new(), |ratio| format!("{ratio:.2}"));
            let control = line.control.map_or(String::new(), |(name, n)| format!("{name} {n}"));
            [
                line.name.to_owned(),
                line.writers.to_string(),
                format!("{per_second:.0}"),
                number(p50_ms, 2),
                number(p99_ms, 2),
                number(cpu_us, 0),
                ratio,
                control,
            ]
        })
        .collect();
    let header = ["what", "writers", "per second", "p50 ms", "p99 ms", "CPU us", "ratio", "to"];
    format!("{}\nEach write is {bytes} bytes.\n", output::table(header, &rows))
}

/// Formats a number, or a dash if it was not measured.
fn number(number: f64, digits: usize) -> String {
    if number.is_nan() { "-".to_owned() } else { format!("{number:.digits$}") }
}

fn document(args: &BenchArgs, bytes: usize, lines: &[Measurement]) -> Value {
    let figures: Vec<Value> = lines
        .iter()
        .map(|line| {
            let BenchResult { per_second, p50_ms, p99_ms, cpu_us } = median(&line.runs);
            json!({
                "what": line.name,
                "writers": line.writers,
                "per_second": per_second,
                "per_second_runs": line.runs.iter().map(|run| run.per_second).collect::<Vec<_>>(),
                "p50_ms": p50_ms,
                "p99_ms": p99_ms,
                "cpu_us": cpu_us,
                "ratio": line.ratio(lines),
                "ratio_to": line.control.map(|(name, writers)| {
                    json!({"what": name, "writers": writers})
                }),
            })
        })
        .collect();
    json!({
        "bytes": bytes,
        "nodes": args.nodes,
        "people": args.people,
        "cores": std::thread::available_parallelism().map_or(0, usize::from),
        "seconds": args.seconds,
        "rounds": args.rounds,
        "figures": figures,
    })
}

/// A temporary folder inside the data directory, so that it is on the same disk.
fn folder(data_dir: &Path) -> Result<tempfile::TempDir, CliError> {
    DataDir::check(data_dir)?;
    // The next step reports any failure.
    let _ = DirBuilder::new().recursive(true).mode(0o700).create(data_dir);
    let next = "choose a directory on the disk to measure with --data-dir";
    temp_dir::create(data_dir, "bench", next)
}
