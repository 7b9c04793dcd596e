-- Rolls 0036_hiring_steps.sql back.

-- Class lists.
DROP TABLE list_check;

-- Sessions.
ALTER TABLE session DROP COLUMN device;
ALTER TABLE session DROP COLUMN browser;
