-- Steps that are undone, repeated or taken late.

-- Class lists.

-- The coaches' task to check a class list, on which an erased member may have stayed.
CREATE TABLE list_check (
    group_id TEXT NOT NULL,
    -- A row that is likely to be theirs, or empty.
    id       TEXT NOT NULL,
    at       INTEGER NOT NULL,
    PRIMARY KEY (group_id, id)
) STRICT, WITHOUT ROWID;

-- The browser and the device on which a session began.
ALTER TABLE session ADD COLUMN browser TEXT;
ALTER TABLE session ADD COLUMN device TEXT;
