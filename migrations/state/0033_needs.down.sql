UPDATE content_check SET detail = json_remove(detail, '$.job', '$.coaching') WHERE detail IS NOT NULL;
DROP TABLE llm_server;
ALTER TABLE job_plan DROP COLUMN needs;
