-- Schema version 19: the code pad, interviewers' notebooks and starter code in kits. Chat messages
-- and runs are events.

-- An interview without a row has an empty pad.
CREATE TABLE pad (
    interview     TEXT PRIMARY KEY REFERENCES interview (id),
    version       INTEGER NOT NULL,
    history_bytes INTEGER NOT NULL,
    language      TEXT NOT NULL,
    question_id   TEXT,
    text          TEXT NOT NULL
) STRICT;

-- Applying the edits in order to an empty text gives the pad. `changes` is JSON.
CREATE TABLE pad_edit (
    interview   TEXT NOT NULL REFERENCES interview (id),
    version     INTEGER NOT NULL,
    id          TEXT NOT NULL,
    by          TEXT NOT NULL,
    at          INTEGER NOT NULL,
    changes     TEXT NOT NULL,
    language    TEXT,
    question_id TEXT,
    PRIMARY KEY (interview, version)
) STRICT, WITHOUT ROWID;

-- The pad as it was when it moved on to another question. Code for no question has the id ''.
CREATE TABLE pad_solution (
    interview   TEXT NOT NULL REFERENCES interview (id),
    question_id TEXT NOT NULL,
    version     INTEGER NOT NULL,
    language    TEXT NOT NULL,
    text        TEXT NOT NULL,
    PRIMARY KEY (interview, question_id)
) STRICT;

-- Notes on the whole interview have the question id ''. `ticks` is a JSON list of indexes.
CREATE TABLE notebook (
    interview   TEXT NOT NULL REFERENCES interview (id),
    person      TEXT NOT NULL REFERENCES person (id),
    question_id TEXT NOT NULL,
    revision    INTEGER NOT NULL,
    shared      INTEGER NOT NULL,
    saved_at    INTEGER NOT NULL,
    ticks       TEXT NOT NULL,
    text        TEXT NOT NULL,
    PRIMARY KEY (interview, person, question_id)
) STRICT;
CREATE INDEX notebook_by_person ON notebook (person);

-- JSON: starter code, tests and solution by question id and language.
ALTER TABLE kit ADD COLUMN code TEXT;
