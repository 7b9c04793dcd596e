
DROP TABLE organisation_legal;

DROP TABLE retention_promise;
DELETE FROM retention WHERE kind IN ('application', 'application_unasked');
DROP INDEX interview_promised;
ALTER TABLE interview DROP COLUMN promised_days;

UPDATE mail_server SET body = json_remove(body, '$.oauth', '$.certificate_sha256');

-- Earlier releases cannot read a stored outcome that has an entity tag.
UPDATE once SET outcome = json_extract(outcome, '$.inner')
WHERE outcome LIKE '{"outcome":"tagged"%';

DROP TABLE doubtful_time;
DROP TABLE rewound_expiry;
DROP TABLE held_name;
ALTER TABLE group_member DROP COLUMN is_renamed;

DROP TABLE sealed_email;

-- Earlier releases would send a held rejection even after the decision was reversed.
UPDATE decision_email SET cancelled_at = at
WHERE send_at IS NOT NULL AND id IN (SELECT id FROM delivery WHERE again_at IS NOT NULL);
UPDATE applicant SET told_at = NULL WHERE told_by IS NULL
AND (position, person) IN (SELECT position, person FROM decision_email WHERE cancelled_at = at);
INSERT INTO pipeline_stale (person)
SELECT DISTINCT person FROM decision_email WHERE kind = 'other' OR cancelled_at IS NOT NULL;
DELETE FROM delivery WHERE id IN (SELECT id FROM decision_email WHERE cancelled_at IS NOT NULL);
DELETE FROM email_log WHERE id IN (SELECT id FROM decision_email WHERE cancelled_at IS NOT NULL);
DELETE FROM decision_email WHERE cancelled_at IS NOT NULL;
ALTER TABLE decision_email DROP COLUMN kind;
ALTER TABLE decision_email DROP COLUMN send_at;
ALTER TABLE decision_email DROP COLUMN cancelled_at;

DELETE FROM hold WHERE instr(id, '/');
UPDATE person SET display_name = nickname WHERE nickname IS NOT NULL;
ALTER TABLE person DROP COLUMN nickname;

ALTER TABLE coaching_group DROP COLUMN link_accounts;
DROP TABLE mailbox_usage;
DROP TABLE password_request;

DROP TABLE sign_in_policy;
ALTER TABLE session DROP COLUMN method;
ALTER TABLE session DROP COLUMN used_factor;
ALTER TABLE person DROP COLUMN recovery_generation;

DROP TABLE hand_in_reader;
ALTER TABLE applicant DROP COLUMN also_kept_by;

DROP TABLE sign_in_move;
ALTER TABLE outside_identity DROP COLUMN keeps_role;
ALTER TABLE outside_identity DROP COLUMN claimed_email;

ALTER TABLE outside_identity DROP COLUMN status;
ALTER TABLE outside_identity DROP COLUMN container;

DROP INDEX person_of_owner_account;
ALTER TABLE person DROP COLUMN owner_account;

ALTER TABLE job_plan DROP COLUMN kit_id;
ALTER TABLE job_plan DROP COLUMN chosen_ids;

-- Named lines keep their speaker. The event becomes the removal of no transcript, which readers skip.
UPDATE event SET kind = 'transcript.removed', data = '{"listen":""}', by = NULL
WHERE kind = 'transcript.attributed';

DROP INDEX file_by_checksum;
DROP INDEX candidate_comment_unread;
ALTER TABLE candidate_comment DROP COLUMN unread_by;

DROP TRIGGER search_infixes_removed;
DROP TABLE search_infix;
DELETE FROM search_term;
UPDATE search_entry SET terms = NULL;

-- Each application keeps its first file.
UPDATE search_entry SET terms = NULL WHERE person IN (SELECT person FROM candidate_document);
DELETE FROM file_part WHERE file IN (
    SELECT file FROM candidate_document EXCEPT SELECT file FROM candidate_cv);
DELETE FROM file WHERE id IN (
    SELECT file FROM candidate_document EXCEPT SELECT file FROM candidate_cv);
DROP TABLE candidate_document;
ALTER TABLE candidate_cv DROP COLUMN is_internal;
ALTER TABLE candidate_cv DROP COLUMN coverage;

DROP TABLE announcement_usage;
DROP TABLE saved_comment;
DROP TABLE former_member;
DROP TABLE hand_in_receipt;
DROP TABLE assignment_extension;

-- Earlier releases would show coaches the answers that a member left out.
UPDATE hand_in SET withdrawn_at = handed_in_at WHERE chosen IS NOT NULL AND withdrawn_at IS NULL;
UPDATE hand_in SET reviewed_at = NULL WHERE unseen <> 0;
ALTER TABLE hand_in DROP COLUMN chosen;
ALTER TABLE hand_in DROP COLUMN unseen;
ALTER TABLE hand_in DROP COLUMN is_suspended;
ALTER TABLE assignment DROP COLUMN ad;
ALTER TABLE assignment DROP COLUMN earlier_wordings;
