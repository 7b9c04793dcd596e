//! The tables of accounts, and of what a person keeps outside interviews.

use greenroom_domain::limit;

use super::{Clock::*, Erasure::*, Export::*, Owner::*, Retention::*};
use super::{PERSON, Table, private, record, table};

pub(super) const ACCOUNTS: &[Table] = &[
    record("person", &[Via("person")])
        .retention(Account)
        .clock(Expiry("invite_expires_at", limit::INVITE_SECONDS * 1_000))
        .export(Query("account", "SELECT * FROM person WHERE id = ?1")),
    table("session", &[PERSON])
        .retention(Temporary)
        .clock(Lifetime)
        .export(Rows("sign-ins", "created_at")),
    table("api_token", &[PERSON]).clock(Custom("last_used_on")).export(Rows("api-tokens", "")),
    table("totp", &[PERSON]).clock(Custom("last_step")).export(Secret),
    private("outside_identity").export(Rows("outside-identities", "")),
    // A removal in the future would keep the person from returning with a new token until then.
    table("removed_identity", &[])
        .erasure(&[Anonymised])
        .clock(Past("removed_at"))
        .export(Internal),
    record("approved_invitation", &[PERSON]).export(Internal),
    // It belongs to the account that has proved its address, if there is one.
    record("group_invitation", &[Via("person")])
        .erasure(&[Clear("by")])
        .retention(Temporary)
        .clock(Past("invited_at"))
        .export(Query(
            "group-invitations",
            "SELECT group_id, email, name, invited_at FROM group_invitation WHERE email = (
                 SELECT iif(sign_in_email_confirmed, sign_in_email, email) FROM person
                 WHERE id = ?1) ORDER BY id",
        )),
    table("invitation_usage", &[PERSON]).export(Internal),
    table("ended_link", &[PERSON]).export(Internal),
    table("person_zone", &[PERSON])
        .export(Query("time-zones", "SELECT reported, booked FROM person_zone WHERE person = ?1")),
];

pub(super) const PREPARATION: &[Table] = &[
    private("context").retention(CvRule).clock(Past("updated_at")).export(Rows("context", "")),
    private("career").retention(CvRule).export(Rows("career", "")),
    private("job_ad").retention(CvRule).clock(Past("updated_at")).export(Rows("job-ads", "id")),
    record("job_plan", &[Via("job_ad")]).export(Rows("job-plans", "job_ad")),
    record("saved_question", &[PERSON])
        .retention(InterviewRule)
        .clock(Past("updated_at"))
        .export(Rows("saved-questions", "created_at")),
    record("cv_question", &[PERSON]).export(Rows("cv-questions", "id")),
];

pub(super) const FILES: &[Table] = &[
    record("file", &[Via("person")])
        .retention(CvRule)
        .export(Query("files", "SELECT * FROM file WHERE owner = ?1")),
    record("file_part", &[Via("file")]).export(CoveredBy("files")),
    table("upload", &[Via("person")]).retention(Temporary).clock(Past("begun_at")).export(Internal),
    table("pending_file", &[Via("person")]).retention(Temporary).export(Internal),
    table("deleted_file", &[]),
    private("imported_person")
        .export(Query("earlier-names", "SELECT subject FROM imported_person WHERE person = ?1")),
    private("imported").retention(InterviewRule).export(Query(
        "imported",
        "SELECT kind, name, at, body FROM imported WHERE person = ?1 ORDER BY at, id",
    )),
    table("import_trace", &[]).erasure(&[IdStays]).export(Internal),
];
