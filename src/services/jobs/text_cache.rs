//! Drops the ads, CVs and answers that the engine has parsed and no longer uses, so that the words
//! of a deleted one leave memory.

use std::time::Duration;

use crate::app::SharedApp;

/// An unused text stays for twice this time at most, which is as long as an unused question index.
const INTERVAL: Duration = Duration::from_secs(300);

/// Runs until the node stops.
pub async fn run(app: SharedApp) {
    while tokio::time::timeout(INTERVAL, app.stopping()).await.is_err() {
        app.engine.drop_unused_texts();
    }
}
