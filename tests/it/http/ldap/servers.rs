//! Choosing among several servers, and trusting their certificates.

use std::net::TcpListener;

use serde_json::json;

use super::leavers::warns;
use super::{Slapd, restart, sign_in, start, test};
use crate::deadline::until;

#[tokio::test]
async fn silent_server_is_not_asked_again_once_another_has_answered() {
    let Some(slapd) = Slapd::start().await else { return };
    let silent = TcpListener::bind("127.0.0.1:0").unwrap();
    silent.set_nonblocking(true).unwrap();
    let url = format!("ldaps://{} ldaps://{}", silent.local_addr().unwrap(), slapd.secure);
    let org = start(&slapd, json!({"url": url})).await;
    warns(&org, "did not respond in time").await;

    let connections = || silent.incoming().take_while(Result::is_ok).count();
    assert!(connections() > 0);

    // On a busy machine, the working server can use up its head start, and then both are tried.
    let skips_it = async || {
        sign_in(&org, "ben").await;
        (connections() == 0).then_some(())
    };
    until("a sign-in that skips the silent server", skips_it).await;
}

#[tokio::test]
async fn next_server_is_used_after_a_refused_bind_or_a_failed_search() {
    let Some(first) = Slapd::start().await else { return };
    let second = Slapd::start().await.unwrap();
    let servers = [&first, &second].map(|slapd| format!("ldaps://{}", slapd.secure));
    let mut org = start(&first, json!({"url": servers.join(" "), "ca_file": null})).await;

    // Both certificates are self-signed, and the test shows their fingerprints.
    let refused = test(&org, None).await;
    let shown = refused.split("; ").map(|part| part.split_once("fingerprint is ").unwrap().1);
    let shown: Vec<&str> = shown.collect();
    let trusting = |all: &str| json!({"url": servers.join(" "), "fingerprint": all});
    restart(&mut org, &first, trusting(shown[1]));
    assert!(test(&org, None).await.contains("differs from the trusted one"));

    restart(&mut org, &first, trusting(&shown.join(" ")));
    assert!(!test(&org, None).await.contains("failed"));
    first.set("uid=reader,ou=people", "userPassword", "another");
    sign_in(&org, "ben").await;
    let report = test(&org, None).await;
    assert!(report.starts_with(&format!("the bind step failed on {}", servers[0])), "{report}");
    assert!(report.contains(&format!("the server {} shows people", servers[1])), "{report}");
    warns(&org, "Not every directory server works").await;

    first.set("uid=reader,ou=people", "userPassword", "secret of reader");
    assert!(!test(&org, None).await.contains("failed"));
    first.set("ou=people", "description", "hidden");
    sign_in(&org, "cleo").await;
    assert_eq!([&first, &second].map(|slapd| slapd.binds("cleo")), [0, 1]);
}
