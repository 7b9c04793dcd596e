-- What a job asks for, with the person's evidence, as JSON. Null until they are stored: they are then
-- read from the ad.
ALTER TABLE job_plan ADD COLUMN needs TEXT;

-- The language model that an admin set up in the browser.
CREATE TABLE llm_server (
    one  INTEGER PRIMARY KEY CHECK (one = 1),
    body TEXT NOT NULL
) STRICT;
