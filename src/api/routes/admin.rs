//! The routes for admins and operators: the cluster, backups, retention, imports and upgrades.

use greenroom_domain::permission::Permission::{Operate, Public};
use greenroom_http::router::{Route, delete, get, post, put};

use crate::admin::{
    audit, backups, calibrations, certificate, cluster, config_warnings, doctor, features,
    legacy_import, metrics_history, overview, purpose, rate_limits, retention, signing_keys, stats,
    upgrade,
};

pub(super) fn table() -> Vec<Route> {
    let mut table = operator_routes();
    table.extend(privacy_routes());
    table.extend(import_routes());
    table.extend(calibration_routes());
    table.extend(upgrade_routes());
    table
}

fn operator_routes() -> Vec<Route> {
    vec![
        get("/api/v1/admin/cluster", Operate, cluster::show, "Get the cluster status")
            .allow_before_setup(),
        post("/api/v1/admin/cluster/tokens", Operate, cluster::token, "Create a join token")
            .allow_before_setup()
            .in_person(),
        post("/api/v1/admin/cluster/stepdown", Operate, cluster::step_down, "Transfer leadership")
            .allow_before_setup()
            .takes("StepDownBody")
            .unkeyed("who leads is no part of what is stored"),
        delete("/api/v1/admin/cluster/nodes/{id}", Operate, cluster::remove, "Remove a node")
            .allow_before_setup(),
        post("/api/v1/cluster/join", Public, cluster::join, "Join the cluster")
            .allow_before_setup()
            .takes("JoinBody")
            .unkeyed("its token lets one machine in, as the same node each time"),
        get("/api/v1/admin/doctor", Operate, doctor::show, "Get node diagnostics")
            .allow_before_setup()
            .node_local(),
        get("/api/v1/admin/keys", Operate, signing_keys::show, "Get the signing key status"),
        post("/api/v1/admin/keys/rotate", Operate, signing_keys::rotate, "Rotate the signing key")
            .takes("RotateBody")
            .in_person(),
        get("/api/v1/admin/overview", Operate, overview::show, "Get the system status")
            .allow_before_setup(),
        post("/api/v1/admin/certificate/retry", Operate, certificate::retry, "Retry an ACME order")
            .unkeyed("it only ends the wait after a failed order"),
        get("/api/v1/admin/features", Operate, features::show, "Get which features are on"),
        get("/api/v1/admin/history", Operate, metrics_history::show, "Get the metrics history"),
        get("/api/v1/admin/stats", Operate, stats::show, "Get usage statistics"),
        get("/api/v1/admin/notices", Operate, config_warnings::show, "List configuration problems")
            .node_local(),
        get("/api/v1/admin/limits", Operate, rate_limits::show, "Get the rate limits"),
        put("/api/v1/admin/limits", Operate, rate_limits::replace, "Update the rate limits")
            .takes("LimitsBody"),
        put("/api/v1/admin/purpose", Operate, purpose::replace, "Choose practice, hiring or both")
            .takes("PurposeBody"),
        get("/api/v1/admin/backup", Operate, backups::download, "Download a backup")
            .node_local()
            .in_person(),
        get("/api/v1/admin/backups", Operate, backups::list, "List this node's backups")
            .node_local(),
        post("/api/v1/admin/backups", Operate, backups::create, "Create a backup")
            .node_local()
            .idempotent_on_node("A retry on this node within 24 hours returns the same backup."),
    ]
}

fn privacy_routes() -> Vec<Route> {
    vec![
        get("/api/v1/admin/audit", Operate, audit::show, "List audit log entries"),
        get("/api/v1/admin/retention", Operate, retention::show, "Get the retention rules"),
        put("/api/v1/admin/retention", Operate, retention::replace, "Update the retention rules")
            .takes("RetentionBody")
            .in_person(),
        get("/api/v1/admin/holds", Operate, retention::holds, "List legal holds"),
        post("/api/v1/admin/holds", Operate, retention::hold, "Place a legal hold")
            .takes("HoldBody"),
        delete("/api/v1/admin/holds/{id}", Operate, retention::release, "Release a legal hold"),
        get("/api/v1/admin/erasures", Operate, retention::erasures, "List erasure receipts"),
    ]
}

/// What comes over from the system that this one replaces.
fn import_routes() -> Vec<Route> {
    vec![
        get(
            "/api/v1/admin/imports",
            Operate,
            legacy_import::list,
            "List imported records without an owner",
        ),
        post("/api/v1/admin/imports", Operate, legacy_import::take, "Import records")
            .takes("ImportBody")
            .unkeyed("what came over before does not come again")
            .in_person(),
        put(
            "/api/v1/admin/imports/{id}/owner",
            Operate,
            legacy_import::assign,
            "Assign an imported record to a person",
        )
        .takes("OwnerBody")
        .in_person(),
        delete(
            "/api/v1/admin/imports/{id}",
            Operate,
            legacy_import::discard,
            "Delete an imported record",
        )
        .in_person(),
    ]
}

fn calibration_routes() -> Vec<Route> {
    vec![
        get("/api/v1/calibrations", Operate, calibrations::list, "List calibrations"),
        post("/api/v1/calibrations", Operate, calibrations::create, "Add a calibration")
            .takes("CalibrationBody"),
        get("/api/v1/calibrations/{version}", Operate, calibrations::show, "Get a calibration"),
        post(
            "/api/v1/calibrations/{version}/activate",
            Operate,
            calibrations::activate,
            "Activate a calibration",
        ),
        get(
            "/api/v1/calibrations/{version}/drift",
            Operate,
            calibrations::drift,
            "Compare two calibrations",
        ),
    ]
}

fn upgrade_routes() -> Vec<Route> {
    vec![
        get("/api/v1/admin/upgrade", Operate, upgrade::show, "Get the schema upgrade status")
            .allow_before_setup(),
        post(
            "/api/v1/admin/upgrade/finalize",
            Operate,
            upgrade::finalize,
            "Finalise a schema upgrade",
        )
        .allow_before_setup(),
        post("/api/v1/admin/upgrade/undo", Operate, upgrade::undo, "Roll back a schema upgrade")
            .allow_before_setup()
            .takes("UndoBody")
            .in_person(),
    ]
}
