//! The groups that have lost their last coach, or would with one person.

use greenroom_domain::accounts::person::{Person, Role};
use greenroom_domain::groups::Group;
use greenroom_domain::id::GroupId;
use greenroom_store::Fault;
use greenroom_store::query::{Connection, groups};
use serde::Serialize;
use utoipa::ToSchema;

/// A group that needs a new coach. `PUT /api/v1/groups/{id}/coaches` gives it one.
#[derive(Serialize, ToSchema)]
pub(crate) struct GroupToHandOver {
    id: GroupId,
    name: String,
    members: u32,
}

/// An admin's tasks. A new coach or archiving ends one.
pub(crate) fn tasks(
    db: &Connection,
    viewer: &Person,
    items_max: usize,
) -> Result<Vec<GroupToHandOver>, Fault> {
    if viewer.role != Role::Admin {
        return Ok(Vec::new());
    }
    describe(db, groups::coaches::groups_without(db, items_max)?)
}

/// The groups that would have no coach without this person.
pub(crate) fn depending_on(
    db: &Connection,
    person: &Person,
) -> Result<Vec<GroupToHandOver>, Fault> {
    describe(db, groups::coaches::groups_depending_on(db, person)?)
}

fn describe(db: &Connection, found: Vec<Group>) -> Result<Vec<GroupToHandOver>, Fault> {
    let mut described = Vec::new();
    for Group { id, name, .. } in found {
        described.push(GroupToHandOver { id, name, members: groups::member_count(db, id)? });
    }
    Ok(described)
}
