//! WebSocket tickets. A browser cannot set headers on a WebSocket, so it exchanges its credentials
//! for a short-lived, single-use ticket.
//!
//! Tickets are kept in the memory of the node that issued them. If it stops, pages request new
//! ones.
//!
//! **Invariant:** only a ticket's hash is stored, and it is deleted on first use.

use std::collections::{BTreeSet, HashMap};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use greenroom_domain::id::{InterviewId, PersonId, SessionId};
use greenroom_domain::limit::{self, pools};
use greenroom_domain::time::Time;
use greenroom_runtime::pool::{Pool, PoolFull, PoolPermit, Requester, RequesterId};
use sha2::{Digest, Sha256};

use super::cluster_secrets::random_token;

/// The person and room that a ticket is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TicketHolder {
    /// The person.
    pub person: PersonId,
    /// Their session, whose end closes the socket. An external issuer's token has none.
    pub session: Option<SessionId>,
    /// The expiry of an external token, which also closes the socket.
    pub until: Option<Time>,
    /// The room.
    pub interview: InterviewId,
}

/// The tickets of this node.
pub struct TicketStore {
    table: Mutex<TicketTable>,
    pool: Pool,
}

/// The SHA-256 of a ticket.
type TicketHash = [u8; 32];

#[derive(Default)]
struct TicketTable {
    tickets: HashMap<TicketHash, Ticket>,
    /// The same tickets by expiry, so that a sweep visits only expired ones.
    ends: BTreeSet<(Instant, TicketHash)>,
}

struct Ticket {
    holder: TicketHolder,
    ends_at: Instant,
    _permit: PoolPermit,
}

/// Expired tickets removed per issued one: more than one, so that they never accumulate.
const SWEEP_MAX: usize = 16;

impl TicketStore {
    /// An empty store.
    pub fn new() -> TicketStore {
        TicketStore { table: Mutex::default(), pool: Pool::new(pools::TICKETS) }
    }

    /// Issues a ticket that is valid for [`limit::TICKET_SECONDS`], unless the holder has too many.
    pub fn issue(&self, holder: TicketHolder, now: Instant) -> Result<String, PoolFull> {
        let token = random_token();
        let key = key(&token);
        let ends_at = now + Duration::from_secs(limit::TICKET_SECONDS);
        let mut table = self.lock();
        table.sweep(now);
        let permit = self.pool.take(Requester::of(RequesterId::Person(holder.person)), 1)?;
        table.tickets.insert(key, Ticket { holder, ends_at, _permit: permit });
        table.ends.insert((ends_at, key));
        Ok(token)
    }

    /// Redeems a ticket and returns its holder. It is consumed even if it is expired or for another
    /// room.
    pub fn redeem(
        &self,
        ticket: &str,
        interview: InterviewId,
        now: Instant,
    ) -> Option<TicketHolder> {
        let key = key(ticket);
        let mut table = self.lock();
        let ticket = table.tickets.remove(&key)?;
        table.ends.remove(&(ticket.ends_at, key));
        (now < ticket.ends_at && ticket.holder.interview == interview).then_some(ticket.holder)
    }

    fn lock(&self) -> MutexGuard<'_, TicketTable> {
        // No code under the lock can panic in the middle of a change.
        self.table.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Default for TicketStore {
    fn default() -> TicketStore {
        TicketStore::new()
    }
}

impl TicketTable {
    fn sweep(&mut self, now: Instant) {
        for _ in 0..SWEEP_MAX {
            match self.ends.first() {
                Some(&(ends_at, key)) if ends_at <= now => {
                    self.ends.pop_first();
                    self.tickets.remove(&key);
                }
                _ => return,
            }
        }
    }
}

fn key(token: &str) -> TicketHash {
    Sha256::digest(token.as_bytes()).into()
}

#[cfg(test)]
mod tests {
    use uuid::Uuid;

    use super::*;

    const ROOM: InterviewId = InterviewId(Uuid::from_u128(3));
    const HOLDER: TicketHolder = TicketHolder {
        person: PersonId(Uuid::from_u128(1)),
        until: None,
        session: Some(SessionId(Uuid::from_u128(2))),
        interview: ROOM,
    };

    fn after(start: Instant, ms: u64) -> Instant {
        start + Duration::from_millis(ms)
    }

    #[test]
    fn ticket_can_be_redeemed_once() {
        let (store, now) = (TicketStore::new(), Instant::now());
        let one = store.issue(HOLDER, now).unwrap();
        let two = store.issue(HOLDER, now).unwrap();
        assert_ne!(one, two);
        assert_eq!(store.redeem(&one, ROOM, now), Some(HOLDER));
        assert_eq!(store.redeem(&one, ROOM, now), None);
        assert_eq!(store.redeem(&two, ROOM, now), Some(HOLDER));
        assert_eq!(store.redeem("", ROOM, now), None);
        let table = store.lock();
        assert_eq!((table.tickets.len(), table.ends.len()), (0, 0), "nothing is left behind");
    }

    #[test]
    fn expired_ticket_is_rejected() {
        let (store, now) = (TicketStore::new(), Instant::now());
        let ms = limit::TICKET_SECONDS * 1_000;
        let (early, late) = (store.issue(HOLDER, now).unwrap(), store.issue(HOLDER, now).unwrap());
        assert_eq!(store.redeem(&early, ROOM, after(now, ms - 1)), Some(HOLDER));
        assert_eq!(store.redeem(&late, ROOM, after(now, ms)), None);
    }

    #[test]
    fn ticket_for_another_room_is_rejected_and_consumed() {
        let (store, now) = (TicketStore::new(), Instant::now());
        let ticket = store.issue(HOLDER, now).unwrap();
        assert_eq!(store.redeem(&ticket, InterviewId(Uuid::from_u128(4)), now), None);
        assert_eq!(store.redeem(&ticket, ROOM, now), None);
    }

    #[test]
    fn ticket_limit_is_per_person_and_frees_up_on_use_or_expiry() {
        let (store, now) = (TicketStore::new(), Instant::now());
        let first = store.issue(HOLDER, now).unwrap();
        for _ in 1..pools::TICKETS.person {
            assert!(store.issue(HOLDER, now).is_ok());
        }
        assert_eq!(store.issue(HOLDER, now), Err(PoolFull));
        let other = TicketHolder { person: PersonId(Uuid::from_u128(9)), ..HOLDER };
        assert!(store.issue(other, now).is_ok());
        assert!(store.redeem(&first, ROOM, now).is_some());
        assert!(store.issue(HOLDER, now).is_ok(), "a used one makes room");
        assert_eq!(store.issue(HOLDER, now), Err(PoolFull));

        let later = after(now, limit::TICKET_SECONDS * 1_000);
        assert!(store.issue(HOLDER, later).is_ok(), "ended ones make room");
        for _ in 0..pools::TICKETS.person {
            let _ = store.issue(HOLDER, later);
        }
        let table = store.lock();
        assert_eq!(table.tickets.len(), table.ends.len());
        assert!(table.ends.iter().all(|&(ends_at, _)| ends_at > later), "the ended ones are gone");
    }
}
