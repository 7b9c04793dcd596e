//! Runs the copy from `backup restore --drill`, which may have the real server's settings.

use greenroom_config::settings::Settings;
use greenroom_store::data_dir::drill_marker;

/// For a drill, blocks outbound connections and removes the settings that lead to the real
/// installation's backups and nodes.
pub(crate) fn isolate_if_drill(mut settings: Settings) -> Settings {
    if drill_marker(&settings.data_dir).exists() {
        greenroom_clients::isolation::isolate();
        tracing::warn!("this is a restore drill: it contacts nobody and touches no backup");
        (settings.backup_dir, settings.backup_every_hours, settings.otlp_url) = (None, 0, None);
        settings.cluster_peers.clear();
        settings.calendar_hosts.clear();
    }
    settings
}
