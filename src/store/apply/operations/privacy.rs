//! Applies privacy commands: consent, retention, legal holds and erasure.

pub(crate) mod position_retention;

use greenroom_domain::command::{CommandOutcome, Envelope, PrivacyCommand};
use greenroom_domain::id::{HoldId, InterviewId, PersonId, ReceiptId};
use greenroom_domain::limit;
use greenroom_domain::operations::privacy::{self, DeletionCounts, HoldSubject};
use greenroom_domain::permission::{AccessRequest, RoomPermission, may};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::ACCESS;
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, params};

use super::{erase, legacy_import};
use crate::apply::accounts::people;
use crate::apply::interviews::room_cache::RoomCache;
use crate::apply::practice::job_ads;
use crate::apply::{ApplyResult, accounts};
use crate::query::hiring::candidate_retention::{self, ProfilesDue};
use crate::{audit, name_search, query};

pub(in crate::apply) fn apply(
    db: &Connection,
    rooms: &mut RoomCache,
    envelope: &Envelope,
    command: &PrivacyCommand,
) -> ApplyResult<CommandOutcome> {
    match command {
        PrivacyCommand::GuestConsent { interview, person, given, text, sha256, session } => {
            consent(db, envelope, *interview, *person, *given, (text, sha256))?;
            crate::apply::hiring::guests::note_guest_consent(
                db, envelope, *interview, *person, *session,
            )
        }
        PrivacyCommand::Consent { interview, person, given, text, sha256 } => {
            consent(db, envelope, *interview, *person, *given, (text, sha256))
        }
        PrivacyCommand::SetRetention { rules } => set_retention(db, envelope, rules),
        PrivacyCommand::SetApplicationRetention { days } => {
            crate::apply::hiring::application_retention::set_default(db, envelope, *days)
        }
        PrivacyCommand::ConfirmRetention {} => {
            crate::apply::hiring::application_retention::confirm(db, envelope)
        }
        PrivacyCommand::ReleaseHire { position, person } => {
            let application = (*position, *person);
            crate::apply::hiring::application_retention::release_hire(db, envelope, application)
        }
        PrivacyCommand::PlaceHold { hold, subject, reason } => {
            self::hold(db, envelope, *hold, *subject, reason)
        }
        PrivacyCommand::ReleaseHold { hold } => release(db, envelope, *hold),
        PrivacyCommand::Erase { person, receipt } => {
            rooms.clear();
            erase_person(db, envelope, *person, *receipt)
        }
        PrivacyCommand::Expire(expired) => {
            rooms.clear();
            expire(db, envelope, expired)
        }
        PrivacyCommand::ExpireBatch(batch) => {
            rooms.clear();
            expire_batch(db, envelope, batch)
        }
        PrivacyCommand::BeginNameSearch { person, receipt } => {
            name_search::begin(db, envelope.at, accounts::existing(db, *person)?.id, *receipt)?;
            Ok(CommandOutcome::Done)
        }
        PrivacyCommand::EndNameSearch { receipt, subjects } => {
            name_search::end(db, *receipt, subjects)?;
            Ok(CommandOutcome::Done)
        }
        PrivacyCommand::MaskCode(step) => mask_code(db, step.person),
        PrivacyCommand::AuditRoute { action, subject } => {
            audit::record(db, envelope, action, subject)?;
            Ok(CommandOutcome::Done)
        }
        PrivacyCommand::Audit { action, subject } => {
            audit::record(db, envelope, action.as_str(), subject)?;
            Ok(CommandOutcome::Done)
        }
    }
}

pub(super) fn consent(
    db: &Connection,
    envelope: &Envelope,
    interview: InterviewId,
    person: PersonId,
    given: bool,
    (text, sha256): (&str, &str),
) -> ApplyResult<CommandOutcome> {
    let room = query::interviews::room::load(db, interview)?;
    let may_consent =
        |room| may(person, AccessRequest::Room(RoomPermission::Consent, &room)).is_ok();
    if !room.is_some_and(may_consent) {
        return Err(Refusal::not_found("interview").into());
    }
    let before = query::operations::privacy::consents(db, interview, Some(person))?;
    if before.len() >= limit::CONSENTS_MAX {
        let detail = "consent was changed too often in this interview; the last answer applies";
        return Err(Refusal::conflict(detail).into());
    }
    db.prepare_cached(
        "INSERT INTO consent (interview, person, number, given, text, sha256, at)
         VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)",
    )?
    .execute(params![
        interview,
        person,
        before.len() as i64 + 1,
        given,
        text,
        sha256,
        envelope.at.0
    ])?;
    let action = if given { "consent.give" } else { "consent.decline" };
    audit::record(db, envelope, action, interview)?;
    Ok(CommandOutcome::Done)
}

fn set_retention(
    db: &Connection,
    envelope: &Envelope,
    rules: &[privacy::RetentionRule],
) -> ApplyResult<CommandOutcome> {
    privacy::check(rules)?;
    crate::apply::hiring::application_retention::before_new_rules(db, rules)?;

    db.execute("DELETE FROM retention WHERE kind NOT GLOB 'application*'", [])?;
    let mut summary = Vec::new();
    for rule in rules {
        db.execute(
            "INSERT INTO retention (kind, days) VALUES (?1, ?2)",
            params![rule.kind.as_str(), rule.days],
        )?;
        summary.push(format!("{} {}", rule.kind.as_str(), rule.days));
    }
    audit::record(db, envelope, "retention.set", summary.join(", "))?;
    Ok(CommandOutcome::Done)
}

fn hold(
    db: &Connection,
    envelope: &Envelope,
    hold: HoldId,
    subject: HoldSubject,
    reason: &str,
) -> ApplyResult<CommandOutcome> {
    if query::operations::privacy::holds(db)?.iter().filter(|hold| hold.ended_at.is_none()).count()
        >= limit::HOLDS_MAX
    {
        let detail = format!("there are {} legal holds; release one first", limit::HOLDS_MAX);
        return Err(Refusal::conflict(detail).into());
    }
    let (person, interview) = match subject {
        HoldSubject::Person(id) => (Some(accounts::existing(db, id)?.id.to_string()), None),
        HoldSubject::Interview(id) => match query::interviews::room::load(db, id)? {
            Some(_) => (None, Some(id.to_string())),
            None => return Err(Refusal::not_found("interview").into()),
        },
    };
    db.execute(
        "INSERT INTO hold (id, person, interview, reason, by, at) VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
        params![hold.to_string(), person, interview, reason, envelope.by, envelope.at.0],
    )?;
    if let HoldSubject::Person(id) = subject {
        crate::apply::accounts::address::ties::share_holds(db, id)?;
    }
    audit::record(db, envelope, "hold.add", hold)?;
    Ok(CommandOutcome::Held { hold })
}

fn release(db: &Connection, envelope: &Envelope, hold: HoldId) -> ApplyResult<CommandOutcome> {
    let ended = db.execute(
        "UPDATE hold SET ended_at = ?2 WHERE id = ?1 AND ended_at IS NULL",
        params![hold.to_string(), envelope.at.0],
    )?;
    if ended == 0 {
        return Err(Refusal::not_found("legal hold").into());
    }

    db.execute("DELETE FROM hold WHERE id GLOB ?1", [format!("{hold}/*")])?;
    super::held_versions::release(db)?;
    erase::redaction::remove_held_names(db)?;
    audit::record(db, envelope, "hold.release", hold)?;
    Ok(CommandOutcome::Done)
}

/// Does a bounded part of an erasure's work ahead of it.
pub(super) fn mask_code(db: &Connection, person: PersonId) -> ApplyResult<CommandOutcome> {
    check_erasable(db, person)?;
    if let Some(pads) = query::interviews::pad_authors::unmasked(db, person)?.first() {
        erase::code::mask_pads(db, person, pads)?;
    }
    Ok(CommandOutcome::Done)
}

fn check_erasable(db: &Connection, id: PersonId) -> ApplyResult<()> {
    let person = accounts::existing(db, id)?;
    if query::accounts::person::is_last_admin(db, &person)? {
        return Err(people::last_admin().into());
    }
    // Older nodes look at current members only, and all nodes must decide alike.
    let protects_more = query::schema_version::current(db)? >= ACCESS;
    if query::operations::privacy::is_held(db, id)?
        || (protects_more && query::operations::legal_hold::blocks_erasure(db, id)?)
    {
        return Err(privacy::under_hold().into());
    }
    Ok(())
}

fn erase_person(
    db: &Connection,
    envelope: &Envelope,
    id: PersonId,
    receipt: ReceiptId,
) -> ApplyResult<CommandOutcome> {
    check_erasable(db, id)?;
    let departure =
        crate::apply::hiring::departures::Departure::of(db, &accounts::existing(db, id)?)?;
    crate::apply::hiring::list_imports::forget(db, id)?;
    let counts = erase::person(db, id, Some(envelope.at))?;
    departure.report(db, envelope.at, None)?;
    audit::record(db, envelope, "person.erase", id)?;
    write_receipt(db, envelope.at, receipt, Some(id), counts)
}

/// Checks again that each item is due, because the state may have changed since the proposal.
fn expire(
    db: &Connection,
    envelope: &Envelope,
    expired: &privacy::ExpiredData,
) -> ApplyResult<CommandOutcome> {
    let privacy::ExpiredData { receipt, interviews, contexts, positions, profiles } = expired;
    let mut profiles = profiles.clone();
    let receipt = *receipt;
    let mut counts = DeletionCounts::new();
    let observed = query::operations::clock::deletion_time(db, envelope.at)?;
    let due = query::operations::privacy::still_due(db, observed, expired)?;
    for interview in interviews.iter().filter(|id| due.interviews.contains(id)) {
        let guests = position_retention::guests_of(db, &interview.to_string())?;
        crate::apply::hiring::application_end::keep_rejections(db, *interview)?;
        erase::interview_rows(db, &interview.to_string(), &mut counts)?;
        // Their details may have belonged to this interview.
        if let Some(profiles) = &mut profiles {
            profiles.extend(&guests);
        }
        for guest in guests {
            position_retention::erase_if_unused(db, envelope.at, receipt, guest)?;
        }
    }
    for person in contexts.iter().filter(|id| due.contexts.contains(id)) {
        erase::context(db, *person, &mut counts)?;
    }
    for position in positions.iter().filter(|id| due.positions.contains(id)) {
        position_retention::expire(db, envelope.at, receipt, *position, &mut counts)?;
    }
    legacy_import::expire(db, &due.imported, &mut counts)?;
    job_ads::expire(db, &due.job_ads, &mut counts)?;
    crate::apply::practice::saved_questions::expire(db, observed, &mut counts)?;
    crate::apply::practice::stories::expire(db, observed, &mut counts)?;
    expire_profiles(db, observed, due.profiles, profiles.as_deref(), &mut counts)?;
    record_sweep(db, envelope, receipt, counts)
}

fn expire_batch(
    db: &Connection,
    envelope: &Envelope,
    batch: &privacy::ExpiryBatch,
) -> ApplyResult<CommandOutcome> {
    let mut counts = DeletionCounts::new();
    position_retention::expire_batch(db, envelope.at, batch, &mut counts)?;
    let outcome = record_sweep(db, envelope, batch.receipt, counts)?;

    db.prepare_cached("UPDATE erasure SET is_partial = ?2 WHERE receipt = ?1")?
        .execute(params![batch.receipt.to_string(), !batch.is_last])?;
    Ok(outcome)
}

/// Writes a sweep's audit entry and receipt, or adds to the receipt of its earlier batches.
fn record_sweep(
    db: &Connection,
    envelope: &Envelope,
    receipt: ReceiptId,
    mut counts: DeletionCounts,
) -> ApplyResult<CommandOutcome> {
    if counts.is_empty() {
        return Err(Refusal::conflict("none of this is due for deletion any more").into());
    }

    let earlier: Option<String> = db
        .prepare_cached("SELECT counts FROM erasure WHERE receipt = ?1")?
        .query_row([receipt.to_string()], |row| row.get(0))
        .optional()?;
    let Some(earlier) = earlier else {
        audit::record(db, envelope, "retention.expire", receipt)?;
        return write_receipt(db, envelope.at, receipt, None, counts);
    };

    for (kind, count) in serde_json::from_str::<DeletionCounts>(&earlier)? {
        *counts.entry(kind).or_default() += count;
    }
    // It becomes the newest receipt, so that each node cleans its files again.
    db.prepare_cached(
        "UPDATE erasure SET seq = (SELECT max(seq) + 1 FROM erasure), at = ?2, counts = ?3
         WHERE receipt = ?1",
    )?
    .execute(params![receipt.to_string(), envelope.at.0, serde_json::to_string(&counts)?])?;
    Ok(CommandOutcome::Erased { receipt, at: envelope.at, counts })
}

fn expire_profiles(
    db: &Connection,
    at: Time,
    due: ProfilesDue,
    among: Option<&[PersonId]>,
    counts: &mut DeletionCounts,
) -> ApplyResult<()> {
    let rules = query::operations::privacy::retention(db)?;
    for rule in rules.iter().filter(|rule| rule.kind == privacy::RetentionKind::Cv) {
        for person in &due.cvs {
            for scope in candidate_retention::old_cv_scopes(db, *person, (at, rule.days))? {
                erase::profiles::cv(db, *person, scope.as_deref(), counts)?;
            }
            crate::apply::hiring::documents::expire(db, *person, (at, rule.days), counts)?;
        }
    }
    for person in due.unused {
        erase::profiles::whole(db, person, counts)?;
    }
    for (person, scope) in candidate_retention::orphans(db, at, among)? {
        erase::profiles::scope(db, person, &scope, counts)?;
    }
    Ok(())
}

pub(in crate::apply) fn write_receipt(
    db: &Connection,
    at: Time,
    receipt: ReceiptId,
    person: Option<PersonId>,
    counts: DeletionCounts,
) -> ApplyResult<CommandOutcome> {
    db.prepare_cached("INSERT INTO erasure (receipt, person, at, counts) VALUES (?1, ?2, ?3, ?4)")?
        .execute(params![receipt.to_string(), person, at.0, serde_json::to_string(&counts)?])?;
    Ok(CommandOutcome::Erased { receipt, at, counts })
}

#[cfg(test)]
mod tests {
    use uuid::Uuid;

    use greenroom_domain::command::Command;
    use std::path::Path;

    use greenroom_domain::command::ClusterCommand;
    use greenroom_domain::operations::privacy::{RetentionKind, RetentionRule};

    use super::*;
    use crate::schema::NEWEST;
    use crate::state::{StateDb, StateEntry, StatePayload};

    const DAY_MS: i64 = 24 * 60 * 60 * 1_000;

    const PERSON: &str = "019a0b1c-2d3e-7f40-8a5b-6c7d8e9f0a01";

    fn interview(n: u8) -> InterviewId {
        format!("019a0b1c-2d3e-7f40-8a5b-6c7d8e9f0b{n:02x}").parse().unwrap()
    }

    fn apply_at(state: &StateDb, at: i64, command: Command) -> CommandOutcome {
        let envelope = Envelope::own(Time(at), command);
        let entry = StateEntry { log_id: vec![1], what: StatePayload::Command(&envelope) };
        state.apply_entries(&[entry]).unwrap().remove(0).outcome.unwrap()
    }

    /// A state with a practice that ended at once, one that ended a day later, and one that runs.
    fn filled(path: &Path) -> StateDb {
        let state = StateDb::open(path).unwrap();
        apply_at(&state, 0, ClusterCommand::Upgrade { to: NEWEST }.into());
        let db = Connection::open(path).unwrap();
        db.execute(
            "INSERT INTO person (id, legacy_key, email, display_name, role, created_at)
             VALUES (?1, ?1, 'p@example.org', 'P', 'candidate', 0)",
            [PERSON],
        )
        .unwrap();
        for (n, end) in [(1, Some(0)), (2, Some(DAY_MS)), (3, None)] {
            db.execute(
                "INSERT INTO interview (id, owner, kind, state, title, auto_ask, created_at,
                 finished_at, last_seq) VALUES (?1, ?2, 'practice', ?3, 'T', 0, 0, ?4, 0)",
                params![
                    interview(n).to_string(),
                    PERSON,
                    if end.is_some() { "finished" } else { "live" },
                    end
                ],
            )
            .unwrap();
        }
        state
    }

    fn left(state: &StateDb) -> Vec<u8> {
        let load =
            |n: &u8| state.read(|db| query::interviews::room::load(db, interview(*n))).unwrap();
        (1..=3).filter(|n| load(n).is_some()).collect()
    }

    #[test]
    fn retention_deletes_expired_interviews_except_those_under_hold() {
        let dir = tempfile::tempdir().unwrap();
        let state = filled(&dir.path().join("state.db"));
        let everything = || {
            let interviews = (1..=3).map(interview).collect();
            let (contexts, positions) = (Vec::new(), Vec::new());
            PrivacyCommand::Expire(privacy::ExpiredData {
                receipt: ReceiptId(Uuid::now_v7()),
                interviews,
                contexts,
                positions,
                profiles: Some(Vec::new()),
            })
            .into()
        };
        let refused = |outcome| matches!(outcome, CommandOutcome::Refused { .. });
        assert!(refused(apply_at(&state, 9 * DAY_MS, everything())), "no rule, nothing goes");
        let rules = vec![RetentionRule { kind: RetentionKind::Practice, days: 30 }];
        apply_at(&state, 9 * DAY_MS, PrivacyCommand::SetRetention { rules }.into());
        assert!(refused(apply_at(&state, 30 * DAY_MS - 1, everything())), "a moment too early");
        assert_eq!(left(&state), [1, 2, 3]);

        let CommandOutcome::Erased { counts, .. } = apply_at(&state, 30 * DAY_MS, everything())
        else {
            panic!("the first is due")
        };
        assert_eq!((counts["interview"], left(&state)), (1, vec![2, 3]));
        let hold = HoldId(Uuid::now_v7());
        let subject = HoldSubject::Interview(interview(2));
        let reason = "case 7".to_owned();
        apply_at(&state, 30 * DAY_MS, PrivacyCommand::PlaceHold { hold, subject, reason }.into());
        assert!(refused(apply_at(&state, 99 * DAY_MS, everything())), "it is held");
        apply_at(&state, 99 * DAY_MS, PrivacyCommand::ReleaseHold { hold }.into());
        apply_at(&state, 99 * DAY_MS, everything());
        assert_eq!(left(&state), [3], "what runs is never due");
    }
}
