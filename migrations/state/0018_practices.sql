-- Schema version 18: practice styles, claimed key points and the organisation's purpose.

-- `coached` or `mock`. A practice without a row was created without a style.
CREATE TABLE practice_style (
    interview TEXT PRIMARY KEY REFERENCES interview (id),
    style     TEXT NOT NULL
) STRICT, WITHOUT ROWID;

-- "I said this". A claim that is taken back keeps its row, so that a legal hold loses nothing.
CREATE TABLE point_claim (
    interview TEXT NOT NULL REFERENCES interview (id),
    answer    TEXT NOT NULL,
    point     INTEGER NOT NULL,
    claimed   INTEGER NOT NULL,
    at        INTEGER NOT NULL,
    PRIMARY KEY (interview, answer, point)
) STRICT, WITHOUT ROWID;

-- `practice`, `hiring` or `both`. NULL counts as `both`.
ALTER TABLE cluster ADD COLUMN purpose TEXT;
