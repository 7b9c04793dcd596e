//! The tables of groups. What is handed in, and each comment on it, goes with its practice.

use super::{Clock::*, Erasure::*, Export::*, Owner::*};
use super::{PERSON, Table, record, table};

pub(super) const GROUPS: &[Table] = &[
    table("coach", &[PERSON]).export(Rows("coach", "")),
    table("coaching_group", &[]),
    table("group_member", &[PERSON]).export(Query(
        "groups",
        "SELECT g.id, g.name, iif(m.is_coach, 'coach', 'member') AS role, m.joined_at
         FROM group_member AS m JOIN coaching_group AS g ON g.id = m.group_id WHERE m.person = ?1",
    )),
    table("assignment", &[]).clock(Past("reminded_at")),
    table("assigned_practice", &[Interview, PERSON]).export(Query(
        "assignments",
        "SELECT p.interview, a.id, a.title, a.note, a.due_at FROM assigned_practice AS p
         JOIN assignment AS a ON a.id = p.assignment WHERE p.person = ?1 ORDER BY p.interview",
    )),
    record("hand_in", &[Interview, PERSON])
        .clock(Past("handed_in_at"))
        .export(Rows("hand-ins", "handed_in_at")),
    record("coach_comment", &[Interview]).erasure(&[Clear("by")]).export(Query(
        "coach-comments",
        "SELECT * FROM coach_comment
         WHERE by = ?1 OR interview IN (SELECT interview FROM hand_in WHERE person = ?1)
         ORDER BY id",
    )),
    // A hold keeps the text of a draft that is changed or deleted (`held_versions`).
    table("comment_draft", &[Interview, Person("by")]).export(Rows("comment-drafts", "id")),
];
