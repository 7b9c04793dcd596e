//! The tables of groups. What is handed in, and each comment on it, goes with its practice.
//! A receipt stays until its member is erased, or its group deleted.

use super::{About, PERSON, Table, record, table};
use super::{Clock::*, Erasure::*, Export::*, Owner::*, Text::*};

pub(super) const GROUPS: &[Table] = &[
    table("coach", &[PERSON]).export(Rows("coach", "")),
    table("coaching_group", &[]).times(&[Past("created_at archived_at")]).texts(&[Redacted(
        "name",
        About::Group("id"),
        None,
    )]),
    table("group_member", &[PERSON]).times(&[Past("joined_at")]).texts(&[Own("sort_name")]).export(
        Query(
            "groups",
            "SELECT g.id, g.name, iif(m.is_coach, 'coach', 'member') AS role, m.joined_at
         FROM group_member AS m JOIN coaching_group AS g ON g.id = m.group_id WHERE m.person = ?1",
        ),
    ),
    table("former_member", &[PERSON])
        .times(&[Past("joined_at left_at")])
        .texts(&[Own("sort_name"), Structured("was_removed")])
        .export(Query(
            "former-groups",
            "SELECT g.id, g.name, m.joined_at, m.left_at, m.was_removed
         FROM former_member AS m JOIN coaching_group AS g ON g.id = m.group_id WHERE m.person = ?1",
        )),
    // A typed address or a coach's choice may be wrong, so neither shows a member the list's details.
    record("class_list_row", &[PERSON])
        .times(&[Past("saved_at")])
        .texts(&[Own("name given_name surname student_number section email uncorrected")])
        .export(Query(
            "class-lists",
            "WITH own AS (SELECT iif(sign_in_email_confirmed, sign_in_email, email) AS address
                          FROM person WHERE id = ?1)
         SELECT r.group_id, r.saved_at, d.name, d.given_name, d.surname, d.student_number,
             d.section, d.email, d.uncorrected,
             iif(d.id IS NULL, 'the listed address is not confirmed; ask the coach', NULL) AS withheld
         FROM own, class_list_row AS r LEFT JOIN class_list_row AS d
             ON d.id = r.id AND d.version = r.version AND (NOT d.is_listed OR d.email = own.address)
         WHERE r.person = ?1 OR r.person IS NULL AND r.email = own.address
         ORDER BY r.id, r.version",
        )),
    table("matched_row", &[PERSON]).export(Internal),
    table("erased_row", &[]),
    table("list_check", &[]).times(&[Past("at")]),
    table("assignment", &[])
        .times(&[Fixed("opens_at due_at"), Past("created_at reminded_at")])
        .texts(&[
            Redacted("title note", About::Group("group_id"), None),
            Verbatim("questions rubrics earlier_wordings ad"),
        ]),
    table("waiting_announcement", &[]).erasure(&[Clear("by")]),
    table("assignment_excuse", &[PERSON]).export(Query(
        "excused-assignments",
        "SELECT e.assignment, a.title FROM assignment_excuse AS e
         JOIN assignment AS a ON a.id = e.assignment WHERE e.person = ?1 ORDER BY e.assignment",
    )),
    table("announcement_usage", &[PERSON])
        .times(&[Day("day")])
        .texts(&[Structured("announced")])
        .export(Internal),
    table("assignment_extension", &[PERSON])
        .times(&[Fixed("due_at")])
        .export(Rows("extensions", "assignment")),
    record("hand_in_receipt", &[PERSON])
        .times(&[Past("first_handed_in_at answered_at reviewed_at")])
        .texts(&[Structured("answered reviewed readable taken_back waiting practice gone")])
        .export(Query(
            "hand-in-receipts",
            "SELECT r.assignment, a.title, r.first_handed_in_at, r.answered_at, r.reviewed_at,
             (SELECT sum(r.answered >> key & 1) FROM json_each(a.questions)) AS questions_answered,
             r.gone FROM hand_in_receipt AS r JOIN assignment AS a ON a.id = r.assignment
         WHERE r.person = ?1 ORDER BY r.assignment",
        )),
    record("hand_in_outcome", &[PERSON])
        .times(&[Past("at")])
        .texts(&[Structured("asked owed")])
        .export(Query(
            "hand-in-outcomes",
            "SELECT o.assignment, a.title, iif(o.asked, 'redo', 'accepted') AS outcome, o.at,
             (SELECT group_concat(key + 1, ', ') FROM json_each(a.questions)
              WHERE o.asked >> key & 1) AS questions_to_redo
         FROM hand_in_outcome AS o JOIN assignment AS a ON a.id = o.assignment
         WHERE o.person = ?1 ORDER BY o.assignment",
        )),
    table("assigned_practice", &[Interview, PERSON]).export(Query(
        "assignments",
        "SELECT p.interview, a.id, a.title, a.note, a.due_at FROM assigned_practice AS p
         JOIN assignment AS a ON a.id = p.assignment WHERE p.person = ?1 ORDER BY p.interview",
    )),
    record("hand_in", &[Interview, PERSON])
        .times(&[Past("handed_in_at withdrawn_at reviewed_at")])
        .texts(&[Structured("chosen unseen is_suspended")])
        .export(Rows("hand-ins", "handed_in_at")),
    table("hand_in_reader", &[Interview]).times(&[Past("at")]).erasure(&[Clear("by")]).export(
        Query(
            "hand-in-readers",
            "SELECT interview, by, at FROM hand_in_reader
         WHERE by = ?1 OR interview IN (SELECT id FROM interview WHERE owner = ?1)
         ORDER BY at",
        ),
    ),
    record("coach_comment", &[Interview])
        .times(&[Past("at")])
        .texts(&[Redacted("text", About::Interview("interview"), Some("by"))])
        .erasure(&[Clear("by")])
        .export(Query(
            "coach-comments",
            "SELECT * FROM coach_comment
         WHERE by = ?1 OR interview IN (SELECT id FROM interview WHERE owner = ?1)
         ORDER BY id",
        )),
    // A hold keeps the text of a draft that is changed or deleted (`held_versions`).
    table("comment_draft", &[Interview, Person("by")])
        .times(&[Past("at")])
        .texts(&[Redacted("text", About::Interview("interview"), Some("by"))])
        .export(Rows("comment-drafts", "id")),
    table("saved_comment", &[PERSON]).texts(&[Redacted("text", About::Coached, Some("person"))]).export(Rows("saved-comments", "id")),
];
