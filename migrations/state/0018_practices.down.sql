-- Rolls schema version 18 back. Practices stay, without their style and claimed points.

ALTER TABLE cluster DROP COLUMN purpose;
DROP TABLE point_claim;
DROP TABLE practice_style;
