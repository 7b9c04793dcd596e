//! What setup offers and asks: the models and the organisation's purpose.

use serde_json::json;

use crate::job_ads::column;
use crate::node::Node;
use crate::org::{ADMIN, PASSWORD, Person, shared};

#[tokio::test]
async fn setup_offers_the_models_and_stores_a_purpose_that_an_admin_can_change() {
    let node = Node::start();
    let offered = node.api().get("/api/v1/setup").await.ok(200);
    assert_eq!(column(&offered["models"], "kind"), ["content", "speech", "voice"]);
    let body = json!({"token": node.setup_token(), "organisation": "Lighthouse", "email": ADMIN,
        "display_name": "Ada", "password": PASSWORD, "purpose": "practice"});
    let admin = Person::of(&node.api(), node.api().post("/api/v1/setup", body).await.ok(201)).api;
    assert_eq!(node.api().get("/api/v1/setup").await.ok(200)["models"], json!([]));
    assert_eq!(admin.get("/api/v1/me").await.ok(200)["purpose"], "practice");
    admin.post("/api/v1/positions", json!({"title": "Porter"})).await.ok(201);
    admin.put("/api/v1/admin/purpose", json!({"purpose": "hiring"})).await.ok(200);
    assert_eq!(admin.get("/api/v1/me").await.ok(200)["purpose"], "hiring");
    assert_eq!(shared().await.admin.api.get("/api/v1/me").await.ok(200)["purpose"], "both");
}
