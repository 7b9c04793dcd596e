//! Deletes a position's applications on their dates, keeping totals for ten or more candidates.

use std::collections::BTreeSet;

use greenroom_domain::id::{PersonId, PositionId, ReceiptId};
use greenroom_domain::operations::privacy::{DeletionCounts, ExpiryBatch};
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::apply::operations::{erase, privacy};
use crate::query;
use crate::query::hiring::{application_retention, expiry_batch};

/// The applications that one command deletes while others stay. Each has a CV and perhaps
/// interviews, and other writes wait meanwhile.
const EARLY_MAX: usize = 50;

/// Deletes the applications whose date has come, with their interviews.
pub(crate) fn expire(
    db: &Connection,
    at: Time,
    receipt: ReceiptId,
    position: PositionId,
    counts: &mut DeletionCounts,
) -> ApplyResult<()> {
    let candidates = expiry_batch::candidates(db, position)?;
    if let Some(total) = expiry_batch::new_total(db, position)? {
        keep_total(db, at, position, &total)?;
    }

    let mut people = BTreeSet::new();
    let observed = query::operations::clock::deletion_time(db, at)?;
    let is_over = application_retention::is_over(db, position, observed)?;
    if is_over && !application_retention::keeps_hire(db, position, observed)? {
        people.extend(candidates);
        people.extend(delete_all(db, position, counts)?);
    } else {
        let mut due = application_retention::due_people(db, position, observed)?;
        due.truncate(EARLY_MAX);
        crate::apply::hiring::early_deletion::record(db, position, &due)?;
        for person in due {
            people.extend(delete_one(db, position, person, counts)?);
        }
        if is_over {
            for stray in application_retention::stray_interviews(db, position, EARLY_MAX)? {
                people.extend(guests_of(db, &stray.to_string())?);
                erase::interview_rows(db, &stray.to_string(), counts)?;
            }
        }
    }

    erase_unused(db, at, receipt, people, counts)
}

/// Deletes one application of a large position. It deletes nothing if its date has moved since the
/// proposal, or a legal hold has arrived.
pub(super) fn expire_batch(
    db: &Connection,
    at: Time,
    batch: &ExpiryBatch,
    counts: &mut DeletionCounts,
) -> ApplyResult<()> {
    let ExpiryBatch { position, receipt, person, decided_until, is_last, .. } = *batch;
    let observed = query::operations::clock::deletion_time(db, at)?;
    if !application_retention::is_due(db, position, person, observed)?
        || application_retention::is_held(db, position)?
    {
        return Ok(());
    }

    if let Some(total) = &batch.total
        && expiry_batch::lacks_total(db, position)?
    {
        keep_total(db, at, position, total)?;
    }
    if is_last && application_retention::is_over(db, position, observed)? {
        return expire(db, at, receipt, position, counts);
    }

    crate::apply::hiring::early_deletion::record_until(db, position, &[person], decided_until)?;
    let people = delete_one(db, position, person, counts)?;
    erase_unused(db, at, receipt, people.into_iter().collect(), counts)
}

/// Erases those people, or their profiles, whom nothing needs any more.
fn erase_unused(
    db: &Connection,
    at: Time,
    receipt: ReceiptId,
    people: BTreeSet<PersonId>,
    counts: &mut DeletionCounts,
) -> ApplyResult<()> {
    for person in people {
        if !erase_if_unused(db, at, receipt, person)?
            && query::hiring::candidate_retention::is_unused(db, person)?
        {
            erase::profiles::whole(db, person, counts)?;
        }
    }
    Ok(())
}

fn keep_total(db: &Connection, at: Time, position: PositionId, total: &str) -> ApplyResult<()> {
    let sql = "INSERT OR REPLACE INTO position_total (position, at, body) VALUES (?1, ?2, ?3)";
    db.prepare_cached(sql)?.execute(params![position, at.0, total])?;
    Ok(())
}

/// Returns the people whose accounts may now be unused.
fn delete_all(
    db: &Connection,
    position: PositionId,
    counts: &mut DeletionCounts,
) -> ApplyResult<Vec<PersonId>> {
    let key = position.to_string();
    let mut people: Vec<_> = application_retention::all_terms(db, position)?.into_keys().collect();
    let interviews = "SELECT interview FROM appointment WHERE position = ?1";
    people.extend(delete_interviews(db, interviews, [&key], counts)?);

    crate::apply::hiring::schedule::decision_emails::expire(db, position, None, counts)?;
    let out = db.prepare_cached("DELETE FROM applicant WHERE position = ?1")?.execute([&key])?;
    *counts.entry("applicant".to_owned()).or_default() += out as u64;
    crate::apply::hiring::early_deletion::forget(db, position)?;
    erase::hiring::of_position(db, &key)?;
    erase::profiles::of_position(db, &key, counts)?;
    Ok(people)
}

/// The same for one application. An interview with a second candidate stays for that one.
fn delete_one(
    db: &Connection,
    position: PositionId,
    person: PersonId,
    counts: &mut DeletionCounts,
) -> ApplyResult<Vec<PersonId>> {
    let interviews = "SELECT interview FROM appointment AS a WHERE +position = ?1
        AND interview IN (SELECT interview FROM member WHERE person = ?2 AND part = 'candidate'
            UNION SELECT interview FROM event WHERE kind = 'member.added'
            AND json_extract(data, '$.person_id') = ?2 AND data ->> 'part' = 'candidate')
        AND NOT EXISTS (SELECT 1 FROM member AS m JOIN application_event AS e USING (person)
            WHERE m.interview = a.interview AND m.part = 'candidate' AND m.person <> ?2
            AND e.position = ?1)
        ORDER BY interview";
    let mut people = delete_interviews(db, interviews, params![position, person], counts)?;
    people.push(person);

    crate::apply::hiring::schedule::decision_emails::expire(db, position, Some(person), counts)?;
    let sql = "DELETE FROM applicant WHERE position = ?1 AND person = ?2";
    let out = db.prepare_cached(sql)?.execute(params![position, person])?;
    *counts.entry("applicant".to_owned()).or_default() += out as u64;
    erase::hiring::of_application(db, (position, person))?;
    erase::profiles::of_application(db, &position.to_string(), person, counts)?;
    Ok(people)
}

/// Deletes the interviews that a query selects, and returns their guests.
fn delete_interviews(
    db: &Connection,
    sql: &str,
    values: impl rusqlite::Params,
    counts: &mut DeletionCounts,
) -> ApplyResult<Vec<PersonId>> {
    let interviews: Vec<String> =
        db.prepare_cached(sql)?.query_map(values, |row| row.get(0))?.collect::<Result<_, _>>()?;

    let mut guests = Vec::new();
    for interview in interviews {
        guests.extend(guests_of(db, &interview)?);
        erase::interview_rows(db, &interview, counts)?;
    }
    Ok(guests)
}

/// Everyone who was ever added to an interview. Older nodes keep their accounts, so there is none
/// until the schema version has a history.
pub(super) fn guests_of(db: &Connection, interview: &str) -> ApplyResult<Vec<PersonId>> {
    if !query::hiring::position_access::known(db)? {
        return Ok(Vec::new());
    }
    let added = "SELECT DISTINCT data ->> 'person_id' FROM event
                 WHERE interview = ?1 AND kind = 'member.added' ORDER BY 1";
    ids(db, added, interview)
}

/// Erases a guest who existed only for what retention has just deleted. Returns whether it did.
pub(super) fn erase_if_unused(
    db: &Connection,
    at: Time,
    receipt: ReceiptId,
    person: PersonId,
) -> ApplyResult<bool> {
    if !query::accounts::person::only_visited(db, person)? {
        return Ok(false);
    }
    if query::hiring::position_access::known(db)?
        && (!query::hiring::application_history::positions(db, person)?.is_empty()
            || query::operations::privacy::is_held(db, person)?
            || query::operations::legal_hold::blocks_erasure(db, person)?)
    {
        return Ok(false);
    }
    let own = erase::person(db, person, Some(at))?;
    // An id derived from the sweep's tells backups that this is expiry, not a requested erasure.
    let id = query::operations::privacy::combined_receipt(receipt, person);
    privacy::write_receipt(db, at, id, Some(person), own)?;
    Ok(true)
}

fn ids(db: &Connection, sql: &str, key: &str) -> ApplyResult<Vec<PersonId>> {
    let found: Vec<String> =
        db.prepare_cached(sql)?.query_map([key], |row| row.get(0))?.collect::<Result<_, _>>()?;
    Ok(found.iter().flat_map(|id| id.parse()).collect())
}

#[cfg(test)]
mod tests {
    use uuid::Uuid;

    use greenroom_domain::accounts::person::{BY_INTERVIEW, Role};
    use greenroom_domain::command::{
        AccountCommand, ClusterCommand, Command, CommandOutcome, Envelope, InterviewCommand,
        NewPerson, PositionCommand, PrivacyCommand,
    };
    use greenroom_domain::hiring::appointment::Appointment;
    use greenroom_domain::hiring::position::{Position, Round};
    use greenroom_domain::id::{HoldId, InterviewId};
    use greenroom_domain::interviews::interview::{
        InterviewKind, InterviewPlan, Member, MemberRole,
    };
    use greenroom_domain::operations::privacy::{ExpiredData, HoldSubject};
    use greenroom_domain::text_validation::Email;

    use super::*;
    use crate::schema::NEWEST;
    use crate::state::{StateDb, StateEntry, StatePayload};

    const DAY_MS: i64 = 24 * 60 * 60 * 1_000;

    const POSITION: PositionId = PositionId(Uuid::from_u128(2));

    fn id(n: u128) -> PersonId {
        PersonId(Uuid::from_u128(n))
    }

    fn apply_at(state: &StateDb, at: i64, command: Command) -> CommandOutcome {
        let envelope = Envelope { by: Some(id(1)), ..Envelope::own(Time(at), command) };
        let entry = StateEntry { log_id: vec![1], what: StatePayload::Command(&envelope) };
        state.apply_entries(&[entry]).unwrap().remove(0).outcome.unwrap()
    }

    fn add(state: &StateDb, n: u128, role: Role) {
        let person = NewPerson {
            id: id(n),
            email: Email::new("email", &format!("p{n}@example.org")).unwrap(),
            display_name: format!("P{n}"),
            role,
            password_hash: None,
            invite_expires_at: Some(BY_INTERVIEW),
        };
        apply_at(state, 0, AccountCommand::Create { person: Box::new(person) }.into());
    }

    fn hire(state: &StateDb, at: i64, step: impl Into<Command>) {
        let outcome = apply_at(state, at, step.into());
        assert!(!matches!(outcome, CommandOutcome::Refused { .. }), "{outcome:?}");
    }

    /// A state with one position and this many candidates.
    fn opened(candidates: u128) -> (tempfile::TempDir, StateDb) {
        let dir = tempfile::tempdir().unwrap();
        let state = StateDb::open(&dir.path().join("state.db")).unwrap();
        apply_at(&state, 0, ClusterCommand::Upgrade { to: NEWEST }.into());
        add(&state, 1, Role::Manager);
        let people: Vec<PersonId> = (10..10 + candidates).map(id).collect();
        people.iter().for_each(|person| add(&state, person.0.as_u128(), Role::Candidate));
        let round = Round {
            id: "r".to_owned(),
            title: "R".to_owned(),
            minutes: 30,
            competencies: Vec::new(),
            interviewers: Vec::new(),
        };
        let position = Position {
            id: POSITION,
            title: "T".to_owned(),
            rounds: vec![round],
            deciders: Vec::new(),
            retention_days: Some(9),
            asks_demographics: false,
        };
        hire(&state, 0, PositionCommand::Save { position, kit: None });
        hire(&state, 0, PositionCommand::AddCandidates { position: POSITION, people });
        (dir, state)
    }

    /// Closes the position after a day, and returns what is left ten days later.
    fn left(state: &StateDb) -> (usize, Option<String>) {
        hire(state, DAY_MS, PositionCommand::Close { position: POSITION });
        let expire = |at| {
            let (interviews, contexts) = (Vec::new(), Vec::new());
            let receipt = ReceiptId(Uuid::from_u128(99));
            let expired = ExpiredData {
                receipt,
                interviews,
                contexts,
                positions: vec![POSITION],
                profiles: None,
            };
            apply_at(state, at, PrivacyCommand::Expire(expired).into())
        };
        assert!(
            matches!(expire(10 * DAY_MS - 1), CommandOutcome::Refused { .. }),
            "a moment too early"
        );
        assert!(matches!(expire(10 * DAY_MS), CommandOutcome::Erased { .. }));
        assert!(matches!(expire(11 * DAY_MS), CommandOutcome::Refused { .. }), "once is enough");
        let read = |db: &Connection| {
            Ok((query::accounts::person::count(db)?, query::hiring::position::total(db, POSITION)?))
        };
        state.read(read).unwrap()
    }

    #[test]
    fn position_expiry_erases_candidates_and_keeps_totals_only_for_large_groups() {
        assert_eq!(left(&opened(9).1), (1, None));
        let (people, total) = left(&opened(10).1);
        assert_eq!(people, 1);
        assert_eq!(total.unwrap(), r#"{"candidates":10,"outcomes":{}}"#);
    }

    #[test]
    fn a_large_position_expires_in_batches_that_a_hold_stops_and_a_restart_continues() {
        let (dir, state) = opened(19);
        hire(&state, DAY_MS, PositionCommand::Close { position: POSITION });
        let receipt = ReceiptId(Uuid::from_u128(99));
        let plan = |state: &StateDb, at| {
            state.read(|db| expiry_batch::plan(db, POSITION, receipt, Time(at))).unwrap()
        };
        let left_after = |state: &StateDb, at, batch: &ExpiryBatch| {
            apply_at(state, at, PrivacyCommand::ExpireBatch(batch.clone()).into());
            state.read(|db| query::hiring::position::applicant_count(db, POSITION)).unwrap()
        };
        let now = 10 * DAY_MS;
        assert!(plan(&state, now - 1).is_empty());
        let batches = plan(&state, now);
        assert_eq!(left_after(&state, now - 1, &batches[0]), 19);
        assert_eq!(left_after(&state, now, &batches[0]), 18);
        let defers_scrub = |state: &StateDb, at| {
            state.read(|db| expiry_batch::defers_scrub(db, 0, Time(at))).unwrap()
        };
        assert!(defers_scrub(&state, now) && !defers_scrub(&state, now + 60_000));

        let hold = HoldId(Uuid::from_u128(7));
        let (subject, reason) = (HoldSubject::Person(id(28)), "A claim".to_owned());
        hire(&state, now, PrivacyCommand::PlaceHold { hold, subject, reason });
        assert_eq!(left_after(&state, now, &batches[1]), 18);
        assert!(plan(&state, now).is_empty());
        hire(&state, now, PrivacyCommand::ReleaseHold { hold });

        drop(state);
        let state = StateDb::open(&dir.path().join("state.db")).unwrap();
        let left: Vec<_> = plan(&state, now).iter().map(|it| left_after(&state, now, it)).collect();
        assert_eq!(left, Vec::from_iter((0..18).rev()));
        assert!(!defers_scrub(&state, now));

        let read = |db: &Connection| {
            assert_eq!(query::accounts::person::count(db)?, 1);
            let total = query::hiring::position::total(db, POSITION)?;
            assert_eq!(total.unwrap(), r#"{"candidates":19,"outcomes":{}}"#);
            assert!(query::operations::privacy::erased_on_request(db)?.is_empty());
            query::operations::privacy::receipts(db, None, 1)
        };
        let newest = state.read(read).unwrap().remove(0);
        assert_eq!((newest.receipt, newest.counts["applicant"]), (receipt, 19));
    }

    #[test]
    fn position_expiry_also_erases_a_candidate_withdrawn_after_an_interview() {
        let (_dir, state) = opened(1);
        let (interview, guest) = (InterviewId(Uuid::from_u128(5)), id(10));
        let plan = InterviewPlan {
            id: interview,
            owner: id(1),
            kind: InterviewKind::Live,
            title: "T".to_owned(),
            role: None,
            mode: None,
            kit_id: None,
            auto_ask: false,
            created_at: Time(0),
            scheduled_at: None,
        };
        let member = |person, part| Member { person, part };
        let members =
            vec![member(id(1), MemberRole::Interviewer), member(guest, MemberRole::Candidate)];
        let (plan, questions) = (Box::new(plan), Vec::new());
        apply_at(
            &state,
            0,
            InterviewCommand::Create { plan, members, questions, kit: None }.into(),
        );
        let appointment = Appointment {
            interview,
            starts_at: Time(DAY_MS),
            minutes: 30,
            time_zone: "Etc/UTC".to_owned(),
            place: None,
            position: Some(POSITION),
            round: Some("r".to_owned()),
        };
        hire(&state, 0, InterviewCommand::Schedule { appointment, deliveries: Vec::new() });
        hire(&state, 0, PositionCommand::RemoveCandidate { position: POSITION, person: guest });
        assert_eq!(left(&state), (1, None));
        let room = state.read(|db| query::interviews::room::load(db, interview)).unwrap();
        assert!(room.is_none(), "what was said there goes with them");
    }
}
