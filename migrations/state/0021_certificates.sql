-- The ACME account, the certificate and the progress of orders, as JSON. It holds private keys.
CREATE TABLE acme_certificate (
    one  INTEGER PRIMARY KEY CHECK (one = 1),
    body TEXT NOT NULL
) STRICT;

-- Who began to import a recording. The recording itself is only on the node that received it.
CREATE TABLE unfinished_recording (
    interview TEXT NOT NULL REFERENCES interview (id),
    person    TEXT NOT NULL REFERENCES person (id),
    PRIMARY KEY (interview, person)
) STRICT, WITHOUT ROWID;
