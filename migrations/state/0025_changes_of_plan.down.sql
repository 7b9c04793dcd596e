DELETE FROM alert WHERE kind IN ('declined', 'vacancy', 'unstaffed', 'changed', 'cancelled');
DROP INDEX interview_without_lead;
DROP INDEX alert_about_panel;
DROP TABLE former_owner;

DROP TABLE held_version;
DROP TABLE pad_author;
DROP INDEX event_runs;
DROP TABLE room_usage;
DROP INDEX answer_of_question;
DROP INDEX interview_of_owner;
DROP INDEX feedback_of_interview;
DROP INDEX early_look_of_person;
DROP INDEX pad_draft_by_author;
DROP TRIGGER pipeline_applicant_deleted;
CREATE TRIGGER pipeline_applicant_deleted AFTER DELETE ON applicant BEGIN
    DELETE FROM applicant_status WHERE person = old.person AND position = old.position;
    DELETE FROM pipeline_entry WHERE person = old.person AND position = old.position;
END;

-- Applications, bookings and alerts.
DROP TABLE retired_booking_link;
DROP INDEX booking_link_by_expiry;
ALTER TABLE booking_link DROP COLUMN earlier_senders;
ALTER TABLE booking_link DROP COLUMN end_reason;
DROP TRIGGER pipeline_link_added;
DROP TRIGGER pipeline_link_changed;
DROP TRIGGER pipeline_link_on_close;
DROP TRIGGER open_member_on_leave;
DROP TRIGGER open_member_on_end;
CREATE VIEW missing_hours AS
SELECT l.id AS link, p.id AS person, l.sent_at
FROM booking_link AS l, json_each(l.offer, '$.interviewers') AS w JOIN person AS p ON p.id = w.value
WHERE coalesce(json_array_length(l.offer, '$.times'), 0) = 0
AND NOT EXISTS (SELECT 1 FROM availability WHERE person = p.id AND has_hours);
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
CREATE TRIGGER booking_link_on_address AFTER UPDATE OF email ON person
WHEN new.email <> old.email BEGIN
    UPDATE booking_link SET generation = generation + 1,
        ended_at = coalesce(ended_at, CASE WHEN interview IS NULL THEN sent_at END)
    WHERE person = new.id;
END;
CREATE TRIGGER booking_link_on_first_reissue AFTER INSERT ON guest_link BEGIN
    UPDATE booking_link SET generation = generation + 1
    WHERE interview = new.interview AND person = new.person;
END;
CREATE TRIGGER booking_link_on_reissue AFTER UPDATE ON guest_link BEGIN
    UPDATE booking_link SET generation = generation + 1
    WHERE interview = new.interview AND person = new.person;
END;
CREATE TRIGGER booking_link_on_applicant_deleted AFTER DELETE ON applicant BEGIN
    DELETE FROM booking_link WHERE person = old.person AND position = old.position;
END;
CREATE TRIGGER booking_link_on_appointment_deleted AFTER DELETE ON appointment BEGIN
    DELETE FROM booking_link WHERE interview = old.interview;
END;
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
CREATE TRIGGER open_member_on_leave AFTER DELETE ON member BEGIN
    DELETE FROM open_member WHERE person = old.person AND interview = old.interview;
    DELETE FROM alert WHERE person = old.person AND interview = old.interview;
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

DROP INDEX interview_by_time;
DELETE FROM application_event WHERE kind IN ('moved_to_round', 'skipped_round');
INSERT INTO pipeline_stale (person)
SELECT DISTINCT person FROM applicant WHERE progress IS NOT NULL ORDER BY 1;
ALTER TABLE applicant DROP COLUMN progress;

-- The triggers know one task for each recipient and position. Staff dismiss any further ones.
UPDATE OR IGNORE alert SET id = 'bounce.' || person || '.' || position
WHERE kind = 'bounce' AND position IS NOT NULL AND interview IS NOT NULL;
DROP TABLE person_zone;
DROP INDEX delivery_completed;
DROP INDEX delivery_of_sender;
ALTER TABLE delivery DROP COLUMN sender;
CREATE TRIGGER invitation_on_lost_cancellation AFTER DELETE ON delivery
WHEN old.event = 'cancelled' AND old.again_at IS NOT NULL BEGIN
    UPDATE invitation SET event = 'appointment'
    WHERE interview = old.interview AND person = old.person AND event = 'cancelled';
END;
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
CREATE TRIGGER email_log_on_delete AFTER DELETE ON email_log
WHEN old.interview IS NULL AND old.event <> 'cancelled' BEGIN
    DELETE FROM delivery WHERE id = old.id;
END;
CREATE VIEW email_alert AS
SELECT *, 'bounce.' || person || '.' || coalesce(position, interview, 'account')
    || iif(event = 'decision.email', '.' || id, '') AS alert
FROM email_log WHERE event NOT IN ('task.alert', 'password.forgot');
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
CREATE TRIGGER alert_on_address AFTER UPDATE OF email ON person WHEN new.email <> old.email BEGIN
    DELETE FROM alert WHERE person = new.id AND kind = 'bounce' AND NOT EXISTS (
        SELECT 1 FROM email_log AS e
        WHERE e.id = alert.delivery AND e.event IN ('booking.link', 'decision.email'));
END;

DROP TABLE calendar_host;

DROP TABLE used_application_link;
DROP TABLE organisation_logo;
DROP TABLE job_listing;
