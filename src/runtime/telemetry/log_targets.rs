//! Lets a log filter name a module as `greenroom::room`, although its target is `greenroom_room`.

use tracing_subscriber::filter::Targets;

/// The crates whose modules a filter may name without the crate.
const GROUPS: [&str; 4] = ["formats", "inference", "runtime", "services"];

/// Modules that released filters know under another path, and their targets.
const MOVED: [(&str, &str); 11] = [
    ("api::content", "services::content"),
    ("api::models", "services::models"),
    ("api::recording_import", "services::transcription::recording_import"),
    ("api::speech", "services::transcription"),
    ("api::ws::transcription", "services::transcription::live"),
    ("entailment::install", "inference::models::content"),
    ("http::extract::body", "http::write"),
    ("http::state", "services::app"),
    ("http::state::peer_connections", "http::proxy::peer_connections"),
    ("speech::install", "inference::models::speech"),
    ("speech::scheduler", "inference::scheduler"),
];

/// Repeats each `greenroom::` directive for the targets that it stands for.
pub(super) fn add_crate_paths(filter: Targets) -> Targets {
    let mut added = Vec::new();
    for (target, level) in &filter {
        let Some(module) = target.strip_prefix("greenroom::") else { continue };
        let grouped = GROUPS.iter().map(|group| format!("{group}::{module}"));
        let moved = MOVED.iter().filter_map(|(old, new)| match module.strip_prefix(old) {
            Some(rest) => Some(format!("{new}{rest}")),
            None => old.starts_with(module).then(|| (*new).to_owned()),
        });
        for path in [module.to_owned()].into_iter().chain(grouped).chain(moved) {
            added.push((module.len(), format!("greenroom_{path}"), level));
        }
    }
    // Of two directives for one target the later counts, which must be the more specific one.
    added.sort_by_key(|(length, ..)| *length);
    filter.with_targets(added.into_iter().map(|(_, target, level)| (target, level)))
}

#[cfg(test)]
mod tests {
    use tracing::Level;

    use super::*;

    #[test]
    fn a_released_filter_selects_the_same_modules() {
        let live = "greenroom_services::transcription::live::task";
        for (filter, target, enabled) in [
            ("info,greenroom::room=debug", "greenroom_room::task", true),
            ("info,greenroom::room=debug", "greenroom_store", false),
            ("info,greenroom=debug", "greenroom_store", true),
            ("info,greenroom::jobs::backup=debug", "greenroom_services::jobs::backup", true),
            ("info,greenroom::api=debug", live, true),
            ("greenroom::api::ws::transcription::task=debug", live, true),
            ("greenroom::api=debug,greenroom::api::ws=warn", live, false),
        ] {
            let targets = add_crate_paths(filter.parse().unwrap());
            assert_eq!(targets.would_enable(target, &Level::DEBUG), enabled, "{filter}: {target}");
        }
    }
}
