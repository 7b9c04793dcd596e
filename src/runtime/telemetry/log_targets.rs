//! Lets a log filter name a module as `greenroom::room`, although its target is `greenroom_room`.

use tracing_subscriber::filter::Targets;

/// The crates whose modules a filter may name without the crate.
const GROUPS: [&str; 4] = ["formats", "inference", "runtime", "services"];

/// Modules that released filters know under another path, and their targets.
const MOVED: [(&str, &str); 18] = [
    ("api::admin::backups", "api::operations::backups"),
    ("api::admin::overview", "api::operations::overview"),
    ("api::auth", "api::accounts::auth"),
    ("api::content", "services::content"),
    ("api::job_ads", "api::practice::job_ads"),
    ("api::mail::forgot_password", "api::accounts::forgot_password"),
    ("api::models", "services::models"),
    ("api::recording_import", "services::transcription::recording_import"),
    ("api::services", "api::operations::services"),
    ("api::speech", "services::transcription"),
    ("api::ws", "api::interviews::ws"),
    ("api::ws::transcription", "services::transcription::live"),
    ("entailment::install", "inference::models::content"),
    ("http::extract::body", "http::write"),
    ("http::state", "services::app"),
    ("http::state::peer_connections", "http::proxy::peer_connections"),
    ("speech::install", "inference::models::speech"),
    ("speech::scheduler", "inference::scheduler"),
];

/// Repeats each directive for the targets that it stands for.
pub(super) fn add_crate_paths(filter: Targets) -> Targets {
    let mut added = Vec::new();
    for (target, level) in &filter {
        let (module, paths): (_, Vec<_>) = if let Some(module) = target.strip_prefix("greenroom::")
        {
            let grouped = GROUPS.iter().map(|group| format!("{group}::{module}"));
            (module, [module.to_owned()].into_iter().chain(grouped).chain(moved(module)).collect())
        } else if let Some(module) = target.strip_prefix("greenroom_") {
            // Filters have named crates only since the moves between them.
            let own_crate = module.split("::").next();
            (module, moved(module).filter(|path| path.split("::").next() == own_crate).collect())
        } else {
            continue;
        };
        added.extend(paths.iter().map(|path| (module.len(), format!("greenroom_{path}"), level)));
    }

    // Of two directives for one target the later counts, which must be the more specific one.
    added.sort_by_key(|(length, ..)| *length);
    filter.with_targets(added.into_iter().map(|(_, target, level)| (target, level)))
}

/// Where the modules at or below a released path are now.
fn moved(module: &str) -> impl Iterator<Item = String> {
    MOVED.iter().filter_map(move |(old, new)| match module.strip_prefix(old) {
        Some(rest) => Some(format!("{new}{rest}")),
        None => old.starts_with(module).then(|| (*new).to_owned()),
    })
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
            ("info,greenroom::api::ws=debug", "greenroom_api::interviews::ws", true),
            ("info,greenroom_api::auth=debug", "greenroom_api::accounts::auth::oidc", true),
            ("info,greenroom_api::auth=debug", "greenroom_api::accounts::forgot_password", false),
            ("info,greenroom_api=debug", live, false),
        ] {
            let targets = add_crate_paths(filter.parse().unwrap());
            assert_eq!(targets.would_enable(target, &Level::DEBUG), enabled, "{filter}: {target}");
        }
    }
}
