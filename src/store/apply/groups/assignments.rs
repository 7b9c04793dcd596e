//! Applies the commands on assignments.

use greenroom_domain::coaching::ChosenRubric;
use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::group::assignment::{ASSIGNMENTS_MAX, Assignment, AssignmentCommand};
use greenroom_domain::id::AssignmentId;
use greenroom_domain::mail::{ASSIGNMENT_REMINDER, QueuedEmail};
use greenroom_domain::permission::GroupPermission::{self, Coach, Practise};
use greenroom_domain::person::Person;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::caller;
use crate::apply::ApplyResult;
use crate::apply::outbox::emails::queue;
use crate::query::group::roster::{self, RosterView};
use crate::query::{self, group as groups};

pub(in crate::apply) fn apply(
    db: &Connection,
    envelope: &Envelope,
    step: &AssignmentCommand,
) -> ApplyResult<CommandOutcome> {
    let by = caller(db, envelope)?;
    match step {
        AssignmentCommand::Create { assignment, rubrics } => {
            groups::permitted(db, &by, assignment.group_id, Coach)??.check_active()?;
            create(db, envelope.at, assignment, rubrics)?;
            return Ok(CommandOutcome::Created { id: assignment.id.0 });
        }
        AssignmentCommand::Change { assignment, title, note, due_at } => {
            active(db, &by, *assignment, Coach)?;
            db.execute(
                "UPDATE assignment SET title = ?2, note = ?3, due_at = ?4 WHERE id = ?1",
                params![assignment, title, note, due_at.map(|at| at.0)],
            )?;
        }
        AssignmentCommand::Delete { assignment } => {
            delete(db, active(db, &by, *assignment, Coach)?.id)?;
        }
        AssignmentCommand::Remind { assignment } => {
            remind(db, envelope, &active(db, &by, *assignment, Coach)?)?;
        }
        AssignmentCommand::Start { assignment, interview } => {
            active(db, &by, *assignment, Practise)?;
            db.execute(
                "INSERT OR IGNORE INTO assigned_practice SELECT id, ?2, owner FROM interview
                 WHERE id = ?1 AND owner = ?3 AND kind = 'practice'",
                params![interview, assignment, by.id],
            )?;
        }
    }
    Ok(CommandOutcome::Done)
}

/// An assignment whose group is not archived, if the person has this permission there.
pub(super) fn active(
    db: &Connection,
    by: &Person,
    assignment: AssignmentId,
    action: GroupPermission,
) -> ApplyResult<Assignment> {
    let (group, assignment) = groups::assignment::permitted(db, by, assignment, action)??;
    group.check_active()?;
    Ok(assignment)
}

fn create(
    db: &Connection,
    at: Time,
    Assignment { id, group_id, title, note, style, questions, due_at, .. }: &Assignment,
    rubrics: &[ChosenRubric],
) -> ApplyResult<()> {
    if groups::assignment::of_group(db, *group_id)?.len() >= ASSIGNMENTS_MAX {
        let detail = format!("a group can have {ASSIGNMENTS_MAX} assignments; start a new group");
        return Err(Refusal::conflict(detail).into());
    }
    let (questions, rubrics) = (serde_json::to_string(questions)?, serde_json::to_string(rubrics)?);
    let due_at = due_at.map(|at| at.0);
    db.execute(
        "INSERT INTO assignment VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, NULL, ?8, ?9)",
        params![id, group_id, title, note, style.as_str(), due_at, at.0, questions, rubrics],
    )?;
    Ok(())
}

fn delete(db: &Connection, assignment: AssignmentId) -> ApplyResult<()> {
    if db.prepare_cached("SELECT 1 FROM hand_in WHERE assignment = ?1")?.exists([assignment])? {
        let detail = "work was handed in for this assignment, so it cannot be deleted; you can \
            still change its title, note and due date";
        return Err(Refusal::conflict(detail).into());
    }
    db.execute("DELETE FROM assigned_practice WHERE assignment = ?1", [assignment])?;
    db.execute("DELETE FROM assignment WHERE id = ?1", [assignment])?;
    Ok(())
}

fn remind(db: &Connection, envelope: &Envelope, assignment: &Assignment) -> ApplyResult<()> {
    if assignment.next_reminder(envelope.at).is_some() {
        let detail = "an assignment has one reminder a day; try again tomorrow";
        return Err(Refusal::conflict(detail).into());
    }
    let sql = "UPDATE assignment SET reminded_at = ?2 WHERE id = ?1";
    db.execute(sql, params![assignment.id, envelope.at.0])?;
    for (_, member) in roster::page(db, assignment, RosterView::NotHandedIn, None, query::ALL)? {
        let email = QueuedEmail {
            reference: assignment.id.to_string(),
            by: envelope.by,
            ..QueuedEmail::new(ASSIGNMENT_REMINDER, member)
        };
        queue(db, envelope.at, &email)?;
    }
    Ok(())
}
