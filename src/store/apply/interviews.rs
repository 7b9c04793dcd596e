//! Creates interviews.

use greenroom_domain::command::CommandOutcome;
use greenroom_domain::interview::{InterviewPlan, InterviewState, Member, Question};
use greenroom_domain::position::PinnedKit;
use rusqlite::{Connection, params};

use super::{ApplyResult, hiring};

pub(super) fn create(
    db: &Connection,
    plan: &InterviewPlan,
    members: &[Member],
    questions: &[Question],
    kit: Option<&PinnedKit>,
) -> ApplyResult<CommandOutcome> {
    let state =
        if plan.scheduled_at.is_some() { InterviewState::Scheduled } else { InterviewState::Lobby };
    let id = plan.id.to_string();
    db.prepare_cached(
        "INSERT INTO interview (id, owner, kind, state, title, role, mode, kit_id, auto_ask,
         created_at, scheduled_at, last_seq)
         VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, 0)",
    )?
    .execute(params![
        id,
        plan.owner.to_string(),
        plan.kind.as_str(),
        state.as_str(),
        plan.title,
        plan.role,
        plan.mode,
        plan.kit_id,
        plan.auto_ask,
        plan.created_at.0,
        plan.scheduled_at.map(|at| at.0)
    ])?;
    for member in members {
        db.prepare_cached("INSERT INTO member (interview, person, part) VALUES (?1, ?2, ?3)")?
            .execute(params![id, member.person.to_string(), member.part.as_str()])?;
    }
    for (position, question) in questions.iter().enumerate() {
        insert_question(db, &id, position, question)?;
    }
    if let Some(kit) = kit {
        hiring::pin_to(db, plan.id, kit)?;
    }
    Ok(CommandOutcome::Interview { interview: plan.id })
}

pub(super) fn insert_question(
    db: &Connection,
    interview: &str,
    position: usize,
    question: &Question,
) -> ApplyResult<()> {
    db.prepare_cached(
        "INSERT INTO question (id, interview, position, text, competency, focus, asked_seq)
         VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)",
    )?
    .execute(params![
        question.id.to_string(),
        interview,
        position as i64,
        question.text,
        question.competency,
        serde_json::to_string(&question.focus)?,
        question.asked_seq.map(|seq| seq as i64)
    ])?;
    // Older schema versions have no such column, and refuse commands that set it.
    if let Some(asks) = question.asks {
        db.prepare_cached("UPDATE question SET asks = ?2 WHERE id = ?1")?
            .execute(params![question.id.to_string(), asks.name()])?;
    }
    Ok(())
}
