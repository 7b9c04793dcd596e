//! Saves a coach's drafts, and sends them. A sent comment never changes.

use greenroom_domain::band::Band;
use greenroom_domain::group::hand_in::{COMMENTS_MAX, CommentContent, DRAFTS_MAX, HandIn};
use greenroom_domain::id::{CoachCommentId, InterviewId, PersonId};
use greenroom_domain::mail::{HAND_IN_REVIEWED, QueuedEmail};
use greenroom_domain::person::Person;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::apply::outbox::emails::queue;
use crate::query::group as groups;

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

    pub(super) fn send(&self) -> ApplyResult<()> {
        let Review { db, at, coach, hand_in: HandIn { interview, person, .. } } = *self;
        let sent = db.execute(
            "INSERT INTO coach_comment
             SELECT id, interview, by, answer, span_from, span_to, text, band, ?3
             FROM comment_draft WHERE interview = ?1 AND by = ?2 ORDER BY id",
            params![interview, coach, at.0],
        )?;
        if sent == 0 && self.hand_in.reviewed_at.is_some() {
            return Ok(());
        }
        let drafts = "DELETE FROM comment_draft WHERE interview = ?1 AND by = ?2";
        db.execute(drafts, params![interview, coach])?;
        let reviewed = "UPDATE hand_in SET reviewed_at = ?2, unread = 1 WHERE interview = ?1";
        db.execute(reviewed, params![interview, at.0])?;
        // A coach's grade also counts in the member's question index.
        db.execute(
            "UPDATE practice_change SET revision = 1 +
                 (SELECT practices FROM practice_revision WHERE person = ?2) WHERE interview = ?1",
            params![interview, person],
        )?;
        // One email is enough until they have looked.
        if self.hand_in.is_unread {
            return Ok(());
        }
        let email = QueuedEmail::new(HAND_IN_REVIEWED, person);
        queue(db, at, &QueuedEmail { reference: interview.to_string(), by: Some(coach), ..email })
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
