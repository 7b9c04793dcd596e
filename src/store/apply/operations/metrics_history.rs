//! Stores one day of per-minute metrics history.

use greenroom_domain::command::CommandOutcome;
use greenroom_domain::limit::admin as limit;
use greenroom_domain::operations::metrics_sample::MinuteMetrics;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;

/// Not audited, because no person acted.
pub(in crate::apply) fn store(
    db: &Connection,
    minute: &MinuteMetrics,
) -> ApplyResult<CommandOutcome> {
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
    use greenroom_domain::command::{ClusterCommand, Command, CommandOutcome, Envelope};
    use greenroom_domain::limit::admin::{HISTORY_MS, MINUTE_MS};
    use greenroom_domain::operations::metrics_sample::MinuteMetrics;
    use greenroom_domain::time::Time;

    use crate::query;
    use crate::schema::NEWEST;
    use crate::state::{StateDb, StateEntry, StatePayload};

    fn apply(state: &StateDb, command: Command) -> CommandOutcome {
        let at = match &command {
            Command::Cluster(ClusterCommand::RecordMetrics(minute)) => minute.at.plus_ms(MINUTE_MS),
            _ => Time(1),
        };
        let envelope = Envelope::own(at, command);
        let entry = StateEntry { log_id: vec![1], what: StatePayload::Command(&envelope) };
        state.apply_entries(&[entry]).unwrap().remove(0).outcome.unwrap()
    }

    fn minute(n: i64, requests: u64) -> Command {
        ClusterCommand::RecordMetrics(Box::new(MinuteMetrics {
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
        .into()
    }

    #[test]
    fn history_keeps_one_sample_per_minute_for_a_day() {
        let dir = tempfile::tempdir().unwrap();
        let state = StateDb::open(&dir.path().join("state.db")).unwrap();
        assert!(
            matches!(apply(&state, minute(0, 1)), CommandOutcome::Refused { .. }),
            "no place yet"
        );
        assert_eq!(state.read(query::operations::metrics_history::all).unwrap(), []);
        apply(&state, ClusterCommand::Upgrade { to: NEWEST }.into());
        let day = HISTORY_MS / MINUTE_MS;
        for n in 0..day + 10 {
            assert_eq!(apply(&state, minute(n, 1)), CommandOutcome::Done);
        }
        // A second leader in the same minute.
        apply(&state, minute(day + 9, 7));
        let samples = state.read(query::operations::metrics_history::all).unwrap();
        let ends = [&samples[0], &samples[samples.len() - 1]]
            .map(|sample| (sample.at.0 / MINUTE_MS, sample.requests));
        assert_eq!((samples.len() as i64, ends), (day, [(10, 1), (day + 9, 7)]));
        // A fast clock was corrected.
        apply(&state, minute(day, 1));
        let samples = state.read(query::operations::metrics_history::all).unwrap();
        assert_eq!(samples.last().map(|sample| sample.at.0 / MINUTE_MS), Some(day));
        let newest = state.read(query::operations::cluster::newest_time).unwrap();
        assert!(newest <= Time(1), "a minute without people is no sign of life: {newest}");
    }
}
