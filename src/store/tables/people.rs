//! The tables of accounts, and of what a person keeps outside interviews.

use greenroom_domain::limit;

use super::{Clock::*, Erasure::*, Export::*, Owner::*, Retention::*, Text::*};
use super::{PERSON, Table, private, record, table};

pub(super) const ACCOUNTS: &[Table] = &[
    record("person", &[Via("person")])
        .times(&[
            Past("created_at demoted_at"),
            Expiry("invite_expires_at", limit::INVITE_SECONDS * 1_000),
        ])
        .texts(&[Own("email display_name nickname sign_in_email")])
        .retention(Account)
        .export(Query("account", "SELECT * FROM person WHERE id = ?1")),
    record("former_address", &[PERSON])
        .times(&[Past("at")])
        .texts(&[Own("email")])
        .export(Rows("former-addresses", "at")),
    table("session", &[PERSON])
        .times(&[Past("revoked_at"), Lifetime])
        .texts(&[Structured("method browser device")])
        .retention(Temporary)
        .export(Rows("sign-ins", "created_at")),
    table("sign_in_policy", &[]).texts(&[Structured("body")]),
    table("api_token", &[PERSON])
        .times(&[Day("last_used_on")])
        .texts(&[Own("name")])
        .export(Rows("api-tokens", "")),
    table("totp", &[PERSON])
        .times(&[Past("begun_at confirmed_at"), Custom("last_step")])
        .export(Secret),
    private("outside_identity")
        .times(&[Past("said_at")])
        .texts(&[Own("subject claimed_email container name email aliases invited_name")])
        .export(Rows("outside-identities", "")),
    table("disconnected_identity", &[PERSON]).export(Internal),
    table("separate_account", &[PERSON, Person("other")]).export(Internal),
    record("sign_in_move", &[PERSON])
        .times(&[Past("at")])
        .erasure(&[Clear("other"), Clear("by")])
        .export(Query(
            "moved-sign-in-methods",
            "SELECT is_added, issuer, at FROM sign_in_move WHERE person = ?1 ORDER BY seq",
        )),
    // A removal in the future would keep the person from returning with a new token until then.
    table("removed_identity", &[])
        .times(&[Past("removed_at")])
        .erasure(&[Anonymised])
        .export(Internal),
    record("approved_invitation", &[PERSON]).export(Internal),
    // It belongs to the account that has proved its address, if there is one.
    record("group_invitation", &[Via("person")])
        .times(&[Past("invited_at tried_at")])
        .texts(&[Own("email name")])
        .erasure(&[Clear("by")])
        .retention(Temporary)
        .export(Query(
            "group-invitations",
            "SELECT group_id, email, name, invited_at FROM group_invitation WHERE email = (
                 SELECT iif(sign_in_email_confirmed, sign_in_email, email) FROM person
                 WHERE id = ?1) ORDER BY id",
        )),
    table("mailbox_usage", &[])
        .times(&[Past("at")])
        .texts(&[Structured("unsent")])
        .retention(Temporary)
        .export(Internal),
    table("password_request", &[PERSON])
        .times(&[Past("at")])
        .export(Query("password-requests", "SELECT at FROM password_request WHERE person = ?1")),
    table("invitation_usage", &[PERSON]).times(&[Day("day")]).export(Internal),
    table("ended_link", &[PERSON])
        .times(&[Custom("until"), Past("sent_at")])
        .texts(&[Structured("subject")])
        .export(Internal),
    table("person_zone", &[PERSON])
        .export(Query("time-zones", "SELECT reported, booked FROM person_zone WHERE person = ?1")),
];

/// Private work outside practices. It follows its author when an account passes to another person.
pub(crate) const PREPARATION: &[Table] = &[
    private("context")
        .times(&[Past("updated_at")])
        .texts(&[Own("cv_text job_description target_role")])
        .retention(CvRule)
        .export(Rows("context", "")),
    private("career")
        .times(&[Past("at")])
        .texts(&[Own("body")])
        .retention(CvRule)
        .export(Rows("career", "")),
    private("job_ad")
        .times(&[Past("updated_at")])
        .texts(&[Own("title text")])
        .retention(CvRule)
        .export(Rows("job-ads", "id")),
    record("job_plan", &[Via("job_ad")])
        .times(&[Fixed("interview_on interview_minute"), Past("reminder_set_at")])
        .texts(&[Structured("body"), Own("needs job_rounds")])
        .export(Rows("job-plans", "job_ad")),
    table("practice_reminder", &[PERSON])
        .times(&[Due("next_at"), Past("sent_at")])
        .export(Rows("practice-reminder", "")),
    record("saved_question", &[PERSON])
        .times(&[Past("created_at updated_at")])
        .texts(&[Own("text notes body kept")])
        .retention(InterviewRule)
        .export(Rows("saved-questions", "created_at")),
    private("story")
        .times(&[Past("created_at updated_at deleted_at")])
        .texts(&[Own("title facts notes kept")])
        .retention(InterviewRule)
        .export(Rows("stories", "created_at, id")),
    record("cv_question", &[PERSON]).export(Rows("cv-questions", "id")),
];

pub(super) const FILES: &[Table] = &[
    record("file", &[Via("person")])
        .times(&[Past("at")])
        .texts(&[Own("name")])
        .retention(CvRule)
        .export(Query("files", "SELECT * FROM file WHERE owner = ?1")),
    record("file_part", &[Via("file")]).texts(&[Own("content")]).export(CoveredBy("files")),
    table("upload", &[Via("person")])
        .times(&[Past("begun_at")])
        .texts(&[Structured("subject")])
        .retention(Temporary)
        .export(Internal),
    table("pending_file", &[Via("person")])
        .times(&[Past("begun_at")])
        .texts(&[Structured("subject")])
        .retention(Temporary)
        .export(Internal),
    table("deleted_file", &[]),
    private("imported_person")
        .texts(&[Own("subject")])
        .export(Query("earlier-names", "SELECT subject FROM imported_person WHERE person = ?1")),
    private("imported")
        .times(&[Fixed("at")])
        .texts(&[Own("name hint body")])
        .retention(InterviewRule)
        .export(Query(
            "imported",
            "SELECT kind, name, at, body FROM imported WHERE person = ?1 ORDER BY at, id",
        )),
    table("import_trace", &[]).erasure(&[IdStays]).export(Internal),
];
