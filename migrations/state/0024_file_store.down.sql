-- The command that runs this is refused until every file has its parts again.
DROP TABLE ended_link;
DROP TABLE system_alert;
DROP TABLE offsite_backup;
DROP TABLE pending_file;
UPDATE acme_certificate SET body = json_remove(body, '$.order') WHERE body ->> 'order' IS NOT NULL;
