//! The public list of positions, the logo, and what search engines read.

use greenroom_domain::hiring::intake::LOGO_BYTES_MAX;
use greenroom_formats::documents::uploads::UploadParser;
use greenroom_formats::documents::uploads::logo::LogoFile;
use serde_json::{Value, json};

use super::applying::Site;
use super::cv_files::sample;
use super::set_page;
use crate::api::{items, text};
use crate::corpora::{corpus, feed_mutations};
use crate::hiring::at;
use crate::hiring::candidate_page::put_file;

const LOGO: &str = "/api/v1/admin/organisation/logo";

async fn posting(site: &Site) -> Option<Value> {
    let path = format!("/apply/{}", text(&site.position["id"]));
    let html = site.org.node.api().get(&path).await.text();
    let (json, _) = html.split_once("ld+json\">")?.1.split_once("</script>")?;
    Some(serde_json::from_str(json).unwrap())
}

#[tokio::test]
async fn a_restricted_position_is_listed_only_by_choice_and_an_unlisted_one_nowhere() {
    let site = Site::new().await;
    let (admin, stranger) = (&site.org.admin.api, site.org.node.api());
    let count = async |path: &str| items(&stranger.get(path).await.ok(200)).len();
    let listed =
        async || (count("/api/v1/organisation/openings").await, count("/api/v1/openings").await);
    assert!(stranger.get("/api/v1/organisation").await.ok(200)["name"].is_null());
    site.publish(json!({"enabled": true})).await.ok(200);
    let secret = json!({"title": "Finance director", "restricted": true});
    let secret = admin.post("/api/v1/positions", secret).await.ok(201);
    assert_eq!(set_page(admin, &secret, json!({"enabled": true})).await.ok(200)["listed"], false);
    assert_eq!(listed().await, (1, 1));
    set_page(admin, &secret, json!({"enabled": true, "listed": true})).await.ok(200);
    assert_eq!(listed().await, (2, 2));

    site.publish(json!({"enabled": true, "listed": false})).await.ok(200);
    admin.post(&at(&secret, "/close"), json!({})).await.ok(200);
    assert_eq!(listed().await, (0, 0));
    assert_eq!(posting(&site).await, None);
    site.confirm(&site.link("mira@example.org").await, "Baker").send().await.ok(201);
}

#[tokio::test]
async fn a_position_that_is_restricted_after_publishing_is_advertised_nowhere() {
    let site = Site::new().await;
    let (admin, stranger) = (&site.org.admin.api, site.org.node.api());
    site.publish(json!({"enabled": true})).await.ok(200);
    assert!(posting(&site).await.is_some());
    let restricted = json!({"title": site.position["title"], "restricted": true});
    admin.put(&at(&site.position, ""), restricted).await.ok(200);
    assert_eq!(admin.get(&at(&site.position, "/application-page")).await.ok(200)["listed"], false);
    assert_eq!(stranger.get("/api/v1/openings").await.ok(200)["items"], json!([]));
    assert_eq!(posting(&site).await, None);
}

#[tokio::test]
async fn the_public_logo_has_no_metadata() {
    let site = Site::new().await;
    let has_author = |bytes: &[u8]| bytes.windows(4).any(|word| word == b"Zwyx");
    for (kind, picture) in corpus("logo").into_iter().filter(|it| it.0.starts_with("good-")) {
        assert!(has_author(&picture), "{kind}");
        put_file(&site.org.admin.api, LOGO, "logo", &picture).await.ok(204);
        let served = site.org.node.api().get("/api/v1/organisation/logo").await.body;
        assert!(!has_author(&served), "{kind}");
        put_file(&site.org.admin.api, LOGO, "logo", &served).await.ok(204);
    }
}

#[test]
fn a_mutated_logo_is_refused_or_does_not_grow() {
    let accepted = feed_mutations("logo", |bytes| {
        let parsed = LogoFile.parse(bytes);
        parsed.map(|json| assert!(json.len() <= 2 * bytes.len() + 200)).is_ok()
    });
    assert!(accepted > 100, "{accepted}");
}

#[tokio::test]
async fn a_job_posting_has_the_logo_and_a_country_or_where_applicants_may_live() {
    let site = Site::new().await;
    let (admin, stranger) = (&site.org.admin.api, site.org.node.api());
    let png = sample("good-photo.png");
    put_file(admin, LOGO, "logo.svg", &png).await.ok(204);
    for (bytes, status) in [
        (sample("bad-drawing.svg"), 415),
        (png[..40].to_vec(), 422),
        (vec![0; LOGO_BYTES_MAX + 1], 413),
    ] {
        assert_eq!(put_file(admin, LOGO, "logo.png", &bytes).await.status, status);
    }
    admin.put("/api/v1/admin/organisation", json!({"name": "Rye & Co"})).await.ok(204);
    let url = text(&stranger.get("/api/v1/organisation").await.ok(200)["logo_url"]);
    let logo = stranger.get(&url).await;
    assert_eq!((logo.header("content-type"), &logo.body[..]), ("image/png", &png[..]));
    assert!(stranger.get("/careers").await.text().contains("Open positions · Rye &amp; Co"));

    let unknown = site.publish(json!({"enabled": true, "country": "UK"})).await;
    assert_eq!(unknown.wrong_fields("input.invalid"), ["country"]);
    let page =
        json!({"enabled": true, "location": "Lisbon", "country": "pt", "description": "*Rye*"});
    site.publish(page).await.ok(200);
    let office = posting(&site).await.unwrap();
    let address =
        json!({"@type": "PostalAddress", "addressLocality": "Lisbon", "addressCountry": "PT"});
    assert_eq!(office["jobLocation"]["address"], address);
    assert_eq!(office["description"], "<p><em>Rye</em></p>\n");
    assert!(text(&office["hiringOrganization"]["logo"]).ends_with(&url));

    site.publish(json!({"enabled": true, "country": "", "remote_countries": ["ES"]})).await.ok(200);
    let remote = posting(&site).await.unwrap();
    assert_eq!(remote["jobLocationType"], "TELECOMMUTE");
    assert_eq!(
        remote["applicantLocationRequirements"],
        json!([{"@type": "Country", "name": "ES"}])
    );
    assert!(remote["jobLocation"].is_null());
    admin.delete(LOGO).await.ok(204);
    stranger.get(&url).await.refused(404, "not_found");
}
