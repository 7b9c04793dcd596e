//! The role that a job's plan or a drafted kit follows, and the others to choose from.

use greenroom_domain::refusal::Refusal;
use greenroom_formats::kits::for_practice;
use greenroom_insight::coach::nearest_kit::{NO_ROLE, roles};
use serde::Serialize;
use utoipa::ToSchema;

/// The built-in role that is taken as the nearest to a job.
#[derive(Serialize, ToSchema)]
pub(crate) struct RoleChoice {
    /// The id of its kit. It is `any-job` if no role is near.
    id: String,
    /// All roles but `any-job`, by title.
    options: Vec<RoleOption>,
}

/// A built-in role.
#[derive(Serialize, ToSchema)]
pub(crate) struct RoleOption {
    id: String,
    title: String,
}

impl RoleChoice {
    pub(crate) fn new(id: String) -> RoleChoice {
        let mut options: Vec<_> = roles(for_practice())
            .filter(|kit| kit.id != NO_ROLE)
            .map(|kit| RoleOption { id: kit.id.clone(), title: kit.title.clone() })
            .collect();
        options.sort_by_key(|option| option.title.to_lowercase());
        RoleChoice { id, options }
    }
}

/// The `role_id` of a request.
pub(crate) fn checked(id: &str) -> Result<&'static str, Refusal> {
    let found = roles(for_practice()).find(|kit| kit.id == id);
    let detail = "is not a built-in role; use an id from role.options, or any-job";
    found.map(|kit| kit.id.as_str()).ok_or_else(|| Refusal::field("role_id", detail))
}
