DROP TABLE acme_certificate;
DROP TABLE unfinished_recording;

-- Events have no gaps, so removed lines become corrections of no passage, which every reader skips.
UPDATE event SET kind = 'transcript.corrected', data = '{"of":0,"text":""}', by = NULL
WHERE kind = 'transcript.removed';
