
-- The privacy contact, links and email signature. There is no row until they are first saved.
CREATE TABLE organisation_legal (
    one  INTEGER PRIMARY KEY CHECK (one = 1),
    body TEXT NOT NULL
) STRICT;

-- The shortest retention period that a candidate was told; NULL if their forms stated none.
-- `closed_at` is set if the position was reopened after their application had ended.
CREATE TABLE retention_promise (
    position  TEXT NOT NULL REFERENCES position (id),
    person    TEXT NOT NULL REFERENCES person (id),
    days      INTEGER,
    closed_at INTEGER,
    PRIMARY KEY (position, person)
) STRICT, WITHOUT ROWID;
CREATE INDEX retention_promise_of_person ON retention_promise (person);
CREATE INDEX retention_promise_running ON retention_promise (position) WHERE closed_at IS NOT NULL;

-- Version 31 stored each notice, whose first paragraph has one of these sentences if it stated a
-- period. Closed positions are left out, because the upgrade alone would delete their applications.
WITH wording (language, opening, one_day) AS (VALUES
    ('en', '. Your application is deleted ', 'one day *'),
    ('de', '. Ihre Bewerbung wird ', 'einen Tag *'),
    ('es', '. Su candidatura se elimina ', 'un día *'),
    ('fr', '. Votre candidature est supprimée ', 'un jour *')
), form AS (
    SELECT f.position, f.person, p.body ->> 'retention_days' AS own, w.opening, w.one_day,
        substr(f.notice, 1, instr(f.notice || char(10), char(10))) AS standard
    FROM application_form AS f JOIN position AS p ON p.id = f.position
    LEFT JOIN wording AS w ON w.language = f.language
    WHERE p.closed_at IS NULL AND EXISTS (
        SELECT 1 FROM application_event WHERE person = f.person AND position = f.position)
), stated AS (
    SELECT position, person, own, CASE
        WHEN instr(standard, opening) IS NULL THEN own
        WHEN standard GLOB '*' || opening || one_day THEN 1
        WHEN standard GLOB '*' || opening || '[1-9]*'
        THEN CAST(substr(standard, instr(standard, opening) + length(opening)) AS INTEGER)
    END AS days FROM form
)
INSERT INTO retention_promise (position, person, days)
SELECT position, person, min(days) FROM stated
GROUP BY position, person HAVING min(days) IS NOT own;

-- Marks an installation that stored applications before publishing asked for a period.
INSERT INTO retention (kind, days)
SELECT 'application_unasked', 0 WHERE EXISTS (SELECT 1 FROM application_event);

-- The period that a finished interview's page stated before the rule was lengthened or removed.
ALTER TABLE interview ADD COLUMN promised_days INTEGER;
CREATE INDEX interview_promised ON interview (promised_days) WHERE promised_days IS NOT NULL;

-- The times of the writes since an unconfirmed jump back of the clock, and how far each must move.
CREATE TABLE doubtful_time (at INTEGER PRIMARY KEY, duration_ms INTEGER NOT NULL DEFAULT 0) STRICT;

-- How much earlier that jump made a session, token or link end. `kind` is its table.
CREATE TABLE rewound_expiry (
    kind        TEXT NOT NULL,
    id          TEXT NOT NULL,
    duration_ms INTEGER NOT NULL,
    PRIMARY KEY (kind, id)
) STRICT, WITHOUT ROWID;

-- Whether a member's name has changed since they joined.
ALTER TABLE group_member ADD COLUMN is_renamed INTEGER NOT NULL DEFAULT 0;

-- An erased person whom held texts about a candidate or an interview (`subject`) still name.
CREATE TABLE held_name (
    person    TEXT NOT NULL,
    subject   TEXT NOT NULL,
    name      TEXT NOT NULL,
    email     TEXT NOT NULL,
    is_staff  INTEGER NOT NULL,
    took_part INTEGER NOT NULL,
    is_author INTEGER NOT NULL,
    named_at  INTEGER NOT NULL,
    PRIMARY KEY (person, subject, name)
) STRICT, WITHOUT ROWID;

-- Delayed links to addresses that have no account. The recipient and the content are encrypted.
CREATE TABLE sealed_email (
    id     TEXT PRIMARY KEY,
    at     INTEGER NOT NULL,
    sealed TEXT NOT NULL
) STRICT;

-- A person's name for practice, if their applications have another one in `display_name`.
ALTER TABLE person ADD COLUMN nickname TEXT;
UPDATE person SET nickname = display_name, display_name = (
    SELECT name FROM application_form AS f WHERE f.person = person.id ORDER BY at, position LIMIT 1)
WHERE role = 'candidate' AND id IN (SELECT person FROM group_member)
    AND id IN (SELECT person FROM application_form)
    AND id NOT IN (SELECT person FROM candidate_change WHERE kind = 'name')
    AND display_name NOT IN (SELECT name FROM application_form AS f WHERE f.person = person.id);

-- A hold on an account has a copy on the applicant's record with its proven address, and the other
-- way round. The copy's id is the hold's, a slash and the person's.
WITH pair AS (
    SELECT a.id AS account, r.id AS record FROM person AS a JOIN person AS r ON r.email = a.sign_in_email
    WHERE a.sign_in_email_confirmed AND r.password_hash IS NULL AND r.invite_expires_at IS NOT NULL
        AND r.role IN ('candidate', 'observer') AND r.id NOT IN (SELECT person FROM outside_identity)
), tie (held, other) AS (SELECT account, record FROM pair UNION SELECT record, account FROM pair)
INSERT INTO hold (id, person, reason, by, at)
SELECT h.id || '/' || other, other, '', h.by, h.at FROM hold AS h JOIN tie ON held = h.person
WHERE h.ended_at IS NULL;

-- The accounts that a group's current link has created.
ALTER TABLE coaching_group ADD COLUMN link_accounts INTEGER NOT NULL DEFAULT 0;

-- Recent emails to unproven addresses. `mailbox` is 32 bits of a hash, so it outlasts an erasure
-- without storing the address. `unsent` is the delivery of a reset link, until it is sent.
CREATE TABLE mailbox_usage (
    mailbox INTEGER NOT NULL,
    seq     INTEGER NOT NULL,
    at      INTEGER NOT NULL,
    unsent  TEXT,
    PRIMARY KEY (mailbox, seq)
) STRICT, WITHOUT ROWID;
CREATE INDEX mailbox_usage_by_age ON mailbox_usage (at);
CREATE INDEX mailbox_usage_unsent ON mailbox_usage (unsent) WHERE unsent IS NOT NULL;

-- A "Forgot password" request that needs an admin. A newer link or password ends it.
CREATE TABLE password_request (
    person     TEXT PRIMARY KEY REFERENCES person (id),
    generation INTEGER NOT NULL,
    at         INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

-- The rules for signing in. An upgraded installation has no row until an admin saves them.
CREATE TABLE sign_in_policy (
    one  INTEGER PRIMARY KEY CHECK (one = 1),
    body TEXT NOT NULL
) STRICT;

-- How a session was proven. An account without a password can only have used its provider.
ALTER TABLE session ADD COLUMN method TEXT NOT NULL DEFAULT 'password';
ALTER TABLE session ADD COLUMN used_factor INTEGER NOT NULL DEFAULT 0;
UPDATE session SET method = 'provider' WHERE person IN (
    SELECT p.id FROM outside_identity AS o JOIN person AS p ON p.id = o.person
    WHERE p.password_hash IS NULL);

-- The `invite_generation` of an admin's reset link that came from the operator socket.
ALTER TABLE person ADD COLUMN recovery_generation INTEGER;

-- When a coach first opened a hand-in. `by` is NULL once they are erased.
CREATE TABLE hand_in_reader (
    seq       INTEGER PRIMARY KEY,
    interview TEXT NOT NULL REFERENCES interview (id),
    by        TEXT REFERENCES person (id),
    at        INTEGER NOT NULL,
    UNIQUE (interview, by)
) STRICT;
CREATE INDEX hand_in_reader_by ON hand_in_reader (by);

-- A JSON array of those who chose Keep in mind while the mark of `kept_by` was hidden from them.
ALTER TABLE applicant ADD COLUMN also_kept_by TEXT;

-- The verified address that the issuer last sent while another account had it.
ALTER TABLE outside_identity ADD COLUMN claimed_email TEXT;
-- Set while the account has a role from before it was linked, above the one that the issuer claims.
ALTER TABLE outside_identity ADD COLUMN keeps_role INTEGER;

-- A sign-in method that an admin moved to or from an account. `issuer` is NULL for a password.
CREATE TABLE sign_in_move (
    person   TEXT NOT NULL REFERENCES person (id),
    seq      INTEGER NOT NULL,
    other    TEXT,
    is_added INTEGER NOT NULL,
    issuer   TEXT,
    by       TEXT,
    at       INTEGER NOT NULL,
    PRIMARY KEY (person, seq)
) STRICT, WITHOUT ROWID;
CREATE INDEX sign_in_move_of_other ON sign_in_move (other);
CREATE INDEX sign_in_move_by ON sign_in_move (by);

-- For directory entries: the DN under which each was last seen. The status is NULL while it is
-- active, 'disabled' while the account is disabled only because it is not, and otherwise 'left'.
ALTER TABLE outside_identity ADD COLUMN container TEXT;
ALTER TABLE outside_identity ADD COLUMN status TEXT;

-- The account that an applicant's record belongs to, if staff gave the record another address.
ALTER TABLE person ADD COLUMN owner_account TEXT;
CREATE INDEX person_of_owner_account ON person (owner_account) WHERE owner_account IS NOT NULL;

-- The built-in kit that a person chose as a job's role. Without one, the job title decides.
ALTER TABLE job_plan ADD COLUMN kit_id TEXT;

-- The ids of the questions that the person added or removed, as JSON. Null for an older list.
ALTER TABLE job_plan ADD COLUMN chosen_ids TEXT;

-- A JSON array of those who asked a comment's author about the candidate, and have yet to read it.
ALTER TABLE candidate_comment ADD COLUMN unread_by TEXT;
CREATE INDEX candidate_comment_unread ON candidate_comment (position, unread_by)
    WHERE unread_by IS NOT NULL;

-- Finds the applicants who sent the same file.
CREATE INDEX file_by_checksum ON file (sha256);

-- What a written email is for; NULL if its author did not say. A rejection is held until `send_at`,
-- and is never sent once it is cancelled.
ALTER TABLE decision_email ADD COLUMN kind TEXT;
ALTER TABLE decision_email ADD COLUMN send_at INTEGER;
ALTER TABLE decision_email ADD COLUMN cancelled_at INTEGER;

-- The search index gains words inside words, broken words and a mark for unread documents.
DELETE FROM search_term;
-- Updating the entries would look for each of their terms again.
CREATE TABLE search_entry_31 AS SELECT id, person, position FROM search_entry;
DELETE FROM search_entry;
INSERT INTO search_entry (id, person, position) SELECT * FROM search_entry_31 ORDER BY id;
DROP TABLE search_entry_31;

-- A segment's terms by groups of three of their letters. See `store/query/intake/infix.rs`.
CREATE TABLE search_infix (
    segment INTEGER NOT NULL,
    gram    TEXT NOT NULL,
    term    TEXT NOT NULL,
    PRIMARY KEY (segment, gram, term)
) STRICT, WITHOUT ROWID;

-- Only terms of letters are listed, and they have at most 40.
CREATE TRIGGER search_infixes_removed AFTER DELETE ON search_term
WHEN old.term NOT GLOB '*[0-9@]*'
AND NOT EXISTS (SELECT 1 FROM search_term WHERE segment = old.segment AND term = old.term) BEGIN
    DELETE FROM search_infix WHERE segment = old.segment AND term = old.term AND gram IN (
        SELECT substr(old.term, value, 3)
        FROM json_each('[-3,3,5,7,9,11,13,15,17,19,21,23,25,27,29,31,33,35,37]')
        LIMIT length(old.term) / 2);
END;

-- What a CV's text leaves out, as JSON. NULL if an earlier version stored it.
ALTER TABLE candidate_cv ADD COLUMN coverage TEXT;

-- 1 if staff added the file after a CV that has since been deleted. The candidate does not see it.
ALTER TABLE candidate_cv ADD COLUMN is_internal INTEGER;

-- The files of an application after its CV, in the order of `number`. Rows can share a file.
CREATE TABLE candidate_document (
    person    TEXT NOT NULL REFERENCES person (id),
    scope     TEXT NOT NULL,
    number    INTEGER NOT NULL,
    file      TEXT NOT NULL,
    by        TEXT NOT NULL,
    interview TEXT,
    at        INTEGER NOT NULL,
    coverage  TEXT,
    text      TEXT NOT NULL,
    PRIMARY KEY (person, scope, number)
) STRICT;

-- The job ad that members see, and a JSON array of [position, text] with the former wordings of the
-- questions. A practice's question belongs to the position that has or had its text.
ALTER TABLE assignment ADD COLUMN ad TEXT;
ALTER TABLE assignment ADD COLUMN earlier_wordings TEXT NOT NULL DEFAULT '[]';

-- One member's own due date.
CREATE TABLE assignment_extension (
    assignment TEXT NOT NULL REFERENCES assignment (id),
    person     TEXT NOT NULL REFERENCES person (id),
    due_at     INTEGER NOT NULL,
    PRIMARY KEY (assignment, person)
) STRICT, WITHOUT ROWID;
CREATE INDEX assignment_extension_of_person ON assignment_extension (person);

-- Sets of questions have one bit for each position. `chosen` is NULL if the whole practice is
-- handed in, and `unseen` has those that its review left out.
ALTER TABLE hand_in ADD COLUMN chosen INTEGER;
ALTER TABLE hand_in ADD COLUMN unseen INTEGER NOT NULL DEFAULT 0;
-- Whether it is withdrawn only because a coach removed its owner.
ALTER TABLE hand_in ADD COLUMN is_suspended INTEGER NOT NULL DEFAULT 0;

-- The record that a member handed in an assignment. It has no words, and outlasts their practices.
CREATE TABLE hand_in_receipt (
    assignment         TEXT NOT NULL REFERENCES assignment (id),
    person             TEXT NOT NULL REFERENCES person (id),
    first_handed_in_at INTEGER NOT NULL,
    -- When `answered` last grew.
    answered_at        INTEGER NOT NULL,
    reviewed_at        INTEGER,
    -- Sets of questions, with one bit for each position.
    answered           INTEGER NOT NULL,
    reviewed           INTEGER NOT NULL,
    readable           INTEGER NOT NULL,
    taken_back         INTEGER NOT NULL,
    -- The number of answers that wait for a coach.
    waiting            INTEGER NOT NULL,
    -- The practice at which a review opens, or else why there is none.
    practice           TEXT,
    gone               TEXT,
    PRIMARY KEY (assignment, person)
) STRICT, WITHOUT ROWID;
CREATE INDEX hand_in_receipt_of_person ON hand_in_receipt (person);
CREATE INDEX hand_in_receipt_waiting ON hand_in_receipt (assignment, waiting) WHERE waiting > 0;

-- Work that was taken back before there were receipts gets none. A round without any of the
-- assignment's questions has no `bit`, and waits as one answer.
WITH answered AS (
    SELECT h.*, 1 << asked.key AS bit FROM hand_in AS h JOIN assignment AS a ON a.id = h.assignment
    LEFT JOIN json_each(a.questions) AS asked ON asked.value IN (
        SELECT text FROM question WHERE interview = h.interview AND answer_id IS NOT NULL)
    WHERE h.withdrawn_at IS NULL
), compared AS (
    SELECT *, bit IS NOT NULL AND seq = min(seq) OVER same AS is_first,
        reviewed_at IS NULL AND (bit IS NULL OR seq = max(seq) OVER same) AS waits
    FROM answered WINDOW same AS (PARTITION BY assignment, person, bit)
), opened AS (
    SELECT *, first_value(interview)
        OVER (PARTITION BY assignment, person ORDER BY waits DESC, seq DESC) AS practice
    FROM compared
)
INSERT INTO hand_in_receipt
SELECT assignment, person, min(handed_in_at),
    ifnull(max(handed_in_at) FILTER (WHERE is_first), min(handed_in_at)), max(reviewed_at),
    ifnull(sum(DISTINCT bit), 0), ifnull(sum(DISTINCT bit) FILTER (WHERE reviewed_at NOTNULL), 0),
    ifnull(sum(DISTINCT bit), 0), 0, sum(waits), min(practice), NULL
FROM opened GROUP BY assignment, person;

-- A member who left a group or was removed from it. They stay in its record.
CREATE TABLE former_member (
    group_id    TEXT NOT NULL REFERENCES coaching_group (id),
    person      TEXT NOT NULL REFERENCES person (id),
    sort_name   TEXT NOT NULL,
    is_renamed  INTEGER NOT NULL,
    joined_at   INTEGER NOT NULL,
    left_at     INTEGER NOT NULL,
    was_removed INTEGER NOT NULL,
    PRIMARY KEY (person, group_id)
) STRICT, WITHOUT ROWID;
CREATE INDEX former_member_by_name ON former_member (group_id, sort_name, person);

-- A text that a coach saved for reuse in comments.
CREATE TABLE saved_comment (
    id     TEXT PRIMARY KEY,
    person TEXT NOT NULL REFERENCES person (id),
    text   TEXT NOT NULL
) STRICT;
CREATE INDEX saved_comment_of_person ON saved_comment (person, id);

-- How many new assignments a coach emailed on the last day that they emailed any.
CREATE TABLE announcement_usage (
    person    TEXT PRIMARY KEY REFERENCES person (id),
    day       INTEGER NOT NULL,
    announced INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
