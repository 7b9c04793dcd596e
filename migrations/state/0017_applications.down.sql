-- Rolls schema version 17 back. Each candidate keeps their newest details and CV.

DROP TABLE fairness_cutoff;
ALTER TABLE session DROP COLUMN interview;
ALTER TABLE upload DROP COLUMN subject;
ALTER TABLE candidate_comment DROP COLUMN other_positions;
ALTER TABLE candidate_change DROP COLUMN scopes;

ALTER TABLE candidate_cv RENAME TO candidate_cv_17;
DELETE FROM candidate_cv_17 AS c WHERE scope <> (
    SELECT scope FROM candidate_cv_17 WHERE person = c.person ORDER BY at DESC, scope LIMIT 1);
DELETE FROM file_part WHERE file IN (SELECT id FROM file WHERE purpose = 'application_cv')
    AND file NOT IN (SELECT file FROM candidate_cv_17);
DELETE FROM file WHERE purpose = 'application_cv' AND id NOT IN (SELECT file FROM candidate_cv_17);
CREATE TABLE candidate_cv (
    person    TEXT PRIMARY KEY REFERENCES person (id),
    by        TEXT NOT NULL,
    interview TEXT,
    at        INTEGER NOT NULL,
    text      TEXT NOT NULL
) STRICT;
INSERT INTO candidate_cv SELECT person, by, interview, at, text FROM candidate_cv_17 ORDER BY 1;
DROP TABLE candidate_cv_17;
DROP INDEX file_for_purpose;
DROP INDEX file_of_owner;
CREATE UNIQUE INDEX file_of_owner ON file (owner, purpose);

ALTER TABLE candidate_profile RENAME TO candidate_profile_17;
CREATE TABLE candidate_profile (
    person     TEXT PRIMARY KEY REFERENCES person (id),
    phone      TEXT,
    source     TEXT,
    location   TEXT,
    updated_at INTEGER NOT NULL,
    links      TEXT NOT NULL DEFAULT '[]',
    other      TEXT NOT NULL DEFAULT '[]'
) STRICT;
INSERT OR IGNORE INTO candidate_profile
SELECT person, phone, source, location, updated_at, links, other FROM candidate_profile_17
ORDER BY person, coalesce(phone, source, location) IS NULL AND links = '[]' AND other = '[]',
    updated_at DESC, scope;
DROP TABLE candidate_profile_17;

DROP TABLE application_event;
ALTER TABLE member DROP COLUMN unassigned;
DROP TABLE position_team;
DROP TABLE position_access;
