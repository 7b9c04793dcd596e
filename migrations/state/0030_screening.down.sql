DROP TABLE email_note;
DROP TABLE day_off;
ALTER TABLE appointment DROP COLUMN format;
ALTER TABLE position DROP COLUMN round_formats;
