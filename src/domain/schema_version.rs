//! Schema versions ("levels"). A command's `Policy` names the one that it requires.
//!
//! The version is raised only when every node supports it, so no node receives a command that it
//! cannot read.

use super::interviews::kit::Kit;

/// The schema version of the previous release: the oldest that a node serves, and the one to which
/// `upgrade undo` returns. Older data is only replayed, backed up and migrated.
pub const PREVIOUS: u32 = 33;

/// The schema version that adds skipped questions and abandoned interviews.
pub const TURNS: u32 = 4;

/// The schema version that adds calibrations.
pub const CALIBRATIONS: u32 = 5;

/// The schema version that adds rate limit policies, external identities and coach-chosen
/// questions.
pub const DOORS: u32 = 6;

/// The schema version that adds consent, retention, legal holds and erasure.
pub const TRUST: u32 = 7;

/// The schema version that adds service accounts, API tokens and signing key rotation.
pub const KEYS: u32 = 8;

/// The schema version that adds the next signing key, the last use of tokens, and audit entries for
/// failed sign-ins.
pub const SUCCESSORS: u32 = 9;

/// The schema version that adds key rotation after a restore, clock rewinds, practice kits and
/// removed external identities. Its last-admin check ignores admins who have not joined.
pub const LOCKS: u32 = 10;

/// The schema version that adds self-reported career history.
pub const CAREERS: u32 = 11;

/// The schema version that adds positions, appointments, scorecards and decisions.
pub const HIRING: u32 = 12;

/// The schema version that adds audio positions and transcript corrections; released with hiring.
pub const SPEECH: u32 = HIRING;

/// The schema version that adds metrics history, legacy imports and changes of email address.
pub const OPERATIONS: u32 = 13;

/// The schema version that adds question types to kits.
pub const KINDS: u32 = 14;

/// The schema version that records which credential created a share, a consent or a password, and
/// that keeps the scorecards of erased interviewers.
pub const ACCESS: u32 = 15;

/// The schema version that applies the commands of one request together, and limits the panel of
/// a round however its interviewers are added.
pub const BATCHES: u32 = 15;

/// The schema version that stores rubrics in kits, and `content` in the analyses of answers.
pub const RUBRICS: u32 = 15;

/// The schema version that stores job ads and the practices for them.
pub const JOB_ADS: u32 = 15;

/// The schema version that adds candidate profiles, pipeline statuses and changes of plan.
pub const RECRUITING: u32 = 16;

/// The schema version that ties a candidate's data to their application, and adds hiring teams.
pub const APPLICATIONS: u32 = 17;

/// The schema version that adds practice styles, claimed key points and the organisation's purpose.
pub const PRACTICES: u32 = 18;

/// The schema version that adds chat, the code pad, notebooks, and undoing or skipping a start.
pub const CODE_PAD: u32 = 19;

/// The schema version that adds application pages, self-scheduling, email settings and tasks.
pub const BOOKING: u32 = 20;

/// The schema version that adds ACME certificates and the removal of imported transcripts.
pub const CERTIFICATES: u32 = 21;

/// The schema version that adds unsure, essential and chosen key points, and dismissals.
pub const COACHING: u32 = 22;

/// The schema version that adds outlines, quotes in scorecards, code drafts and spoken languages.
pub const EVIDENCE: u32 = 23;

/// The schema version that stores files beside the database, compares replicas, and adds off-site
/// backups, alerts for admins and resumable certificate orders.
pub const FILE_STORE: u32 = 24;

/// The schema version that moves the hiring rules from triggers to state machines, and adds changes
/// of plan, fair shares and the organisation's logo.
pub const PLAN_CHANGES: u32 = 25;

/// The schema version that adds own questions, cue notes, interview dates and deleting a practice.
pub const QUESTIONS: u32 = 26;

/// The schema version that records deleted files, and defers bulk updates of the pipeline.
pub const DELETIONS: u32 = 27;

/// The schema version that adds kept answers. With it, bands began to cover how an answer is told.
pub const KEPT_ANSWERS: u32 = 28;

/// The schema version that adds groups, with their assignments, hand-ins and comments.
pub const GROUPS: u32 = 29;

/// The schema version that adds screening, round formats, days off and notes in emails.
pub const SCREENING: u32 = 30;

/// The schema version that adds the languages of people, positions, emails and consent texts.
pub const LANGUAGES: u32 = 31;

/// The schema version that adds deletion dates, the organisation's privacy details, the pause after
/// a clock jump, and one guard against stale saves.
pub const DELETION_DATES: u32 = 32;

/// The schema version that adds proven addresses, several sign-in methods for one account, and
/// session limits.
pub const IDENTITY: u32 = 32;

/// The schema version that adds an application's further files, and its withdrawal by link.
pub const APPLICATION_FILES: u32 = 32;

/// The schema version from which interviewers can be asked about an applicant, and askers are told
/// of replies.
pub const REPLIES: u32 = 32;

/// The schema version that adds a group's record for the term: receipts, extensions, former members
/// and reworded assignments.
pub const TERMS: u32 = 32;

/// The schema version that adds a job's needs, feedback for a job, and coaching by an LLM.
pub const NEEDS: u32 = 33;

/// The schema version from which an application is never an account's own row, and the two can have
/// the same address.
pub const APPLICANT_RECORDS: u32 = 33;

/// The schema version from which an account has one identity of each issuer, and follows its name and
/// addresses.
pub const IDENTITY_DETAILS: u32 = 33;

/// The schema version from which a stored backup may become a folder that shares its uploads.
pub const SHARED_BACKUPS: u32 = 33;

/// The schema version from which every node can read a text aloud.
pub const VOICE: u32 = 33;

/// The schema version from which a rated CV is kept when it is replaced.
pub const EARLIER_CVS: u32 = 33;

/// The schema version that adds the daily reminder to practise.
pub const PRACTICE_REMINDERS: u32 = 33;

/// The schema version that records who did not attend an interview.
pub const ATTENDANCE: u32 = 33;

/// The schema version that adds copies of positions, and the closing date of an application page.
pub const NEXT_POSITION: u32 = 33;

/// The schema version that records the moves of an interview, with their notes.
pub const MOVES: u32 = 33;

/// The schema version from which no decision is hidden from the hiring team, and a decision ends the
/// wait for scorecards.
pub const OPEN_DECISIONS: u32 = 33;

/// The schema version that adds offers' letters, and the audience of a file.
pub const OFFERS: u32 = 33;

/// The schema version that adds the rows of class lists.
pub const CLASS_LISTS: u32 = 33;

/// The schema version that adds the opening of an assignment, excused members and copies of a term.
pub const TERM_PLANS: u32 = 33;

/// The schema version from which a coach's review ends in an outcome.
pub const OUTCOMES: u32 = 33;

/// The public address and its last change.
pub const PUBLIC_ADDRESS: u32 = 33;

/// The schema version from which retention also counts from the end of an application.
pub const APPLICATION_ENDS: u32 = 33;

/// The schema version from which a restore lists applicants' links, and only one admin can take a
/// waiting delivery out.
pub const RESTORE_REVIEW: u32 = 33;

/// The schema version from which a refused email becomes a task while it is still kept.
pub const REFUSED_EMAILS: u32 = 33;

/// The schema version from which private work stays with the sign-in that made it.
pub const PRIVATE_WORK: u32 = 34;

/// The schema version from which an erasure finds a member's row of a class list.
pub const CLASS_ROWS: u32 = 34;

/// The schema version from which coaches check a class list that may still have an erased member.
pub const LIST_CHECKS: u32 = 36;

/// The schema version from which disabling, enabling and a new address have their own audit entries.
pub const ACCOUNT_AUDIT: u32 = 36;

/// The schema version from which a session names its browser and device.
pub const SESSION_DEVICES: u32 = 36;

/// The schema version from which a large position expires in batches.
pub const EXPIRY_BATCHES: u32 = 36;

/// The schema version from which an erasure searches for a colleague's name before its command.
pub const NAME_SEARCHES: u32 = 36;

/// The schema version from which a restore lists the links of groups.
pub const GROUP_LINKS: u32 = 34;

/// The schema version from which the kit of a restricted position is hidden with it.
pub const RESTRICTED_KITS: u32 = 34;

/// The schema version from which an application has its own name, and a copy of a guest's link
/// names who made it.
pub const APPLICATION_NAMES: u32 = 34;

/// The schema version that adds the complete export for an access request.
pub const ACCESS_REQUESTS: u32 = 34;

/// The schema version from which each upload is its own file in a backup.
pub const BACKUP_FILES: u32 = 34;

/// The schema version from which deletion follows observed time.
pub const OBSERVED_TIME: u32 = 34;

/// The schema version from which a hired person's record waits for an export or a confirmation.
pub const HIRED_RECORDS: u32 = 34;

/// The schema version from which a content check stores filler, and what could be left out.
pub const FINDINGS: u32 = 34;

/// The schema version from which a job ad is deleted with its copies in practices.
pub const DELETED_ADS: u32 = 34;

/// The schema version from which the funnel still counts applications that retention has deleted.
pub const EXPIRED_FUNNEL: u32 = 34;

/// The schema version from which an undo restores a draft under its id, a candidate's code shows
/// that an interview took place, and two interviewers cannot ask one question twice.
pub const FAITHFUL_UNDO: u32 = 36;
/// The schema version from which incomplete work is reminded, and accepted work is not.
pub const CLASS_CREDIT: u32 = 36;
/// The schema version from which a later step of an application settles what an earlier one left
/// open, as [`application_table`](crate::hiring::application_table) says.
pub const LATER_STEPS: u32 = 36;

/// The schema version that adds stories and their tellings.
pub const STORIES: u32 = 35;

/// The schema version from which a question can decline the story of its theme.
pub const SHARED_STORIES: u32 = 36;

/// The schema version that adds the rounds of a saved job, and its outcome.
pub const JOB_ROUNDS: u32 = 35;

/// The schema version from which an import stays once a submitted scorecard relies on it.
pub const QUOTED_IMPORTS: u32 = 36;

/// The schema version that adds the index of the search for people.
pub const PERSON_INDEX: u32 = 36;

/// The schema version from which a long list of candidates is added in parts.
pub const LIST_IMPORTS: u32 = 36;

/// A kit without the fields that a state of this schema version does not store.
pub fn storable(mut kit: Kit, version: u32) -> Kit {
    for question in &mut kit.questions {
        if version < RUBRICS {
            (question.example, question.reference) = (None, None);
            (question.follow_ups, question.red_flags) = (Vec::new(), Vec::new());
        }
        question.asks.take_if(|_| version < KINDS);
    }
    kit
}

/// The message for a command that needs a higher schema version than the state has.
pub fn too_low(needed: u32, version: u32) -> String {
    format!(
        "this needs schema version {needed}, but the data is at version {version}; run `greenroom \
         upgrade finalize` first"
    )
}
