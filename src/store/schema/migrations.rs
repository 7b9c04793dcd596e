//! The embedded migrations, in order.

use super::Migration;

/// Embeds `NAME.sql` from a folder of `migrations`. It is a macro because `include_str!` takes only
/// literals.
macro_rules! migrations {
    ($folder:literal; $($name:literal: $about:literal,)*) => {
        &[$(Migration {
            name: $name,
            sql: include_str!(concat!("../../../migrations/", $folder, "/", $name, ".sql")),
            about: $about,
        },)*]
    };
}

/// The journal's migrations.
pub(crate) const JOURNAL: &[Migration] = migrations! {
    "journal";
    "0001_log": "the log",
    "0002_sums": "a checksum for every row",
};

/// The state's migrations: the n-th one leads to schema version n.
pub(crate) const STATE: &[Migration] = migrations! {
    "state";
    "0001_spine": "one node: people, interviews, reports, shares",
    "0002_cluster": "clustering: the certificate authority, nodes and join tokens",
    "0003_files": "uploaded CV files",
    "0004_turns": "skipped questions and abandoned interviews",
    "0005_calibrations": "custom calibrations and their activation",
    "0006_doors": "rate limit policies, external identities, coach-chosen questions",
    "0007_trust": "second factors, consent, retention, legal holds, erasure receipts",
    "0008_keys": "API tokens, service accounts, signing key rotation",
    "0009_successors": "signing keys published in advance, last use of API tokens",
    "0010_locks": "key rotation after a restore, clock rewinds, practice kits, faster writes",
    "0011_careers": "self-reported career history, language model reviews of answers",
    "0012_hiring": "hiring: positions, appointments, scorecards, decisions, follow-ups in kits",
    "0013_operations": "metrics history, imports from the legacy system",
    "0014_kinds": "question types in kits",
    "0015_access": "rubrics, content checks, replaceable guest links, all-or-nothing requests",
    "0016_recruiting": "candidate profiles, pipeline statuses, kits per round, reminder emails",
    "0017_applications":
        "restricted positions, a CV and details per application, application history",
    "0018_practices": "mock interviews, claimed key points, the organisation's purpose",
    "0019_code_pad": "the code pad, chat, private notes, starter code in kits",
    "0020_booking": "application pages, self-scheduling, email settings and templates, tasks",
    "0021_certificates": "ACME certificates, removal of imported transcripts",
    "0022_coaching": "unsure, essential and chosen key points, dismissed inconsistencies",
    "0023_evidence": "outlines of transcripts, quotes in scorecards, code drafts, spoken languages",
    "0024_file_store":
        "files beside the database, replica checks, off-site backups, tasks for admins",
    "0025_changes_of_plan":
        "handovers, declined interviews, moves between rounds, fair shares, the logo",
    "0026_questions":
        "own questions, cue notes, interview dates, deleting a practice or an attempt",
    "0027_deletions": "a record of deleted files, shorter pauses for large positions",
    "0028_kept_answers": "the answer that a person keeps for a question",
    "0029_groups": "groups, assignments, hand-ins and the comments of coaches",
    "0030_screening": "screening, phone and on-site rounds, days off, notes in emails",
    "0031_languages": "languages of people, positions, email templates and consent texts",
    "0032_deletion_and_identity":
        "deletion dates, privacy details, guarded saves, proven addresses, session limits, receipts",
    "0033_needs":
        "what a job asks for, a language model set up in the browser, applicants apart from accounts",
    "0034_safe_defaults":
        "private work stays with its sign-in, names on applications, observed time for deletion",
    "0035_stories": "a person's stories, their tellings, and the rounds of a job",
    "0036_hiring_steps": "steps of hiring and of a class that are undone, repeated or taken late",
};
