//! Records the day on which each API token was last used.
//!
//! Requests only note the use in memory. Notes are written together at most once a minute, and each
//! token at most once a day. That is enough to find unused tokens without logging a client's
//! activity.
//!
//! **Invariant:** no request waits for the write, and a lost note is replaced on the next use.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use greenroom_cluster::{LeaderLocation, Replica};
use greenroom_domain::command::{Command, CommandOutcome, Envelope};
use greenroom_domain::id::SessionId;
use greenroom_domain::limit::http as limit;
use greenroom_domain::time::{Day, Time};
use greenroom_store::query::tokens_and_keys::ApiToken;
use tokio::sync::Notify;

/// One node's unwritten token uses.
#[derive(Debug, Default)]
pub struct TokenUsage {
    noted: Mutex<BTreeMap<SessionId, Day>>,
    some: Notify,
}

impl TokenUsage {
    /// Notes a token's use, unless today's is already stored.
    pub fn note(&self, token: &ApiToken, now: Time) {
        let today = now.day();
        if token.last_used_on.is_some_and(|day| day >= today) {
            return;
        }
        let mut noted = self.noted.lock().unwrap_or_else(PoisonError::into_inner);
        let known = noted.contains_key(&token.session);
        if known || noted.len() < limit::TOKEN_USES_MAX {
            noted.insert(token.session, today);
        }
        if !known {
            self.some.notify_one();
        }
    }

    /// Drains the notes into commands, one per day.
    fn take(&self) -> Vec<Command> {
        let noted = std::mem::take(&mut *self.noted.lock().unwrap_or_else(PoisonError::into_inner));
        let mut days: BTreeMap<Day, Vec<SessionId>> = BTreeMap::new();
        for (session, day) in noted {
            days.entry(day).or_default().push(session);
        }
        days.into_iter().map(|(day, tokens)| Command::NoteUses { day, tokens }).collect()
    }
}

/// Writes the notes until the node stops.
pub async fn run(replica: Replica, uses: Arc<TokenUsage>) {
    loop {
        // The first use after a quiet period is written at once; later ones wait.
        uses.some.notified().await;
        for command in uses.take() {
            if *replica.watch_seat().borrow() == LeaderLocation::Here {
                write(&replica, command).await;
            }
        }
        tokio::time::sleep(Duration::from_secs(limit::TOKEN_USES_SECONDS)).await;
    }
}

async fn write(replica: &Replica, command: Command) {
    match replica.propose(Envelope::own(replica.now(), command)).await {
        // Older schema versions refuse the command.
        Ok(CommandOutcome::Refused { .. }) | Ok(_) => {}
        Err(unavailable) => tracing::debug!(%unavailable, "cannot record token usage"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn token(n: u128, last_used_on: Option<Day>) -> ApiToken {
        ApiToken {
            session: SessionId(uuid::Uuid::from_u128(n)),
            name: "Nightly".to_owned(),
            read_only: true,
            created_at: Time(0),
            expires_at: Time(i64::MAX),
            last_used_on,
        }
    }

    const NOON: Time = Time(12 * 60 * 60 * 1_000);

    #[test]
    fn a_day_is_noted_once() {
        let uses = TokenUsage::default();
        uses.note(&token(1, Some(Day(0))), NOON);
        assert_eq!(uses.take(), []);
        for _ in 0..3 {
            uses.note(&token(1, None), NOON);
            uses.note(&token(2, Some(Day(-1))), NOON);
        }
        uses.note(&token(3, Some(Day(0))), NOON.plus_ms(24 * 60 * 60 * 1_000));
        let ids = |ns: &[u128]| ns.iter().map(|n| token(*n, None).session).collect();
        let commands = [
            Command::NoteUses { day: Day(0), tokens: ids(&[1, 2]) },
            Command::NoteUses { day: Day(1), tokens: ids(&[3]) },
        ];
        assert_eq!(uses.take(), commands);
        assert_eq!(uses.take(), []);
    }

    #[test]
    fn however_many_there_are_the_notes_are_bounded() {
        let uses = TokenUsage::default();
        for n in 0..2 * limit::TOKEN_USES_MAX as u128 {
            uses.note(&token(n, None), NOON);
        }
        let Some(Command::NoteUses { tokens, .. }) = uses.take().pop() else { panic!() };
        assert_eq!(tokens.len(), limit::TOKEN_USES_MAX);
    }
}
