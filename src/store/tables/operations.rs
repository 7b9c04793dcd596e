//! The tables of email, privacy and the cluster itself.

use greenroom_domain::limit;

use super::{Clock::*, Erasure::*, Export::*, Owner::*, Retention::*};
use super::{PERSON, Table, record, table};

pub(super) const EMAIL: &[Table] = &[
    table("mail_server", &[]).export(Secret),
    table("email_enabled", &[]),
    table("email_template", &[]),
    table("email_template_translation", &[]),
    table("delivery", &[Interview, PERSON]).export(Internal),
    record("email_log", &[Interview, PERSON, Person("candidate")])
        .erasure(&[IdStays])
        .retention(PositionRule)
        .clock(Past("at"))
        .export(Query(
            "email_log",
            "SELECT at, event, state FROM email_log WHERE person = ?1
             AND coalesce(candidate = ?1, position IS NULL) AND state <> 'skipped' ORDER BY at, id",
        )),
    record("decision_email", &[Interview, PERSON])
        .erasure(&[Redact("subject"), Redact("text"), IdStays])
        .retention(PositionRule)
        .clock(Past("at"))
        .export(Query(
            "emails",
            "SELECT at, subject, text FROM decision_email WHERE person = ?1 ORDER BY at",
        )),
    table("alert", &[Via("applicant")]).export(Internal),
    table("system_alert", &[]).retention(Temporary),
];

pub(super) const PRIVACY: &[Table] = &[
    record("consent", &[Interview, PERSON]).export(Rows("consents", "at")),
    table("consent_text", &[]),
    table("retention", &[]),
    record("hold", &[PERSON, Interview]).erasure(&[IdStays]).export(Query(
        "legal-holds",
        "SELECT id, at, ended_at FROM hold WHERE person = ?1 ORDER BY at",
    )),
    record("held_version", &[Interview, PERSON])
        .retention(Temporary)
        .export(Rows("held-versions", "2, 3, 4")),
    record("erasure", &[]).erasure(&[IdStays]).export(Internal),
    record("audit", &[]).erasure(&[IdStays]).export(Query(
        "audit",
        "SELECT seq, at, request_id, action, subject FROM audit WHERE by = ?1 ORDER BY seq",
    )),
];

pub(super) const CLUSTER: &[Table] = &[
    table("cluster", &[]).clock(Past("founded_at")),
    table("node", &[]),
    table("join_token", &[]).retention(Temporary).clock(Lifetime),
    table("raft", &[]),
    table("migration", &[]),
    table("clock", &[]),
    table("once", &[Via("person"), Via("interview")])
        .retention(Temporary)
        .clock(Expiry("expires_at", limit::IDEMPOTENCY_MS))
        .export(Internal),
    table("authority", &[]),
    table("site_authority", &[]),
    table("acme_certificate", &[]).export(Secret),
    table("signing_key_age", &[]).clock(Past("made_at")),
    table("next_key", &[]).clock(Past("made_at")),
    table("former_key", &[])
        .retention(Temporary)
        .clock(Expiry("until", 2 * limit::ACCESS_TOKEN_SECONDS * 1_000)),
    table("rate_limit", &[]),
    table("minute", &[]).retention(Temporary),
    table("offsite_backup", &[]).export(Secret),
];
