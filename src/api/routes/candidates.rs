//! Routes for candidates: their profiles, their applications and their side of an interview.

use greenroom_domain::operations::rate_policy::RateClass;
use greenroom_domain::permission::Permission::{
    CreateLive, ManageHiring, Operate, Person, Public, Visit,
};
use greenroom_domain::revision::RecordKind;
use greenroom_domain::schema_version::APPLICATION_NAMES;
use greenroom_formats::documents::file_format::MEDIA_TYPES;
use greenroom_formats::tables;
use greenroom_http::router::access::{Audit, Tokens};
use greenroom_http::router::query::{
    CURSOR, LIMIT, PAGED, Parameter, SEARCH, STALE, flag, id, text,
};
use greenroom_http::router::{Route, delete, get, patch, post, put};

use super::{BY_APPLICATION, ONLY_ADDS, UPLOAD};
use crate::hiring::candidate_profile::{audience, comments, cv, documents};
use crate::hiring::intake::{
    applications, candidate_list, careers_page, cv_import, description_preview, legal, openings,
    own_application, page,
};
use crate::hiring::{candidate_profile, candidate_record, candidates, guest_links, guests};
use crate::people_list;

const APPLICATION_PAGE: &str = "/api/v1/positions/{id}/application-page";
const LEGAL: &str = "/api/v1/organisation/legal";
const LOGO: &str = "/api/v1/admin/organisation/logo";
const APPLICATION: Parameter = id(
    "position_id",
    "The application. Defaults to the oldest open one with a CV or details; \
     uploading and deleting a CV default to all that the caller manages",
);

pub(super) fn table() -> Vec<Route> {
    [profiles(), files(), intake(), public_pages(), guest_pages()].into_iter().flatten().collect()
}

fn profiles() -> Vec<Route> {
    vec![
        post("/api/v1/positions/{id}/candidates", ManageHiring, candidates::add)
            .summary("Add candidates to a position")
            .file_bytes_max(tables::FILE_BYTES_MAX)
            .rate_class(RateClass::Write)
            .access(Tokens::Allowed, Audit::Handler(&["person.add"])),
        delete("/api/v1/positions/{id}/candidates/{person}", ManageHiring, candidates::remove)
            .summary("Remove a candidate from a position")
            .access(Tokens::Refused, Audit::Handler(&["candidate.remove"])),
        get(
            "/api/v1/positions/{id}/candidates/{person}/record",
            ManageHiring,
            candidate_record::show,
        )
        .summary("Export a candidate's record")
        .query(&[text("format", "Defaults to `json`").one_of(&["json", "csv", "html"]), STALE])
        .responds(200, &["text/csv", "text/html"]),
        get("/api/v1/candidates/{id}", Person, candidate_profile::show)
            .record_in_handler(BY_APPLICATION)
            .summary("Get a candidate")
            .query(&[APPLICATION]),
        patch("/api/v1/candidates/{id}", ManageHiring, candidate_profile::update)
            .record_in_handler(BY_APPLICATION)
            .summary("Update a candidate's details")
            .query(&[APPLICATION])
            .access(Tokens::Allowed, Audit::None),
        put("/api/v1/candidates/{id}/cv", ManageHiring, cv::upload)
            .unversioned(UPLOAD)
            .summary("Upload a candidate's CV")
            .query(&[APPLICATION])
            .access(Tokens::Limited(ONLY_ADDS), Audit::None),
        delete("/api/v1/candidates/{id}/cv", ManageHiring, cv::remove)
            .summary("Delete a candidate's CV")
            .query(&[APPLICATION])
            .access(Tokens::Refused, Audit::None),
        post("/api/v1/candidates/{id}/comments", CreateLive, comments::add)
            .summary("Add a comment")
            .access(Tokens::Allowed, Audit::None),
        delete("/api/v1/me/unread-replies/{comment}", ManageHiring, comments::mark_read)
            .summary("Mark a reply to your question as read")
            .access(Tokens::Refused, Audit::None),
        delete("/api/v1/candidates/{id}/comments/{comment}", CreateLive, comments::remove)
            .summary("Delete a comment")
            .access(Tokens::Refused, Audit::None),
        get("/api/v1/interviews/{id}/cv", Visit, cv::in_interview)
            .summary("Read the candidate's CV"),
        put("/api/v1/interviews/{id}/cv", Visit, cv::upload_own)
            .unversioned(UPLOAD)
            .summary("Send your CV to the interviewers")
            .access(Tokens::Limited(ONLY_ADDS), Audit::None),
        post("/api/v1/lists/read", ManageHiring, people_list::preview)
            .summary("Preview a list of people")
            .file_bytes_max(tables::FILE_BYTES_MAX)
            .rate_class(RateClass::Write)
            .unkeyed("it writes nothing")
            .access(Tokens::Allowed, Audit::None),
    ]
}

fn files() -> Vec<Route> {
    const POSITION: Parameter = id("position_id", "Defaults to the application that is shown");
    const AUDIENCE: Parameter = text(
        "audience",
        "Defaults to that of a replaced file, to `interviewers` for the first file, which is the \
         CV, and else to `hiring_team`",
    )
    .one_of(&["hiring_team", "interviewers"]);
    const AUDIENCE_PATH: &str = "/api/v1/candidates/{id}/documents/{document}/audience";
    const REPLACES: Parameter = id("replaces", "The file to replace. Without it, one is added");
    vec![
        get("/api/v1/candidates/{id}/cv", Person, cv::download)
            .summary("Download a candidate's CV, or another of their files")
            .query(&[
                APPLICATION,
                id("document_id", "The file. Defaults to the first, which is the CV"),
                id("interview_id", "The CV that this interview shows"),
                flag("inline", "`true` shows a PDF or a photo in the browser"),
            ])
            .responds(200, &MEDIA_TYPES),
        post("/api/v1/candidates/{id}/documents", ManageHiring, documents::upload)
            .summary("Add or replace a file of an application")
            .query(&[POSITION, REPLACES, AUDIENCE])
            .access(Tokens::Limited(ONLY_ADDS), Audit::None),
        delete("/api/v1/candidates/{id}/documents/{document}", ManageHiring, documents::remove)
            .summary("Delete a file of an application")
            .query(&[POSITION])
            .access(Tokens::Refused, Audit::None),
        put(AUDIENCE_PATH, ManageHiring, audience::set)
            .unversioned("it sets a single value")
            .summary("Share a file with the interviewers, or keep it to the hiring team")
            .query(&[POSITION])
            .access(Tokens::Refused, Audit::Handler(&["file.share"])),
        post("/api/v1/interviews/{id}/documents", Visit, documents::upload_own)
            .summary("Send a file to the interviewers")
            .query(&[REPLACES])
            .access(Tokens::Limited(ONLY_ADDS), Audit::None),
        post("/api/v1/applications/own", Public, own_application::show)
            .summary("Get your application")
            .has_own_credentials()
            .unkeyed("it writes nothing")
            .access(Tokens::Allowed, Audit::None),
        post("/api/v1/applications/own/documents", Public, own_application::upload)
            .summary("Add or replace a file of your application")
            .query(&[REPLACES])
            .access(Tokens::Allowed, Audit::None),
        post("/api/v1/applications/own/documents/remove", Public, own_application::remove)
            .summary("Delete a file of your application")
            .has_own_credentials()
            .access(Tokens::Allowed, Audit::None),
        post("/api/v1/applications/own/claim", Person, own_application::claim)
            .summary("Add your application to your account")
            .since(APPLICATION_NAMES)
            .access(Tokens::Refused, Audit::None),
        post("/api/v1/applications/own/withdraw", Public, own_application::withdraw)
            .summary("Withdraw your application")
            .has_own_credentials()
            .access(Tokens::Allowed, Audit::Handler(&["candidate.status"])),
    ]
}

fn intake() -> Vec<Route> {
    vec![
        post("/api/v1/job-descriptions/preview", ManageHiring, description_preview::render)
            .summary("Preview a job description")
            .unkeyed("it writes nothing")
            .access(Tokens::Allowed, Audit::None),
        get(APPLICATION_PAGE, ManageHiring, page::show)
            .record(RecordKind::ApplicationPage)
            .summary("Get a position's application page"),
        put(APPLICATION_PAGE, ManageHiring, page::save)
            .record(RecordKind::ApplicationPage)
            .summary("Publish or change a position's application page")
            .access(Tokens::Allowed, Audit::Handler(&["position.publish", "position.unpublish"])),
        get("/api/v1/positions/{id}/candidates/{person}/forms", ManageHiring, page::forms)
            .summary("List an applicant's answers"),
        post("/api/v1/positions/{id}/cvs", ManageHiring, cv_import::add)
            .summary("Add a candidate by CV")
            .file_bytes_max(greenroom_domain::limit::APPLICATION_BYTES_MAX)
            .access(Tokens::Allowed, Audit::Handler(&["person.add"])),
        post("/api/v1/positions/{id}/cvs/preview", ManageHiring, cv_import::preview)
            .summary("Read a CV")
            .unkeyed("it writes nothing")
            .access(Tokens::Allowed, Audit::None),
        get("/api/v1/candidates", ManageHiring, candidate_list::list)
            .summary("List or search candidates")
            .query(&[SEARCH, id("position_id", "Only this position"), CURSOR, LIMIT])
            .query(&[flag("unsearchable", "`true` for only those with a document not fully read")])
            .query(&[flag("kept", "`true` for only the candidates who are kept in mind")]),
    ]
}

fn public_pages() -> Vec<Route> {
    vec![
        get("/api/v1/openings", Public, openings::list)
            .summary("List positions that take applications")
            .query(PAGED),
        get("/api/v1/openings/{id}", Public, openings::show).summary("Get a published position"),
        get("/api/v1/organisation", Public, careers_page::show)
            .record(RecordKind::Organisation)
            .summary("Get the public name, logo and legal links"),
        get(LEGAL, ManageHiring, legal::show)
            .record(RecordKind::LegalDetails)
            .summary("Get the legal details"),
        put(LEGAL, ManageHiring, legal::save)
            .record(RecordKind::LegalDetails)
            .summary("Set the legal details; only an admin can change them afterwards")
            .access(
                Tokens::Limited("cannot change the retention period"),
                Audit::Handler(&["organisation.legal", "retention.set"]),
            ),
        get("/api/v1/organisation/openings", Public, careers_page::list)
            .summary("List the careers page")
            .query(PAGED),
        get(careers_page::LOGO_PATH, Public, careers_page::logo)
            .summary("Download the logo")
            .responds(200, &["image/*"]),
        put("/api/v1/admin/organisation", Operate, careers_page::rename)
            .record(RecordKind::Organisation)
            .summary("Rename the organisation")
            .access(Tokens::Allowed, Audit::Handler(&["organisation.rename"])),
        put(LOGO, Operate, careers_page::set_logo)
            .unversioned(UPLOAD)
            .summary("Upload the logo")
            .file_type("image/png")
            .access(Tokens::Allowed, Audit::Handler(&["organisation.logo"])),
        delete(LOGO, Operate, careers_page::remove_logo)
            .summary("Remove the logo")
            .access(Tokens::Allowed, Audit::Handler(&["organisation.logo"])),
        post("/api/v1/applications", Public, applications::start)
            .summary("Request a link to apply")
            .has_own_credentials()
            .idempotent_on_node("A retry on this node within two minutes sends no second email.")
            .access(Tokens::Allowed, Audit::None),
        post("/api/v1/applications/link", Public, applications::read_link)
            .summary("Check a link to apply")
            .has_own_credentials()
            .unkeyed("it writes nothing")
            .access(Tokens::Allowed, Audit::None),
        post("/api/v1/applications/confirm", Public, applications::confirm)
            .summary("Send an application with up to five parts named `file`, the CV first")
            .query(&[
                text("time_zone", "For emails (IANA)"),
                text("notice", "The `sha256` of the notice that the form showed"),
            ])
            .access(Tokens::Allowed, Audit::Handler(&["person.add"])),
    ]
}

fn guest_pages() -> Vec<Route> {
    vec![
        get("/api/v1/interviews/{id}/contests", Visit, guests::contests)
            .summary("List contested passages"),
        get("/api/v1/interviews/{id}/guide", Visit, guests::guide)
            .record(RecordKind::Adjustments)
            .summary("Get the candidate guide"),
        put("/api/v1/interviews/{id}/adjustments", Visit, guests::adjust)
            .record(RecordKind::Adjustments)
            .summary("Request adjustments")
            .access(Tokens::Allowed, Audit::None),
        get("/api/v1/interviews/{id}/kept", Visit, guests::own_transcript)
            .summary("Get your own transcript")
            .query(&[LIMIT, CURSOR]),
        post("/api/v1/interviews/{id}/contests", Visit, guests::contest)
            .summary("Contest a passage")
            .access(Tokens::Allowed, Audit::None),
        get("/api/v1/interviews/{id}/demographics", Visit, guests::demographics)
            .record(RecordKind::Demographics)
            .summary("Get the demographics form"),
        put("/api/v1/interviews/{id}/demographics", Visit, guests::submit_demographics)
            .record(RecordKind::Demographics)
            .summary("Submit the demographics form")
            .access(Tokens::Allowed, Audit::None),
        post("/api/v1/interviews/{id}/members/{person}/link", Person, guest_links::reissue)
            .summary("Replace a guest's link")
            .access(Tokens::Refused, Audit::Handler(&["link.reissue"])),
    ]
}
