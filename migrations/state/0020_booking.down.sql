-- Back to schema version 19.

DROP TRIGGER extra_time_on_appointment_deleted;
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
DROP TRIGGER alert_on_email_queued;
DROP TRIGGER alert_on_email_result;
DROP TRIGGER alert_on_email_deleted;
DROP TRIGGER alert_on_address;
DROP TRIGGER open_member_on_join;
DROP TRIGGER open_member_on_leave;
DROP TRIGGER open_member_on_role;
DROP TRIGGER open_member_on_scorecard;
DROP TRIGGER open_member_on_decision;
DROP TRIGGER open_member_on_change;
DROP TRIGGER open_member_on_end;
DROP VIEW missing_hours;
DROP VIEW email_alert;
DROP VIEW unsettled_member;
DROP TABLE adjustment_request;
DROP TABLE extra_time;
DROP TABLE alert;
DROP TABLE open_member;
DROP INDEX member_as_candidate;

DROP TRIGGER email_log_on_delete;
DROP TRIGGER email_log_on_eviction;
DROP TRIGGER email_log_on_attempt;
DROP TRIGGER email_log_on_queue;
DROP VIEW email_delivery;
-- The previous release would send an email of an unknown kind as an invitation.
DELETE FROM delivery WHERE person IS NOT NULL AND event NOT IN
    ('appointment', 'moved', 'cancelled', 'interview.reminder', 'scorecard.reminder', 'decision.email');
DROP TABLE email_log;
DROP TABLE approved_invitation;
DROP TABLE interview_scheduler;
DROP TABLE email_template;
DROP TABLE mail_server;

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
DROP VIEW open_booking_link;
DROP TABLE booking_link;

DROP TRIGGER funnel_source_deleted;
DROP TRIGGER funnel_source_changed;
DROP TRIGGER funnel_source_added;
DROP TRIGGER funnel_applicant_deleted;
DROP TABLE funnel_entry;
DROP TABLE funnel_total;
DROP TABLE busy_time;
DROP TABLE external_calendar;
DROP TABLE availability;

DROP TRIGGER search_cv_deleted;
DROP TRIGGER search_cv_changed;
DROP TRIGGER search_cv_added;
DROP TRIGGER search_person_changed;
DROP TRIGGER search_applicant_deleted;
DROP TRIGGER search_applicant_returned;
DROP TRIGGER search_applicant_added;
DROP TABLE search_entry;
DROP TABLE search_term;
DROP TRIGGER application_form_erased;
DROP TABLE application_form;
DROP TRIGGER application_upload_erased;
DELETE FROM application_upload;
DROP TABLE application_upload;
DROP TABLE application_page;

-- Candidates with a newer status return to the stage that their interviews give.
DELETE FROM applicant_status WHERE status IN ('new', 'hired', 'offer_declined');
DELETE FROM application_event
WHERE kind IN ('applied', 'marked_new', 'shortlisted', 'hired', 'offer_declined');
INSERT INTO pipeline_stale (person) SELECT DISTINCT person FROM pipeline_entry ORDER BY 1;

DROP INDEX person_staff;
DROP INDEX application_event_offers;
DROP TRIGGER pipeline_missing_deleted;
DROP TRIGGER pipeline_missing_added;
DROP TABLE pipeline_missing_total;
DROP TRIGGER pipeline_count_deleted;
DROP TRIGGER pipeline_count_added;
DROP TABLE pipeline_count;
DROP INDEX pipeline_entry_blind;
DROP INDEX pipeline_entry_active_first;
DROP INDEX pipeline_entry_by_waiting;
DROP INDEX pipeline_entry_by_interview;
DROP INDEX pipeline_entry_by_added;
DROP INDEX pipeline_entry_by_stage_order;
DROP INDEX pipeline_entry_by_stage;
ALTER TABLE pipeline_entry DROP COLUMN stage_order;
ALTER TABLE pipeline_entry DROP COLUMN archived;
ALTER TABLE pipeline_entry DROP COLUMN waiting_since;
CREATE INDEX pipeline_entry_by_stage
    ON pipeline_entry (position, stage, name_key, person, viewer, hidden_from, round);
CREATE INDEX pipeline_entry_by_added
    ON pipeline_entry (position, added_at, name_key, person, viewer, hidden_from);
CREATE INDEX pipeline_entry_by_interview
    ON pipeline_entry (position, interview_at, name_key, person, viewer, hidden_from);
