//! Search across candidates, positions and people.

use greenroom_domain::search::{SearchQuery, fold};
use serde_json::{Value, json};

use super::candidate_page::{column, enter, page};
use super::{appoint, at, position};
use crate::api::{Api, items, text};
use crate::deadline::until;
use crate::org::{Org, fresh_email};

async fn find(api: &Api, path: &str, words: &str) -> Value {
    let encoded: String = words.bytes().map(|byte| format!("%{byte:02X}")).collect();
    api.get(&format!("/api/v1/{path}q={encoded}")).await.ok(200)
}

/// Cases that the web app's search passes too.
fn cases(kind: &str) -> Vec<Vec<String>> {
    let all: Value = serde_json::from_str(include_str!("../../golden/search.json")).unwrap();
    serde_json::from_value(all[kind].clone()).unwrap()
}

#[tokio::test]
async fn every_search_finds_a_name_by_its_other_spellings() {
    let org = Org::start().await;
    let opening = position(&org.admin, None, &[]).await;
    let pipeline = format!("positions/{}/pipeline?", text(&opening["id"]));
    for kind in ["same", "different"] {
        for names in cases(kind) {
            let mut ids = Vec::new();
            for name in &names {
                ids.push(enter(&org.admin, &opening, name, &fresh_email("p")).await);
            }
            for path in ["search?", "candidates?", &pipeline] {
                for name in &names {
                    let found = find(&org.admin.api, path, name).await;
                    let found = found.get("items").unwrap_or(&found["candidates"]).to_string();
                    let count = ids.iter().filter(|id| found.contains(id.as_str())).count();
                    assert_eq!(count, if kind == "same" { ids.len() } else { 1 }, "{path}{name}");
                }
            }
        }
    }
}

#[test]
fn search_folding_removes_case_and_diacritics() {
    for pair in cases("folded") {
        assert_eq!(fold(&pair[0]), pair[1]);
    }
    assert_ne!(fold("किरण"), fold("करण"), "a vowel sign makes another name");
    for c in ('\0'..='\u{2FFF}').chain('\u{FB00}'..='\u{FFFF}') {
        let once = fold(&format!("a{c}b"));
        assert_eq!(fold(&once), once, "{c:?}");
    }
}

#[tokio::test]
async fn search_ignores_accents_respects_roles_and_says_when_there_is_more() {
    let org = Org::start().await;
    let (manager, host) = (org.person("manager").await, org.person("interviewer").await);
    let (admin, opening) = (&org.admin.api, position(&manager, None, &[&host]).await);
    let mut ids = Vec::new();
    for name in ["Łucja Dąbrowska", "Søren Holm", "Zoë O’Dwyer", "Émile Roux", "Emil Weiß", "Demil"]
    {
        ids.push(enter(&manager, &opening, name, &fresh_email("applicant")).await);
    }
    manager.api.patch(&page(&ids[1], ""), json!({"phone": "+45 (20) 765-432"})).await.ok(200);
    manager.api.patch(&page(&ids[5], ""), json!({"phone": "07700 900456"})).await.ok(200);
    for (words, expected) in [
        ("+44 7700 900456", "Demil"),
        ("004520765432", "Søren Holm"),
        ("+4720765432", ""),
        ("lucja", "Łucja Dąbrowska"),
        ("SOREN", "Søren Holm"),
        ("O'Dwyer", "Zoë O’Dwyer"),
        ("Roux, Emile", "Émile Roux"),
        ("weiss", "Emil Weiß"),
        ("+4520765432", "Søren Holm"),
        ("emil", "Emil Weiß Émile Roux Demil"),
        ("%", ""),
        ("' ", ""),
    ] {
        let found = find(&manager.api, "search?", words).await;
        assert_eq!(column(&found["candidates"], "display_name"), expected, "{words}");
        assert_eq!(found["more"], false);
    }
    let two = find(&manager.api, "search?limit=2&", "emil").await;
    assert_eq!((two["candidates"].as_array().unwrap().len(), &two["more"]), (2, &json!(true)));
    let long = manager.api.get(&format!("/api/v1/search?q={}", "a".repeat(301))).await;
    assert_eq!(long.wrong_fields("input.invalid"), ["q"]);

    appoint(&manager, &opening, &ids[3]).await;
    let practising = org.person("candidate").await;
    for (api, expected) in [
        (admin, [3, 1, 3]),
        (&manager.api, [3, 1, 0]),
        (&host.api, [1, 0, 0]),
        (&practising.api, [0; 3]),
    ] {
        let mut counts = Vec::new();
        for (words, list) in [("emil", "candidates"), ("BAKÉR", "positions"), ("sam", "people")] {
            counts.push(find(api, "search?", words).await[list].as_array().unwrap().len());
        }
        assert_eq!(counts, expected);
    }
    assert_eq!(find(&host.api, "search?", "applicant").await["candidates"], json!([]));

    let first = find(admin, "people?limit=2&", "ÉMIL").await;
    let rest = find(admin, &format!("people?cursor={}&", text(&first["next"])), "ÉMIL").await;
    let all = json!([items(&first), items(&rest)].concat());
    assert_eq!(column(&all, "display_name"), "Émile Roux Emil Weiß Demil");
}

/// The `items` of every page of People.
async fn all_people(api: &Api, filter: &str, words: &str) -> Vec<Value> {
    let mut people = Vec::new();
    let mut cursor = String::new();
    loop {
        let page = find(api, &format!("people?limit=200&{filter}{cursor}"), words).await;
        people.extend(page["items"].as_array().unwrap().iter().cloned());
        let Some(next) = page["next"].as_str() else { return people };
        cursor = format!("cursor={next}&");
    }
}

#[tokio::test]
async fn a_broad_search_gives_what_comparing_everybody_gives() {
    const FIRST: [&str; 7] = ["Maria", "Marian", "Daria", "Jörg", "Joerg", "Ma", "Anna Maria"];
    const LAST: [&str; 5] = ["Mann", "Müller", "Hartmannsberger", "Hartmannsbach", "李明"];
    let org = crate::scale::seed::organisation(&[]).await;
    let admin = &org.admin.api;
    let opening = position(&org.admin, None, &[]).await;
    let row = |n: usize| {
        let name = format!("{} {}", FIRST[n % FIRST.len()], LAST[n % LAST.len()]);
        json!({"name": name, "email": format!("p{n}@{}.example", ["mail", "post"][n % 2])})
    };
    for first in [0, 100, 200] {
        let list = json!({"candidates": (first..first + 100).map(row).collect::<Vec<_>>()});
        admin.post(&at(&opening, "/candidates"), list).await.ok(200);
    }
    let pending = "SELECT count(*) FROM person_entry WHERE keys IS NULL";
    until("the index", async || (super::access::count(&org.node, pending) == 0).then_some(()))
        .await;
    let everybody = all_people(admin, "staff=false&", "").await;
    assert_eq!(everybody.len(), 300);

    let ids = |list: &[Value]| list.iter().map(|one| text(&one["id"])).collect::<Vec<_>>();
    let queries = "m,ma,maria,ari,jorg,mueller,hartmannsberger,李,明,ma m,maria post,m a,a example,\
                   @mail,.example,p1,q";
    for words in queries.split(',') {
        let query = SearchQuery::new("q", words).unwrap();
        let rank = |one: &Value| query.rank(&text(&one["display_name"]), &text(&one["email"]));
        let mut expected = everybody.clone();
        expected.retain(|one| rank(one).is_some());
        assert_eq!(ids(&all_people(admin, "staff=false&", words).await), ids(&expected), "{words}");

        expected.sort_by_key(|one| (rank(one), fold(&text(&one["display_name"]))));
        expected.truncate(200);
        let found = find(admin, "search?limit=200&", words).await;
        assert_eq!(ids(found["candidates"].as_array().unwrap()), ids(&expected), "{words}");
    }
}
