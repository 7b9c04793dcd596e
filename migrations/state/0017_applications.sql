-- Schema version 17: access to a candidate follows from the position.

-- Without a row, a position is open to all managers, and each of them may decide.
CREATE TABLE position_access (
    position      TEXT PRIMARY KEY REFERENCES position (id),
    restricted    INTEGER NOT NULL,
    deciders_only INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

-- The hiring team, besides the position's owner and its enforced decision makers.
CREATE TABLE position_team (
    position TEXT NOT NULL REFERENCES position (id),
    person   TEXT NOT NULL REFERENCES person (id),
    PRIMARY KEY (position, person)
) STRICT, WITHOUT ROWID;
CREATE INDEX position_team_of_person ON position_team (person);

-- 1 if a person outside the hiring team added this member to a position's interview.
ALTER TABLE member ADD COLUMN unassigned INTEGER;
UPDATE member SET unassigned = 1
WHERE interview IN (SELECT interview FROM appointment WHERE position IS NOT NULL)
AND (SELECT p.role = 'interviewer' AND coalesce(p.demoted_at, 0) < e.at
     FROM event AS e LEFT JOIN person AS p ON p.id = e.by
     WHERE e.interview = member.interview AND e.kind = 'member.added'
     AND e.data ->> 'person_id' = member.person ORDER BY e.seq DESC LIMIT 1);

-- What happened to an application. Rows are only added, and outlast the application.
-- `by` has no foreign key: as in the audit log, the id outlives the account.
CREATE TABLE application_event (
    person   TEXT NOT NULL REFERENCES person (id),
    position TEXT NOT NULL REFERENCES position (id),
    number   INTEGER NOT NULL,
    kind     TEXT NOT NULL,
    reason   TEXT NOT NULL,
    by       TEXT,
    at       INTEGER NOT NULL,
    PRIMARY KEY (person, position, number)
) STRICT, WITHOUT ROWID;
CREATE INDEX application_event_of_position ON application_event (position);

INSERT INTO application_event
SELECT person, position, row_number() OVER (PARTITION BY person, position ORDER BY at, step),
    kind, reason, by, at
FROM (
    SELECT p.id AS person, s.id AS position, 'removed' AS kind, '' AS reason, a.by, a.at, 0 AS step
    FROM audit AS a JOIN person AS p ON p.id = substr(a.subject, 1, 36)
    JOIN position AS s ON s.id = substr(a.subject, -36) WHERE a.action = 'candidate.remove'
    UNION ALL SELECT person, position, 'added', '', NULL, at, 1 FROM applicant
    UNION ALL SELECT person, position, status, reason, by, at, 2 FROM applicant_status);

-- Details and CVs get a scope: the id of a position, the id of an interview that no hiring team
-- arranged, or '' for what managers store about a candidate without an application. What was stored
-- for the person goes to each of their applications.
CREATE TABLE scope_17 (person TEXT NOT NULL, scope TEXT NOT NULL, PRIMARY KEY (person, scope))
    STRICT, WITHOUT ROWID;
INSERT INTO scope_17
SELECT person, position FROM application_event
UNION SELECT m.person, a.position FROM member AS m JOIN appointment AS a USING (interview)
WHERE m.part = 'candidate' AND m.unassigned IS NULL AND a.position IS NOT NULL;

ALTER TABLE candidate_profile RENAME TO candidate_profile_16;
CREATE TABLE candidate_profile (
    person     TEXT NOT NULL REFERENCES person (id),
    scope      TEXT NOT NULL,
    phone      TEXT,
    source     TEXT,
    location   TEXT,
    updated_at INTEGER NOT NULL,
    links      TEXT NOT NULL DEFAULT '[]',
    other      TEXT NOT NULL DEFAULT '[]',
    PRIMARY KEY (person, scope)
) STRICT;
CREATE INDEX candidate_profile_of_scope ON candidate_profile (scope);
INSERT INTO candidate_profile
SELECT person, coalesce(scope, ''), phone, source, location, updated_at, links, other
FROM candidate_profile_16 LEFT JOIN scope_17 USING (person) ORDER BY 1, 2;
DROP TABLE candidate_profile_16;

-- Several rows can share one file, which is deleted with the last of them.
ALTER TABLE candidate_cv RENAME TO candidate_cv_16;
CREATE TABLE candidate_cv (
    person    TEXT NOT NULL REFERENCES person (id),
    scope     TEXT NOT NULL,
    file      TEXT NOT NULL,
    by        TEXT NOT NULL,
    interview TEXT,
    at        INTEGER NOT NULL,
    text      TEXT NOT NULL,
    PRIMARY KEY (person, scope)
) STRICT;
INSERT INTO candidate_cv
SELECT c.person, s.scope, f.id, c.by, c.interview, c.at, c.text
FROM candidate_cv_16 AS c JOIN file AS f ON f.owner = c.person AND f.purpose = 'application_cv'
JOIN (
    SELECT person, scope FROM candidate_profile
    -- An interview outside a position keeps a CV that was sent to it, or that no application has.
    UNION SELECT m.person, i.id FROM candidate_cv_16 AS k
    JOIN member AS m ON m.person = k.person AND m.part = 'candidate'
    JOIN interview AS i ON i.id = m.interview AND i.kind = 'live'
    JOIN person AS o ON o.id = i.owner LEFT JOIN appointment AS a ON a.interview = i.id
    WHERE (a.position IS NULL OR m.unassigned) AND (k.interview = i.id
        OR (o.role IN ('manager', 'admin') AND k.person NOT IN (SELECT person FROM scope_17)))
) AS s ON s.person = c.person ORDER BY 1, 2;
INSERT OR IGNORE INTO candidate_profile (person, scope, updated_at)
SELECT person, scope, at FROM candidate_cv ORDER BY 1, 2;
DROP TABLE candidate_cv_16;
DROP TABLE scope_17;

DROP INDEX file_of_owner;
CREATE INDEX file_of_owner ON file (owner, purpose);
CREATE UNIQUE INDEX file_for_purpose ON file (owner, purpose) WHERE purpose <> 'application_cv';

-- The scopes that a change applied to, as a JSON array. NULL for a name or an email address.
ALTER TABLE candidate_change ADD COLUMN scopes TEXT;

-- Further positions that a comment may be about, as a JSON array. A reader needs access to all.
ALTER TABLE candidate_comment ADD COLUMN other_positions TEXT;

-- The candidate whose CV an unfinished upload is, so that their erasure finds it. Nothing says
-- whose the existing ones are, and no request will finish them.
DELETE FROM file_part WHERE file IN (SELECT file FROM upload);
DELETE FROM upload;
ALTER TABLE upload ADD COLUMN subject TEXT;

-- The interview of a guest session. NULL for other sessions, and for those from before.
ALTER TABLE session ADD COLUMN interview TEXT;

-- Up to when a person has been shown a position's decisions in the adverse impact report.
CREATE TABLE fairness_cutoff (
    person   TEXT NOT NULL REFERENCES person (id),
    position TEXT NOT NULL REFERENCES position (id),
    at       INTEGER NOT NULL,
    PRIMARY KEY (person, position)
) STRICT, WITHOUT ROWID;
