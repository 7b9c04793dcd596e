//! Applies the rules for signing in to new and existing sessions.

use greenroom_domain::accounts::person::Person;
use greenroom_domain::accounts::sign_in_policy::{
    Compliance, SessionMethod, SessionTerms, SignInPolicy, StaffRequirement,
    single_sign_on_required,
};
use greenroom_domain::accounts::user_agent::UserAgent;
use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::{PersonId, SessionId};
use greenroom_domain::limit::sessions::SHORTENED_GRACE_MS;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use crate::apply::{ApplyResult, accounts};
use crate::{audit, query};

pub(in crate::apply) fn record_proof(
    db: &Connection,
    envelope: &Envelope,
    session: SessionId,
    method: SessionMethod,
    used_factor: bool,
) -> ApplyResult<CommandOutcome> {
    db.prepare_cached("UPDATE session SET method = ?2, used_factor = ?3 WHERE id = ?1")?
        .execute(params![session, method.as_str(), used_factor])?;

    let (person, mut terms) = load(db, session)?;
    let requirement = terms.policy.staff_requirement;
    terms.is_coach = query::accounts::sign_in_policy::covers_as_coach(db, requirement, person.id)?;
    if requirement == StaffRequirement::SingleSignOn && terms.compliance(&person) != Compliance::Met
    {
        return Err(single_sign_on_required().into());
    }

    if method == SessionMethod::Recovery && !used_factor {
        audit::record(db, envelope, "session.recover", person.id)?;
    }
    Ok(CommandOutcome::Done)
}

pub(in crate::apply) fn record_agent(
    db: &Connection,
    session: SessionId,
    agent: &UserAgent,
) -> ApplyResult<CommandOutcome> {
    db.prepare_cached("UPDATE session SET browser = ?2, device = ?3 WHERE id = ?1")?
        .execute(params![session, agent.browser, agent.device])?;
    Ok(CommandOutcome::Done)
}

pub(in crate::apply) fn renew(
    db: &Connection,
    at: Time,
    session: SessionId,
    expires_at: Time,
) -> ApplyResult<CommandOutcome> {
    db.prepare_cached(
        "UPDATE session SET expires_at = max(expires_at, ?2)
         WHERE id = ?1 AND revoked_at IS NULL AND expires_at > ?3",
    )?
    .execute(params![session, expires_at.0, at.0])?;
    Ok(CommandOutcome::Done)
}

pub(in crate::apply) fn allow_recovery(
    db: &Connection,
    person: PersonId,
) -> ApplyResult<CommandOutcome> {
    let sql = "UPDATE person SET recovery_generation = invite_generation
        WHERE id = ?1 AND role = 'admin'";
    db.execute(sql, [person])?;
    Ok(CommandOutcome::Done)
}

pub(in crate::apply) fn store(
    db: &Connection,
    policy: &SignInPolicy,
) -> ApplyResult<CommandOutcome> {
    let body = serde_json::to_string(policy)?;
    db.execute("INSERT OR REPLACE INTO sign_in_policy VALUES (1, ?1)", [body])?;
    Ok(CommandOutcome::Done)
}

pub(in crate::apply) fn change(
    db: &Connection,
    envelope: &Envelope,
    policy: &SignInPolicy,
    session: Option<SessionId>,
) -> ApplyResult<CommandOutcome> {
    let before = query::accounts::sign_in_policy::current(db)?.unwrap_or_default();
    if policy.staff_requirement != before.staff_requirement {
        if let Some(session) = session {
            refuse_lockout(db, policy, session)?;
        }
        revoke_shut_out(db, envelope.at, before.staff_requirement)?;
    }
    store(db, policy)?;

    let earliest = envelope.at.plus_ms(SHORTENED_GRACE_MS);
    for method in [SessionMethod::Password, SessionMethod::Directory, SessionMethod::Provider] {
        let Some(life_ms) = policy.chosen_life_ms(method) else { continue };
        db.execute(
            "UPDATE session SET expires_at = max(created_at + ?2, ?3)
             WHERE method = ?1 AND expires_at > max(created_at + ?2, ?3)
             AND id NOT IN (SELECT session FROM api_token)",
            params![method.as_str(), life_ms, earliest.0],
        )?;
    }

    audit::record(db, envelope, "sign_in.policy", serde_json::to_string(policy)?)?;
    Ok(CommandOutcome::Done)
}

/// Refuses a requirement that the admin's own sign-in does not meet.
fn refuse_lockout(db: &Connection, policy: &SignInPolicy, session: SessionId) -> ApplyResult<()> {
    let (admin, mut terms) = load(db, session)?;
    terms.policy = *policy;
    // The exemption does not show that the next sign-in will work.
    if terms.method == SessionMethod::Recovery {
        terms.method = SessionMethod::Password;
    }
    if terms.compliance(&admin) == Compliance::Met {
        return Ok(());
    }

    let (means, key) = match policy.staff_requirement {
        StaffRequirement::SingleSignOn => ("single sign-on", ErrorKey::UseSingleSignOnFirst),
        _ => ("a second factor", ErrorKey::UseSecondFactorFirst),
    };
    let detail = format!("this could lock you out; sign in with {means} yourself first");
    Err(Refusal::conflict(detail).about("staff_requirement").with_key(key).into())
}

/// Revokes the sessions that the outgoing requirement has ended, so that they do not come back.
fn revoke_shut_out(db: &Connection, at: Time, outgoing: StaffRequirement) -> ApplyResult<()> {
    // This only spares the work for sessions that certainly comply.
    let suspect = match outgoing {
        StaffRequirement::None => return Ok(()),
        StaffRequirement::SingleSignOn => "s.method = 'password'",
        StaffRequirement::SecondFactor => "s.method <> 'provider' AND NOT s.used_factor",
    };
    let sessions: Vec<SessionId> = db
        .prepare(&format!(
            "SELECT s.id FROM person AS p CROSS JOIN session AS s ON s.person = p.id
             WHERE p.role <> 'candidate' AND s.revoked_at IS NULL AND s.expires_at > ?1
             AND {suspect} AND s.id NOT IN (SELECT session FROM api_token)"
        ))?
        .query_map([at.0], |row| row.get(0))?
        .collect::<Result<_, _>>()?;

    for session in sessions {
        let (person, terms) = load(db, session)?;
        if terms.compliance(&person) == Compliance::NeedsSignIn {
            db.prepare_cached("UPDATE session SET revoked_at = ?2 WHERE id = ?1")?
                .execute(params![session, at.0])?;
        }
    }
    Ok(())
}

fn load(db: &Connection, id: SessionId) -> ApplyResult<(Person, SessionTerms)> {
    let found = query::accounts::person::session(db, id)?
        .zip(query::accounts::sign_in_policy::terms(db, id)?);
    let (session, terms) = found.ok_or_else(|| Refusal::not_found("session"))?;
    Ok((accounts::existing(db, session.person)?, terms))
}
