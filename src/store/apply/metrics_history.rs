//! Stores one day of per-minute metrics history.

use greenroom_domain::command::CommandOutcome;
use greenroom_domain::limit::admin as limit;
use greenroom_domain::metrics_sample::MinuteMetrics;
use rusqlite::{Connection, params};

use super::ApplyResult;

/// Not audited, because no person acted.
pub(super) fn keep(db: &Connection, minute: &MinuteMetrics) -> ApplyResult<CommandOutcome> {
    let oldest = minute.at.plus_ms(-limit::HISTORY_MS);
    // Rows in the future were written by a clock that ran ahead.
    db.prepare_cached("DELETE FROM minute WHERE at <= ?1 OR at > ?2")?
        .execute(params![oldest.0, minute.at.0])?;
    db.prepare_cached("INSERT OR REPLACE INTO minute (at, figures) VALUES (?1, ?2)")?
        .execute(params![minute.at.0, serde_json::to_string(minute)?])?;
    Ok(CommandOutcome::Done)
}

#[cfg(test)]
mod tests {
    use greenroom_domain::command::{Command, CommandOutcome, Envelope};
    use greenroom_domain::limit::admin::{HISTORY_MS, MINUTE_MS};
    use greenroom_domain::metrics_sample::MinuteMetrics;
    use greenroom_domain::time::Time;

    use crate::query;
    use crate::schema::NEWEST;
    use crate::state::{StateDb, StateEntry, StatePayload};

    fn apply(state: &StateDb, command: Command) -> CommandOutcome {
        let at = match &command {
            Command::KeepMinute(minute) => minute.at.plus_ms(MINUTE_MS),
            _ => Time(1),
        };
        let envelope = Envelope::own(at, command);
        let entry = StateEntry { log_id: vec![1], what: StatePayload::Command(&envelope) };
        state.apply(&[entry]).unwrap().remove(0).outcome.unwrap()
    }

    fn minute(n: i64, requests: u64) -> Command {
        Command::KeepMinute(Box::new(MinuteMetrics {
            at: Time(n * MINUTE_MS),
            leader: 1,
            requests,
            errors: 0,
            p50_us: Some(900),
            p95_us: None,
            p99_us: None,
            fsync_p99_us: None,
            rooms: 0,
            sockets: 0,
            memory_bytes: 1,
            disk_free_bytes: 1,
            lag: 0,
        }))
    }

    #[test]
    fn a_day_of_minutes_is_kept_each_once() {
        let dir = tempfile::tempdir().unwrap();
        let state = StateDb::open(&dir.path().join("state.db")).unwrap();
        assert!(
            matches!(apply(&state, minute(0, 1)), CommandOutcome::Refused { .. }),
            "no place yet"
        );
        assert_eq!(state.read(query::metrics_history::all).unwrap(), []);
        apply(&state, Command::RaiseLevel { to: NEWEST });
        let day = HISTORY_MS / MINUTE_MS;
        for n in 0..day + 10 {
            assert_eq!(apply(&state, minute(n, 1)), CommandOutcome::Done);
        }
        // A second leader in the same minute.
        apply(&state, minute(day + 9, 7));
        let kept = state.read(query::metrics_history::all).unwrap();
        let ends =
            [&kept[0], &kept[kept.len() - 1]].map(|one| (one.at.0 / MINUTE_MS, one.requests));
        assert_eq!((kept.len() as i64, ends), (day, [(10, 1), (day + 9, 7)]));
        // A fast clock was corrected.
        apply(&state, minute(day, 1));
        let kept = state.read(query::metrics_history::all).unwrap();
        assert_eq!(kept.last().map(|one| one.at.0 / MINUTE_MS), Some(day));
        let newest = state.read(query::cluster::newest_time).unwrap();
        assert!(newest <= Time(1), "a minute without people is no sign of life: {newest}");
    }
}
