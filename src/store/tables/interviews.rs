//! The tables of kits, and of what happens in an interview or a practice.

use super::{Clock::*, Erasure::*, Export::*, Owner::*, Retention::*};
use super::{PERSON, Table, record, table};

pub(super) const KITS: &[Table] = &[
    table("kit", &[]).erasure(&[Reassign("by")]),
    table("kit_draft", &[]).erasure(&[Reassign("by")]),
    table("pinned_kit", &[]),
    table("calibration", &[]).erasure(&[Clear("by")]),
    table("calibration_in_force", &[]).erasure(&[Clear("by")]),
];

pub(super) const INTERVIEWS: &[Table] = &[
    // A clock correction leaves its times as its events record them.
    record("interview", &[Via("person")])
        .erasure(&[Anonymised])
        .retention(InterviewRule)
        .export(RoomQuery("interview", "SELECT * FROM interview WHERE id = ?1 AND ?2 = ?2")),
    record("interview_kit", &[Interview]).export(Internal),
    record("member", &[Via("interview"), Via("person")]).export(RoomQuery(
        "members",
        "SELECT m.part, p.display_name, m.person FROM member AS m
         JOIN person AS p ON p.id = m.person WHERE m.interview = ?1 AND ?2 = ?2",
    )),
    table("open_member", &[Via("member")]).export(Derived),
    table("guest_link", &[Interview, PERSON]).export(Secret),
    record("question", &[Interview]).export(RoomQuery(
        "questions",
        "SELECT * FROM question WHERE interview = ?1 AND ?2 = ?2
         AND asked_seq IS NOT NULL ORDER BY position",
    )),
    record("event", &[Interview]).erasure(&[IdStays]).export(RoomRows("events", "seq")),
    record("answer", &[Interview]).erasure(&[Anonymised]).export(RoomQuery(
        "answers",
        "SELECT a.id, a.question_id, a.seq, a.at, a.text, a.words, a.duration_ms,
         CASE i.kind WHEN 'practice' THEN a.analysis END AS analysis
         FROM answer AS a JOIN interview AS i ON i.id = a.interview
         WHERE a.interview = ?1 AND a.person = ?2 ORDER BY a.seq",
    )),
    record("note", &[Interview, Person("by")]).export(RoomRows("notes", "at")),
    record("notebook", &[Interview, PERSON]).export(RoomRows("notebook", "")),
    record("pad", &[Interview]).erasure(&[Anonymised]).export(RoomQuery(
        "code",
        "SELECT nullif(question_id, '') AS question_id, version, language, text FROM pad_solution
         WHERE interview = ?1 AND ?2 = ?2 UNION ALL
         SELECT question_id, version, language, text FROM pad WHERE interview = ?1
         ORDER BY version",
    )),
    record("pad_solution", &[Interview]).erasure(&[Anonymised]).export(CoveredBy("code")),
    record("pad_edit", &[Interview]).erasure(&[IdStays]).export(RoomQuery(
        "code-edits",
        "SELECT * FROM pad_edit WHERE interview = ?1 AND by = ?2 ORDER BY version",
    )),
    record("pad_draft", &[Interview, Person("by")]).export(RoomRows("code-drafts", "base_version")),
    table("pad_author", &[Interview, PERSON]).export(Derived),
    table("outline", &[Interview]).export(Derived),
    record("outline_correction", &[Interview]).erasure(&[Clear("by")]).export(Query(
        "outline-corrections",
        "SELECT * FROM outline_correction WHERE by = ?1 ORDER BY at",
    )),
    table("unfinished_recording", &[Interview, PERSON]).export(Staff),
    table("room_usage", &[Interview, PERSON]).export(Derived),
    record("report", &[Interview]).export(CoveredBy("report")),
    table("stale_report", &[Interview]).retention(Temporary).export(Internal),
    table("share", &[Interview, Person("by")])
        .clock(Lifetime)
        .export(RoomRows("shares", "created_at")),
    record("feedback", &[Interview, PERSON]).export(Rows("feedback", "at")),
];

pub(super) const PRACTICE: &[Table] = &[
    record("reading", &[Interview]).export(RoomRows("readings", "at")),
    record("content_check", &[Interview]).export(RoomQuery(
        "content-checks",
        "SELECT c.* FROM content_check AS c JOIN interview AS i ON i.id = c.interview
         WHERE c.interview = ?1 AND i.kind = 'practice' AND i.owner = ?2
         AND c.analysis IS NOT NULL ORDER BY c.at",
    )),
    record("job_practice", &[Interview]).export(RoomRows("job", "")),
    record("practice_style", &[Interview]).export(RoomRows("style", "")),
    record("point_claim", &[Interview]).export(RoomRows("claims", "at")),
    record("chosen_rubric", &[Interview]).export(RoomRows("key-points", "")),
    record("practice_retry", &[Interview]).export(RoomRows("retry", "")),
    record("conflict_dismissal", &[Interview]).export(RoomRows("dismissals", "")),
    table("retried_answer", &[Via("answer")]).export(Derived),
    table("practice_change", &[Via("interview")]).export(Derived),
    table("practice_revision", &[Via("person")]).export(Derived),
];
