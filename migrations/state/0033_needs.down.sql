DROP TABLE practice_reminder;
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
