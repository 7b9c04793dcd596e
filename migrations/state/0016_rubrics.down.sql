-- Removes the rubric fields from kits, because earlier releases refuse them. They ignore `content`
-- in stored analyses, so that stays.
UPDATE kit SET body = json_set(body, '$.questions', json((
    SELECT json_group_array(
        json_remove(one.value, '$.follow_ups', '$.example', '$.reference', '$.red_flags'))
    FROM json_each(kit.body, '$.questions') AS one)))
WHERE (instr(body, '"follow_ups":') OR instr(body, '"example":') OR instr(body, '"reference":')
    OR instr(body, '"red_flags":'));
-- Pinned kits keep the hashes that they were stored under.
UPDATE pinned_kit SET body = json_set(body, '$.questions', json((
    SELECT json_group_array(
        json_remove(one.value, '$.follow_ups', '$.example', '$.reference', '$.red_flags'))
    FROM json_each(pinned_kit.body, '$.questions') AS one)))
WHERE (instr(body, '"follow_ups":') OR instr(body, '"example":') OR instr(body, '"reference":')
    OR instr(body, '"red_flags":'));
-- A draft may hold anything; one whose questions are not all objects is left as it is.
UPDATE kit_draft SET body = json_set(body, '$.questions', json((
    SELECT json_group_array(
        json_remove(one.value, '$.follow_ups', '$.example', '$.reference', '$.red_flags'))
    FROM json_each(kit_draft.body, '$.questions') AS one)))
WHERE (instr(body, '"follow_ups":') OR instr(body, '"example":') OR instr(body, '"reference":')
    OR instr(body, '"red_flags":'))
    AND json_type(body, '$.questions') = 'array'
    AND NOT EXISTS (SELECT 1 FROM json_each(kit_draft.body, '$.questions') WHERE type <> 'object');
