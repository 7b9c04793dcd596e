-- Schema version 16: the commands of one request can be applied as a batch, and requests about one
-- person or position find their rows through an index.

-- The export of a person's own data.
CREATE INDEX audit_by_actor ON audit (by) WHERE by IS NOT NULL;
CREATE INDEX amendment_of_person ON amendment (person);
CREATE INDEX adjustment_of_person ON adjustment (person);
CREATE INDEX contest_of_person ON contest (person);

-- When the schema version was raised, and the audit log filtered by action.
CREATE INDEX audit_by_action ON audit (action);

-- Staff among many candidates.
CREATE INDEX person_by_role ON person (role);

-- One page of positions, and how many one person has opened.
CREATE INDEX position_by_age ON position (created_at, id);
CREATE INDEX position_of_owner ON position (owner);

-- Whether a live interview is still to ask from a kit.
CREATE INDEX interview_ahead_by_kit ON interview (kit_id)
    WHERE kind = 'live' AND state IN ('scheduled', 'lobby', 'live');
