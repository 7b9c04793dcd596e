DROP TABLE email_template_translation;
ALTER TABLE application_form DROP COLUMN notice;
ALTER TABLE application_form DROP COLUMN agreement;
ALTER TABLE application_form DROP COLUMN language;
ALTER TABLE consent DROP COLUMN language;
DROP TABLE consent_text;
ALTER TABLE position DROP COLUMN language;
ALTER TABLE person DROP COLUMN browser_language;
ALTER TABLE person DROP COLUMN language;
