-- Takes schema version 16 back. It has only indexes, so no data is lost.
DROP INDEX audit_by_actor;
DROP INDEX position_of_owner;
DROP INDEX amendment_of_person;
DROP INDEX adjustment_of_person;
DROP INDEX contest_of_person;
DROP INDEX audit_by_action;
DROP INDEX person_by_role;
DROP INDEX position_by_age;
DROP INDEX interview_ahead_by_kit;
