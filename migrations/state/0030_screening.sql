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
    text      TEXT NOT NULL,
    PRIMARY KEY (person, topic, sent_at)
) STRICT, WITHOUT ROWID;
CREATE INDEX email_note_of_interview ON email_note (interview) WHERE interview IS NOT NULL;
