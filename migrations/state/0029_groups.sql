-- The people whom an admin allows to coach groups. Admins need no row.
CREATE TABLE coach (
    person TEXT PRIMARY KEY REFERENCES person (id)
) STRICT, WITHOUT ROWID;

-- A class or cohort. Its join link is derived from its id and `link_generation`.
CREATE TABLE coaching_group (
    id              TEXT PRIMARY KEY,
    name            TEXT NOT NULL,
    seats           INTEGER NOT NULL,
    -- A JSON array of the email domains that may join; empty for all.
    domains         TEXT NOT NULL,
    link_generation INTEGER NOT NULL,
    link_open       INTEGER NOT NULL,
    created_at      INTEGER NOT NULL,
    archived_at     INTEGER
) STRICT, WITHOUT ROWID;

-- The coaches and members of a group.
CREATE TABLE group_member (
    group_id  TEXT NOT NULL REFERENCES coaching_group (id),
    person    TEXT NOT NULL REFERENCES person (id),
    is_coach  INTEGER NOT NULL,
    -- Their name without case and accents, so that a page of the roster needs no sorting.
    sort_name TEXT NOT NULL,
    joined_at INTEGER NOT NULL,
    PRIMARY KEY (person, group_id)
) STRICT, WITHOUT ROWID;
CREATE INDEX group_member_by_name ON group_member (group_id, is_coach, sort_name, person);

-- Questions that a coach sets for a group.
CREATE TABLE assignment (
    id          TEXT PRIMARY KEY,
    group_id    TEXT NOT NULL REFERENCES coaching_group (id),
    title       TEXT NOT NULL,
    note        TEXT NOT NULL,
    style       TEXT NOT NULL,
    due_at      INTEGER,
    created_at  INTEGER NOT NULL,
    reminded_at INTEGER,
    -- JSON arrays of the texts, and of the key points of each.
    questions   TEXT NOT NULL,
    rubrics     TEXT NOT NULL
) STRICT;
CREATE INDEX assignment_of_group ON assignment (group_id, id);

-- A private practice that was started from an assignment.
CREATE TABLE assigned_practice (
    interview  TEXT PRIMARY KEY REFERENCES interview (id),
    assignment TEXT NOT NULL REFERENCES assignment (id),
    person     TEXT NOT NULL REFERENCES person (id)
) STRICT, WITHOUT ROWID;
CREATE INDEX assigned_practice_of_assignment ON assigned_practice (assignment, person);
CREATE INDEX assigned_practice_of_person ON assigned_practice (person);

-- A practice that the group's coaches can read, until its owner takes it back.
CREATE TABLE hand_in (
    interview    TEXT PRIMARY KEY REFERENCES interview (id),
    assignment   TEXT NOT NULL REFERENCES assignment (id),
    person       TEXT NOT NULL REFERENCES person (id),
    -- Orders one person's hand-ins for one assignment.
    seq          INTEGER NOT NULL,
    handed_in_at INTEGER NOT NULL,
    withdrawn_at INTEGER,
    reviewed_at  INTEGER,
    -- Whether its owner has yet to open the latest review.
    unread       INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE INDEX hand_in_of_assignment
    ON hand_in (assignment, withdrawn_at, person, seq, reviewed_at, handed_in_at);
CREATE INDEX hand_in_of_person ON hand_in (person, assignment);

-- A coach's comment on a hand-in, on one of its answers, or on some words of that answer.
CREATE TABLE coach_comment (
    id        TEXT PRIMARY KEY,
    interview TEXT NOT NULL REFERENCES interview (id),
    by        TEXT REFERENCES person (id),
    answer    TEXT,
    span_from INTEGER,
    span_to   INTEGER,
    text      TEXT NOT NULL,
    -- The grade that replaces the model's.
    band      TEXT,
    at        INTEGER NOT NULL
) STRICT;
CREATE INDEX coach_comment_of_interview ON coach_comment (interview, id);
CREATE INDEX coach_comment_by ON coach_comment (by, id);

-- A comment that is not sent yet. Only its author reads it.
CREATE TABLE comment_draft (
    id        TEXT PRIMARY KEY,
    interview TEXT NOT NULL REFERENCES interview (id),
    by        TEXT NOT NULL REFERENCES person (id),
    answer    TEXT,
    span_from INTEGER,
    span_to   INTEGER,
    text      TEXT NOT NULL,
    band      TEXT,
    at        INTEGER NOT NULL
) STRICT;
CREATE INDEX comment_draft_of_interview ON comment_draft (interview, by);
CREATE INDEX comment_draft_by ON comment_draft (by, interview);

-- The address that was typed on a group's join page. It is only a name for signing in, and `email`
-- holds a placeholder meanwhile.
ALTER TABLE person ADD COLUMN sign_in_email TEXT;
-- Set if they proved that address while another account had it as its `email`.
ALTER TABLE person ADD COLUMN sign_in_email_confirmed INTEGER;
CREATE INDEX person_by_sign_in_email ON person (sign_in_email) WHERE sign_in_email IS NOT NULL;

-- A name and address from a coach's list. It is no account, and grants nothing.
CREATE TABLE group_invitation (
    id         TEXT PRIMARY KEY,
    group_id   TEXT NOT NULL,
    email      TEXT NOT NULL,
    name       TEXT NOT NULL,
    by         TEXT REFERENCES person (id),
    invited_at INTEGER NOT NULL,
    -- What became of its email.
    state      TEXT NOT NULL,
    tried_at   INTEGER,
    -- 0 if only a legal hold keeps the row.
    is_listed  INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE INDEX group_invitation_of_group ON group_invitation (group_id, email);
CREATE INDEX group_invitation_to ON group_invitation (email);
CREATE INDEX group_invitation_by ON group_invitation (by);
CREATE INDEX group_invitation_by_age ON group_invitation (is_listed, invited_at);
CREATE INDEX group_invitation_waiting ON group_invitation (id) WHERE state = 'waiting';

-- How many people a coach invited on the last day that they invited any.
CREATE TABLE invitation_usage (
    person  TEXT PRIMARY KEY REFERENCES person (id),
    day     INTEGER NOT NULL,
    invited INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
