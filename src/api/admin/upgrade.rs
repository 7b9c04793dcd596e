//! Schema upgrade handlers: show the status, finalize once every node supports the new schema
//! version, and undo.

use axum::Json;
use axum::extract::State;
use greenroom_cluster::{UndoPreview, UpgradeStatus};
use greenroom_domain::command::Command;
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
    Ok(Json(view(&app.replica.standing().await?)))
}

pub(crate) async fn finalize(
    State(app): State<SharedApp>,
    write: WriteRequest<EmptyBody>,
) -> Result<Reply<UpgradeStatusResponse>, ApiError> {
    to_its_end(async move {
        let done = write.run(&app, async || {
            let standing = app.replica.standing().await?;
            may_be_raised(&standing)?;
            if app.replica.shows_void_papers().await? {
                let detail =
                    "restart this node first: `upgrade undo` invalidated its cluster certificate";
                return Err(Refusal::conflict(detail).into());
            }
            let to = standing.target;
            // Only a single node can roll back, so a cluster has no use for a copy.
            if standing.waits() && standing.nodes.len() == 1 {
                app.replica.keep_copy(to).await?;
            }
            Ok(Command::RaiseLevel { to })
        });
        let done = done.await?;
        // An undo may have run since, and a replayed request must not reverse it.
        if !done.is_replayed() {
            app.replica.release_level().await?;
            app.replica.certify_founder().await?;
        }
        answer(&app, &done).await
    })
    .await
}

pub(crate) async fn undo(
    State(app): State<SharedApp>,
    write: WriteRequest<UndoBody>,
) -> Result<Reply<UpgradeStatusResponse>, ApiError> {
    to_its_end(async move {
        let mut held = false;
        let command = async || {
            let standing = app.replica.standing().await?;
            let to = match may_be_undone(&standing)? {
                undo if write.body.accept_loss => undo.to,
                undo => return Err(Refusal::field("accept_loss", price(undo)).into()),
            };
            // Hold first, or a restart between the two steps would upgrade the schema again.
            app.replica.hold_level().await?;
            held = true;
            Ok(Command::LowerLevel { to })
        };
        let done = match write.run(&app, command).await {
            Err(ApiError::Refused(refusal)) if held => {
                app.replica.release_level().await?;
                return Err(refusal.into());
            }
            Err(ApiError::Refused(refusal)) => {
                return match is_half_undone(&app).await? {
                    true => Ok(Reply::new(empty_log(&app).await?)),
                    false => Err(refusal.into()),
                };
            }
            done => done?,
        };
        // The schema may have been upgraded since, and a replay must not touch the new data.
        if done.is_replayed() && !is_half_undone(&app).await? {
            return answer(&app, &done).await;
        }
        empty_log(&app).await?;
        answer(&app, &done).await
    })
    .await
}

/// Whether an undo was interrupted and only the log remains to be cleared.
async fn is_half_undone(app: &SharedApp) -> Result<bool, ApiError> {
    let standing = app.replica.standing().await?;
    Ok(may_be_undone(&standing).is_err() && standing.held && standing.waits())
}

async fn empty_log(app: &SharedApp) -> Result<UpgradeStatusResponse, ApiError> {
    app.replica.drop_papers().await?;
    app.replica.forget_log().await?;
    Ok(view(&app.replica.standing().await?))
}

/// Runs `work` to completion even if the caller disconnects, so that no upgrade stops halfway.
async fn to_its_end(
    work: impl Future<Output = Result<Reply<UpgradeStatusResponse>, ApiError>> + Send + 'static,
) -> Result<Reply<UpgradeStatusResponse>, ApiError> {
    let ended = tokio::spawn(work).await;
    ended.map_err(|e| Fault::new("the upgrade task did not finish", e))?
}

fn may_be_raised(standing: &UpgradeStatus) -> Result<(), Refusal> {
    let obstacles = standing.obstacles();
    if obstacles.is_empty() {
        return Ok(());
    }
    let each = obstacles.iter().map(|obstacle| format!("node {}: {}", obstacle.node, obstacle.why));
    let each = each.collect::<Vec<_>>().join("; ");
    let target = standing.target;
    Err(Refusal::conflict(format!("not every node supports schema version {target} yet: {each}")))
}

fn may_be_undone(standing: &UpgradeStatus) -> Result<&UndoPreview, Refusal> {
    match &standing.undo {
        None => Err(Refusal::conflict(format!(
            "the data is at schema version {}, and there is nothing to undo",
            standing.level
        ))),
        Some(UndoPreview { obstacle: Some(why), .. }) => Err(Refusal::conflict(why)),
        Some(undo) => Ok(undo),
    }
}

fn price(undo: &UndoPreview) -> String {
    let each = undo.losses.iter().map(|loss| format!("{} ({} rows)", loss.what, loss.rows));
    let each: Vec<String> = each.collect();
    let lost = if each.is_empty() { "nothing".to_owned() } else { each.join(", ") };
    format!("must be true: going back to schema version {} destroys {lost}", undo.to)
}

async fn answer(
    app: &SharedApp,
    done: &WriteOutcome,
) -> Result<Reply<UpgradeStatusResponse>, ApiError> {
    Ok(done.reply(Json(view(&app.replica.standing().await?))))
}

fn view(standing: &UpgradeStatus) -> UpgradeStatusResponse {
    let nodes = standing.nodes.iter().map(|member| {
        let build = member.build.as_ref();
        UpgradeNode {
            node: member.node,
            reachable: build.is_some(),
            version: build.map(|build| build.version.clone()),
            level: build.map(|build| build.level),
        }
    });
    let obstacles = standing.obstacles().into_iter();
    let obstacles = obstacles.map(|found| UpgradeBlocker { node: found.node, why: found.why });
    let changes = standing.changes.iter().map(|step| PendingMigration {
        level: step.level,
        about: step.about,
        can_undo: step.can_undo,
    });
    let undo = standing.undo.as_ref().map(|undo| {
        let losses = undo
            .losses
            .iter()
            .map(|loss| RollbackLoss { what: loss.what.clone(), rows: loss.rows });
        RollbackPlan { to: undo.to, obstacle: undo.obstacle.clone(), losses: losses.collect() }
    });
    UpgradeStatusResponse {
        level: standing.level,
        target: standing.target,
        waits: standing.waits(),
        held: standing.held,
        nodes: nodes.collect(),
        obstacles: obstacles.collect(),
        changes: changes.collect(),
        undo,
    }
}

#[cfg(test)]
mod tests {
    use greenroom_cluster::{MemberBuild, NodeBuild};
    use greenroom_store::schema::DowngradeLoss;
    use serde_json::json;

    use super::*;

    fn standing(builds: &[Option<u32>]) -> UpgradeStatus {
        let build = |level| NodeBuild { version: "1.2.3".to_owned(), level };
        let nodes = (1..).zip(builds);
        let nodes = nodes.map(|(node, level)| MemberBuild { node, build: level.map(build) });
        let target = builds.iter().flatten().copied().max().unwrap_or(1);
        let (nodes, changes) = (nodes.collect(), Vec::new());
        UpgradeStatus { level: 1, target, held: false, nodes, changes, undo: None }
    }

    #[test]
    fn only_when_every_node_can_run_it_may_the_level_be_raised() {
        assert!(may_be_raised(&standing(&[Some(2), Some(2), Some(2)])).is_ok());
        let refusal = may_be_raised(&standing(&[Some(2), Some(1), None])).unwrap_err();
        assert!(!refusal.detail.contains("node 1:"), "{refusal}");
        assert!(
            refusal.detail.contains("node 2: it runs 1.2.3, which supports schema version 1"),
            "{refusal}"
        );
        assert!(refusal.detail.contains("node 3: it does not respond"), "{refusal}");
        let view = json!(view(&standing(&[Some(2), None])));
        assert_eq!((&view["waits"], &view["obstacles"][0]["node"]), (&json!(true), &json!(2)));
        assert_eq!(
            view["nodes"][1],
            json!({"node": 2, "reachable": false, "version": null,
            "level": null})
        );
    }

    #[test]
    fn undoing_says_its_price_or_what_stands_against_it() {
        let mut standing = standing(&[Some(2)]);
        assert!(may_be_undone(&standing).unwrap_err().detail.contains("nothing to undo"));
        let losses = vec![DowngradeLoss { what: "node".to_owned(), rows: 3 }];
        standing.undo = Some(UndoPreview { to: 1, losses, obstacle: Some("two nodes".to_owned()) });
        assert_eq!(may_be_undone(&standing).unwrap_err().detail, "two nodes");
        let undo = UndoPreview { obstacle: None, ..standing.undo.unwrap() };
        assert!(
            price(&undo).contains("schema version 1 destroys node (3 rows)"),
            "{}",
            price(&undo)
        );
    }
}
