-- Steps that are undone, repeated or taken late.

-- Class lists.

-- The coaches' task to check a class list, on which an erased member may have stayed.
CREATE TABLE list_check (
    group_id TEXT NOT NULL,
    -- A row that is likely to be theirs, or empty.
    id       TEXT NOT NULL,
    at       INTEGER NOT NULL,
    PRIMARY KEY (group_id, id)
) STRICT, WITHOUT ROWID;

-- The browser and the device on which a session began.
ALTER TABLE session ADD COLUMN browser TEXT;
ALTER TABLE session ADD COLUMN device TEXT;
-- A later round now stops an unused booking link, and a hold waits for scorecards.
INSERT OR IGNORE INTO pipeline_backlog
SELECT person FROM open_booking_link
UNION SELECT c.person FROM decision AS d CROSS JOIN interview_candidate AS c
WHERE d.outcome = 'hold' AND c.interview = d.interview ORDER BY 1;

-- The index of the search for people, derived by `store/apply/accounts/person_index.rs`. `keys` is
-- a JSON object, or NULL from a change of the name, an address or a phone number until the row is
-- indexed again.
CREATE TABLE person_entry (
    id     INTEGER PRIMARY KEY,
    person TEXT NOT NULL UNIQUE,
    keys   TEXT
) STRICT;
CREATE INDEX person_entry_stale ON person_entry (id) WHERE keys IS NULL;

-- Which of a block's 64 entries have a key.
CREATE TABLE person_key (
    key   TEXT NOT NULL,
    block INTEGER NOT NULL,
    bits  INTEGER NOT NULL,
    PRIMARY KEY (key, block)
) STRICT, WITHOUT ROWID;

-- The people in order of their folded names, under each start of each word of the name.
CREATE TABLE person_name (
    start  TEXT NOT NULL,
    name   TEXT NOT NULL,
    person TEXT NOT NULL,
    entry  INTEGER NOT NULL,
    PRIMARY KEY (start, name, person)
) STRICT, WITHOUT ROWID;

-- Only a query with this very condition uses it, so other queries keep their plans.
CREATE INDEX interview_live ON interview (id) WHERE kind <> 'practice';

INSERT INTO person_entry (person) SELECT id FROM person ORDER BY id;

-- Triggers remove keys, because erasure also runs on backups, where no command follows.
CREATE TRIGGER person_keys_removed AFTER UPDATE OF keys ON person_entry
WHEN old.keys IS NOT NULL BEGIN
    DELETE FROM person_key WHERE key IN (SELECT value FROM json_each(old.keys, '$.parts'))
    AND block = old.id / 64 AND bits = 1 << (old.id % 64);
    UPDATE person_key SET bits = bits & ~(1 << (old.id % 64))
    WHERE key IN (SELECT value FROM json_each(old.keys, '$.parts')) AND block = old.id / 64;
    DELETE FROM person_name WHERE start IN (SELECT value FROM json_each(old.keys, '$.starts'))
    AND name = old.keys ->> 'name' AND person = old.person;
END;
CREATE TRIGGER person_entry_added AFTER INSERT ON person BEGIN
    INSERT INTO person_entry (person) VALUES (new.id);
END;
CREATE TRIGGER person_entry_changed AFTER UPDATE OF display_name, email, sign_in_email ON person
WHEN (old.display_name, old.email, old.sign_in_email)
    IS NOT (new.display_name, new.email, new.sign_in_email) BEGIN
    UPDATE person_entry SET keys = NULL WHERE person = new.id;
END;
CREATE TRIGGER person_entry_deleted AFTER DELETE ON person BEGIN
    UPDATE person_entry SET keys = NULL WHERE person = old.id;
    DELETE FROM person_entry WHERE person = old.id;
END;
CREATE TRIGGER person_phone_added AFTER INSERT ON candidate_profile BEGIN
    UPDATE person_entry SET keys = NULL WHERE person = new.person;
END;
CREATE TRIGGER person_phone_changed AFTER UPDATE OF person, phone ON candidate_profile
WHEN (old.person, old.phone) IS NOT (new.person, new.phone) BEGIN
    UPDATE person_entry SET keys = NULL WHERE person IN (old.person, new.person);
END;
CREATE TRIGGER person_phone_deleted AFTER DELETE ON candidate_profile
WHEN old.phone IS NOT NULL BEGIN
    UPDATE person_entry SET keys = NULL WHERE person = old.person;
END;

-- The rows of a long list of candidates that have yet to be added, as JSON. `person` imported it.
CREATE TABLE list_import_part (
    position TEXT NOT NULL,
    list     TEXT NOT NULL,
    number   INTEGER NOT NULL,
    person   TEXT NOT NULL,
    body     TEXT NOT NULL,
    PRIMARY KEY (position, list, number)
) STRICT;
CREATE INDEX list_import_part_by_person ON list_import_part (person);

-- Each erasure looks in the first two, and each change of an interview in the third.
CREATE INDEX room_usage_of_person ON room_usage (person);
CREATE INDEX interview_move_by_author ON interview_move (by);
CREATE INDEX invitation_cancelled ON invitation (starts_at) WHERE event = 'cancelled';

-- A password reset and a new sign-in method look in the first, each erasure in the second, and each
-- retention sweep in the others.
CREATE INDEX demographics_by_reader ON demographics (reader) WHERE reader IS NOT NULL;
CREATE INDEX alert_done_by_assignee ON alert (assignee) WHERE done;
CREATE INDEX story_by_age ON story (updated_at);
CREATE INDEX story_by_deletion ON story (deleted_at) WHERE deleted_at IS NOT NULL;

-- For deleting a kit, and a position's last applications. Only a query that repeats the condition
-- uses them, so other queries keep their plans.
CREATE INDEX interview_of_kit ON interview (kit_id) WHERE kit_id <> '';
CREATE INDEX alert_by_position ON alert (position) WHERE position <> '';
CREATE INDEX booking_link_by_position ON booking_link (position) WHERE position <> '';
CREATE INDEX retired_booking_link_by_position ON retired_booking_link (position)
WHERE position <> '';
CREATE INDEX adjustment_request_by_position ON adjustment_request (position) WHERE position <> '';

-- Finds the reasons that a person under a legal hold has written.
CREATE INDEX application_event_reasons ON application_event (by, position) WHERE reason <> '';

-- More commands of a retention sweep are about to add to this receipt.
ALTER TABLE erasure ADD COLUMN is_partial INTEGER NOT NULL DEFAULT 0;

-- A search for the name of a person who is about to be erased, and what the erasure must read again.
-- See `store/apply/operations/erase/redaction/name_search.rs`.
CREATE TABLE name_search (
    receipt TEXT PRIMARY KEY,
    person  TEXT NOT NULL,
    at      INTEGER NOT NULL,
    done    INTEGER NOT NULL DEFAULT 0
) STRICT, WITHOUT ROWID;
CREATE TABLE name_search_subject (
    receipt TEXT NOT NULL REFERENCES name_search (receipt) ON DELETE CASCADE,
    subject TEXT NOT NULL,
    PRIMARY KEY (receipt, subject)
) STRICT, WITHOUT ROWID;

CREATE TRIGGER name_search_void
AFTER UPDATE OF display_name, nickname, email, sign_in_email, sign_in_email_confirmed ON person BEGIN
    DELETE FROM name_search WHERE person = new.id;
END;
CREATE TRIGGER name_search_person_added AFTER INSERT ON person BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.id FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_person_changed AFTER UPDATE OF display_name ON person BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.id FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_coaching_group_added AFTER INSERT ON coaching_group BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.id FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_coaching_group_changed AFTER UPDATE OF name ON coaching_group BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.id FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_assignment_added AFTER INSERT ON assignment BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.group_id FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_assignment_changed
AFTER UPDATE OF group_id, title, note ON assignment BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.group_id FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_coach_comment_added AFTER INSERT ON coach_comment BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.interview FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_coach_comment_changed
AFTER UPDATE OF interview, text ON coach_comment BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.interview FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_comment_draft_added AFTER INSERT ON comment_draft BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.interview FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_comment_draft_changed
AFTER UPDATE OF interview, text ON comment_draft BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.interview FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_saved_comment_added AFTER INSERT ON saved_comment BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.person FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_saved_comment_changed AFTER UPDATE OF person, text ON saved_comment BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.person FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_applicant_status_added AFTER INSERT ON applicant_status BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.person FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_applicant_status_changed
AFTER UPDATE OF person, reason ON applicant_status BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.person FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_application_event_added AFTER INSERT ON application_event BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.person FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_application_event_changed
AFTER UPDATE OF person, reason ON application_event BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.person FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_candidate_profile_added AFTER INSERT ON candidate_profile BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.person FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_candidate_profile_changed
AFTER UPDATE OF person, source, other ON candidate_profile BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.person FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_candidate_comment_added AFTER INSERT ON candidate_comment BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.person FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_candidate_comment_changed
AFTER UPDATE OF person, text ON candidate_comment BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.person FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_email_note_added AFTER INSERT ON email_note BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.person FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_email_note_changed AFTER UPDATE OF person, text ON email_note BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.person FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_decision_email_added AFTER INSERT ON decision_email BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.person FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_decision_email_changed
AFTER UPDATE OF person, subject, text ON decision_email BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.person FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_interview_added AFTER INSERT ON interview BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.id FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_interview_changed AFTER UPDATE OF title ON interview BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.id FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_interview_move_added AFTER INSERT ON interview_move BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.interview FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_interview_move_changed
AFTER UPDATE OF interview, note ON interview_move BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.interview FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_note_added AFTER INSERT ON note BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.interview FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_note_changed AFTER UPDATE OF interview, text ON note BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.interview FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_notebook_added AFTER INSERT ON notebook BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.interview FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_notebook_changed AFTER UPDATE OF interview, text ON notebook BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.interview FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_scorecard_added AFTER INSERT ON scorecard BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.interview FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_scorecard_changed
AFTER UPDATE OF interview, body, private_note, reason ON scorecard BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.interview FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_amendment_added AFTER INSERT ON amendment BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.interview FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_amendment_changed AFTER UPDATE OF interview, body ON amendment BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.interview FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_early_look_added AFTER INSERT ON early_look BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.interview FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_early_look_changed AFTER UPDATE OF interview, reason ON early_look BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.interview FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_decision_added AFTER INSERT ON decision BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.interview FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER name_search_decision_changed
AFTER UPDATE OF interview, reason, anyway ON decision BEGIN
    INSERT INTO name_search_subject SELECT receipt, new.interview FROM name_search
    WHERE true ON CONFLICT DO NOTHING;
END;
