//! Rewinds stored timestamps after a clock ran ahead. Otherwise sessions and links created by that
//! clock would stay valid for too long.

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::person::BY_INTERVIEW;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::ApplyResult;
use crate::audit;
use crate::tables::{self, Clock, Table};

const KEEP_LIFETIME: &str =
    "expires_at = expires_at - (created_at - ?1), created_at = ?1 WHERE created_at > ?1";

/// The length of one TOTP time step.
const FACTOR_STEP_MS: i64 = 30_000;

pub(super) fn rewind_clock(
    db: &Connection,
    envelope: &Envelope,
    to: Time,
) -> ApplyResult<CommandOutcome> {
    // Another leader may have just rewound the clock.
    if to >= envelope.at {
        return Ok(CommandOutcome::Done);
    }
    for Table { name, clock, .. } in tables::all() {
        let (change, latest) = match clock {
            Some(Clock::Past(column)) => (format!("{column} = ?1 WHERE {column} > ?1"), to),
            Some(Clock::Lifetime) => (KEEP_LIFETIME.to_owned(), to),
            Some(Clock::Expiry(end, longest)) => {
                let never = BY_INTERVIEW.0;
                (format!("{end} = ?1 WHERE {end} > ?1 AND {end} <> {never}"), to.plus_ms(*longest))
            }
            Some(Clock::Custom(_)) | None => continue,
        };
        if tables::has(db, name)? {
            db.execute(&format!("UPDATE {name} SET {change}"), [latest.0])?;
        }
    }
    db.execute("UPDATE api_token SET last_used_on = ?1 WHERE last_used_on > ?1", [to.day().0])?;
    if crate::query::screening::known(db)? {
        db.execute("UPDATE applicant SET told_at = ?1 WHERE told_at > ?1", [to.0])?;
        db.execute("UPDATE applicant SET kept_at = ?1 WHERE kept_at > ?1", [to.0])?;
    }
    // A future step would block all codes until then. Accept current codes again, except the oldest
    // one in the window.
    let step = to.0.div_euclid(FACTOR_STEP_MS);
    db.execute("UPDATE totp SET last_step = ?1 WHERE last_step > ?2", params![step - 2, step + 1])?;
    let now = Envelope { at: to, ..envelope.clone() };
    audit::record(db, &now, "cluster.time", format!("{} to {to}", envelope.at))?;
    Ok(CommandOutcome::Done)
}

#[cfg(test)]
mod tests {
    use greenroom_domain::command::{
        AccountCommand, ClockRewind, ClusterCommand, Command, NewPerson,
    };
    use greenroom_domain::id::PersonId;
    use greenroom_domain::person::Role;
    use greenroom_domain::text_validation::Email;

    use super::*;
    use crate::query;
    use crate::schema::NEWEST;
    use crate::state::{StateDb, StateEntry, StatePayload};

    const DAY: i64 = 24 * 60 * 60 * 1_000;

    fn apply(state: &StateDb, at: i64, command: Command) -> CommandOutcome {
        let envelope = Envelope::own(Time(at), command);
        let entry = StateEntry { log_id: vec![1], what: StatePayload::Command(&envelope) };
        state.apply_entries(&[entry]).unwrap().remove(0).outcome.unwrap()
    }

    #[test]
    fn clock_rewind_preserves_the_lifetime_of_rows_stamped_in_the_future() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("state.db");
        let state = StateDb::open(&path).unwrap();
        let now = 1_000 * DAY;
        apply(&state, now, ClusterCommand::Upgrade { to: NEWEST }.into());
        let ahead = now + 40 * DAY;
        let invite = |n: u128, at: i64| {
            let (token, expires_at) = (uuid::Uuid::from_u128(n), Time(at + 60_000));
            apply(&state, at, ClusterCommand::InviteNode { token, expires_at }.into())
        };
        invite(1, now);
        invite(2, ahead);
        let newest = || state.read(query::cluster::newest_time).unwrap().0;
        assert_eq!(newest(), ahead);
        let guest = Box::new(NewPerson {
            id: PersonId(uuid::Uuid::from_u128(3)),
            email: Email::new("email", "guest@example.org").unwrap(),
            display_name: "Guest".to_owned(),
            role: Role::Candidate,
            password_hash: None,
            invite_expires_at: Some(BY_INTERVIEW),
        });
        apply(&state, ahead, AccountCommand::Create { person: guest }.into());
        let removed = "INSERT INTO removed_identity (sha256, removed_at) VALUES ('x', ?1)";
        Connection::open(&path).unwrap().execute(removed, [ahead]).unwrap();
        let to = Time(now + 5_000);
        assert_eq!(
            apply(&state, to.0, ClusterCommand::RewindClock(ClockRewind { to }).into()),
            CommandOutcome::Done
        );
        assert_eq!(newest(), to.0);
        // Time continues from there.
        invite(3, to.0 + 1);
        assert_eq!(newest(), to.0 + 1);
        let db = Connection::open(&path).unwrap();
        let removed = "SELECT removed_at FROM removed_identity";
        let removed: i64 = db.query_row(removed, [], |row| row.get(0)).unwrap();
        assert_eq!(removed, to.0, "a token of now brings them back");
        let mut rows =
            db.prepare("SELECT created_at, expires_at FROM join_token ORDER BY id").unwrap();
        let rows: Vec<(i64, i64)> = rows
            .query_map([], |row| Ok((row.get(0)?, row.get(1)?)))
            .unwrap()
            .map(Result::unwrap)
            .collect();
        let guest = state.read(|db| query::person::by_email(db, "guest@example.org")).unwrap();
        let end = guest.unwrap().0.invite_expires_at;
        assert_eq!(end, Some(BY_INTERVIEW), "whom an interview has let in nobody has invited");
        // The fast clock expired the first token, which cannot be undone.
        assert_eq!(rows, [(to.0, to.0 + 60_000), (to.0 + 1, to.0 + 60_001)]);
    }
}
