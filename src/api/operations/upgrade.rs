//! Schema upgrade handlers: show the status, finalize once every node supports the new schema
//! version, and undo.

use axum::Json;
use axum::extract::State;
use greenroom_cluster::{UndoPreview, UpgradeStatus};
use greenroom_domain::command::ClusterCommand;
use greenroom_domain::refusal::Refusal;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::{EmptyBody, WriteOutcome, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_store::Fault;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Options for rolling back a schema upgrade.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct UndoBody {
    /// Whether to delete data that the older schema version cannot store.
    #[serde(default)]
    accept_loss: bool,
}

/// The schema version, and whether it can be raised or rolled back.
#[derive(Serialize, ToSchema)]
pub(crate) struct UpgradeStatusResponse {
    /// The current schema version.
    level: u32,
    /// The version that finalising would raise it to.
    target: u32,
    /// Whether an upgrade is pending.
    waits: bool,
    /// Whether a rollback has suspended automatic upgrades.
    held: bool,
    nodes: Vec<UpgradeNode>,
    obstacles: Vec<UpgradeBlocker>,
    changes: Vec<PendingMigration>,
    #[schema(required)]
    undo: Option<RollbackPlan>,
}

/// The release that a node runs.
#[derive(Serialize, ToSchema)]
pub(crate) struct UpgradeNode {
    node: u64,
    reachable: bool,
    #[schema(required)]
    version: Option<String>,
    /// The highest schema version that it supports.
    #[schema(required)]
    level: Option<u32>,
}

/// A node that prevents the upgrade.
#[derive(Serialize, ToSchema)]
pub(crate) struct UpgradeBlocker {
    node: u64,
    why: String,
}

/// A migration that the upgrade will apply.
#[derive(Serialize, ToSchema)]
pub(crate) struct PendingMigration {
    level: u32,
    about: &'static str,
    can_undo: bool,
}

/// What rolling back the last upgrade would do.
#[derive(Serialize, ToSchema)]
pub(crate) struct RollbackPlan {
    to: u32,
    /// Why a rollback is not possible now.
    #[schema(required)]
    obstacle: Option<String>,
    losses: Vec<RollbackLoss>,
}

/// Data that a rollback would delete.
#[derive(Serialize, ToSchema)]
pub(crate) struct RollbackLoss {
    what: String,
    rows: u64,
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
) -> Result<Json<UpgradeStatusResponse>, ApiError> {
    Ok(Json(view(&app.replica.upgrade_status().await?)))
}

pub(crate) async fn finalize(
    State(app): State<SharedApp>,
    write: WriteRequest<EmptyBody>,
) -> Result<Reply<UpgradeStatusResponse>, ApiError> {
    run_to_completion(async move {
        let done = write.run(&app, async || {
            let status = app.replica.upgrade_status().await?;
            check_can_finalize(&status)?;
            let to = status.target;
            if status.waits() {
                app.backups.make_before_upgrade(to).await.map_err(|why| {
                    Refusal::conflict(format!(
                        "nothing was upgraded, because the backup that comes first failed on node \
                         {}: {why}. Fix that, then finalize again",
                        app.replica.node()
                    ))
                })?;
                // A backup can take minutes, in which a node may have left or joined.
                check_can_finalize(&app.replica.upgrade_status().await?)?;
            }
            Ok(ClusterCommand::Upgrade { to }.into())
        });
        let done = done.await?;
        // An undo may have run since, and a replayed request must not reverse it.
        if !done.is_replayed() {
            app.replica.release_schema_version().await?;
        }
        status_reply(&app, &done).await
    })
    .await
}

pub(crate) async fn undo(
    State(app): State<SharedApp>,
    write: WriteRequest<UndoBody>,
) -> Result<Reply<UpgradeStatusResponse>, ApiError> {
    run_to_completion(async move {
        let mut held = false;
        let command = async || {
            let status = app.replica.upgrade_status().await?;
            let to = match check_can_undo(&status)? {
                undo if write.body.accept_loss => undo.to,
                undo => return Err(loss_not_accepted(undo).into()),
            };
            // Hold first, or a restart between the two steps would upgrade the schema again.
            app.replica.hold_schema_version().await?;
            held = true;
            Ok(ClusterCommand::Downgrade { to }.into())
        };
        let done = match write.run(&app, command).await {
            Err(ApiError::Refused(refusal)) if held => {
                app.replica.release_schema_version().await?;
                return Err(refusal.into());
            }
            Err(ApiError::Refused(refusal)) => {
                return if is_half_undone(&app).await? {
                    Ok(Reply::new(empty_log(&app).await?))
                } else {
                    Err(refusal.into())
                };
            }
            done => done?,
        };
        // The schema may have been upgraded since, and a replay must not touch the new data.
        if done.is_replayed() && !is_half_undone(&app).await? {
            return status_reply(&app, &done).await;
        }
        empty_log(&app).await?;
        status_reply(&app, &done).await
    })
    .await
}

/// Whether an undo was interrupted and only the log remains to be cleared.
async fn is_half_undone(app: &SharedApp) -> Result<bool, ApiError> {
    let status = app.replica.upgrade_status().await?;
    Ok(check_can_undo(&status).is_err() && status.held && status.waits())
}

async fn empty_log(app: &SharedApp) -> Result<UpgradeStatusResponse, ApiError> {
    app.replica.sweep_files().await?;
    app.replica.purge_log().await?;
    Ok(view(&app.replica.upgrade_status().await?))
}

/// Runs `work` to completion even if the caller disconnects, so that no upgrade stops halfway.
async fn run_to_completion(
    work: impl Future<Output = Result<Reply<UpgradeStatusResponse>, ApiError>> + Send + 'static,
) -> Result<Reply<UpgradeStatusResponse>, ApiError> {
    let ended = tokio::spawn(work).await;
    ended.map_err(|e| Fault::new("the upgrade task did not finish", e))?
}

fn check_can_finalize(status: &UpgradeStatus) -> Result<(), Refusal> {
    let obstacles = status.obstacles();
    if obstacles.is_empty() {
        return Ok(());
    }
    let descriptions =
        obstacles.iter().map(|obstacle| format!("node {}: {}", obstacle.node, obstacle.why));
    let descriptions = descriptions.collect::<Vec<_>>().join("; ");
    let target = status.target;
    Err(Refusal::conflict(format!(
        "not every node supports schema version {target} yet: {descriptions}"
    )))
}

fn check_can_undo(status: &UpgradeStatus) -> Result<&UndoPreview, Refusal> {
    match &status.undo {
        None => Err(Refusal::conflict(format!(
            "there is nothing to undo: the data is at schema version {}, which the previous \
             release reads. To go back further, install the older release and restore a backup \
             from before the upgrade",
            status.level
        ))),
        Some(UndoPreview { obstacle: Some(why), .. }) => Err(Refusal::conflict(why)),
        Some(undo) => Ok(undo),
    }
}

fn loss_not_accepted(undo: &UndoPreview) -> Refusal {
    let detail = format!(
        "must be true: going back to schema version {} deletes the data that GET \
         /api/v1/admin/upgrade lists in `undo.losses`",
        undo.to
    );
    Refusal::field("accept_loss", detail)
}

async fn status_reply(
    app: &SharedApp,
    done: &WriteOutcome,
) -> Result<Reply<UpgradeStatusResponse>, ApiError> {
    Ok(done.reply(Json(view(&app.replica.upgrade_status().await?))))
}

fn view(status: &UpgradeStatus) -> UpgradeStatusResponse {
    let nodes = status.nodes.iter().map(|member| {
        let build = member.build.as_ref();
        UpgradeNode {
            node: member.node,
            reachable: build.is_some(),
            version: build.map(|build| build.version.clone()),
            level: build.map(|build| build.level),
        }
    });
    let obstacles = status.obstacles().into_iter();
    let obstacles = obstacles.map(|found| UpgradeBlocker { node: found.node, why: found.why });
    let changes = status.changes.iter().map(|step| PendingMigration {
        level: step.level,
        about: step.about,
        can_undo: step.can_undo,
    });
    let undo = status.undo.as_ref().map(|undo| {
        let losses = undo
            .losses
            .iter()
            .map(|loss| RollbackLoss { what: loss.what.clone(), rows: loss.rows });
        RollbackPlan { to: undo.to, obstacle: undo.obstacle.clone(), losses: losses.collect() }
    });
    UpgradeStatusResponse {
        level: status.level,
        target: status.target,
        waits: status.waits(),
        held: status.held,
        nodes: nodes.collect(),
        obstacles: obstacles.collect(),
        changes: changes.collect(),
        undo,
    }
}

#[cfg(test)]
mod tests {
    use greenroom_cluster::{MemberBuild, NodeBuild};
    use serde_json::json;

    use super::*;

    fn upgrade_status(builds: &[Option<u32>]) -> UpgradeStatus {
        let build = |level| NodeBuild { version: "1.2.3".to_owned(), level };
        let nodes = (1..).zip(builds);
        let nodes = nodes.map(|(node, level)| MemberBuild { node, build: level.map(build) });
        let target = builds.iter().flatten().copied().max().unwrap_or(1);
        let (nodes, changes) = (nodes.collect(), Vec::new());
        UpgradeStatus { level: 1, target, held: false, nodes, changes, undo: None }
    }

    #[test]
    fn finalize_requires_every_node_to_support_the_schema_version() {
        assert!(check_can_finalize(&upgrade_status(&[Some(2), Some(2), Some(2)])).is_ok());
        let refusal = check_can_finalize(&upgrade_status(&[Some(2), Some(1), None])).unwrap_err();
        assert!(!refusal.detail.contains("node 1:"), "{refusal}");
        assert!(
            refusal.detail.contains("node 2: it runs 1.2.3, which supports schema version 1"),
            "{refusal}"
        );
        assert!(refusal.detail.contains("node 3: it does not respond"), "{refusal}");
        let view = json!(view(&upgrade_status(&[Some(2), None])));
        assert_eq!((&view["waits"], &view["obstacles"][0]["node"]), (&json!(true), &json!(2)));
        assert_eq!(
            view["nodes"][1],
            json!({"node": 2, "reachable": false, "version": null,
            "level": null})
        );
    }

    #[test]
    fn undo_reports_its_blocker() {
        let mut status = upgrade_status(&[Some(2)]);
        assert!(check_can_undo(&status).unwrap_err().detail.contains("nothing to undo"));
        let obstacle = Some("two nodes".to_owned());
        status.undo = Some(UndoPreview { to: 1, losses: Vec::new(), obstacle });
        assert_eq!(check_can_undo(&status).unwrap_err().detail, "two nodes");
    }
}
