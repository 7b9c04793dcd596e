//! Benchmark controls: raw fsync, group commit and plain SQLite on the same disk.

use std::fs::File;
use std::io::Write;
use std::os::unix::fs::FileExt;
use std::path::Path;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::time::Duration;

use greenroom_store::benchmark_control::SqliteBaseline;
use tokio::sync::oneshot;

use super::load_generator::{BenchResult, BenchWriter, repeat};
use crate::exit::CliError;

/// The size of the preallocated file. Writes wrap around, so no fsync changes its size.
const FILE_BYTES: u64 = 8 << 20;

/// The maximum writes per fsync, as in the journal.
const WRITES_PER_SYNC_MAX: usize = 1_024;

type SyncReply = oneshot::Sender<Result<(), String>>;

/// One writer in the group commit control.
pub(super) struct GroupWriter {
    group: SyncSender<SyncReply>,
}

/// A preallocated log file.
struct ControlLog {
    file: File,
    at: u64,
}

/// Measures one fsync per write.
pub(super) fn syncs(folder: &Path, bytes: usize, time: Duration) -> Result<BenchResult, CliError> {
    let mut log = ControlLog::create(&folder.join("one")).map_err(|e| write_error(&e))?;
    let payload = payload(bytes);
    repeat(time, || log.add(&payload).map_err(|e| write_error(&e)))
}

/// Measures one SQLite transaction per row.
pub(super) fn rows(folder: &Path, bytes: usize, time: Duration) -> Result<BenchResult, CliError> {
    let rows = SqliteBaseline::open(&folder.join("plain.db"))?;
    let payload = payload(bytes);
    repeat(time, || Ok(rows.add(&payload)?))
}

/// Creates writers for group commit: one thread writes all waiting data and syncs once.
pub(super) fn group(
    folder: &Path,
    bytes: usize,
    writers: usize,
) -> Result<Vec<GroupWriter>, CliError> {
    let log = ControlLog::create(&folder.join("group")).map_err(|e| write_error(&e))?;
    let (group, received) = sync_channel(WRITES_PER_SYNC_MAX);
    let payload = payload(bytes);
    std::thread::Builder::new()
        .name("group".to_owned())
        .spawn(move || serve(log, &received, &payload))
        .map_err(|e| CliError::fault("cannot start a thread").why(e.to_string()))?;
    Ok((0..writers).map(|_| GroupWriter { group: group.clone() }).collect())
}

impl BenchWriter for GroupWriter {
    async fn write(&mut self) -> Result<(), CliError> {
        let (ack_sender, ack) = oneshot::channel();
        let gone = || CliError::fault("the control's thread has ended");
        self.group.try_send(ack_sender).map_err(|_| gone())?;
        ack.await.map_err(|_| gone())?.map_err(|why| CliError::fault("fsync failed").why(why))
    }
}

impl ControlLog {
    fn create(path: &Path) -> std::io::Result<ControlLog> {
        let mut file = File::options().create(true).truncate(true).write(true).open(path)?;
        let chunk = vec![0; 1 << 20];
        for _ in 0..FILE_BYTES >> 20 {
            file.write_all(&chunk)?;
        }
        file.sync_all()?;
        Ok(ControlLog { file, at: 0 })
    }

    fn add(&mut self, payload: &[u8]) -> std::io::Result<()> {
        if self.at + payload.len() as u64 > FILE_BYTES {
            self.at = 0;
        }
        self.file.write_all_at(payload, self.at)?;
        self.at += payload.len() as u64;
        self.file.sync_data()
    }
}

/// The group commit loop. It ends when the last writer is dropped.
fn serve(mut log: ControlLog, received: &Receiver<SyncReply>, payload: &Arc<[u8]>) {
    let mut bytes = Vec::new();
    while let Ok(first) = received.recv() {
        let mut batch = vec![first];
        batch.extend(received.try_iter().take(WRITES_PER_SYNC_MAX - 1));
        bytes.clear();
        batch.iter().for_each(|_| bytes.extend_from_slice(payload));
        let done = log.add(&bytes).map_err(|error| error.to_string());
        for ack in batch {
            // The writer may have gone.
            let _ = ack.send(done.clone());
        }
    }
}

fn payload(bytes: usize) -> Arc<[u8]> {
    vec![b'x'; bytes].into()
}

fn write_error(error: &std::io::Error) -> CliError {
    CliError::refused("cannot write the benchmark's control files").why(error.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn control_log_wraps_at_the_file_size() {
        let dir = tempfile::tempdir().unwrap();
        let mut log = ControlLog::create(&dir.path().join("log")).unwrap();
        log.at = FILE_BYTES - 3;
        log.add(b"abc").unwrap();
        log.add(b"d").unwrap();
        assert_eq!(log.at, 1);
        assert_eq!(dir.path().join("log").metadata().unwrap().len(), FILE_BYTES);
    }

    #[tokio::test]
    async fn group_commit_acknowledges_every_writer() {
        let dir = tempfile::tempdir().unwrap();
        let members = group(dir.path(), 300, 4).unwrap();
        let writes = members.into_iter().map(|mut member| async move {
            member.write().await?;
            member.write().await
        });
        for result in futures_util::future::join_all(writes).await {
            result.unwrap();
        }
    }
}
