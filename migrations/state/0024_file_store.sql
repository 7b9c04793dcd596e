-- Uploaded files beside the database, off-site backups, and what needs an admin.
--
-- From this version on, a row of `file` without rows in `file_part` has its bytes in the data
-- directory. Commands move the existing parts there in small steps.

-- A file whose bytes are on their way to the nodes. A node accepts only the files that its state
-- names, here or in `file`, and deletes all others.
CREATE TABLE pending_file (
    file     TEXT PRIMARY KEY,
    uploader TEXT,
    subject  TEXT,
    begun_at INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE INDEX pending_file_of_uploader ON pending_file (uploader, begun_at);

-- Where encrypted copies of backups go, and the newest one there.
CREATE TABLE offsite_backup (
    one      INTEGER PRIMARY KEY CHECK (one = 1),
    settings TEXT NOT NULL,
    newest   TEXT
) STRICT;

-- A problem of the installation about which the admins were emailed.
CREATE TABLE system_alert (
    key  TEXT PRIMARY KEY,
    what TEXT NOT NULL,
    fix  TEXT NOT NULL,
    at   INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

-- A link that a restore or recovery ended. `subject` is the id of an interview or a booking link.
CREATE TABLE ended_link (
    person  TEXT NOT NULL,
    kind    TEXT NOT NULL,
    subject TEXT NOT NULL,
    until   INTEGER NOT NULL,
    sent_at INTEGER,
    PRIMARY KEY (person, kind, subject)
) STRICT, WITHOUT ROWID;
