//! Routes that start and list practices, and by which their owner corrects or extends the feedback.

use greenroom_domain::permission::Permission::Person;
use greenroom_http::router::reply::{AddSchema, add_schema};
use greenroom_http::router::{Route, delete, get, post, put};

use crate::practice::{corrections, cv, history, improved_answer, kit_list, start};

/// The request bodies of these routes.
pub(super) const BODIES: &[AddSchema] = &[add_schema::<start::NewPractice>];

const CLAIM: &str = "/api/v1/interviews/{id}/answers/{answer_id}/claims/{point}";

pub(super) fn table() -> Vec<Route> {
    vec![
        get("/api/v1/me/practice-kits", Person, kit_list::list, "List the kits to practise with"),
        get("/api/v1/me/practices", Person, history::list, "List your practices"),
        post("/api/v1/me/practices", Person, start::create, "Create a practice with a style")
            .takes("NewPractice"),
        delete("/api/v1/me/cv", Person, cv::remove, "Delete your practice CV").in_person(),
        put(CLAIM, Person, corrections::claim, "Say that you made a key point"),
        delete(CLAIM, Person, corrections::withdraw_claim, "Take back a claimed key point"),
        post(
            "/api/v1/interviews/{id}/check",
            Person,
            corrections::check,
            "Check the answers of a practice that no model has read",
        ),
        post(
            "/api/v1/interviews/{id}/answers/{answer_id}/improved",
            Person,
            improved_answer::create,
            "Rewrite an answer with an LLM, without adding facts",
        )
        .unkeyed("it writes nothing"),
    ]
}
