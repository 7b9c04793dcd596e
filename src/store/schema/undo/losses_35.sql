WITH for_question (story, job) AS (
    SELECT choice.value ->> '$[1].story', choice.value ->> 0
    FROM saved_question AS q, json_each(q.kept) AS choice
),
for_need (story) AS (
    SELECT need.value ->> '$.choice.story' FROM job_plan AS p, json_each(p.needs, '$.items') AS need
),
-- A story without `facts` is a kept answer, cue notes or evidence, and goes back as it came.
used AS (
    SELECT facts, notes,
        id IN (SELECT story FROM for_question) IS TRUE AS has_question,
        id IN (SELECT story FROM for_question WHERE job IS NULL) IS TRUE AS keeps_notes,
        id IN (SELECT story FROM for_need) IS TRUE AS has_need
    FROM story WHERE deleted_at IS NULL
)
SELECT 'stories that are not chosen for a question or a line of an ad', count(*)
FROM used WHERE NOT has_question AND NOT has_need
UNION ALL SELECT 'stories that become a kept answer, without their title and cue words', count(*)
FROM used WHERE has_question AND facts NOT NULL
UNION ALL SELECT 'stories for a line of an ad that keep only their first fact', count(*)
FROM used WHERE has_need AND NOT has_question AND facts NOT NULL
UNION ALL SELECT 'notes on stories for one job or one line of an ad', count(*)
FROM used WHERE (has_question OR has_need) AND NOT keeps_notes AND notes <> ''
UNION ALL SELECT 'saved jobs that lose their rounds and outcome', count(job_rounds) FROM job_plan
