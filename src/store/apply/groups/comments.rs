//! Saves a coach's drafts, and sends them. A sent comment can be withdrawn, but not changed.

use std::collections::BTreeSet;

use greenroom_domain::accounts::person::Person;
use greenroom_domain::groups::hand_in::{COMMENTS_MAX, CommentContent, DRAFTS_MAX, HandIn, Round};
use greenroom_domain::groups::question_set::QuestionSet;
use greenroom_domain::id::{AnswerId, CoachCommentId, InterviewId, PersonId};
use greenroom_domain::interviews::band::Band;
use greenroom_domain::operations::mail::{HAND_IN_REVIEWED, QueuedEmail};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::FAITHFUL_UNDO;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::receipts;
use crate::apply::ApplyResult;
use crate::apply::operations::outbox::emails::queue;
use crate::apply::practice::coaching;
use crate::query::{groups, schema_version};

/// A hand-in on which a coach may comment.
pub(super) struct Review<'a> {
    db: &'a Connection,
    at: Time,
    coach: PersonId,
    hand_in: HandIn,
}

impl<'a> Review<'a> {
    pub(super) fn open(
        db: &'a Connection,
        at: Time,
        coach: &Person,
        interview: InterviewId,
    ) -> ApplyResult<Review<'a>> {
        let (group, _, hand_in) = groups::hand_in::to_review(db, coach, interview)??;
        group.check_active()?;
        Ok(Review { db, at, coach: coach.id, hand_in })
    }

    pub(super) fn add(&self, id: CoachCommentId, content: &CommentContent) -> ApplyResult<()> {
        self.check_unused(id)?;
        self.check_room(id)?;
        let CommentContent { answer_id, from, to, text, band } = content;
        let (interview, band) = (self.hand_in.interview, band.map(Band::as_str));
        let added = self.db.execute(
            "INSERT INTO comment_draft SELECT ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9
             WHERE ?4 IS NULL OR EXISTS (SELECT 1 FROM answer WHERE id = ?4 AND interview = ?2)",
            params![id, interview, self.coach, answer_id, from, to, text, band, self.at.0],
        )?;
        if added == 0 { Err(Refusal::not_found("answer").into()) } else { Ok(()) }
    }

    pub(super) fn delete(&self, id: CoachCommentId) -> ApplyResult<()> {
        let deleted = self.db.execute(
            "DELETE FROM comment_draft WHERE id = ?1 AND interview = ?2 AND by = ?3",
            params![id, self.hand_in.interview, self.coach],
        )?;
        if deleted == 0 { Err(Refusal::not_found("draft").into()) } else { Ok(()) }
    }

    /// Sends the drafts on this round, and marks all of it as reviewed.
    pub(super) fn send(&self) -> ApplyResult<()> {
        let HandIn { interview, assignment, person, reviewed_at, unseen, .. } = self.hand_in;
        if self.send_drafts(interview)? == 0 && reviewed_at.is_some() && unseen.is_empty() {
            return Ok(());
        }

        let rounds = groups::hand_in::rounds(self.db, assignment, person)?;
        let own = rounds.iter().find(|round| round.hand_in.interview == interview);
        let reviewed = own.map(Round::waiting).unwrap_or_default();

        self.mark_reviewed(interview, QuestionSet::default())?;
        receipts::update_reviewed(self.db, assignment, person, reviewed)?;
        self.notify(self.hand_in.is_unread)
    }

    /// Sends the drafts in all of the member's rounds. An answer that was neither seen nor
    /// commented on keeps waiting.
    pub(super) fn send_seen(&self, seen: &BTreeSet<AnswerId>) -> ApplyResult<()> {
        let HandIn { assignment, person, .. } = self.hand_in;
        let rounds = groups::hand_in::rounds(self.db, assignment, person)?;

        let mut has_news = false;
        let mut reviewed = QuestionSet::default();
        for round in &rounds {
            let interview = round.hand_in.interview;
            let covered = self.covered(interview, seen)?;
            let shown = round.answers.iter().filter(|(_, answer)| covered.contains(answer));
            let unseen = round.unreviewed() - shown.map(|(position, _)| *position).collect();

            let is_first = round.hand_in.reviewed_at.is_none() && !covered.is_empty();
            if self.send_drafts(interview)? > 0 || is_first || unseen != round.unreviewed() {
                self.mark_reviewed(interview, unseen)?;
                has_news = true;
                reviewed = reviewed | (round.waiting() - unseen);
            }
        }
        if !has_news {
            return Ok(());
        }

        receipts::update_reviewed(self.db, assignment, person, reviewed)?;
        self.notify(rounds.iter().any(|round| round.hand_in.is_unread))
    }

    /// Sends the drafts in all of the member's rounds, and leaves their answers waiting.
    pub(super) fn send_comments(&self) -> ApplyResult<()> {
        let HandIn { assignment, person, .. } = self.hand_in;
        let rounds = groups::hand_in::rounds(self.db, assignment, person)?;

        let mut has_news = false;
        for round in &rounds {
            if self.send_drafts(round.hand_in.interview)? > 0 {
                self.mark_reviewed(round.hand_in.interview, round.unreviewed())?;
                has_news = true;
            }
        }
        if !has_news {
            return Ok(());
        }

        receipts::update(self.db, assignment, person, None)?;
        self.notify(rounds.iter().any(|round| round.hand_in.is_unread))
    }

    /// Sends the drafts in these rounds, and marks all that waits as reviewed. A new outcome marks
    /// this round as unread in any case. Returns whether there were drafts.
    pub(super) fn end(&self, rounds: &[Round], is_new: bool) -> ApplyResult<bool> {
        let mut has_comments = false;
        for round in rounds {
            let interview = round.hand_in.interview;
            let has_drafts = self.send_drafts(interview)? > 0;
            let announces = is_new && interview == self.hand_in.interview;
            if has_drafts || announces || round.waiting_count() > 0 {
                self.mark_reviewed(interview, round.unreviewed() - round.waiting())?;
            }
            has_comments |= has_drafts;
        }
        Ok(has_comments)
    }

    pub(super) fn member(&self) -> PersonId {
        self.hand_in.person
    }

    /// The answers of a practice that the coach has seen, or has a draft on.
    fn covered(
        &self,
        interview: InterviewId,
        seen: &BTreeSet<AnswerId>,
    ) -> ApplyResult<Vec<AnswerId>> {
        let sql = "SELECT id, EXISTS (SELECT 1 FROM comment_draft AS d
                                      WHERE d.interview = ?1 AND d.by = ?2 AND d.answer = a.id)
                   FROM answer AS a WHERE interview = ?1";
        let answers: Vec<(AnswerId, bool)> = self
            .db
            .prepare_cached(sql)?
            .query_map(params![interview, self.coach], |row| row.try_into())?
            .collect::<Result<_, _>>()?;

        let covered = answers.into_iter().filter(|(id, has_draft)| *has_draft || seen.contains(id));
        Ok(covered.map(|(id, _)| id).collect())
    }

    /// Returns their number.
    fn send_drafts(&self, interview: InterviewId) -> ApplyResult<usize> {
        let copy = "INSERT INTO coach_comment
            SELECT id, interview, by, answer, span_from, span_to, text, band, ?3
            FROM comment_draft WHERE interview = ?1 AND by = ?2 ORDER BY id";
        self.db.prepare_cached(copy)?.execute(params![interview, self.coach, self.at.0])?;

        let delete = "DELETE FROM comment_draft WHERE interview = ?1 AND by = ?2";
        Ok(self.db.prepare_cached(delete)?.execute(params![interview, self.coach])?)
    }

    fn mark_reviewed(&self, interview: InterviewId, unseen: QuestionSet) -> ApplyResult<()> {
        let reviewed = "UPDATE hand_in SET reviewed_at = ?2, unread = 1 WHERE interview = ?1";
        self.db.execute(reviewed, params![interview, self.at.0])?;

        if groups::has_terms(self.db)? {
            let sql = "UPDATE hand_in SET unseen = ?2 WHERE interview = ?1";
            self.db.execute(sql, params![interview, unseen.0])?;
        }
        coaching::reindex(self.db, interview)
    }

    /// One email is enough until the member has looked.
    fn notify(&self, has_unread: bool) -> ApplyResult<()> {
        if has_unread {
            return Ok(());
        }

        let HandIn { interview, person, .. } = self.hand_in;
        email(self.db, self.at, self.coach, person, interview.to_string())
    }

    /// A draft that is restored brings its own id.
    fn check_unused(&self, id: CoachCommentId) -> ApplyResult<()> {
        let sql = "SELECT 1 FROM comment_draft WHERE id = ?1
                   UNION ALL SELECT 1 FROM coach_comment WHERE id = ?1";
        if schema_version::current(self.db)? >= FAITHFUL_UNDO
            && self.db.prepare_cached(sql)?.exists([id])?
        {
            return Err(Refusal::conflict("this comment is not deleted; reload the page").into());
        }
        Ok(())
    }

    fn check_room(&self, id: CoachCommentId) -> ApplyResult<()> {
        let HandIn { interview, assignment, .. } = self.hand_in;
        let drafts = groups::comment::draft_counts(self.db, self.coach, assignment)?;
        // A deleted draft counts as long as a hold keeps it.
        let sent = "SELECT count(*) FROM (
            SELECT id FROM coach_comment WHERE interview = ?1 AND +by = ?2
            UNION SELECT substr(field, -36) FROM held_version WHERE person = ?2 AND interview = ?1
            EXCEPT SELECT id FROM comment_draft WHERE interview = ?1 AND by = ?2)
            WHERE id <> ?3";
        let sent: u32 =
            self.db.query_row(sent, params![interview, self.coach, id], |it| it.get(0))?;
        let detail = if sent + drafts.get(&interview).unwrap_or(&0) >= COMMENTS_MAX {
            format!("you can write {COMMENTS_MAX} comments on a hand-in; combine some drafts")
        } else if drafts.values().sum::<u32>() >= DRAFTS_MAX {
            format!("you have {DRAFTS_MAX} drafts in this assignment; send them first")
        } else {
            return Ok(());
        };
        Err(Refusal::conflict(detail).into())
    }
}

/// Tells a member of a review. `reference` is the id of a practice, or of its assignment.
pub(super) fn email(
    db: &Connection,
    at: Time,
    coach: PersonId,
    member: PersonId,
    reference: String,
) -> ApplyResult<()> {
    let blank = QueuedEmail::new(HAND_IN_REVIEWED, member);
    queue(db, at, &QueuedEmail { reference, by: Some(coach), ..blank })
}

/// The member keeps a comment after leaving or taking their work back, so its author can withdraw it
/// then too.
pub(super) fn withdraw(
    db: &Connection,
    author: PersonId,
    interview: InterviewId,
    comment: CoachCommentId,
) -> ApplyResult<()> {
    let sql = "DELETE FROM coach_comment WHERE id = ?1 AND interview = ?2 AND by = ?3";
    if db.execute(sql, params![comment, interview, author])? == 0 {
        return Err(Refusal::not_found("comment").into());
    }
    coaching::reindex(db, interview)
}
