//! Routes for application pages, imported CVs and the list of candidates.

use greenroom_domain::intake::LOGO_BYTES_MAX;
use greenroom_domain::limit::CV_FILE_BYTES_MAX;
use greenroom_domain::permission::Permission::{ManageHiring, Operate, Public};
use greenroom_http::router::reply::{AddSchema, add_schema};
use greenroom_http::router::{Route, delete, get, post, put};

use crate::intake::{applications, candidate_list, careers_page, cv_import, openings, page};

/// The request bodies of these routes.
pub(super) const BODIES: &[AddSchema] = &[
    add_schema::<applications::ApplicationLinkBody>,
    add_schema::<applications::ApplicationStartBody>,
    add_schema::<careers_page::OrganisationBody>,
    add_schema::<cv_import::CvImportBody>,
    add_schema::<page::ApplicationPageBody>,
];

const LOGO: &str = "/api/v1/admin/organisation/logo";
const PAGE: &str = "/api/v1/positions/{id}/application-page";

pub(super) fn table() -> Vec<Route> {
    vec![
        get(PAGE, ManageHiring, page::show, "Get a position's application page"),
        put(PAGE, ManageHiring, page::save, "Publish or change a position's application page")
            .takes("ApplicationPageBody"),
        get(
            "/api/v1/positions/{id}/candidates/{person}/forms",
            ManageHiring,
            page::forms,
            "List an applicant's answers",
        ),
        post("/api/v1/positions/{id}/cvs", ManageHiring, cv_import::add, "Add a candidate by CV")
            .takes("CvImportBody")
            .takes_file(CV_FILE_BYTES_MAX),
        post("/api/v1/positions/{id}/cvs/preview", ManageHiring, cv_import::preview, "Read a CV")
            .takes_file(CV_FILE_BYTES_MAX)
            .unkeyed("it writes nothing"),
        get("/api/v1/candidates", ManageHiring, candidate_list::list, "List or search candidates"),
        get("/api/v1/openings", Public, openings::list, "List positions that take applications"),
        get("/api/v1/openings/{id}", Public, openings::show, "Get a published position"),
        get("/api/v1/organisation", Public, careers_page::show, "Get the public name and logo"),
        get("/api/v1/organisation/openings", Public, careers_page::list, "List the careers page"),
        get(careers_page::LOGO_PATH, Public, careers_page::logo, "Download the logo"),
        put("/api/v1/admin/organisation", Operate, careers_page::rename, "Rename the organisation")
            .takes("OrganisationBody"),
        put(LOGO, Operate, careers_page::set_logo, "Upload the logo").takes_file(LOGO_BYTES_MAX),
        delete(LOGO, Operate, careers_page::remove_logo, "Remove the logo"),
        post("/api/v1/applications", Public, applications::start, "Request a link to apply")
            .takes("ApplicationStartBody")
            .has_own_credentials()
            .unkeyed("it writes nothing"),
        post("/api/v1/applications/link", Public, applications::read_link, "Check a link to apply")
            .takes("ApplicationLinkBody")
            .has_own_credentials()
            .unkeyed("it writes nothing"),
        post("/api/v1/applications/confirm", Public, applications::confirm, "Send an application")
            .takes_file(CV_FILE_BYTES_MAX),
    ]
}
