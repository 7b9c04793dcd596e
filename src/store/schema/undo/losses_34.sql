SELECT 'class list rows that lose their match to a member', count(*) FROM matched_row
UNION ALL SELECT 'erased class list rows that an older backup could bring back', count(*)
FROM erased_row
UNION ALL SELECT 'kits of restricted positions that all staff see again', count(*)
FROM restricted_kit
UNION ALL SELECT 'reminders to send again the group links that a restore ended', count(*)
FROM ended_link WHERE kind IN ('group_invitation', 'join_link')
UNION ALL SELECT 'records that a copied guest link was used', count(*) FROM link_copy_use
UNION ALL SELECT 'approvals to delete a hired person''s record', count(*) FROM hire_release
UNION ALL SELECT 'the funnel''s counts of deleted applications', count(*) FROM funnel_expired
