//! Applies the commands about job ads. Each names the owner, so no one reaches another's ad.

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::id::{JobAdId, PersonId};
use greenroom_domain::operations::privacy::DeletionCounts;
use greenroom_domain::practice::job_ad::{ADS_MAX, JobAdCommand};
use greenroom_domain::practice::job_rounds::JobRounds;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::DELETED_ADS;
use rusqlite::{Connection, OptionalExtension, params};

use super::saved_questions::kept::drop_for_deleted_jobs;
use crate::apply::ApplyResult;
use crate::query;

pub(in crate::apply) fn apply(
    db: &Connection,
    envelope: &Envelope,
    step: &JobAdCommand,
) -> ApplyResult<CommandOutcome> {
    let at = envelope.at.0;
    let changed = match step {
        JobAdCommand::Add { job_ad, person, title, text } => {
            check_quota(db, *person)?;
            db.prepare_cached(
                "INSERT INTO job_ad (id, person, title, text, updated_at)
                 VALUES (?1, ?2, ?3, ?4, ?5)",
            )?
            .execute(params![job_ad, person, title, text, at])?;
            return Ok(CommandOutcome::JobAd { job_ad: *job_ad });
        }
        JobAdCommand::Rename { job_ad, person, title } => db.execute(
            "UPDATE job_ad SET title = ?3, updated_at = ?4 WHERE id = ?1 AND person = ?2",
            params![job_ad, person, title, at],
        )?,
        JobAdCommand::Delete { job_ad, person } => delete(db, *job_ad, *person)?,
        JobAdCommand::SetRounds { job_ad, person, rounds } => {
            set_rounds(db, *job_ad, *person, rounds, at)?
        }
        JobAdCommand::AttachPractice { interview, person, practice } => db.execute(
            "INSERT INTO job_practice (interview, job_ad, ad_text, body)
             SELECT ?1, id, text, ?4 FROM job_ad WHERE id = ?2 AND person = ?3",
            params![interview, practice.job_ad, person, serde_json::to_string(practice)?],
        )?,
    };
    match changed {
        0 => Err(Refusal::not_found("job ad").into()),
        _ => Ok(CommandOutcome::Done),
    }
}

/// Deletes the ads that retention has found due.
pub(in crate::apply) fn expire(
    db: &Connection,
    due: &[JobAdId],
    counts: &mut DeletionCounts,
) -> ApplyResult<()> {
    for ad in due {
        let mut delete = db.prepare_cached("DELETE FROM job_ad WHERE id = ?1 RETURNING person")?;
        if let Some(person) = delete.query_row([ad], |row| row.get(0)).optional()? {
            drop_copies(db, *ad)?;
            drop_for_deleted_jobs(db, person)?;
        }
        *counts.entry("job_ad".to_owned()).or_default() += 1;
    }
    Ok(())
}

/// Returns how many ads it changed.
fn set_rounds(
    db: &Connection,
    ad: JobAdId,
    person: PersonId,
    rounds: &JobRounds,
    at: i64,
) -> ApplyResult<usize> {
    let touch = "UPDATE job_ad SET updated_at = ?3 WHERE id = ?1 AND person = ?2";
    if db.execute(touch, params![ad, person, at])? == 0 {
        return Ok(0);
    }

    // The reminder may have stopped running while the job had an outcome.
    if query::practice::job_ad::rounds(db, ad)?.has_ended() && !rounds.has_ended() {
        db.execute(
            "UPDATE practice_reminder SET next_at = ?3 WHERE person = ?2 AND next_at IS NULL
               AND EXISTS (SELECT 1 FROM job_plan WHERE job_ad = ?1 AND reminder_set_at NOT NULL)",
            params![ad, person, at],
        )?;
    }

    let sql = "INSERT INTO job_plan (job_ad, person, job_rounds) VALUES (?1, ?2, ?3)
               ON CONFLICT (job_ad) DO UPDATE SET job_rounds = ?3";
    Ok(db.execute(sql, params![ad, person, serde_json::to_string(rounds)?])?)
}

fn check_quota(db: &Connection, person: PersonId) -> ApplyResult<()> {
    let count = "SELECT count(*) FROM job_ad WHERE person = ?1";
    let saved: u32 = db.query_row(count, [person], |row| row.get(0))?;
    if saved as usize >= ADS_MAX {
        let detail =
            format!("you have {ADS_MAX} saved job ads, the most allowed; delete one first");
        return Err(Refusal::conflict(detail).into());
    }
    Ok(())
}

fn delete(db: &Connection, ad: JobAdId, person: PersonId) -> ApplyResult<usize> {
    let held = "SELECT EXISTS (SELECT 1 FROM hold WHERE ended_at IS NULL AND person = ?1)";
    if db.query_row(held, [person], |row| row.get(0))?
        || query::practice::job_ad::has_held_practice(db, person, ad)?
    {
        let detail = "your data is under a legal hold, so the ad cannot be deleted; ask an admin";
        return Err(Refusal::conflict(detail).into());
    }
    let sql = "DELETE FROM job_ad WHERE id = ?1 AND person = ?2";
    let deleted = db.execute(sql, params![ad, person])?;
    if deleted > 0 {
        drop_copies(db, ad)?;
    }
    drop_for_deleted_jobs(db, person)?;
    Ok(deleted)
}

/// Its practices keep their questions, each with the line that it was chosen for.
fn drop_copies(db: &Connection, ad: JobAdId) -> ApplyResult<()> {
    if query::schema_version::current(db)? >= DELETED_ADS {
        db.prepare_cached("UPDATE job_practice SET ad_text = '' WHERE job_ad = ?1")?
            .execute([ad])?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use greenroom_domain::command::{ClusterCommand, Command, PrivacyCommand};
    use greenroom_domain::id::{HoldId, ReceiptId};
    use greenroom_domain::operations::privacy::{
        ExpiredData, HoldSubject, RetentionKind, RetentionRule,
    };
    use greenroom_domain::time::Time;
    use uuid::Uuid;

    use super::*;
    use crate::schema::NEWEST;
    use crate::state::{StateDb, StateEntry, StatePayload};

    #[test]
    fn the_cv_retention_rule_deletes_each_ad_by_its_own_age_unless_its_owner_is_held() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("state.db");
        let state = StateDb::open(&path).unwrap();
        let on_day = |day: i64, command| {
            let envelope = Envelope::own(Time(day * 86_400_000), command);
            state
                .apply_entries(&[StateEntry {
                    log_id: vec![1],
                    what: StatePayload::Command(&envelope),
                }])
                .unwrap();
        };
        on_day(0, ClusterCommand::Upgrade { to: NEWEST }.into());
        let person = PersonId(Uuid::from_u128(u128::MAX));
        let account = "INSERT INTO person (id, legacy_key, email, display_name, role, created_at)
                       VALUES (?1, ?1, 'p@example.org', 'P', 'candidate', 0)";
        Connection::open(&path).unwrap().execute(account, [person.to_string()]).unwrap();
        on_day(
            0,
            PrivacyCommand::SetRetention {
                rules: vec![RetentionRule { kind: RetentionKind::Cv, days: 30 }],
            }
            .into(),
        );
        for (day, title) in [(1, "Baker"), (10, "Cook")] {
            let (job_ad, title) = (JobAdId(Uuid::from_u128(day as u128)), title.to_owned());
            let add = JobAdCommand::Add { job_ad, person, title, text: String::new() };
            on_day(day, Command::JobAd(add));
        }
        let left_on = |day: i64| {
            let receipt = ReceiptId(Uuid::from_u128(day as u128));
            let (interviews, contexts, positions) = Default::default();
            on_day(
                day,
                PrivacyCommand::Expire(ExpiredData {
                    receipt,
                    interviews,
                    contexts,
                    positions,
                    profiles: None,
                })
                .into(),
            );
            let ads = state.read(|db| query::practice::job_ad::of(db, person)).unwrap();
            ads.into_iter().map(|ad| ad.title).collect::<Vec<_>>()
        };
        assert_eq!(left_on(30), ["Cook", "Baker"]);
        assert_eq!(left_on(31), ["Cook"]);
        let (hold, subject) = (HoldId(Uuid::from_u128(7)), HoldSubject::Person(person));
        on_day(
            32,
            PrivacyCommand::PlaceHold { hold, subject, reason: "A claim".to_owned() }.into(),
        );
        assert_eq!(left_on(50), ["Cook"]);
        on_day(51, PrivacyCommand::ReleaseHold { hold }.into());
        assert!(left_on(52).is_empty());
    }
}
