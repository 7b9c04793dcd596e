//! Sets up encrypted off-site copies of the backups, and shows their state.
//!
//! **Invariant:** no private key is stored, no response contains the bucket's secret, and the
//! stored secret signs requests only to the endpoint for which it was entered.

mod settings;

use axum::Json;
use axum::extract::State;
use greenroom_clients::offsite::{OffsiteError, OffsiteStore, encryption};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::operations::OperationsCommand;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::{NoContent, Reply};
use greenroom_http::write::{EmptyBody, WriteRequest};
use greenroom_services::app::{App, SharedApp};
use greenroom_services::jobs::backup::offsite::OffsiteStatus;
use greenroom_store::query;
use serde::Serialize;
pub(crate) use settings::OffsiteBody;
use settings::StoredOffsiteSettings;
use utoipa::ToSchema;

/// The state of off-site copies.
#[derive(Serialize, ToSchema)]
pub(crate) struct OffsiteResponse {
    /// Null until they are set up.
    #[schema(required)]
    settings: Option<StoredOffsiteSettings>,
    #[schema(required)]
    newest: Option<OffsiteCopyResponse>,
    /// Whether a copy was requested or is being made.
    copying: bool,
    /// How much of it is done; null until its backup is ready.
    #[schema(required)]
    percent: Option<u64>,
    /// Why the last attempt failed.
    #[schema(required)]
    problem: Option<OffsiteProblem>,
    /// What is wrong with the destination although copies arrive.
    warnings: Vec<OffsiteWarning>,
}

/// A lasting fault of the destination.
#[derive(Serialize, ToSchema)]
pub(crate) struct OffsiteWarning {
    /// `offsite.no_expiry`, `offsite.unmounted` or `offsite.same_disk`.
    pub(crate) id: &'static str,
    pub(crate) what: String,
    pub(crate) fix: &'static str,
}

/// A complete copy.
#[derive(Serialize, ToSchema)]
pub(crate) struct OffsiteCopyResponse {
    /// Its name at the destination.
    name: String,
    /// When its backup was made.
    backup_at: Time,
    bytes: u64,
}

/// A failure and its fix.
#[derive(Serialize, ToSchema)]
pub(crate) struct OffsiteProblem {
    what: String,
    fix: &'static str,
}

/// A new age key pair. The server keeps neither half.
#[derive(Serialize, ToSchema)]
pub(crate) struct RecoveryKeyResponse {
    /// The public key, for `recipients`.
    recipient: String,
    /// The private key, which alone opens the copies.
    identity: String,
}

pub(crate) async fn show(State(app): State<SharedApp>) -> Result<Json<OffsiteResponse>, ApiError> {
    // The job records a copy before it reports its end.
    let status = app.offsite.status();
    let offsite = app.replica.read(query::operations::offsite::of).await?;
    let (settings, newest) = offsite.map(|it| (settings::view(it.settings), it.newest)).unzip();
    Ok(Json(OffsiteResponse {
        settings,
        newest: newest.flatten().map(|copy| OffsiteCopyResponse {
            name: copy.name,
            backup_at: copy.backup_at,
            bytes: copy.bytes,
        }),
        warnings: warnings(&status),
        copying: status.is_requested || status.progress.is_some(),
        percent: status.progress.map(|(done, total)| 100 * done / total.max(1)),
        problem: status
            .failure
            .map(|error| OffsiteProblem { what: failed(&error), fix: error.fix }),
    }))
}

/// Tests the destination, saves it and starts the first copy.
pub(crate) async fn save(
    State(app): State<SharedApp>,
    write: WriteRequest<OffsiteBody>,
) -> Result<Reply<OffsiteResponse>, ApiError> {
    let command = async || {
        check_not_drill(&app)?;
        let stored = app.replica.read(query::operations::offsite::of).await?.map(|it| it.settings);
        let settings = write.body.resolve(stored, app.directory.root())?;
        let refused = |error: OffsiteError| {
            let mut fix = error.fix.trim_end_matches('.').to_owned();
            fix[..1].make_ascii_lowercase();
            let detail = format!("{error}; {fix}");
            Refusal::field("destination", detail).with_key(ErrorKey::DestinationFailed)
        };
        OffsiteStore::open(&settings.destination)
            .map_err(refused)?
            .test()
            .await
            .map_err(refused)?;
        Ok(OperationsCommand::SetOffsite { settings: Some(settings) }.into())
    };
    let done = write.run(&app, command).await?;
    if !done.is_replayed() {
        app.offsite.request();
    }
    Ok(done.reply(show(State(app)).await?))
}

/// Stops copying. The copies stay where they are.
pub(crate) async fn remove(
    State(app): State<SharedApp>,
    write: WriteRequest<EmptyBody>,
) -> Result<NoContent, ApiError> {
    let command = async || Ok(OperationsCommand::SetOffsite { settings: None }.into());
    Ok(write.run(&app, command).await?.no_content())
}

/// Starts a new backup and its copy.
pub(crate) async fn copy(
    State(app): State<SharedApp>,
    _write: WriteRequest<EmptyBody>,
) -> Result<Json<OffsiteResponse>, ApiError> {
    check_not_drill(&app)?;
    if app.replica.read(query::operations::offsite::of).await?.is_none() {
        return Err(Refusal::conflict("off-site copies are not set up").into());
    }
    app.offsite.request();
    show(State(app)).await
}

pub(crate) async fn generate_key(
    _write: WriteRequest<EmptyBody>,
) -> Result<Json<RecoveryKeyResponse>, ApiError> {
    let encryption::RecoveryKey { recipient, identity } = encryption::generate_key();
    Ok(Json(RecoveryKeyResponse { recipient, identity }))
}

/// The lasting faults of the destination.
pub(super) fn warnings(status: &OffsiteStatus) -> Vec<OffsiteWarning> {
    let no_expiry = status.no_expiry.as_ref().map(|error| OffsiteWarning {
        id: "offsite.no_expiry",
        what: format!("Old off-site copies stay, with the erased people in them: {error}."),
        fix: error.fix,
    });
    let same_disk = status.is_on_data_disk.then(|| OffsiteWarning {
        id: if status.is_unmounted { "offsite.unmounted" } else { "offsite.same_disk" },
        what: "The off-site copies are on the same disk as the data, and would be lost with it."
            .to_owned(),
        fix: "Mount the share or disk at that folder and choose Copy now, or choose another \
             destination.",
    });
    no_expiry.into_iter().chain(same_disk).collect()
}

/// The sentence about a failed attempt.
pub(super) fn failed(error: &OffsiteError) -> String {
    format!("The off-site copy failed: {error}.")
}

/// Refuses an action that would reach beyond a drill.
pub(super) fn check_not_drill(app: &App) -> Result<(), Refusal> {
    if app.is_drill {
        return Err(Refusal::conflict("this is a restore drill, which contacts nobody"));
    }
    Ok(())
}
