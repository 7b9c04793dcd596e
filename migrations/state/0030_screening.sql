-- The format and address of each round that is not by video, as an object by round id.
ALTER TABLE position ADD COLUMN round_formats TEXT;

-- 'phone' or 'on_site'; NULL for video. It is copied from the round when the row is created.
ALTER TABLE appointment ADD COLUMN format TEXT;

-- The dates on which the organisation offers no slots, in days since 1970, both inclusive.
CREATE TABLE day_off (
    first_day INTEGER NOT NULL,
    last_day  INTEGER NOT NULL,
    name      TEXT,
    PRIMARY KEY (first_day, last_day)
) STRICT, WITHOUT ROWID;

-- What staff added to an email to the candidate `person`. `topic` is the id of a booking link, whose
-- `sent_at` selects the note, or of a cancelled interview.
CREATE TABLE email_note (
    person    TEXT NOT NULL REFERENCES person (id),
    topic     TEXT NOT NULL,
    sent_at   INTEGER NOT NULL,
    position  TEXT,
    interview TEXT,
    by        TEXT,
    text      TEXT NOT NULL,
    PRIMARY KEY (person, topic, sent_at)
) STRICT, WITHOUT ROWID;
CREATE INDEX email_note_of_interview ON email_note (interview) WHERE interview IS NOT NULL;

-- When a rejected candidate was last told. `told_by` is set if a person marked that by hand.
ALTER TABLE applicant ADD COLUMN told_at INTEGER;
ALTER TABLE applicant ADD COLUMN told_by TEXT;
-- Whoever closed a position without an email said that they told its candidates in another way.
UPDATE applicant AS a SET told_at = s.at FROM applicant_status AS s
WHERE s.person = a.person AND s.position = a.position AND s.reason = 'Position closed'
AND NOT EXISTS (
    SELECT 1 FROM decision_email WHERE person = s.person AND position = s.position AND at >= s.at);
-- Who chose to keep the candidate in mind, and when.
ALTER TABLE applicant ADD COLUMN kept_at INTEGER;
ALTER TABLE applicant ADD COLUMN kept_by TEXT;
CREATE INDEX applicant_kept ON applicant (position, person, kept_at) WHERE kept_at IS NOT NULL;

-- 1 if the applicant agreed to be considered for other positions.
ALTER TABLE application_form ADD COLUMN allows_other_positions INTEGER;

-- The colleagues whom a comment asks, as a JSON array of ids, and its author's yes or no.
ALTER TABLE candidate_comment ADD COLUMN mentions TEXT;
ALTER TABLE candidate_comment ADD COLUMN opinion TEXT;
CREATE INDEX candidate_comment_asking ON candidate_comment (position, mentions)
    WHERE mentions IS NOT NULL;

ALTER TABLE pipeline_entry ADD COLUMN not_told INTEGER NOT NULL DEFAULT 0;
CREATE INDEX pipeline_entry_not_told ON pipeline_entry (position, hidden_from, not_told)
    WHERE not_told;
INSERT OR IGNORE INTO pipeline_backlog SELECT person FROM pipeline_entry WHERE stage = 8 ORDER BY 1;

-- The search index now covers answers.
UPDATE search_entry SET terms = NULL
WHERE (person, position) IN (SELECT person, position FROM application_form WHERE body <> '[]');
