//! Adapts the journal to openraft's log storage.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::io;
use std::marker::PhantomData;
use std::ops::RangeBounds;
use std::sync::{Arc, Mutex, PoisonError};

use greenroom_domain::id::PersonId;
use greenroom_store::Fault;
use greenroom_store::journal::{Journal, PURGED, WriteCallback};
use openraft::entry::RaftEntry;
use openraft::storage::{IOFlushed, RaftLogStorage};
use openraft::{EntryPayload, LogState, OptionalSend, RaftLogReader};
use tokio::sync::oneshot;

use super::async_runtime::{RaftRuntime, ThreadedRuntime};
use super::log_growth::LogGrowth;
use super::raft_types::{Entry, LogId, RaftTypes, RaftTypesOn, decode, encode};
use super::write_quota::WriteQuota;

type Vote = openraft::alias::VoteOf<RaftTypes>;

/// The vote's key in the journal.
pub(super) const VOTE: &str = "vote";

/// The size of the decoded entry cache. Each entry is read back at once to be applied, so this
/// saves a disk read and a parse. 256 large answers take about 10 MB.
const DECODED_MAX: usize = 256;

/// The largest encoded entry in that cache. Decoded, an import takes ten times its size.
const DECODED_BYTES_MAX: usize = 64 << 10;

/// The log storage for openraft. Clones share their state.
#[derive(Clone)]
pub(super) struct LogAdapter<R = ThreadedRuntime> {
    journal: Journal,
    decoded: Arc<Mutex<BTreeMap<u64, Entry>>>,
    growth: Arc<LogGrowth>,
    write_quota: Option<Arc<WriteQuota>>,
    runtime: PhantomData<R>,
}

impl<R: RaftRuntime> LogAdapter<R> {
    pub(super) fn new(journal: Journal) -> LogAdapter<R> {
        let growth = Arc::new(LogGrowth::new(journal.bytes_at_opening()));
        let decoded = Arc::default();
        LogAdapter { journal, decoded, growth, write_quota: None, runtime: PhantomData }
    }

    /// Counts appended entries against the daily write quota.
    pub(super) fn set_write_quota(&mut self, write_quota: Arc<WriteQuota>) {
        self.write_quota = Some(write_quota);
    }

    /// The log's growth since the last compaction.
    pub(super) fn growth(&self) -> Arc<LogGrowth> {
        self.growth.clone()
    }

    fn purged(&self) -> io::Result<Option<LogId>> {
        self.journal.marker(PURGED).map_err(Fault::into_io)?.map(|bytes| decode(&bytes)).transpose()
    }

    fn decoded<T>(&self, action: impl FnOnce(&mut BTreeMap<u64, Entry>) -> T) -> T {
        action(&mut self.decoded.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

impl<R: RaftRuntime> RaftLogReader<RaftTypesOn<R>> for LogAdapter<R> {
    async fn try_get_log_entries<RB: RangeBounds<u64> + Clone + Debug + OptionalSend>(
        &mut self,
        range: RB,
    ) -> Result<Vec<Entry>, io::Error> {
        let recent: Vec<Entry> =
            self.decoded(|map| map.range(range.clone()).map(|(_, entry)| entry.clone()).collect());
        let wanted = bounded_len(&range);
        if wanted == Some(recent.len() as u64) {
            return Ok(recent);
        }
        let payloads = self.journal.read(range).map_err(Fault::into_io)?;
        payloads.iter().map(|payload| decode(payload)).collect()
    }

    async fn read_vote(&mut self) -> Result<Option<Vote>, io::Error> {
        self.journal.marker(VOTE).map_err(Fault::into_io)?.map(|bytes| decode(&bytes)).transpose()
    }
}

impl<R: RaftRuntime> RaftLogStorage<RaftTypesOn<R>> for LogAdapter<R> {
    type LogReader = LogAdapter<R>;

    async fn get_log_state(&mut self) -> Result<LogState<RaftTypesOn<R>>, io::Error> {
        let last_purged_log_id = self.purged()?;
        let last = self.journal.last().map_err(Fault::into_io)?;
        let last: Option<Entry> = last.map(|payload| decode(&payload)).transpose()?;
        let last_log_id = last.map(|entry| entry.log_id()).or(last_purged_log_id);
        Ok(LogState { last_purged_log_id, last_log_id })
    }

    async fn get_log_reader(&mut self) -> LogAdapter<R> {
        self.clone()
    }

    async fn save_vote(&mut self, vote: &Vote) -> Result<(), io::Error> {
        let bytes = encode(vote)?;
        await_write(|done| self.journal.mark(VOTE, bytes, done)).await
    }

    async fn save_committed(&mut self, committed: Option<LogId>) -> Result<(), io::Error> {
        if let Some(committed) = committed {
            self.journal.mark_committed(encode(&committed)?);
        }
        Ok(())
    }

    async fn read_committed(&mut self) -> Result<Option<LogId>, io::Error> {
        self.journal.committed().map_err(Fault::into_io)?.map(|bytes| decode(&bytes)).transpose()
    }

    async fn append<I>(
        &mut self,
        entries: I,
        callback: IOFlushed<RaftTypesOn<R>>,
    ) -> Result<(), io::Error>
    where
        I: IntoIterator<Item = Entry> + OptionalSend,
        I::IntoIter: OptionalSend,
    {
        let mut encoded = Vec::new();
        self.decoded(|map| -> io::Result<()> {
            for entry in entries {
                let index = entry.log_id().index;
                let bytes = encode(&entry)?;
                if let (Some(write_quota), Some(by)) = (&self.write_quota, author(&entry)) {
                    write_quota.add(by, bytes.len() as u64 + file_bytes(&entry));
                }
                if bytes.len() <= DECODED_BYTES_MAX {
                    map.insert(index, entry);
                } else {
                    map.remove(&index);
                }
                encoded.push((index, bytes));
            }
            while map.len() > DECODED_MAX {
                map.pop_first();
            }
            Ok(())
        })?;
        self.growth.add(encoded.iter().map(|(_, bytes)| bytes.len() as u64).sum());
        self.journal.append(encoded, Box::new(move |result| callback.io_completed(result)));
        Ok(())
    }

    async fn truncate_after(&mut self, last: Option<LogId>) -> Result<(), io::Error> {
        let index = last.map_or(0, |log_id| log_id.index);
        self.decoded(|map| {
            map.split_off(&(index + u64::from(last.is_some())));
        });
        await_write(|done| match last {
            Some(log_id) => self.journal.truncate_after(log_id.index, done),
            None => self.journal.truncate_all(done),
        })
        .await
    }

    async fn purge(&mut self, log_id: LogId) -> Result<(), io::Error> {
        let marker = encode(&log_id)?;
        self.decoded(|map| *map = map.split_off(&(log_id.index + 1)));
        self.growth.reset();
        await_write(|done| self.journal.purge(log_id.index, marker, done)).await
    }
}

/// The person whose quota an entry counts against.
fn author(entry: &Entry) -> Option<PersonId> {
    match &entry.payload {
        EntryPayload::Normal(proposal) => {
            proposal.0.by.or_else(|| proposal.0.command.signing_in_person())
        }
        _ => None,
    }
}

/// The bytes of the files that an entry announces, which travel beside the log.
fn file_bytes(entry: &Entry) -> u64 {
    match &entry.payload {
        EntryPayload::Normal(proposal) => proposal.0.command.file_bytes(),
        _ => 0,
    }
}

/// The length of a range, if it is bounded.
fn bounded_len(range: &impl RangeBounds<u64>) -> Option<u64> {
    use std::ops::Bound::{Excluded, Included, Unbounded};
    let from = match range.start_bound() {
        Included(n) => *n,
        Excluded(n) => n + 1,
        Unbounded => return None,
    };
    let to = match range.end_bound() {
        Included(n) => n + 1,
        Excluded(n) => *n,
        Unbounded => return None,
    };
    Some(to.saturating_sub(from))
}

/// Waits until a write is on disk.
pub(super) async fn await_write(write: impl FnOnce(WriteCallback)) -> io::Result<()> {
    let (sender, receiver) = oneshot::channel();
    write(Box::new(move |result| {
        // The receiver is gone only during shutdown.
        let _ = sender.send(result);
    }));
    receiver.await.map_err(|_| io::Error::other("the journal has stopped"))?
}
