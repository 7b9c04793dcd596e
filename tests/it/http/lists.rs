//! Pagination: a list is the same whether it is read whole or in pages.

use serde_json::{Value, json};

use crate::api::items;
use crate::fixtures;
use crate::org::Org;

#[tokio::test]
async fn paginated_list_equals_the_whole_list() {
    let org = Org::start().await;
    let api = &org.admin.api;
    let practice = fixtures::reported(api).await;
    let shares = fixtures::path(&practice, "/shares");
    for n in 0..3 {
        api.post(&shares, json!({})).await.ok(201);
        api.post("/api/v1/me/tokens", json!({"name": format!("Program {n}")})).await.ok(201);
    }
    let events = fixtures::path(&practice, "/events");
    let own = ["/api/v1/me/tokens", "/api/v1/calibrations", "/api/v1/kits"];
    for path in [shares.as_str(), &events].into_iter().chain(own) {
        let whole = items(&api.get(path).await.ok(200));
        assert!(whole.len() >= 3, "{path}");
        let (mut found, mut query) = (Vec::new(), "limit=2".to_owned());
        loop {
            let page = api.get(&format!("{path}?{query}")).await.ok(200);
            assert!(items(&page).len() <= 2, "{path}");
            found.extend(items(&page));
            let next = match &page["next"] {
                Value::Null => break,
                Value::String(next) => next.clone(),
                next => next.to_string(),
            };
            query = format!("limit=2&cursor={next}");
        }
        assert_eq!(found, whole, "{path}");
        for wrong in ["limit=0", "cursor=zz"] {
            assert_eq!(api.get(&format!("{path}?{wrong}")).await.status, 400, "{path} {wrong}");
        }
    }
}
