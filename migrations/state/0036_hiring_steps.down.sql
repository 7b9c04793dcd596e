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

DROP TRIGGER name_search_void;
DROP TRIGGER name_search_person_added;
DROP TRIGGER name_search_person_changed;
DROP TRIGGER name_search_coaching_group_added;
DROP TRIGGER name_search_coaching_group_changed;
DROP TRIGGER name_search_assignment_added;
DROP TRIGGER name_search_assignment_changed;
DROP TRIGGER name_search_coach_comment_added;
DROP TRIGGER name_search_coach_comment_changed;
DROP TRIGGER name_search_comment_draft_added;
DROP TRIGGER name_search_comment_draft_changed;
DROP TRIGGER name_search_saved_comment_added;
DROP TRIGGER name_search_saved_comment_changed;
DROP TRIGGER name_search_applicant_status_added;
DROP TRIGGER name_search_applicant_status_changed;
DROP TRIGGER name_search_application_event_added;
DROP TRIGGER name_search_application_event_changed;
DROP TRIGGER name_search_candidate_profile_added;
DROP TRIGGER name_search_candidate_profile_changed;
DROP TRIGGER name_search_candidate_comment_added;
DROP TRIGGER name_search_candidate_comment_changed;
DROP TRIGGER name_search_email_note_added;
DROP TRIGGER name_search_email_note_changed;
DROP TRIGGER name_search_decision_email_added;
DROP TRIGGER name_search_decision_email_changed;
DROP TRIGGER name_search_interview_added;
DROP TRIGGER name_search_interview_changed;
DROP TRIGGER name_search_interview_move_added;
DROP TRIGGER name_search_interview_move_changed;
DROP TRIGGER name_search_note_added;
DROP TRIGGER name_search_note_changed;
DROP TRIGGER name_search_notebook_added;
DROP TRIGGER name_search_notebook_changed;
DROP TRIGGER name_search_scorecard_added;
DROP TRIGGER name_search_scorecard_changed;
DROP TRIGGER name_search_amendment_added;
DROP TRIGGER name_search_amendment_changed;
DROP TRIGGER name_search_early_look_added;
DROP TRIGGER name_search_early_look_changed;
DROP TRIGGER name_search_decision_added;
DROP TRIGGER name_search_decision_changed;
DROP TABLE name_search_subject;
DROP TABLE name_search;

ALTER TABLE erasure DROP COLUMN is_partial;
DROP INDEX application_event_reasons;
DROP INDEX adjustment_request_by_position;
DROP INDEX retired_booking_link_by_position;
DROP INDEX booking_link_by_position;
DROP INDEX alert_by_position;
DROP INDEX interview_of_kit;
DROP INDEX story_by_deletion;
DROP INDEX story_by_age;
DROP INDEX alert_done_by_assignee;
DROP INDEX demographics_by_reader;
DROP INDEX invitation_cancelled;
DROP INDEX interview_move_by_author;
DROP INDEX room_usage_of_person;
