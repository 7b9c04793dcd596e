DELETE FROM ended_link WHERE kind = 'application';

DROP TABLE early_deletion;
DROP TABLE retention_review;
DROP TABLE application_end;

UPDATE mail_server SET body = json_set(body, '$.base_url', a.url)
FROM public_address AS a WHERE a.url IS NOT NULL AND a.source != 'setting';
DROP TABLE public_address;

DROP TABLE class_list_row;

DROP TABLE assignment_excuse;
DROP TABLE waiting_announcement;
ALTER TABLE assignment DROP COLUMN opens_at;

DROP TABLE interview_move;
INSERT INTO pipeline_stale (person)
SELECT DISTINCT e.person FROM application_event AS e CROSS JOIN member AS m CROSS JOIN appointment AS a
WHERE e.kind = 'applied' AND m.person = e.person AND a.interview = m.interview
    AND a.position = e.position AND a.starts_at <= e.at AND a.changed_at > e.at;

UPDATE application_page SET body = json_remove(body, '$.closing') WHERE body -> 'closing' NOT NULL;

-- A waiting letter would go out without its files.
DELETE FROM email_log WHERE event = 'offer.news';
DELETE FROM delivery WHERE event = 'offer.news';
UPDATE email_log SET state = 'skipped' WHERE state = 'waiting' AND id IN (SELECT id FROM offer_letter);
DELETE FROM delivery WHERE again_at IS NOT NULL AND id IN (SELECT id FROM offer_letter);
DELETE FROM file_part WHERE file IN (SELECT value FROM offer_letter, json_each(files));
DELETE FROM file WHERE id IN (SELECT value FROM offer_letter, json_each(files));
DROP TABLE offer_letter;
DROP TABLE offer;
DROP TABLE team_file;

DROP TABLE practice_reminder;

-- A missed interview counts as scheduled again, and an absent interviewer as having declined to rate.
INSERT INTO pipeline_stale (person)
SELECT person FROM interview_candidate WHERE interview IN (SELECT interview FROM attendance);
DROP TABLE attendance;

ALTER TABLE job_plan DROP COLUMN reminder_set_at;
ALTER TABLE job_plan DROP COLUMN interview_minute;

UPDATE content_check SET detail = json_remove(detail, '$.job', '$.coaching') WHERE detail IS NOT NULL;
DROP TABLE llm_server;
ALTER TABLE job_plan DROP COLUMN needs;

DROP TABLE separate_account;
DROP TABLE disconnected_identity;
DROP INDEX outside_identity_claims;
ALTER TABLE outside_identity DROP COLUMN name;
ALTER TABLE outside_identity DROP COLUMN email;
ALTER TABLE outside_identity DROP COLUMN aliases;
ALTER TABLE outside_identity DROP COLUMN invited_name;
UPDATE outside_identity SET status = 'left' WHERE status = 'last_admin';

DROP TABLE former_address;
DROP TRIGGER pipeline_person_changed;
DROP TRIGGER invitation_on_account;
DROP TRIGGER application_upload_erased;
DROP TRIGGER search_person_changed;
DROP INDEX account_by_email;

-- Of the rows with one address, the newest record keeps it. An account has it as a confirmed
-- `sign_in_email`, which ties the two, and any other record loses it.
UPDATE person SET legacy_key = email WHERE id IN (
    SELECT first_value(id) OVER (PARTITION BY email ORDER BY
        invite_expires_at IS 253402128000000 AND password_hash IS NULL
        AND role IN ('candidate', 'observer') DESC, id DESC)
    FROM person);
UPDATE person SET sign_in_email = email, sign_in_email_confirmed = 1
WHERE legacy_key = id AND email NOT LIKE '%.invalid' AND (
    password_hash IS NOT NULL OR invite_expires_at IS NOT 253402128000000
    OR role NOT IN ('candidate', 'observer'));
UPDATE person SET owner_account = NULL WHERE legacy_key = email AND EXISTS (
    SELECT 1 FROM person AS a
    WHERE a.id = person.owner_account AND a.sign_in_email = person.email AND a.sign_in_email_confirmed);
UPDATE person SET legacy_key = id || '@shared.invalid' WHERE legacy_key = id;

DROP INDEX person_by_email;
ALTER TABLE person DROP COLUMN email;
ALTER TABLE person RENAME COLUMN legacy_key TO email;
CREATE TRIGGER pipeline_person_changed AFTER UPDATE OF display_name, email ON person BEGIN
    INSERT INTO pipeline_stale (person) VALUES (new.id);
END;
CREATE TRIGGER invitation_on_account AFTER UPDATE OF email, disabled ON person
WHEN new.email <> old.email OR new.disabled <> old.disabled BEGIN
    INSERT INTO stale_invitation SELECT i.id FROM member AS m CROSS JOIN interview AS i
    WHERE m.person = new.id AND i.id = m.interview AND i.state IN ('scheduled', 'lobby', 'live')
    ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER application_upload_erased AFTER DELETE ON person BEGIN
    DELETE FROM application_upload WHERE email = old.email;
END;
CREATE TRIGGER search_person_changed AFTER UPDATE OF display_name, email ON person BEGIN
    UPDATE search_entry SET terms = NULL WHERE person = new.id;
END;

DELETE FROM file_part WHERE file IN (
    SELECT file FROM candidate_document EXCEPT SELECT file FROM candidate_cv
    EXCEPT SELECT file FROM candidate_document WHERE replaced_at IS NULL);
DELETE FROM file WHERE id IN (
    SELECT file FROM candidate_document EXCEPT SELECT file FROM candidate_cv
    EXCEPT SELECT file FROM candidate_document WHERE replaced_at IS NULL);
DELETE FROM candidate_document WHERE replaced_at IS NOT NULL;
ALTER TABLE candidate_document DROP COLUMN replaced_at;

-- Missing scorecards hide decisions again.
INSERT INTO pipeline_stale (person)
SELECT DISTINCT c.person FROM interview_candidate AS c CROSS JOIN interview AS i ON i.id = c.interview
WHERE i.kind = 'live' AND (
    EXISTS (SELECT 1 FROM scorecard WHERE interview = i.id AND state = 'draft')
    OR EXISTS (SELECT 1 FROM member AS m WHERE m.interview = i.id AND m.part = 'interviewer'
               AND NOT EXISTS (SELECT 1 FROM scorecard WHERE interview = i.id AND person = m.person)))
AND (EXISTS (SELECT 1 FROM applicant_status WHERE person = c.person)
     OR EXISTS (SELECT 1 FROM member AS o CROSS JOIN decision AS d USING (interview)
                WHERE o.person = c.person AND o.part = 'candidate'))
ORDER BY 1;

DROP TABLE hand_in_outcome;
