-- Rolls 0036_hiring_steps.sql back.

-- Class lists.
DROP TABLE list_check;

-- Sessions.
ALTER TABLE session DROP COLUMN device;
ALTER TABLE session DROP COLUMN browser;
-- These candidates get the stages and counts of the earlier rules.
INSERT OR IGNORE INTO pipeline_backlog
SELECT person FROM open_booking_link
UNION SELECT c.person FROM decision AS d CROSS JOIN interview_candidate AS c
WHERE d.outcome = 'hold' AND c.interview = d.interview
UNION SELECT person FROM application_event WHERE kind = 'offered' ORDER BY 1;
UPDATE applicant SET progress = json_remove(progress, '$.offered_at')
WHERE progress ->> 'offered_at' IS NOT NULL;
DELETE FROM application_event WHERE kind = 'offered';
DELETE FROM alert WHERE kind = 'reapplied';

DROP TRIGGER person_phone_deleted;
DROP TRIGGER person_phone_changed;
DROP TRIGGER person_phone_added;
DROP TRIGGER person_entry_deleted;
DROP TRIGGER person_entry_changed;
DROP TRIGGER person_entry_added;
DROP INDEX interview_live;
DROP TABLE person_name;
DROP TABLE person_key;
DROP TABLE person_entry;

DROP TABLE list_import_part;
