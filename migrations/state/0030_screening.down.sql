UPDATE search_entry SET terms = NULL
WHERE (person, position) IN (SELECT person, position FROM application_form WHERE body <> '[]');
UPDATE application_page SET body = json_set(body, '$.questions', json((
    SELECT json_group_array(json_remove(value, '$.kind', '$.options'))
    FROM json_each(body, '$.questions'))))
WHERE instr(body, '"kind":');
DROP INDEX pipeline_entry_not_told;
ALTER TABLE pipeline_entry DROP COLUMN not_told;
UPDATE candidate_comment SET text = iif(opinion = 'yes', 'Yes', 'No') WHERE text = '';
DROP INDEX candidate_comment_asking;
ALTER TABLE candidate_comment DROP COLUMN opinion;
ALTER TABLE candidate_comment DROP COLUMN mentions;
ALTER TABLE application_form DROP COLUMN allows_other_positions;
DROP INDEX applicant_kept;
ALTER TABLE applicant DROP COLUMN kept_by;
ALTER TABLE applicant DROP COLUMN kept_at;
ALTER TABLE applicant DROP COLUMN told_by;
ALTER TABLE applicant DROP COLUMN told_at;
DROP TABLE email_note;
DROP TABLE day_off;
ALTER TABLE appointment DROP COLUMN format;
ALTER TABLE position DROP COLUMN round_formats;
UPDATE email_template SET subject = replace(subject, '{first_name}', '{name}'),
    text = replace(text, '{first_name}', '{name}');
