//! Background worker. Matches the queued transcripts with the encoder, a small batch of each in
//! turn, and stores the results of interviews that are not running.
//!
//! The queue is not replicated: reading an outline queues it again after a restart or a failover.
//!
//! **Invariant:** after an erasure, every text and vector is dropped before the next batch.

use std::collections::{BTreeSet, HashMap, VecDeque};
use std::path::PathBuf;
use std::time::{Duration, Instant};

use greenroom_cluster::LeaderLocation;
use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::id::InterviewId;
use greenroom_domain::interviews::interview::InterviewKind;
use greenroom_domain::interviews::outline::{EXCHANGES_BYTES_MAX, OutlineCommand};
use greenroom_inference::scheduler::CpuPriority;
use greenroom_store::{Fault, query};

use super::encoder::{self, CachingEncoder};
use super::input::OutlineInput;
use crate::app::{App, SharedApp};
use crate::content::local_model::{self, UNLOAD_AFTER};
use crate::outline_state::Matching;

/// Transcripts in progress. Each holds its text and 3 kB for each vector.
const JOBS_MAX: usize = 4;

/// A batch ends at this much text: a fraction of a second, which new speech may have to share.
const BATCH_BYTES: usize = 2_000;

/// How often an idle worker looks for erasures, and the pause after a failed read.
const IDLE: Duration = Duration::from_secs(2);

/// A transcript in progress.
struct Job {
    input: OutlineInput,
    unread: Vec<String>,
    vectors: HashMap<String, Vec<f32>>,
}

struct Worker {
    app: SharedApp,
    encoder: CachingEncoder,
    jobs: VecDeque<Job>,
}

/// Runs until the node stops.
pub async fn run(app: SharedApp) {
    while !app.is_stopping() {
        tokio::select! {
            () = app.outlines.requested.notified() => {}
            () = app.stopping() => return,
        }
        match encoder::folder(&app) {
            Some(folder) => work_with(&app, folder).await,
            // Every finished interview wakes the worker, and each look reads the disk.
            None => tokio::time::sleep(IDLE).await,
        }
        // The queue waits for an encoder that is broken.
        if app.outlines.has_waiting() && local_model::stamp(&app).is_some() {
            app.outlines.requested.notify_one();
        }
    }
}

async fn work_with(app: &SharedApp, folder: PathBuf) {
    let encoder = CachingEncoder::new(folder);
    let mut worker = Worker { app: app.clone(), encoder, jobs: VecDeque::new() };
    if let Err(fault) = worker.run().await {
        tracing::warn!(%fault, "a transcript was not matched with its guide");
        tokio::time::sleep(IDLE).await;
    }
    app.outlines.lock().progress.clear();
    worker.jobs.iter().for_each(|job| app.outlines.request(job.input.interview));
}

impl Worker {
    /// Returns when its memory must go: after an erasure, a change of encoder, or a long pause.
    async fn run(&mut self) -> Result<(), Fault> {
        let app = self.app.clone();
        let erasures = app.replica.read(query::operations::privacy::newest_receipt).await?;
        let mut used_at = Instant::now();
        while !app.is_stopping()
            && used_at.elapsed() < UNLOAD_AFTER
            && encoder::folder(&app).as_ref() == Some(&self.encoder.folder)
            && app.replica.read(query::operations::privacy::newest_receipt).await? == erasures
        {
            let has_admitted = self.admit().await?;
            if let Some(job) = self.jobs.pop_front() {
                self.advance(job).await?;
                used_at = Instant::now();
            } else if !has_admitted {
                let _ = tokio::time::timeout(IDLE, app.outlines.requested.notified()).await;
            }
        }
        Ok(())
    }

    /// Takes one request from the queue, if there is one that can start.
    async fn admit(&mut self) -> Result<bool, Fault> {
        let busy = Vec::from_iter(self.jobs.iter().map(|job| job.input.lane));
        let next = (busy.len() < JOBS_MAX).then(|| self.app.outlines.next(&busy));
        let Some(interview) = next.flatten() else { return Ok(false) };
        let Some((input, texts)) = load(&self.app, interview).await? else { return Ok(true) };
        if busy.contains(&input.lane) {
            self.app.outlines.enqueue(interview, Some(input.lane));
            return Ok(true);
        }
        let mut job = Job { input, unread: Vec::new(), vectors: HashMap::new() };
        for text in texts {
            match self.encoder.cached(&text) {
                Some(vector) => drop(job.vectors.insert(text, vector)),
                None => job.unread.push(text),
            }
        }
        let (unread, cached) = (job.unread.len(), job.vectors.len());
        tracing::debug!(%interview, unread, cached, "matching a transcript");
        self.jobs.push_back(job);
        Ok(true)
    }

    async fn advance(&mut self, mut job: Job) -> Result<(), Fault> {
        if job.unread.is_empty() {
            return finish(&self.app, job).await;
        }
        let (mut batch, mut bytes) = (Vec::new(), 0);
        while let Some(text) = job.unread.pop_if(|_| bytes < BATCH_BYTES) {
            bytes += text.len();
            batch.push(text);
        }
        match self.encoder.encode_in_background(&self.app, batch).await {
            Ok(read) => job.vectors.extend(read),
            Err(error) => {
                tracing::error!(
                    error,
                    "the sentence encoder failed, so transcripts are divided by word overlap; \
                     run `greenroom model install content`"
                );
                self.app.outlines.request(job.input.interview);
                return Err(Fault::plain("it stays in the queue"));
            }
        }
        let percent = 100 * job.vectors.len() / (job.vectors.len() + job.unread.len());
        self.app.outlines.lock().progress.insert(job.input.interview, percent);
        self.jobs.push_back(job);
        Ok(())
    }
}

/// An interview's input and the texts to encode; `None` if it needs no matching.
async fn load(
    app: &SharedApp,
    interview: InterviewId,
) -> Result<Option<(OutlineInput, BTreeSet<String>)>, Fault> {
    let shared = app.clone();
    let read = move |db: &query::Connection| {
        let room = query::interviews::room::load(db, interview)?;
        let room = room.filter(|room| room.plan.kind == InterviewKind::Live);
        let input = room.map(|room| OutlineInput::load(&shared, db, &room)).transpose()?;
        Ok(input.filter(|input| input.stored.is_none() && input.suits_encoder()).map(|input| {
            let texts = BTreeSet::from_iter(greenroom_outline::texts(&input.guide, &input.lines));
            (input, texts)
        }))
    };
    app.replica.read(read).await
}

async fn finish(app: &App, Job { input, vectors, .. }: Job) -> Result<(), Fault> {
    let OutlineInput { interview, lane, guide, lines, seqs, fingerprint, .. } = input;
    let divide = move || greenroom_outline::divide(&guide, &lines, Some(&vectors));
    let exchanges = CpuPriority::Background.spawn(divide).await.map_err(Fault::plain)?;
    let matching = Matching { fingerprint, seqs, exchanges };
    let is_stored = !lane.is_live && store(app, interview, &matching).await?;
    app.outlines.set_matching(interview, (!is_stored).then_some(matching));
    app.outlines.lock().progress.remove(&interview);
    Ok(())
}

/// Returns whether it was stored.
async fn store(app: &App, interview: InterviewId, matching: &Matching) -> Result<bool, Fault> {
    let exchanges = serde_json::to_string(&matching.exchanges)?;
    if exchanges.len() > EXCHANGES_BYTES_MAX
        || app.replica.leader_location() != LeaderLocation::Here
    {
        return Ok(false);
    }
    let fingerprint = matching.fingerprint.clone();
    let command = OutlineCommand::Store { interview, fingerprint, exchanges };
    let envelope = Envelope::own(app.replica.now(), command.into());
    Ok(matches!(app.replica.propose_command(envelope).await, Ok(CommandOutcome::Done)))
}
