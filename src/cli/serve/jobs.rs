//! Starts a node's services and background jobs, once its data has a schema version that it serves.

use greenroom_config::settings::Settings;
use greenroom_domain::id::InterviewId;
use greenroom_services::app::SharedApp;
use greenroom_services::jobs::abandoned_interviews::{self, AbandonTimeouts};
use greenroom_services::jobs::{
    backup, erasure_cleanup, key_rotation, metrics_history, report, retention, token_usage,
};
use greenroom_services::notify::{group_invitations, mail_server, outbox, reminders, sealed_queue};
use greenroom_services::{availability, content, directory, llm, outline};
use greenroom_store::Fault;
use tokio::sync::mpsc;

/// Starts them now, or in an old cluster when its upgrade is finalized.
pub(super) async fn start_when_served(app: &SharedApp, settings: &Settings) -> Result<(), Fault> {
    if app.replica.has_served_schema().await? {
        start(app, settings).await;
        return Ok(());
    }

    tracing::warn!(
        "the schema version is too old to serve: as the leader, this node answers only health \
         checks, `cluster` and `upgrade` until `greenroom upgrade finalize`"
    );
    let app = app.clone();
    let settings = settings.clone();
    tokio::spawn(async move {
        tokio::select! {
            () = app.replica.wait_for_served_schema() => start(&app, &settings).await,
            () = app.stopping() => {}
        }
    });
    Ok(())
}

async fn start(app: &SharedApp, settings: &Settings) {
    mail_server::follow(app).await;
    llm::follow(app).await;
    availability::start(app);
    tokio::spawn(directory::run(app.clone()));
    spawn(app, settings, queue_reports(app));

    app.replica.begin_serving();
}

/// Starts the content and outline workers. Returns the queue of interviews that need a report.
fn queue_reports(app: &SharedApp) -> mpsc::Receiver<InterviewId> {
    let (finished, to_report) = report::channel();
    tokio::spawn(content::worker::run(app.clone(), finished.clone()));
    tokio::spawn(outline::worker::run(app.clone()));
    let outlines = app.outlines.clone();
    app.hub.on_finished(Box::new(move |interview| {
        outlines.request(interview);
        // If the queue is full, the next sweep finds the interview.
        let _ = finished.try_send(interview);
    }));
    to_report
}

fn spawn(app: &SharedApp, settings: &Settings, to_report: mpsc::Receiver<InterviewId>) {
    let timeouts = AbandonTimeouts::from_settings(settings);
    let backups = app.backups.clone();
    tokio::spawn(reminders::run(app.clone(), settings.reminders));
    let (replica, data_dir) = (app.replica.clone(), app.directory.root().to_owned());
    tokio::spawn(metrics_history::run(replica.clone(), app.metrics.clone(), data_dir));
    tokio::spawn(report::run(replica.clone(), app.report_builder(), to_report));
    tokio::spawn(abandoned_interviews::run(replica.clone(), timeouts));
    tokio::spawn(greenroom_services::jobs::pipeline_backlog::run(replica.clone()));
    tokio::spawn(greenroom_services::jobs::list_imports::run(replica.clone()));
    tokio::spawn(retention::run(replica.clone()));
    tokio::spawn(key_rotation::run(replica.clone()));
    tokio::spawn(token_usage::run(replica.clone(), app.token_usage.clone()));
    tokio::spawn(erasure_cleanup::run(replica, backups.clone()));
    tokio::spawn(greenroom_services::public_address::run(app.clone()));
    tokio::spawn(greenroom_services::jobs::text_cache::run(app.clone()));
    tokio::spawn(greenroom_api::watch_system(app.clone()));
    tokio::spawn(greenroom_api::warm_question_indexes(app.clone()));
    if !app.is_drill {
        tokio::spawn(outbox::run(app.clone()));
        tokio::spawn(group_invitations::run(app.clone()));
        tokio::spawn(sealed_queue::run(app.clone()));
        tokio::spawn(backup::offsite::run(app.offsite.clone(), backups.clone()));
        tokio::spawn(backup::run(backups));
    }
}
