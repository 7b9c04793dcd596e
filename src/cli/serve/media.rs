//! Opens the media port for calls. A failure is logged and does not stop the node.

use greenroom_config::settings::Settings;
use greenroom_media::{MediaOptions, MediaServer};
use greenroom_services::app::App;

/// Starts the forwarding unit. Call it after the other ports are bound, so that it takes none of
/// them.
pub(super) fn start(app: &App, settings: &Settings) {
    let media = app.media.get_or_init(|| {
        let restarts = app.metrics.call_restarts.clone();
        let on_restart = Box::new(move || {
            restarts.inc();
        });
        let options = MediaOptions {
            listen: settings.media.address(settings.listen),
            any_port: settings.media.listen.is_none(),
            public: settings.media.public_address,
        };
        MediaServer::start_observed(options, on_restart)
    });
    match (media.address(), media.problem().unwrap_or_default()) {
        (Some(address), "") => tracing::info!(%address, "calls use this UDP and TCP port"),
        (Some(address), why) => tracing::warn!(
            %address,
            why,
            "calls use another port until the next restart; choose one with media.listen"
        ),
        (None, why) => {
            tracing::warn!(why, "calls are unavailable; choose another address with media.listen");
        }
    }
}
