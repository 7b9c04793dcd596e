-- Schema version 25: hiring rules without triggers, changes of plan, fair shares, and the jobs page.

-- Where a position's application page is advertised, and where the work is.
CREATE TABLE job_listing (
    position TEXT PRIMARY KEY REFERENCES position (id),
    body     TEXT NOT NULL
) STRICT, WITHOUT ROWID;

-- The logo is small and has no owner, so it is not in the file store.
CREATE TABLE organisation_logo (
    one        INTEGER PRIMARY KEY CHECK (one = 1),
    media_type TEXT NOT NULL,
    at         INTEGER NOT NULL,
    content    BLOB NOT NULL
) STRICT;

-- The application links of one email address and position, issued up to `issued_until`, are used.
-- `digest` is a keyed hash of the two. A row outlasts an erasure, until those links have expired.
CREATE TABLE used_application_link (
    digest       BLOB PRIMARY KEY,
    issued_until INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE INDEX used_application_link_by_age ON used_application_link (issued_until);

-- The calendar hosts that admins have allowed, in addition to the `calendar.hosts` setting.
CREATE TABLE calendar_host (
    host TEXT PRIMARY KEY
) STRICT, WITHOUT ROWID;

-- The rules of an email are in `domain/mail/lifecycle`.
DROP TRIGGER alert_on_address;
DROP TRIGGER alert_on_email_deleted;
DROP TRIGGER alert_on_email_result;
DROP TRIGGER alert_on_email_queued;
DROP VIEW email_alert;
DROP TRIGGER email_log_on_delete;
DROP TRIGGER email_log_on_eviction;
DROP TRIGGER email_log_on_attempt;
DROP TRIGGER email_log_on_queue;
DROP VIEW email_delivery;
DROP TRIGGER invitation_on_lost_cancellation;

-- The person whose share of the outbox a delivery uses while it waits; empty for the server's own.
-- It is NULL until the command that queues it ends.
ALTER TABLE delivery ADD COLUMN sender TEXT;
UPDATE delivery SET sender = '' WHERE again_at IS NOT NULL;
CREATE INDEX delivery_of_sender ON delivery (sender) WHERE again_at IS NOT NULL;
CREATE INDEX delivery_completed ON delivery (at, id) WHERE again_at IS NULL;

-- The time zones that a person's browser reported, and in which they last booked.
CREATE TABLE person_zone (
    person   TEXT PRIMARY KEY REFERENCES person (id),
    reported TEXT,
    booked   TEXT
) STRICT, WITHOUT ROWID;

-- Where a candidate's way through the rounds differs from their order: a `RoundProgress` as JSON.
ALTER TABLE applicant ADD COLUMN progress TEXT;

-- For the agenda.
CREATE INDEX interview_by_time ON interview (scheduled_at, id) WHERE scheduled_at IS NOT NULL;

-- The rules of applications, bookings and alerts are in `domain` and `store/apply` from here on.
DROP TRIGGER booking_link_added;
DROP TRIGGER booking_link_changed;
DROP TRIGGER booking_link_on_close;
DROP TRIGGER booking_link_on_rounds;
DROP TRIGGER booking_link_on_schedule;
DROP TRIGGER booking_link_on_reschedule;
DROP TRIGGER booking_link_on_new_application;
DROP TRIGGER booking_link_on_address;
DROP TRIGGER booking_link_on_first_reissue;
DROP TRIGGER booking_link_on_reissue;
DROP TRIGGER booking_link_on_applicant_deleted;
DROP TRIGGER booking_link_on_appointment_deleted;
DROP TRIGGER alert_on_request_deleted;
DROP TRIGGER alert_on_applicant_deleted;
DROP TRIGGER alert_on_person_deleted;
DROP TRIGGER alert_on_close;
DROP TRIGGER alert_on_new_lead;
DROP TRIGGER alert_on_no_time;
DROP TRIGGER alert_on_withdrawal;
DROP TRIGGER alert_on_return;
DROP TRIGGER alert_on_link_added;
DROP TRIGGER alert_on_link_changed;
DROP TRIGGER alert_on_hours_added;
DROP TRIGGER alert_on_hours_changed;
DROP TRIGGER alert_on_calendar_added;
DROP TRIGGER alert_on_calendar_changed;
DROP TRIGGER alert_on_calendar_deleted;
DROP TRIGGER open_member_on_leave;
DROP TRIGGER open_member_on_end;
DROP VIEW missing_hours;

-- These only keep derived rows current.
CREATE TRIGGER pipeline_link_added AFTER INSERT ON booking_link BEGIN
    INSERT INTO pipeline_stale (person) VALUES (new.person);
END;
CREATE TRIGGER pipeline_link_changed AFTER UPDATE ON booking_link BEGIN
    INSERT INTO pipeline_stale (person) VALUES (new.person);
END;
CREATE TRIGGER pipeline_link_on_close AFTER UPDATE OF closed_at ON position BEGIN
    INSERT INTO pipeline_stale (person) SELECT person FROM booking_link
    WHERE position = new.id AND interview IS NULL AND ended_at IS NULL ORDER BY person;
END;
CREATE TRIGGER open_member_on_leave AFTER DELETE ON member BEGIN
    DELETE FROM open_member WHERE person = old.person AND interview = old.interview;
END;
CREATE TRIGGER open_member_on_end AFTER UPDATE OF state ON interview
WHEN new.state <> old.state AND new.state IN ('finished', 'cancelled') AND new.kind = 'live' BEGIN
    DELETE FROM open_member WHERE interview = new.id
    AND person IN (SELECT person FROM member WHERE interview = new.id);
    INSERT INTO open_member SELECT * FROM unsettled_member WHERE interview = new.id;
END;

-- `earlier_senders` is a JSON array of the others who have a copy of the link.
ALTER TABLE booking_link ADD COLUMN end_reason TEXT;
ALTER TABLE booking_link ADD COLUMN earlier_senders TEXT;
CREATE INDEX booking_link_by_expiry ON booking_link (expires_at) WHERE ended_at IS NULL;

-- Links that have no row any more, so that they can still say whom to ask. It names no person.
CREATE TABLE retired_booking_link (
    id       TEXT PRIMARY KEY,
    position TEXT NOT NULL,
    reason   TEXT NOT NULL
) STRICT, WITHOUT ROWID;

-- What each member has used of a room's budgets. Only rooms that are filling up have rows.
CREATE TABLE room_usage (
    interview TEXT NOT NULL REFERENCES interview (id),
    person    TEXT NOT NULL,
    budget    TEXT NOT NULL,
    used      INTEGER NOT NULL,
    PRIMARY KEY (interview, person, budget)
) STRICT, WITHOUT ROWID;

CREATE INDEX event_runs ON event (interview, kind) WHERE kind = 'code.ran';

-- Who typed in which pad, so that an erasure can mask their code in several commands.
CREATE TABLE pad_author (
    person       TEXT NOT NULL,
    interview    TEXT NOT NULL REFERENCES interview (id),
    masked_edits INTEGER, -- NULL while the pad has code of theirs
    PRIMARY KEY (person, interview)
) STRICT, WITHOUT ROWID;
CREATE INDEX pad_author_of_interview ON pad_author (interview);
INSERT INTO pad_author (person, interview)
SELECT by, interview FROM (SELECT by, interview FROM pad_edit UNION SELECT by, interview FROM pad_draft)
WHERE by IN (SELECT id FROM person);

-- Texts that were replaced under a legal hold. `interview` is empty for a text outside interviews.
CREATE TABLE held_version (
    person      TEXT NOT NULL,
    interview   TEXT NOT NULL,
    field       TEXT NOT NULL,
    number      INTEGER NOT NULL,
    replaced_at INTEGER NOT NULL,
    text        TEXT NOT NULL,
    PRIMARY KEY (person, interview, field, number)
) STRICT;
CREATE INDEX held_version_of_interview ON held_version (interview, person, field, number);

-- Without these, deleting one person or interview reads each of these tables whole.
CREATE INDEX answer_of_question ON answer (question_id);
CREATE INDEX interview_of_owner ON interview (owner);
CREATE INDEX feedback_of_interview ON feedback (interview);
CREATE INDEX early_look_of_person ON early_look (person);
CREATE INDEX pad_draft_by_author ON pad_draft (by);

-- The plus sign keeps SQLite from reading all entries of the position.
DROP TRIGGER pipeline_applicant_deleted;
CREATE TRIGGER pipeline_applicant_deleted AFTER DELETE ON applicant BEGIN
    DELETE FROM applicant_status WHERE person = old.person AND position = old.position;
    DELETE FROM pipeline_entry WHERE person = old.person AND +position = old.position;
END;

-- Links and emails keep their sender. If that is a former owner, their tasks go to the new one.
CREATE TABLE former_owner (
    person   TEXT NOT NULL,
    position TEXT NOT NULL,
    PRIMARY KEY (person, position)
) STRICT, WITHOUT ROWID;
CREATE INDEX alert_about_panel ON alert (interview) WHERE kind IN ('declined', 'vacancy');
CREATE INDEX interview_without_lead ON interview (state)
    WHERE owner = '00000000-0000-0000-0000-000000000000';

-- Booking links that have already lost their interviewers become tasks, without an email.
INSERT INTO alert (id, kind, person, position, round, at, notified)
SELECT 'unstaffed.' || position || '.' || round, 'unstaffed', '00000000-0000-0000-0000-000000000000',
    position, round, max(sent_at), 1
FROM booking_link AS l WHERE interview IS NULL AND ended_at IS NULL AND NOT EXISTS (
    SELECT 1 FROM json_each(l.offer, '$.interviewers') AS w JOIN person AS p ON p.id = w.value
    WHERE NOT p.disabled AND p.role IN ('interviewer', 'manager', 'admin'))
GROUP BY position, round;
