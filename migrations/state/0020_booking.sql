-- Schema version 20: applications, self-scheduling, email settings and tasks.

-- The pipeline: waiting times, active and archived candidates, and counts that need no scan.

-- `archived` and `stage_order` follow from `stage`, and are stored for the indexes.
ALTER TABLE pipeline_entry ADD COLUMN waiting_since INTEGER NOT NULL DEFAULT 0;
ALTER TABLE pipeline_entry ADD COLUMN archived INTEGER NOT NULL DEFAULT 0;
ALTER TABLE pipeline_entry ADD COLUMN stage_order INTEGER NOT NULL DEFAULT 0;

-- The rows are derived again at the end of the upgrade.
INSERT INTO pipeline_stale (person)
SELECT person FROM pipeline_entry UNION SELECT person FROM pipeline_missing_cards ORDER BY 1;
DELETE FROM pipeline_entry;
DELETE FROM pipeline_missing_cards;

-- One index for each order. Each covers the filters, so a page stops at its last row.
DROP INDEX pipeline_entry_by_stage;
DROP INDEX pipeline_entry_by_added;
DROP INDEX pipeline_entry_by_interview;
CREATE INDEX pipeline_entry_by_stage
    ON pipeline_entry (position, stage, waiting_since, name_key, person, viewer, hidden_from, round);
CREATE INDEX pipeline_entry_by_stage_order
    ON pipeline_entry (position, stage_order, name_key, person, viewer, hidden_from, round);
CREATE INDEX pipeline_entry_by_added ON pipeline_entry
    (position, added_at, name_key, person, viewer, hidden_from, archived, stage, round);
CREATE INDEX pipeline_entry_by_interview ON pipeline_entry
    (position, interview_at, name_key, person, viewer, hidden_from, archived, stage, round);
CREATE INDEX pipeline_entry_by_waiting ON pipeline_entry
    (position, archived, waiting_since, name_key, person, viewer, hidden_from, round);
CREATE INDEX pipeline_entry_active_first ON pipeline_entry (position, archived, added_at DESC,
    name_key, person, viewer, hidden_from, stage, round, search_text);
CREATE INDEX pipeline_entry_blind ON pipeline_entry (position, stage, round, viewer, hidden_from)
    WHERE viewer <> '' OR hidden_from IS NOT NULL;

-- Counts the entries that all viewers see alike. `round` is '' for none.
CREATE TABLE pipeline_count (
    position   TEXT NOT NULL,
    stage      INTEGER NOT NULL,
    round      TEXT NOT NULL,
    candidates INTEGER NOT NULL,
    PRIMARY KEY (position, stage, round)
) STRICT, WITHOUT ROWID;

CREATE TRIGGER pipeline_count_added AFTER INSERT ON pipeline_entry
WHEN new.viewer = '' AND new.hidden_from IS NULL BEGIN
    INSERT INTO pipeline_count VALUES (new.position, new.stage, coalesce(new.round, ''), 1)
    ON CONFLICT DO UPDATE SET candidates = candidates + 1;
END;
CREATE TRIGGER pipeline_count_deleted AFTER DELETE ON pipeline_entry
WHEN old.viewer = '' AND old.hidden_from IS NULL BEGIN
    UPDATE pipeline_count SET candidates = candidates - 1
    WHERE position = old.position AND stage = old.stage AND round = coalesce(old.round, '');
    DELETE FROM pipeline_count WHERE position = old.position AND stage = old.stage AND candidates = 0;
END;

-- The sum of `pipeline_missing_cards`.
CREATE TABLE pipeline_missing_total (
    position TEXT PRIMARY KEY,
    cards    INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TRIGGER pipeline_missing_added AFTER INSERT ON pipeline_missing_cards BEGIN
    INSERT INTO pipeline_missing_total VALUES (new.position, new.cards)
    ON CONFLICT DO UPDATE SET cards = cards + new.cards;
END;
CREATE TRIGGER pipeline_missing_deleted AFTER DELETE ON pipeline_missing_cards BEGIN
    UPDATE pipeline_missing_total SET cards = cards - old.cards WHERE position = old.position;
    DELETE FROM pipeline_missing_total WHERE position = old.position AND cards = 0;
END;

CREATE INDEX application_event_offers ON application_event (position, at)
    WHERE kind IN ('hired', 'offer_declined');
CREATE INDEX person_staff ON person (id) WHERE role <> 'candidate';

-- Application pages, and what applicants send through them.

-- `body` is the JSON of the settings. `day_bytes` is what applicants uploaded on `day`.
CREATE TABLE application_page (
    position     TEXT PRIMARY KEY REFERENCES position (id),
    revision     INTEGER NOT NULL,
    published_at INTEGER,
    day          INTEGER NOT NULL DEFAULT 0,
    day_bytes    INTEGER NOT NULL DEFAULT 0,
    body         TEXT NOT NULL
) STRICT;

-- A CV whose parts are arriving, and whose owner may have no account yet.
CREATE TABLE application_upload (
    file     TEXT PRIMARY KEY,
    email    TEXT NOT NULL,
    begun_at INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TRIGGER application_upload_ended AFTER DELETE ON application_upload
WHEN NOT EXISTS (SELECT 1 FROM file WHERE id = old.file) BEGIN
    DELETE FROM file_part WHERE file = old.file;
END;
CREATE TRIGGER application_upload_erased AFTER DELETE ON person BEGIN
    DELETE FROM application_upload WHERE email = old.email;
END;

-- Each form that a person sent. `body` is the JSON of the questions and answers. A form is part of
-- the application's profile, so erasure, retention and legal holds treat the two alike.
CREATE TABLE application_form (
    person   TEXT NOT NULL,
    position TEXT NOT NULL,
    number   INTEGER NOT NULL,
    at       INTEGER NOT NULL,
    name     TEXT NOT NULL,
    body     TEXT NOT NULL,
    PRIMARY KEY (person, position, number)
) STRICT;
CREATE TRIGGER application_form_erased AFTER DELETE ON candidate_profile BEGIN
    DELETE FROM application_form WHERE person = old.person AND position = old.scope;
END;

-- The search index over applications, derived by `store/apply/intake/search_index.rs`. FTS5 is not
-- used: its rows depend on transaction boundaries, which differ between nodes.

-- One row for each application, in order of arrival. `terms` is a JSON array, or NULL from a
-- change of the name, the email address or the CV until the row is indexed again.
CREATE TABLE search_entry (
    id       INTEGER PRIMARY KEY,
    person   TEXT NOT NULL,
    position TEXT NOT NULL,
    terms    TEXT,
    UNIQUE (person, position)
) STRICT;
CREATE INDEX search_entry_stale ON search_entry (id) WHERE terms IS NULL;

-- Which of a block's 64 entries have a term. A segment has 2,048 entries, so a page of results
-- reads only the newest segments, also for a prefix.
CREATE TABLE search_term (
    segment INTEGER NOT NULL,
    term    TEXT NOT NULL,
    block   INTEGER NOT NULL,
    bits    INTEGER NOT NULL,
    PRIMARY KEY (segment, term, block)
) STRICT, WITHOUT ROWID;

INSERT INTO search_entry (person, position)
SELECT person, position FROM applicant ORDER BY at, person, position;

-- Triggers remove terms, because erasure also runs on backups, where no command follows.
CREATE TRIGGER search_terms_removed AFTER UPDATE OF terms ON search_entry
WHEN old.terms IS NOT NULL BEGIN
    DELETE FROM search_term WHERE segment = old.id / 2048 AND block = old.id / 64
    AND term IN (SELECT value FROM json_each(old.terms)) AND bits = 1 << (old.id % 64);
    UPDATE search_term SET bits = bits & ~(1 << (old.id % 64))
    WHERE segment = old.id / 2048 AND block = old.id / 64
    AND term IN (SELECT value FROM json_each(old.terms));
END;
CREATE TRIGGER search_applicant_added AFTER INSERT ON applicant BEGIN
    INSERT INTO search_entry (person, position) VALUES (new.person, new.position);
END;
CREATE TRIGGER search_applicant_returned AFTER UPDATE OF at ON applicant WHEN new.at <> old.at BEGIN
    UPDATE search_entry SET terms = NULL, id = (SELECT max(id) + 1 FROM search_entry)
    WHERE person = old.person AND position = old.position;
END;
CREATE TRIGGER search_applicant_deleted AFTER DELETE ON applicant BEGIN
    UPDATE search_entry SET terms = NULL WHERE person = old.person AND position = old.position;
    DELETE FROM search_entry WHERE person = old.person AND position = old.position;
END;
CREATE TRIGGER search_person_changed AFTER UPDATE OF display_name, email ON person BEGIN
    UPDATE search_entry SET terms = NULL WHERE person = new.id;
END;
CREATE TRIGGER search_cv_added AFTER INSERT ON candidate_cv BEGIN
    UPDATE search_entry SET terms = NULL WHERE person = new.person AND position = new.scope;
END;
CREATE TRIGGER search_cv_changed AFTER UPDATE ON candidate_cv BEGIN
    UPDATE search_entry SET terms = NULL WHERE person = new.person;
END;
CREATE TRIGGER search_cv_deleted AFTER DELETE ON candidate_cv BEGIN
    UPDATE search_entry SET terms = NULL WHERE person = old.person AND position = old.scope;
END;

-- When a person can interview. `body` has the time zone, weekly hours, exceptions and limits.
CREATE TABLE availability (
    person    TEXT PRIMARY KEY REFERENCES person (id),
    revision  INTEGER NOT NULL,
    has_hours INTEGER NOT NULL,
    body      TEXT NOT NULL
) STRICT;

-- A calendar that busy times are read from. `url` is a secret. `checked_at` is the last attempt,
-- `read_at` the last success, and `body` its summary.
CREATE TABLE external_calendar (
    person        TEXT PRIMARY KEY REFERENCES person (id),
    url           TEXT NOT NULL,
    checked_at    INTEGER NOT NULL,
    read_at       INTEGER NOT NULL,
    failing_since INTEGER,
    problem       TEXT,
    body          TEXT NOT NULL
) STRICT;

-- That calendar's busy times. A person's rows do not overlap.
CREATE TABLE busy_time (
    person    TEXT NOT NULL REFERENCES person (id),
    ends_at   INTEGER NOT NULL,
    starts_at INTEGER NOT NULL,
    PRIMARY KEY (person, ends_at)
) STRICT, WITHOUT ROWID;

-- Derived: what one application adds to each step of the funnel. `viewer` is '' for all managers.
-- A manager for whom blind scorecards change the result also has rows with the difference.
CREATE TABLE funnel_entry (
    person   TEXT NOT NULL,
    position TEXT NOT NULL,
    viewer   TEXT NOT NULL,
    step     TEXT NOT NULL,
    month    TEXT NOT NULL,
    source   TEXT NOT NULL,
    reached  INTEGER NOT NULL,
    active   INTEGER NOT NULL,
    timed    INTEGER NOT NULL,
    seconds  INTEGER NOT NULL,
    PRIMARY KEY (person, position, viewer, step)
) STRICT, WITHOUT ROWID;

-- Derived: the sums of those rows, so that the funnel does not read every candidate.
CREATE TABLE funnel_total (
    viewer   TEXT NOT NULL,
    position TEXT NOT NULL,
    source   TEXT NOT NULL,
    step     TEXT NOT NULL,
    month    TEXT NOT NULL,
    entries  INTEGER NOT NULL,
    reached  INTEGER NOT NULL,
    active   INTEGER NOT NULL,
    timed    INTEGER NOT NULL,
    seconds  INTEGER NOT NULL,
    PRIMARY KEY (viewer, position, source, step, month)
) STRICT, WITHOUT ROWID;

CREATE TRIGGER funnel_entry_added AFTER INSERT ON funnel_entry BEGIN
    INSERT INTO funnel_total VALUES (new.viewer, new.position, new.source, new.step, new.month,
        1, new.reached, new.active, new.timed, new.seconds)
    ON CONFLICT DO UPDATE SET entries = entries + 1, reached = reached + new.reached,
        active = active + new.active, timed = timed + new.timed, seconds = seconds + new.seconds;
END;
CREATE TRIGGER funnel_entry_deleted AFTER DELETE ON funnel_entry BEGIN
    UPDATE funnel_total SET entries = entries - 1, reached = reached - old.reached,
        active = active - old.active, timed = timed - old.timed, seconds = seconds - old.seconds
    WHERE (viewer, position, source, step, month)
        = (old.viewer, old.position, old.source, old.step, old.month);
    DELETE FROM funnel_total WHERE entries = 0 AND (viewer, position, source, step, month)
        = (old.viewer, old.position, old.source, old.step, old.month);
END;
-- It deletes at once, because erasure also runs on backups, where no command follows.
CREATE TRIGGER funnel_applicant_deleted AFTER DELETE ON applicant BEGIN
    DELETE FROM funnel_entry WHERE person = old.person AND position = old.position;
END;
CREATE TRIGGER funnel_source_added AFTER INSERT ON candidate_profile BEGIN
    INSERT INTO pipeline_stale (person) VALUES (new.person);
END;
CREATE TRIGGER funnel_source_changed AFTER UPDATE OF source, scope ON candidate_profile BEGIN
    INSERT INTO pipeline_stale (person) VALUES (new.person);
END;
CREATE TRIGGER funnel_source_deleted AFTER DELETE ON candidate_profile
WHEN old.source IS NOT NULL BEGIN
    INSERT INTO pipeline_stale (person) VALUES (old.person);
END;

INSERT INTO pipeline_stale (person) SELECT DISTINCT person FROM applicant ORDER BY 1;

-- Booking links. The token is derived from `id` and `generation`. `booked_at` is NULL with an
-- `interview` if staff asked the candidate to move that one. `by` has no foreign key: as in the
-- audit log, the id outlives the account.
CREATE TABLE booking_link (
    person       TEXT NOT NULL,
    position     TEXT NOT NULL,
    round        TEXT NOT NULL,
    id           TEXT NOT NULL UNIQUE,
    generation   INTEGER NOT NULL DEFAULT 0,
    by           TEXT,
    sent_at      INTEGER NOT NULL,
    expires_at   INTEGER NOT NULL,
    offer        TEXT NOT NULL,
    interview    TEXT,
    booked_at    INTEGER,
    moves        INTEGER NOT NULL DEFAULT 0,
    ended_at     INTEGER,
    no_time_at   INTEGER,
    no_time_note TEXT,
    withdrawn_at INTEGER,
    PRIMARY KEY (person, position, round)
) STRICT;
CREATE INDEX booking_link_of_interview ON booking_link (interview) WHERE interview IS NOT NULL;
CREATE INDEX booking_link_unused ON booking_link (position, expires_at)
    WHERE interview IS NULL AND ended_at IS NULL;

-- It ignores statuses and decisions, because a hidden rejection must have no visible effect.
CREATE VIEW open_booking_link AS
SELECT l.person, l.position, l.round, l.sent_at, l.id, l.by, l.expires_at, l.offer, l.no_time_at,
    l.no_time_note
FROM booking_link AS l
WHERE l.interview IS NULL AND l.ended_at IS NULL
AND EXISTS (SELECT 1 FROM position AS p WHERE p.id = l.position AND p.closed_at IS NULL);

CREATE TRIGGER booking_link_added AFTER INSERT ON booking_link BEGIN
    INSERT INTO pipeline_stale (person) VALUES (new.person);
END;
CREATE TRIGGER booking_link_changed AFTER UPDATE ON booking_link BEGIN
    INSERT INTO pipeline_stale (person) VALUES (new.person);
END;
CREATE TRIGGER booking_link_on_close AFTER UPDATE OF closed_at ON position BEGIN
    INSERT INTO pipeline_stale (person) SELECT person FROM booking_link
    WHERE position = new.id AND interview IS NULL AND ended_at IS NULL ORDER BY person;
END;
CREATE TRIGGER booking_link_on_rounds AFTER UPDATE OF body ON position BEGIN
    UPDATE booking_link SET ended_at = sent_at, no_time_at = NULL
    WHERE position = new.id AND interview IS NULL AND ended_at IS NULL
    AND round NOT IN (SELECT value ->> 'id' FROM json_each(new.body, '$.rounds'));
END;
CREATE TRIGGER booking_link_on_schedule AFTER INSERT ON appointment BEGIN
    UPDATE booking_link SET ended_at = new.changed_at, no_time_at = NULL
    WHERE person IN (SELECT person FROM interview_candidate WHERE interview = new.interview)
    AND position = new.position AND round = new.round AND interview IS NULL;
END;
CREATE TRIGGER booking_link_on_reschedule AFTER UPDATE OF starts_at ON appointment
WHEN new.starts_at <> old.starts_at BEGIN
    UPDATE booking_link SET no_time_at = NULL, booked_at = new.changed_at
    WHERE interview = new.interview;
END;
CREATE TRIGGER booking_link_on_new_application AFTER INSERT ON applicant_status
WHEN new.status = 'new' BEGIN
    UPDATE booking_link SET ended_at = new.at, no_time_at = NULL, withdrawn_at = NULL
    WHERE person = new.person AND position = new.position;
END;
-- The old address may have been a stranger's.
CREATE TRIGGER booking_link_on_address AFTER UPDATE OF email ON person
WHEN new.email <> old.email BEGIN
    UPDATE booking_link SET generation = generation + 1,
        ended_at = coalesce(ended_at, CASE WHEN interview IS NULL THEN sent_at END)
    WHERE person = new.id;
END;
-- The booking page shows the guest link, so replacing that replaces both.
CREATE TRIGGER booking_link_on_first_reissue AFTER INSERT ON guest_link BEGIN
    UPDATE booking_link SET generation = generation + 1
    WHERE interview = new.interview AND person = new.person;
END;
CREATE TRIGGER booking_link_on_reissue AFTER UPDATE ON guest_link BEGIN
    UPDATE booking_link SET generation = generation + 1
    WHERE interview = new.interview AND person = new.person;
END;
-- These two serve removal, erasure and retention, also in backups.
CREATE TRIGGER booking_link_on_applicant_deleted AFTER DELETE ON applicant BEGIN
    DELETE FROM booking_link WHERE person = old.person AND position = old.position;
END;
CREATE TRIGGER booking_link_on_appointment_deleted AFTER DELETE ON appointment BEGIN
    DELETE FROM booking_link WHERE interview = old.interview;
END;

-- The mail server that an admin set up in the browser, as JSON. It includes the password.
CREATE TABLE mail_server (
    one  INTEGER PRIMARY KEY CHECK (one = 1),
    body TEXT NOT NULL
) STRICT;

-- The email templates that differ from the built-in ones.
CREATE TABLE email_template (
    name    TEXT PRIMARY KEY,
    subject TEXT NOT NULL,
    text    TEXT NOT NULL
) STRICT, WITHOUT ROWID;

-- Who scheduled an interview, and so receives the replies to its emails.
CREATE TABLE interview_scheduler (
    interview TEXT PRIMARY KEY REFERENCES interview (id),
    person    TEXT NOT NULL REFERENCES person (id)
) STRICT, WITHOUT ROWID;
CREATE INDEX interview_scheduler_by_person ON interview_scheduler (person);

-- Account invitations from a signed-in admin. Those from an API token are never emailed.
CREATE TABLE approved_invitation (
    person     TEXT PRIMARY KEY REFERENCES person (id),
    generation INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

-- What each email is about, and its result. `id` is that of the delivery, `person` the recipient,
-- and `by` receives replies. An email to a candidate about a position outlives its delivery.
CREATE TABLE email_log (
    id        TEXT PRIMARY KEY,
    event     TEXT NOT NULL,
    person    TEXT NOT NULL REFERENCES person (id),
    position  TEXT,
    round     TEXT,
    interview TEXT,
    candidate TEXT,
    reference TEXT NOT NULL,
    by        TEXT,
    at        INTEGER NOT NULL,
    state     TEXT NOT NULL,
    error     TEXT
) STRICT, WITHOUT ROWID;
CREATE INDEX email_log_to_person ON email_log (person, position, at);
CREATE INDEX email_log_of_position ON email_log (position) WHERE position IS NOT NULL;
CREATE INDEX email_log_of_interview ON email_log (interview) WHERE interview IS NOT NULL;
CREATE INDEX email_log_of_candidate ON email_log (candidate) WHERE candidate IS NOT NULL;
CREATE INDEX email_log_forgot ON email_log (at) WHERE event = 'password.forgot';

-- A delivery as a row of `email_log`. Only an error's text is stored, and every failure to send
-- names the mail server or the address.
CREATE VIEW email_delivery AS
SELECT d.id, d.event, d.person, coalesce(e.position, a.position) AS position,
    CASE WHEN e.id IS NULL THEN a.round END AS round, i.id AS interview,
    CASE WHEN e.id IS NOT NULL OR m.part = 'candidate' THEN d.person END AS candidate,
    '' AS reference, coalesce(e.by, s.person) AS by, d.at,
    CASE WHEN d.again_at IS NOT NULL THEN 'waiting' WHEN d.error IS NULL THEN 'sent'
        WHEN instr(d.error, 'mail server') OR instr(d.error, 'OAuth') OR instr(d.error, 'address')
        THEN 'failed' ELSE 'skipped' END AS state, d.error
FROM delivery AS d
LEFT JOIN decision_email AS e ON e.id = d.id
LEFT JOIN interview AS i ON i.id = d.interview
LEFT JOIN appointment AS a ON a.interview = d.interview
LEFT JOIN interview_scheduler AS s ON s.interview = d.interview
LEFT JOIN member AS m ON m.interview = d.interview AND m.person = d.person
WHERE d.person IS NOT NULL;
INSERT INTO email_log SELECT * FROM email_delivery;

CREATE TRIGGER email_log_on_queue AFTER INSERT ON delivery WHEN new.person IS NOT NULL BEGIN
    INSERT OR IGNORE INTO email_log SELECT * FROM email_delivery WHERE id = new.id;
END;
CREATE TRIGGER email_log_on_attempt AFTER UPDATE ON delivery WHEN new.person IS NOT NULL BEGIN
    UPDATE email_log SET error = new.error,
        state = (SELECT state FROM email_delivery WHERE id = new.id) WHERE id = new.id;
END;
CREATE TRIGGER email_log_on_eviction AFTER DELETE ON delivery WHEN old.person IS NOT NULL BEGIN
    DELETE FROM email_log WHERE id = old.id
        AND (candidate IS NOT person OR position IS NULL OR state = 'skipped');
    -- An application keeps its newest 500, far more than any real one has.
    DELETE FROM email_log WHERE id IN (
        SELECT l.id FROM email_log AS e CROSS JOIN email_log AS l
        WHERE e.id = old.id AND l.person = e.person AND l.position = e.position
        AND NOT EXISTS (SELECT 1 FROM delivery WHERE id = l.id)
        AND NOT EXISTS (SELECT 1 FROM hold WHERE ended_at IS NULL AND person = e.person)
        ORDER BY l.at DESC, l.id DESC LIMIT -1 OFFSET 500);
    UPDATE email_log SET state = 'failed' WHERE id = old.id AND state = 'waiting';
END;
-- Without its row here, such a delivery could be neither rendered nor hidden from a rival.
CREATE TRIGGER email_log_on_delete AFTER DELETE ON email_log
WHEN old.interview IS NULL AND old.event <> 'cancelled' BEGIN
    DELETE FROM delivery WHERE id = old.id;
END;

-- The adjustments that a candidate requested for all interviews of an application.
CREATE TABLE adjustment_request (
    person   TEXT NOT NULL,
    position TEXT NOT NULL,
    body     TEXT NOT NULL,
    at       INTEGER NOT NULL,
    PRIMARY KEY (person, position)
) STRICT;

-- The extra time that an appointment's length includes.
CREATE TABLE extra_time (
    interview       TEXT PRIMARY KEY,
    planned_minutes INTEGER NOT NULL,
    percent         INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TRIGGER extra_time_on_appointment_deleted AFTER DELETE ON appointment BEGIN
    DELETE FROM extra_time WHERE interview = old.interview;
END;

-- Urgent tasks. They hold no text, and triggers delete them with their cause, also in backups.
CREATE TABLE alert (
    id        TEXT PRIMARY KEY,
    kind      TEXT NOT NULL,
    person    TEXT NOT NULL,
    position  TEXT,
    interview TEXT,
    round     TEXT,
    delivery  TEXT,
    assignee  TEXT,
    at        INTEGER NOT NULL,
    done      INTEGER NOT NULL DEFAULT 0,
    notified  INTEGER NOT NULL DEFAULT 0
) STRICT, WITHOUT ROWID;
CREATE INDEX alert_of_person ON alert (person);
CREATE INDEX alert_of_interview ON alert (interview) WHERE interview IS NOT NULL;
CREATE INDEX alert_of_position ON alert (position, at) WHERE NOT done;
CREATE INDEX alert_of_assignee ON alert (assignee, at) WHERE NOT done;
CREATE INDEX alert_unreported ON alert (at) WHERE NOT notified;

-- Earlier requests for interviews that are still ahead become tasks, without an email.
INSERT INTO adjustment_request
SELECT j.person, a.position, j.body, max(j.at)
FROM adjustment AS j JOIN member AS m USING (interview, person)
JOIN appointment AS a ON a.interview = j.interview JOIN interview AS i ON i.id = j.interview
JOIN applicant AS c ON c.position = a.position AND c.person = j.person
WHERE i.state IN ('scheduled', 'lobby') AND m.unassigned IS NULL
AND (j.body ->> 'more_time' OR j.body ->> 'text_only' OR j.body ->> 'no_delivery'
     OR j.body ->> 'note' <> '')
GROUP BY j.person, a.position;
INSERT INTO alert (id, kind, person, position, at, notified)
SELECT 'adjustment.' || person || '.' || position, 'adjustment', person, position, at, 1
FROM adjustment_request;

CREATE TRIGGER alert_on_request_deleted AFTER DELETE ON adjustment_request BEGIN
    DELETE FROM alert WHERE id = 'adjustment.' || old.person || '.' || old.position;
END;
CREATE TRIGGER alert_on_applicant_deleted AFTER DELETE ON applicant BEGIN
    DELETE FROM adjustment_request WHERE person = old.person AND position = old.position;
    DELETE FROM alert WHERE person = old.person AND position = old.position;
END;
CREATE TRIGGER alert_on_person_deleted AFTER DELETE ON person BEGIN
    DELETE FROM alert WHERE person = old.id;
    UPDATE alert SET assignee = NULL WHERE assignee = old.id;
END;
CREATE TRIGGER alert_on_close AFTER UPDATE OF closed_at ON position
WHEN new.closed_at IS NOT NULL BEGIN
    UPDATE alert SET done = 1 WHERE position = new.id AND NOT done AND kind <> 'bounce';
END;
CREATE TRIGGER alert_on_new_lead AFTER UPDATE OF owner ON interview BEGIN
    UPDATE alert SET assignee = new.owner WHERE interview = new.id AND position IS NULL;
END;

CREATE TRIGGER alert_on_no_time AFTER UPDATE OF no_time_at ON booking_link
WHEN new.no_time_at IS NOT old.no_time_at BEGIN
    DELETE FROM alert WHERE id = 'no_time.' || new.id AND new.no_time_at IS NULL;
    INSERT INTO alert (id, kind, person, position, interview, round, assignee, at)
    SELECT 'no_time.' || new.id, 'no_time', new.person, new.position, new.interview, new.round,
        new.by, new.no_time_at
    WHERE new.no_time_at IS NOT NULL
    ON CONFLICT (id) DO UPDATE SET at = excluded.at, done = 0, notified = notified AND NOT done;
END;
CREATE TRIGGER alert_on_withdrawal AFTER UPDATE OF withdrawn_at ON booking_link
WHEN new.withdrawn_at IS NOT NULL AND new.withdrawn_at IS NOT old.withdrawn_at BEGIN
    INSERT INTO alert (id, kind, person, position, assignee, at)
    VALUES ('withdrawal.' || new.person || '.' || new.position, 'withdrawal', new.person,
        new.position, new.by, new.withdrawn_at)
    ON CONFLICT (id) DO NOTHING;
END;
CREATE TRIGGER alert_on_return AFTER INSERT ON application_event
WHEN new.kind IN ('reinstated', 'applied', 'marked_new') BEGIN
    DELETE FROM alert WHERE id = 'withdrawal.' || new.person || '.' || new.position;
END;

CREATE VIEW missing_hours AS
SELECT l.id AS link, p.id AS person, l.sent_at
FROM booking_link AS l, json_each(l.offer, '$.interviewers') AS w JOIN person AS p ON p.id = w.value
WHERE coalesce(json_array_length(l.offer, '$.times'), 0) = 0
AND NOT EXISTS (SELECT 1 FROM availability WHERE person = p.id AND has_hours);
CREATE TRIGGER alert_on_link_added AFTER INSERT ON booking_link BEGIN
    INSERT INTO alert (id, kind, person, assignee, at)
    SELECT 'hours.' || person, 'hours', person, person, sent_at FROM missing_hours
    WHERE link = new.id ON CONFLICT (id) DO UPDATE SET done = 0;
END;
CREATE TRIGGER alert_on_link_changed AFTER UPDATE OF offer ON booking_link BEGIN
    INSERT INTO alert (id, kind, person, assignee, at)
    SELECT 'hours.' || person, 'hours', person, person, sent_at FROM missing_hours
    WHERE link = new.id ON CONFLICT (id) DO UPDATE SET done = 0;
END;
CREATE TRIGGER alert_on_hours_added AFTER INSERT ON availability WHEN new.has_hours BEGIN
    DELETE FROM alert WHERE id = 'hours.' || new.person;
END;
CREATE TRIGGER alert_on_hours_changed AFTER UPDATE ON availability WHEN new.has_hours BEGIN
    DELETE FROM alert WHERE id = 'hours.' || new.person;
END;

CREATE TRIGGER alert_on_calendar_added AFTER INSERT ON external_calendar BEGIN
    DELETE FROM alert WHERE id = 'calendar.' || new.person;
END;
CREATE TRIGGER alert_on_calendar_changed AFTER UPDATE OF failing_since ON external_calendar
WHEN new.failing_since IS NOT old.failing_since BEGIN
    DELETE FROM alert WHERE id = 'calendar.' || new.person;
    INSERT INTO alert (id, kind, person, assignee, at)
    SELECT 'calendar.' || new.person, 'calendar', new.person, new.person, new.failing_since
    WHERE new.failing_since IS NOT NULL;
END;
CREATE TRIGGER alert_on_calendar_deleted AFTER DELETE ON external_calendar BEGIN
    DELETE FROM alert WHERE id = 'calendar.' || old.person;
END;

-- One alert for each recipient and position. A decision email has its own, and while scorecards are
-- due it sends no email, because a hidden decision must have no visible effect.
CREATE VIEW email_alert AS
SELECT *, 'bounce.' || person || '.' || coalesce(position, interview, 'account')
    || iif(event = 'decision.email', '.' || id, '') AS alert
FROM email_log WHERE event NOT IN ('task.alert', 'password.forgot');
-- Sending it again ends the alert at once. If that email fails too, it raises a new one.
CREATE TRIGGER alert_on_email_queued AFTER INSERT ON email_log
WHEN new.event IN ('booking.link', 'decision.email', 'account.invitation') BEGIN
    DELETE FROM alert WHERE person = new.person AND position IS new.position
    AND (new.event <> 'decision.email' OR assignee = new.by)
    AND EXISTS (SELECT 1 FROM email_log AS e WHERE e.id = alert.delivery AND e.event = new.event);
END;
CREATE TRIGGER alert_on_email_result AFTER UPDATE OF state ON email_log
WHEN new.state <> old.state AND new.state IN ('sent', 'failed') BEGIN
    DELETE FROM alert WHERE new.state = 'sent' AND at <= new.at
    AND id = (SELECT alert FROM email_alert WHERE id = new.id);
    INSERT INTO alert (id, kind, person, position, interview, round, delivery, assignee, at, notified)
    SELECT alert, 'bounce', person, position, iif(event = 'decision.email', NULL, interview), round,
        id, by, at, event = 'decision.email' AND EXISTS (
            SELECT 1 FROM pipeline_missing_cards WHERE position = new.position AND person = new.person)
    FROM email_alert WHERE id = new.id AND state = 'failed'
    ON CONFLICT (id) DO UPDATE SET delivery = excluded.delivery, interview = excluded.interview,
        round = excluded.round, at = excluded.at, done = 0;
END;
CREATE TRIGGER alert_on_email_deleted AFTER DELETE ON email_log BEGIN
    DELETE FROM alert WHERE person = old.person AND delivery = old.id;
END;
-- Invitations follow a corrected address by themselves. Staff have to send these two again.
CREATE TRIGGER alert_on_address AFTER UPDATE OF email ON person WHEN new.email <> old.email BEGIN
    DELETE FROM alert WHERE person = new.id AND kind = 'bounce' AND NOT EXISTS (
        SELECT 1 FROM email_log AS e
        WHERE e.id = alert.delivery AND e.event IN ('booking.link', 'decision.email'));
END;

-- The memberships of staff that may still need something from them, so that Today does not read a
-- person's whole history. It may hold more than that, and never less. `ahead_at` is the scheduled
-- time, the largest integer if there is none, and NULL once the interview has finished.
CREATE TABLE open_member (
    person    TEXT NOT NULL,
    interview TEXT NOT NULL,
    part      TEXT NOT NULL,
    ahead_at  INTEGER,
    PRIMARY KEY (person, interview)
) STRICT, WITHOUT ROWID;
CREATE INDEX open_member_by_time ON open_member (person, ahead_at, interview, part);
-- Every access check asks where its viewer is a candidate.
CREATE INDEX member_as_candidate ON member (person, part, interview) WHERE part = 'candidate';
CREATE VIEW unsettled_member AS
SELECT m.person, m.interview, m.part,
    iif(i.state = 'finished', NULL, coalesce(i.scheduled_at, 9223372036854775807)) AS ahead_at
FROM member AS m CROSS JOIN interview AS i ON i.id = m.interview
CROSS JOIN person AS p ON p.id = m.person
LEFT JOIN scorecard AS s ON s.interview = m.interview AND s.person = m.person
WHERE i.kind = 'live' AND i.state <> 'cancelled' AND (m.part <> 'candidate' OR p.role <> 'candidate')
AND (i.state <> 'finished' OR m.part = 'interviewer' AND coalesce(s.state, 'draft') = 'draft'
     OR i.owner = p.id AND p.role IN ('manager', 'admin') AND NOT (
         s.state IS 'submitted' AND EXISTS (SELECT 1 FROM decision WHERE interview = i.id)));
INSERT INTO open_member SELECT * FROM unsettled_member;
CREATE TRIGGER open_member_on_join AFTER INSERT ON member BEGIN
    DELETE FROM open_member WHERE person = new.person AND interview = new.interview;
    INSERT INTO open_member SELECT * FROM unsettled_member
    WHERE person = new.person AND interview = new.interview;
END;
CREATE TRIGGER open_member_on_leave AFTER DELETE ON member BEGIN
    DELETE FROM open_member WHERE person = old.person AND interview = old.interview;
    DELETE FROM alert WHERE person = old.person AND interview = old.interview;
END;
CREATE TRIGGER open_member_on_role AFTER UPDATE OF role ON person WHEN new.role <> old.role BEGIN
    DELETE FROM open_member WHERE person = new.id;
    INSERT INTO open_member SELECT * FROM unsettled_member WHERE person = new.id;
END;
CREATE TRIGGER open_member_on_scorecard AFTER UPDATE OF state ON scorecard BEGIN
    DELETE FROM open_member WHERE interview = new.interview
    AND person IN (SELECT person FROM member WHERE interview = new.interview);
    INSERT INTO open_member SELECT * FROM unsettled_member WHERE interview = new.interview;
END;
CREATE TRIGGER open_member_on_decision AFTER INSERT ON decision BEGIN
    DELETE FROM open_member WHERE interview = new.interview
    AND person IN (SELECT person FROM member WHERE interview = new.interview);
    INSERT INTO open_member SELECT * FROM unsettled_member WHERE interview = new.interview;
END;
CREATE TRIGGER open_member_on_change AFTER UPDATE OF owner, scheduled_at ON interview BEGIN
    DELETE FROM open_member WHERE interview = new.id
    AND person IN (SELECT person FROM member WHERE interview = new.id);
    INSERT INTO open_member SELECT * FROM unsettled_member WHERE interview = new.id;
END;
CREATE TRIGGER open_member_on_end AFTER UPDATE OF state ON interview
WHEN new.state <> old.state AND new.state IN ('finished', 'cancelled') AND new.kind = 'live' BEGIN
    DELETE FROM open_member WHERE interview = new.id
    AND person IN (SELECT person FROM member WHERE interview = new.id);
    INSERT INTO open_member SELECT * FROM unsettled_member WHERE interview = new.id;
    DELETE FROM alert WHERE interview = new.id AND (new.state = 'finished' OR position IS NULL);
    -- A request needs nothing more once the last interview that it applies to has been held.
    UPDATE alert SET done = 1 WHERE new.state = 'finished' AND kind = 'adjustment'
    AND person IN (SELECT person FROM adjustment WHERE interview = new.id)
    AND position = (SELECT position FROM appointment WHERE interview = new.id)
    AND NOT EXISTS (
        SELECT 1 FROM member AS m CROSS JOIN appointment AS a CROSS JOIN interview AS i
        WHERE m.person = alert.person AND a.interview = m.interview AND a.position = alert.position
        AND i.id = m.interview AND i.state IN ('scheduled', 'lobby'));
END;
