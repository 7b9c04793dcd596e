//! The settings, the back-off and faulty issuers. These tests do not need Pebble.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use axum::http::StatusCode;
use axum::routing::get;
use axum::{Json, Router};
use greenroom_config::install_defaults::{PublicSite, file};
use greenroom_config::settings::Settings;
use greenroom_config::tls::ListenSchemes;
use greenroom_domain::operations::acme::AcmeState;
use greenroom_domain::time::Time;
use serde_json::json;

use super::pebble::serve;
use super::{NAME, assert_has, configure, doctor, failure, overview, start};
use crate::api::text;
use crate::node::Node;

const DOMAIN: &str = "tls.acme.domain = 'Rooms.Example.org.'\n";

#[test]
fn domain_alone_is_enough_in_an_empty_file_and_in_that_of_the_package() {
    let site = PublicSite::read("rooms.example.org", &[]).unwrap();
    for rest in [String::new(), file(Some(&site), None)] {
        let settings = Settings::of_text("g.toml", &(rest + DOMAIN)).unwrap();
        assert_eq!((settings.acme_conflict(), settings.schemes()), (None, ListenSchemes::Secure));
        assert_eq!(settings.public_url.as_deref(), Some("https://rooms.example.org"));
        let ports = [Some(settings.listen), settings.tls.redirect_listen, settings.cluster_listen];
        let ports = ports.map(|address| address.unwrap().to_string());
        assert_eq!(ports, ["0.0.0.0:443", "0.0.0.0:80", "0.0.0.0:8081"]);
    }
}

#[test]
fn invalid_and_contradictory_settings_are_explained() {
    for (line, expected) in [
        ("tls.acme.domain = '*.example.org'", "wildcard"),
        ("tls.acme.domain = '192.0.2.1'", "IP address"),
        ("tls.acme.domain = 'bücher.example'", "xn--"),
        ("tls.acme.domain = 'rooms.lan'", "is private"),
        ("tls.acme.directory = 'http://ca.example.org/'", "https URL"),
        ("tls.acme.contact = 'a@b.org, c@d.org'", "one email address"),
        ("tls.acme.eab_key_id = 'a'", "set both"),
        ("tls.certificate_file = 'a.pem'", "replaces tls.certificate_file"),
        ("tls.local_authority = false", "turns https off"),
        ("public_url = 'https://jobs.example.org'", "would be for rooms.example.org"),
        ("public_url = 'http://rooms.example.org'", "https://rooms.example.org"),
    ] {
        let domain = if line.contains("domain") { "" } else { DOMAIN };
        let loaded = Settings::of_text("g.toml", &format!("{domain}{line}"));
        let problem = loaded.map_or_else(|e| e.to_string(), |all| all.acme_conflict().unwrap());
        assert_has(problem, expected);
    }
}

#[test]
fn back_off_doubles_from_two_minutes_to_six_hours() {
    let minutes = [1, 2, 5, 9, u32::MAX].map(|n| AcmeState::default().backoff_ms(n) / 60_000);
    assert_eq!(minutes, [2, 4, 32, 360, 360]);
}

#[tokio::test]
async fn issuer_is_contacted_only_with_a_domain_and_its_faults_do_not_stop_the_node() {
    let requests = Arc::new(AtomicUsize::new(0));
    let counter = requests.clone();
    let limited = move || {
        counter.fetch_add(1, Ordering::SeqCst);
        std::future::ready((StatusCode::TOO_MANY_REQUESTS, [("retry-after", u64::MAX.to_string())]))
    };
    let broken = Json(json!({"newNonce": "not a URL", "newAccount": "", "newOrder": ""}));
    let routes = Router::new().route("/limited", get(limited)).route("/broken", get(broken));
    let mock = serve(routes.route("/page", get("<html>"))).await;
    let url = format!("http://{mock}/limited");
    let domain = format!("domain = '{NAME}'\n");
    let mut node = Node::on(|_| {});
    configure(&node, &url, &format!("{domain}eab_key_id = 'a'"));
    assert_eq!(node.try_restart().unwrap_err().0, 2);

    start(&mut node, &url, "");
    assert_has(&doctor(&node)[1]["what"], "none is ordered");
    assert_has(node.stderr(), "tls.acme.directory has no effect");
    assert_eq!((node.terminate(), requests.load(Ordering::SeqCst)), (0, 0));

    start(&mut node, &url, &domain);
    let (warning, orders) = failure(&node).await;
    assert_has(&warning["what"], "rate limit");
    let times = [&overview(&node).await["at"], &orders["next_order_at"]].map(text);
    let [now, next] = times.map(|time| Time::parse(&time).unwrap());
    assert!(next.day().0 - now.day().0 >= 6 && orders["can_retry"] == false, "{orders}");
    assert_eq!(requests.load(Ordering::SeqCst), 1);
    for (path, error) in [("broken", "not a valid"), ("page", "not a valid"), ("none", "404")] {
        start(&mut node, &format!("http://{mock}/{path}"), &domain);
        assert_has(&failure(&node).await.1["error"], error);
    }
}
