//! Both sides of the call by which the leader has another node run a stage of a check.
//!
//! **Invariant:** the other node stores nothing, so a lost, late or repeated call changes nothing.

use std::sync::{Arc, Weak};
use std::time::Duration;

use greenroom_domain::id::{AnswerId, InterviewId};
use greenroom_feedback::{CheckStage, PausedCheck};
use serde::{Deserialize, Serialize};

use super::job::ContentJob;
use super::subject::checker_version;
use crate::app::{App, SharedApp};
use crate::content_state::drafts::Fingerprint;

/// How long a node that still responds may take: enough to load the models on a busy machine.
const STAGE_TIMEOUT: Duration = Duration::from_secs(120);

/// How often a node looks for the answer in its state, which can be a heartbeat behind,
const CATCH_UP_TRIES: usize = 20;

/// and the pause in between.
const CATCH_UP_POLL: Duration = Duration::from_millis(100);

/// The node reads the answer from its own state. The response is a [`CheckStage`].
#[derive(Serialize, Deserialize)]
struct StageRequest {
    interview: InterviewId,
    answer: AnswerId,
    checker_version: Option<String>,
    fingerprint: Fingerprint,
    paused: Option<PausedCheck>,
}

/// Has a node run the next stage. An error says why it did not.
pub(super) async fn run_stage_on(
    app: &App,
    node: u64,
    job: &ContentJob,
    paused: Option<PausedCheck>,
) -> Result<CheckStage, String> {
    let request = StageRequest {
        interview: job.interview,
        answer: job.answer,
        checker_version: checker_version(app),
        fingerprint: job.fingerprint(app),
        paused,
    };
    let request = serde_json::to_vec(&request).map_err(|error| error.to_string())?;
    let response = app.replica.check_on(node, &request, STAGE_TIMEOUT).await?;
    serde_json::from_slice(&response).map_err(|error| error.to_string())
}

/// Starts serving the leader's requests.
pub(super) fn listen(app: &SharedApp) {
    // The app owns the replica, which owns the handler.
    let weak = Arc::downgrade(app);
    app.replica.on_peer_check(Box::new(move |body| Box::pin(serve(weak.clone(), body))));
}

async fn serve(app: Weak<App>, body: Vec<u8>) -> Result<Vec<u8>, String> {
    let app = app.upgrade().filter(|app| !app.is_stopping()).ok_or("it is stopping")?;
    let request: StageRequest = serde_json::from_slice(&body).map_err(|error| error.to_string())?;
    if checker_version(&app) != request.checker_version {
        return Err("its release or content model differs from the leader's".to_owned());
    }
    let job = load_same_job(&app, &request).await?;
    let stage = job.run_stage(&app, request.paused).await?.ok_or("it has no content model")?;
    serde_json::to_vec(&stage).map_err(|error| error.to_string())
}

async fn load_same_job(app: &App, request: &StageRequest) -> Result<ContentJob, String> {
    for _ in 0..CATCH_UP_TRIES {
        let job = ContentJob::load(app, request.interview, request.answer).await;
        let job = job.map_err(|fault| fault.to_string())?;
        if let Some(job) = job.filter(|job| job.fingerprint(app) == request.fingerprint) {
            return Ok(job);
        }
        tokio::time::sleep(CATCH_UP_POLL).await;
    }
    Err("it does not have the same answer and key points yet".to_owned())
}
