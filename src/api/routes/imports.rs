//! Routes for importing files.

use greenroom_domain::permission::Permission::ManageHiring;
use greenroom_formats::tables;
use greenroom_http::router::reply::{AddSchema, add_schema};
use greenroom_http::router::{Route, post};

use crate::people_list;

/// The request bodies of these routes.
pub(super) const BODIES: &[AddSchema] = &[add_schema::<people_list::PeopleListBody>];

pub(super) fn table() -> Vec<Route> {
    vec![
        post("/api/v1/lists/read", ManageHiring, people_list::preview, "Preview a list of people")
            .takes("PeopleListBody")
            .or_file(tables::FILE_BYTES_MAX)
            .unkeyed("it writes nothing"),
    ]
}
