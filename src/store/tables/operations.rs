//! The tables of email, privacy and the cluster itself.

use greenroom_domain::limit;

use super::{About, PERSON, Table, record, table};
use super::{Clock::*, Erasure::*, Export::*, Owner::*, Retention::*, Text::*};

pub(super) const EMAIL: &[Table] = &[
    table("mail_server", &[]).texts(&[Verbatim("body")]).export(Secret),
    table("llm_server", &[]).texts(&[Verbatim("body")]).export(Secret),
    table("email_enabled", &[]),
    table("public_address", &[]).times(&[Past("changed_at")]).texts(&[Verbatim("url previous")]),
    table("sealed_email", &[])
        .times(&[Past("at")])
        .texts(&[Structured("sealed")])
        .retention(Temporary)
        .export(Secret),
    table("email_template", &[]).texts(&[Verbatim("subject text"), Structured("name")]),
    table("email_template_translation", &[]).texts(&[Verbatim("subject text"), Structured("name")]),
    table("delivery", &[Interview, PERSON])
        .times(&[Past("at"), Due("again_at")])
        .texts(&[Own("error")])
        .export(Internal),
    record("email_log", &[Interview, PERSON, Person("candidate")])
        .times(&[Past("at")])
        .texts(&[Own("error")])
        .erasure(&[IdStays])
        .retention(PositionRule)
        .export(Query(
            "email_log",
            "SELECT at, event, state, position AS position_id, interview FROM email_log
             WHERE person = ?1 AND coalesce(candidate = ?1, position IS NULL) AND state = 'sent'
             ORDER BY at, id",
        )),
    record("decision_email", &[Interview, PERSON])
        .times(&[Past("at cancelled_at"), Fixed("send_at")])
        .texts(&[Redacted("subject text", About::Candidate, Some("by"))])
        .erasure(&[IdStays])
        .retention(PositionRule)
        .export(Query(
            "emails",
            "SELECT at, subject, text FROM decision_email AS e WHERE person = ?1
             AND EXISTS (SELECT 1 FROM email_log WHERE id = e.id AND state = 'sent') ORDER BY at",
        )),
    table("alert", &[Via("applicant")]).times(&[Past("at")]).export(Internal),
    table("system_alert", &[])
        .times(&[Past("at")])
        .texts(&[Verbatim("what fix")])
        .retention(Temporary),
];

pub(super) const PRIVACY: &[Table] = &[
    record("consent", &[Interview, PERSON])
        .times(&[Past("at")])
        .texts(&[Verbatim("text")])
        .export(Rows("consents", "at")),
    table("consent_text", &[]).texts(&[Verbatim("text")]),
    table("retention", &[]),
    table("retention_review", &[]),
    record("hold", &[PERSON, Interview])
        .times(&[Past("at ended_at")])
        .texts(&[Verbatim("reason")])
        .erasure(&[IdStays])
        .export(Staff),
    record("held_version", &[Interview, PERSON])
        .times(&[Past("replaced_at")])
        .texts(&[Verbatim("text")])
        .retention(Temporary)
        .export(Rows("held-versions", "2, 3, 4")),
    record("held_name", &[])
        .times(&[Fixed("named_at")])
        .texts(&[Verbatim("name email"), Structured("subject is_staff took_part is_author")])
        .erasure(&[IdStays])
        .retention(Temporary)
        .export(Internal),
    table("name_search", &[PERSON]).times(&[Due("at")]).retention(Temporary).export(Derived),
    table("name_search_subject", &[Via("name_search")])
        .texts(&[Structured("subject")])
        .retention(Temporary)
        .export(Derived),
    record("erasure", &[])
        .times(&[Past("at")])
        .texts(&[Structured("counts is_partial")])
        .erasure(&[IdStays])
        .export(Internal),
    record("audit", &[])
        .times(&[Fixed("at")])
        .texts(&[Verbatim("subject")])
        .erasure(&[IdStays])
        .export(Query(
            "audit",
            "SELECT seq, at, request_id, action, subject FROM audit WHERE by = ?1 ORDER BY seq",
        )),
];

pub(super) const CLUSTER: &[Table] = &[
    table("cluster", &[]).times(&[Past("founded_at set_up_at")]).texts(&[Verbatim("organisation")]),
    table("node", &[]).times(&[Past("admitted_at retired_at")]),
    table("join_token", &[]).times(&[Lifetime]).retention(Temporary),
    table("raft", &[]).texts(&[Structured("name payload")]),
    table("migration", &[]).texts(&[Structured("name")]),
    table("clock", &[]).times(&[Custom("newest_at")]),
    table("observed_time", &[]).times(&[Custom("seen_at"), Fixed("rewound_from")]).export(Derived),
    table("doubtful_time", &[]).times(&[Fixed("at")]).retention(Temporary),
    table("rewound_expiry", &[]).erasure(&[IdStays]).retention(Temporary).export(Internal),
    table("once", &[Via("person"), Via("interview")])
        .times(&[Expiry("expires_at", limit::IDEMPOTENCY_MS)])
        .texts(&[Own("outcome")])
        .retention(Temporary)
        .export(Internal),
    table("authority", &[]),
    table("site_authority", &[]),
    table("acme_certificate", &[]).texts(&[Structured("body")]).export(Secret),
    table("signing_key_age", &[]).times(&[Due("made_at")]),
    table("next_key", &[]).times(&[Due("made_at")]),
    table("former_key", &[])
        .times(&[Expiry("until", 2 * limit::ACCESS_TOKEN_SECONDS * 1_000)])
        .retention(Temporary),
    table("rate_limit", &[]),
    table("minute", &[]).times(&[Fixed("at")]).texts(&[Structured("figures")]).retention(Temporary),
    table("offsite_backup", &[]).texts(&[Structured("settings newest")]).export(Secret),
];
