-- Rolls schema version 15 back. Scorecards of erased people stay, under disabled placeholder accounts.
DROP INDEX note_by_author;
DROP INDEX decision_by_author;
ALTER TABLE person DROP COLUMN password_by_link;
ALTER TABLE person DROP COLUMN demoted_at;
DROP TABLE guest_link;
ALTER TABLE demographics DROP COLUMN reader;
ALTER TABLE consent DROP COLUMN guest_session;
DROP INDEX share_by_author;
ALTER TABLE share DROP COLUMN token;
