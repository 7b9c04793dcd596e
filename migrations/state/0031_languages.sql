-- Languages are ISO 639-1 codes. `language` is the person's choice. Without one, their emails use
-- `browser_language`, which starts as the language of the person who added them.
ALTER TABLE person ADD COLUMN language TEXT;
ALTER TABLE person ADD COLUMN browser_language TEXT;

-- The language of its candidates' pages and emails.
ALTER TABLE position ADD COLUMN language TEXT;

-- The organisation's own consent texts.
CREATE TABLE consent_text (
    language TEXT PRIMARY KEY,
    text     TEXT NOT NULL
) STRICT, WITHOUT ROWID;

-- The language of `text`, if it is known.
ALTER TABLE consent ADD COLUMN language TEXT;

-- What the form showed: its language, the wording of a ticked agreement, and the privacy notice.
ALTER TABLE application_form ADD COLUMN language TEXT;
ALTER TABLE application_form ADD COLUMN agreement TEXT;
ALTER TABLE application_form ADD COLUMN notice TEXT;

-- Edited templates in languages other than English. Those in `email_template` have no language.
CREATE TABLE email_template_translation (
    name     TEXT NOT NULL,
    language TEXT NOT NULL,
    subject  TEXT NOT NULL,
    text     TEXT NOT NULL,
    PRIMARY KEY (name, language)
) STRICT, WITHOUT ROWID;
