//! Settings checks (1xx): whether the node can start with them, and their file permissions.

use std::fs::Metadata;
use std::net::SocketAddr;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use greenroom_config::settings::{Environment, Settings};
use greenroom_store::data_dir::{DataDir, socket_path};

use super::finding::{AutoFix, CheckResult, CheckResults};
use super::installation::{Installation, failed};
use crate::{package_detection, serve};

/// Lower ports need root or systemd, so this user cannot test them.
const FIRST_FREE_PORT: u16 = 1_024;

/// Opens the files and ports that a start would open.
pub(super) async fn opened(installation: &Installation, results: &CheckResults) {
    let mut settings = installation.settings.clone();
    let free = |address: &mut SocketAddr| {
        if address.port() < FIRST_FREE_PORT {
            address.set_port(0);
        }
    };
    free(&mut settings.listen);
    settings.cluster_listen.iter_mut().for_each(free);
    settings.tls.redirect_listen.iter_mut().for_each(free);
    results.note(
        "102",
        match serve::check(&settings).await {
            Ok(()) => CheckResult::ok("every configured file, folder and port is usable"),
            Err(error) => failed(&error, "fix the file, folder or port, or change its setting"),
        },
    );
}

/// Checks the settings file and the secret files.
pub(super) fn run_checks(installation: &Installation, results: &CheckResults) {
    let settings = &installation.settings;
    results.note("103", file(installation.file.as_deref()));
    results.note("104", secrets(settings));
    results.note("106", trial_settings(settings));
    results.note("107", freshness(installation));
}

fn file(path: Option<&Path>) -> CheckResult {
    let Some(path) = path else {
        return CheckResult::ok(
            "there is no settings file; defaults and environment variables apply",
        );
    };
    let Ok(facts) = std::fs::metadata(path) else {
        return CheckResult::skipped(format!("cannot inspect {}", path.display()));
    };
    let mode = mode(&facts);
    if mode & 0o022 == 0 {
        return CheckResult::ok(format!("{} has mode {mode:o}", path.display()));
    }
    let what = format!("{} is writable by other users: its mode is {mode:o}", path.display());
    closed(what, path, mode & !0o022)
}

/// Checks the permissions of files that contain secrets.
fn secrets(settings: &Settings) -> CheckResult {
    let named = [
        &settings.metrics_token_file,
        &settings.chat_api_key_file,
        &settings.mail.password_file,
        &settings.mail.oauth.client_secret_file,
        &settings.mail.oauth.refresh_token_file,
        &settings.mail.oauth.service_account_file,
        &settings.speech.key_file,
        &settings.tls.key_file,
        &settings.acme.eab_key_file,
        &settings.call_network.turn_secret_file,
    ];
    let mut files: Vec<PathBuf> = named.into_iter().flatten().cloned().collect();
    files.extend(settings.providers.iter().filter_map(|one| one.client_secret_file.clone()));
    files.extend(settings.webhooks.iter().map(|hook| hook.secret_file.clone()));
    for path in &files {
        // Check 102 reports missing files.
        let Ok(facts) = std::fs::metadata(path) else { continue };
        let mode = mode(&facts);
        if mode & 0o007 != 0 {
            let what = format!("every user on this machine can access {}", path.display());
            return closed(what, path, mode & !0o007);
        }
    }
    match files.len() {
        0 => CheckResult::ok("no secret files are configured"),
        n => CheckResult::ok(format!("{n} files, all protected")),
    }
}

fn trial_settings(settings: &Settings) -> CheckResult {
    let on = [
        ("allow_unverified_jwt_dev is on", settings.allow_unverified_jwt_dev),
        ("rate_limit.enabled is false", !settings.rate_limit_enabled),
        ("env is development", settings.environment == Environment::Development),
    ];
    let on: Vec<&str> = on.iter().filter(|(_, on)| *on).map(|(what, _)| *what).collect();
    if on.is_empty() {
        CheckResult::ok("none is enabled")
    } else {
        CheckResult::warn(on.join(", "), "remove it from the settings and restart")
    }
}

/// Detects settings changed since startup. The node reads them just before creating its socket.
fn freshness(installation: &Installation) -> CheckResult {
    let port = installation.settings.listen.port();
    if serve::opens_another(port) {
        let what =
            format!("`listen` uses port {port}, but systemd opens a different one for the node");
        return CheckResult::warn(what, package_detection::RESTART);
    }
    if !DataDir::is_in_use(installation.data_dir()) {
        return CheckResult::skipped("no node is running");
    }
    let Some(file) = &installation.file else {
        return CheckResult::skipped("no settings file is used");
    };
    let changed = |path: &Path| std::fs::metadata(path).and_then(|facts| facts.modified());
    match (changed(file), changed(&socket_path(installation.data_dir()))) {
        (Ok(written), Ok(started)) if written > started => CheckResult::warn(
            "the settings file was changed after the node had started",
            "sudo systemctl restart greenroom",
        ),
        (Ok(_), Ok(_)) => {
            CheckResult::ok("the settings file has not changed since the node started")
        }
        _ => CheckResult::skipped("cannot determine when the settings were changed"),
    }
}

/// A failure for a mode that is too permissive, with its automatic fix.
pub(super) fn closed(what: String, path: &Path, mode: u32) -> CheckResult {
    let fix = format!("sudo chmod {mode:o} {}", path.display());
    CheckResult::fail(what, fix).with_auto_fix(AutoFix::Mode(path.to_owned(), mode))
}

/// A file's permission bits.
pub(super) fn mode(facts: &Metadata) -> u32 {
    facts.permissions().mode() & 0o7777
}
