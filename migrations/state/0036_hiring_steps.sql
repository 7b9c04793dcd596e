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
-- A later round now stops an unused booking link, and a hold waits for scorecards.
INSERT OR IGNORE INTO pipeline_backlog
SELECT person FROM open_booking_link
UNION SELECT c.person FROM decision AS d CROSS JOIN interview_candidate AS c
WHERE d.outcome = 'hold' AND c.interview = d.interview ORDER BY 1;
