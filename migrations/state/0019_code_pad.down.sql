-- Rolls schema version 19 back. Code, chat and notebooks are lost.

-- Events have no gaps, so the new kinds become corrections of no passage, which every reader skips.
UPDATE event SET kind = 'transcript.corrected', data = '{"of":0,"text":""}', by = NULL
WHERE kind IN ('chat.message', 'code.ran', 'interview.reset');

ALTER TABLE kit DROP COLUMN code;
DROP TABLE notebook;
DROP TABLE pad_solution;
DROP TABLE pad_edit;
DROP TABLE pad;
