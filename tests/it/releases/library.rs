//! Public Rust functions of the first release that the product itself no longer calls. Without
//! these uses they would look like dead code.

use std::path::Path;

use clap::Parser;
use greenroom::cli::exit::Exit;
use greenroom::cluster::Replica;
use greenroom::domain::time::Time;
use greenroom::insight::calibration::{built_in, drift};
use greenroom::insight::{AnswerInput, Calibration, Engine, interviewer};
use greenroom::room::hub::Hub;
use greenroom::store::query::Connection;
use greenroom::{auth, cli, config, http, store};

use crate::fixtures;

const _: fn(&Hub) -> usize = Hub::rooms;
const _: fn(&Replica, u64) -> bool = Replica::is_member;
const _: Option<(auth::secret::Fault, http::oidc::SignIn)> = None;

#[test]
fn the_engine_functions_of_the_first_release_work() {
    assert_eq!(interviewer::concerns("How old are you?").len(), 1);
    assert_eq!(
        interviewer::figures(&[], &["Why here?"]),
        Engine::built_in().figures(&[], &["Why here?"])
    );
    assert!(Engine::built_in().coverage(&[], &[]).is_empty());

    let default = Engine::new(Calibration::parse(built_in::DEFAULT).unwrap());
    let input = AnswerInput { answer: fixtures::ANSWER.to_owned(), ..AnswerInput::default() };
    let stored = [drift::Stored { then: Some(default.analyse(&input)), input }];
    let drift = drift::compare(&default, &Engine::built_in(), &stored, false);
    assert_eq!((drift.answers, drift.from.version.as_str()), (1, "core-2"));
}

#[test]
fn a_released_query_finds_nothing_in_a_newer_table_on_the_callers_own_connection() {
    let folder = tempfile::tempdir().unwrap();
    let archive = concat!(env!("CARGO_WORKSPACE_DIR"), "/tests/golden/data/level-9.tar.gz");
    let mut unpack = std::process::Command::new("tar");
    assert!(unpack.args(["-xzf", archive, "-C"]).arg(folder.path()).status().unwrap().success());

    let read_only = rusqlite::OpenFlags::SQLITE_OPEN_READ_ONLY;
    let db = Connection::open_with_flags(folder.path().join("state.db"), read_only).unwrap();
    assert!(store::query::kit::drafts(&db).unwrap().is_empty());
    assert!(store::query::metrics_history::all(&db).unwrap().is_empty());

    assert!(db.prepare("SELECT 1 FROM position").is_err(), "no view is left behind");
}

#[tokio::test]
async fn the_operator_functions_of_the_first_release_work() {
    assert!(config::show::template().contains("\n#listen = "));
    let tls = config::tls::Tls { local_authority: Some(true), ..Default::default() };
    assert!(tls.is_on() && !config::tls::Tls::default().is_on());
    assert!(!store::space::Room::new(Path::new(env!("CARGO_TARGET_TMPDIR"))).is_nearly_full());
    // The first test vector of RFC 6238, cut to six digits.
    let secret = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
    assert_eq!(auth::totp::step_of(secret, "287082", Time(59_000)), Some(1));
    let line = cli::Cli::parse_from(["greenroom", "--token", "t", "person", "list"]);
    assert_eq!(cli::run(line).await, Exit::Usage);
}
