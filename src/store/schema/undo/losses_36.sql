-- Not listed: `erasure.is_partial` only marks a receipt that is still growing, and a row in
-- `list_import_part` blocks the undo.
SELECT 'offers without an interview, which are retracted', count(*)
FROM applicant WHERE progress ->> 'offered_at' IS NOT NULL
UNION ALL SELECT 'tasks about second applications', count(*)
FROM alert WHERE kind = 'reapplied' AND NOT done
UNION ALL SELECT 'tasks to check a class list', count(DISTINCT group_id) FROM list_check
UNION ALL SELECT 'sessions that lose the name of their browser', count(coalesce(browser, device))
FROM session
