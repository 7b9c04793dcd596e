//! Deletes one attempt from a practice that has other answers.
//!
//! Its events are overwritten, so `seq` has no gaps and no reader needs a filter. They then show a
//! question that was skipped, and a follow-up that was never asked.

use std::collections::BTreeMap;

use greenroom_domain::command::Envelope;
use greenroom_domain::id::{AnswerId, QuestionId};
use greenroom_domain::interviews::event::{Event, EventKind};
use greenroom_domain::interviews::interview::QuestionReason;
use greenroom_domain::interviews::room::{self, Room};
use greenroom_domain::practice::{RETRY, STRETCH};
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use super::code;
use crate::apply::ApplyResult;
use crate::apply::groups::{hand_ins, receipts};
use crate::apply::interviews::rooms;
use crate::{query, tables};

/// An answer with its follow-up question and the replies to that.
pub(super) struct Attempt {
    answer: AnswerId,
    question: QuestionId,
    /// The follow-up question, which can quote the answer, and its retries.
    follow_ups: Vec<QuestionId>,
    reasons: BTreeMap<QuestionId, QuestionReason>,
}

impl Attempt {
    pub(super) fn find(db: &Connection, room: &Room, answer: AnswerId) -> ApplyResult<Attempt> {
        let question = room.questions.iter().find(|one| one.answer_id == Some(answer));
        let question = question.ok_or_else(|| Refusal::not_found("answer"))?.id;
        let (reasons, mut follow_ups) =
            (query::interviews::event::chosen(db, room.plan.id)?, Vec::new());
        // A question comes after the one that it is about, so one pass finds them all.
        for later in &room.questions {
            if let Some(QuestionReason { rule, about: Some(about), .. }) = reasons.get(&later.id)
                && rule != STRETCH
                && (follow_ups.contains(about) || *about == question && rule != RETRY)
            {
                follow_ups.push(later.id);
            }
        }
        Ok(Attempt { answer, question, follow_ups, reasons })
    }

    pub(super) fn has(&self, question: QuestionId) -> bool {
        question == self.question || self.follow_ups.contains(&question)
    }

    /// Returns the event for the clients that have the attempt. The report must be built again.
    pub(super) fn delete(
        self,
        db: &Connection,
        envelope: &Envelope,
        mut room: Room,
    ) -> ApplyResult<Event> {
        // Coaches and the readers of a link were never meant to see the earlier attempt.
        if self.uncovers_earlier(db, &room)? {
            if !query::groups::hand_in::leaves_out(db, room.plan.id, self.answer)? {
                hand_ins::withdraw(db, envelope.at, room.plan.id)?;
            }
            db.execute(
                "UPDATE share SET revoked_at = ?2
                 WHERE interview = ?1 AND revoked_at IS NULL AND expires_at > ?2",
                params![room.plan.id, envelope.at.0],
            )?;
        }
        let what = EventKind::AnswerDeleted {
            answer_id: self.answer,
            question_id: self.question,
            follow_ups: self.follow_ups.clone(),
        };
        let event = Event { seq: room.last_seq + 1, at: envelope.at, by: envelope.by, what };
        room::fold(&mut room, &event);
        let (interview, with_code) = (room.plan.id.to_string(), self.unused_code(&room));
        let questions = serde_json::to_string(&[&[self.question], &self.follow_ups[..]].concat())?;
        code::remove(db, room.plan.id, &with_code)?;
        self.overwrite_events(db, &interview, &questions, &with_code)?;
        receipts::deleting(db, &interview, || delete_answers(db, &interview, &questions))?;
        self.write_questions(db, &room)?;
        rooms::write_event(db, room.plan.id, &event)?;
        rooms::write_room(db, &room)?;
        Ok(event)
    }

    /// A question, and those that it retries, back to the first.
    fn chain(&self, question: QuestionId) -> impl Iterator<Item = QuestionId> {
        let retried = |id: &QuestionId| self.reasons.get(id).filter(|why| why.rule == RETRY)?.about;
        std::iter::successors(Some(question), retried).take(self.reasons.len() + 1)
    }

    /// Whether an earlier attempt takes this one's place in the report.
    fn uncovers_earlier(&self, db: &Connection, room: &Room) -> ApplyResult<bool> {
        let first = self.chain(self.question).last();
        let mut attempts = query::interviews::interview::answers(db, room.plan.id)?;
        attempts.retain(|one| self.chain(one.question_id).last() == first);
        Ok(matches!(&attempts[..], [_, .., latest] if latest.id == self.answer))
    }

    /// The questions whose code and runs no attempt needs any more. A retry builds on the code of
    /// the attempts before it.
    fn unused_code(&self, room: &Room) -> Vec<QuestionId> {
        let remaining = room.questions.iter().filter(|one| {
            one.answer_id.is_some() || one.skipped_seq.is_none() && !room.state.is_over()
        });
        let needed: Vec<QuestionId> = remaining.flat_map(|one| self.chain(one.id)).collect();
        let unused = self.chain(self.question).filter(|id| !needed.contains(id));
        unused.chain(self.follow_ups.iter().copied()).collect()
    }

    /// A transcript line that names no question is part of each answer that was open at the time.
    fn overwrite_events(
        &self,
        db: &Connection,
        interview: &str,
        questions: &str,
        with_code: &[QuestionId],
    ) -> ApplyResult<()> {
        let follow_ups = serde_json::to_string(&self.follow_ups)?;
        db.execute(
            "WITH turn AS MATERIALIZED (
                 SELECT q.id, q.asked_seq, a.seq FROM json_each(?2) AS wanted
                 CROSS JOIN question AS q ON q.id = wanted.value
                 LEFT JOIN answer AS a ON a.id = q.answer_id),
             gone AS MATERIALIZED (
                 SELECT seq FROM event AS e WHERE interview = ?1 AND CASE kind
                     WHEN 'transcript.final' THEN coalesce(
                         data ->> '$.question_id' IN (SELECT id FROM turn),
                         EXISTS (SELECT 1 FROM turn WHERE e.seq BETWEEN asked_seq AND turn.seq))
                     WHEN 'code.ran'
                         THEN data ->> '$.question_id' IN (SELECT value FROM json_each(?4))
                     ELSE data ->> '$.question_id' IN (SELECT value FROM json_each(?3)) END)
             UPDATE event SET kind = 'transcript.removed', data = '{\"listen\":\"\"}', by = NULL
             WHERE interview = ?1
             AND (seq IN gone OR kind = 'transcript.corrected' AND data ->> '$.of' IN gone)",
            [interview, questions, &follow_ups, &serde_json::to_string(with_code)?],
        )?;
        db.execute(
            "UPDATE event SET kind = 'question.skipped', data = json_object('question_id', ?2)
             WHERE (interview, seq) = (SELECT interview, seq FROM answer WHERE id = ?1)",
            params![self.answer, self.question],
        )?;
        Ok(())
    }

    fn write_questions(&self, db: &Connection, room: &Room) -> ApplyResult<()> {
        db.execute(
            "UPDATE question SET answer_id = NULL, skipped_seq = ?2 WHERE id = ?1",
            params![self.question, room.last_seq as i64],
        )?;
        for follow_up in &self.follow_ups {
            db.execute("DELETE FROM question WHERE id = ?1", [follow_up])?;
        }
        // The next question's position is the number of questions.
        for (position, question) in (0_i64..).zip(&room.questions) {
            db.prepare_cached("UPDATE question SET position = ?2 WHERE id = ?1 AND position > ?2")?
                .execute(params![question.id, position])?;
        }
        Ok(())
    }
}

/// Deletes the answers to a JSON array of questions, and what was made from them.
fn delete_answers(db: &Connection, interview: &str, questions: &str) -> ApplyResult<()> {
    let of_questions = "interview = ?1 AND question_id IN (SELECT value FROM json_each(?2))";
    let mut on_answers = vec!["content_check", "reading", "point_claim", "conflict_dismissal"];
    if tables::has(db, "coach_comment")? {
        on_answers.extend(["coach_comment", "comment_draft"]);
    }
    for table in on_answers {
        let sql = format!(
            "DELETE FROM {table}
             WHERE interview = ?1 AND answer IN (SELECT id FROM answer WHERE {of_questions})"
        );
        db.execute(&sql, [interview, questions])?;
    }
    for table in ["note", "answer"] {
        db.execute(&format!("DELETE FROM {table} WHERE {of_questions}"), [interview, questions])?;
    }
    for table in ["report", "stale_report"] {
        db.execute(&format!("DELETE FROM {table} WHERE interview = ?1"), [interview])?;
    }
    Ok(())
}
