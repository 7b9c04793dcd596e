//! The node's record of who is in which call, and its rule for sharing the seats.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use greenroom_domain::id::{InterviewId, PersonId};
use tokio::sync::oneshot;

use super::control::{JoinRequest, PeerId, Report};
use super::limits::{PARTICIPANTS_MAX, SEATS};
use super::messages::{Identity, JoinError};

/// The participants of all calls, including those who wait for their answer.
#[derive(Default)]
pub(super) struct Seats(Mutex<SeatTable>);

#[derive(Default)]
struct SeatTable {
    next_id: PeerId,
    seats: BTreeMap<PeerId, Seat>,
}

struct Seat {
    interview: InterviewId,
    identity: Identity,
    /// The person whose share it counts against.
    sponsor: PersonId,
    /// `None` once the participant has joined.
    answer: Option<oneshot::Sender<Result<String, JoinError>>>,
    /// Dropped with the seat, which notifies its holder.
    _held: oneshot::Sender<()>,
}

/// A seat that has been reserved.
pub(super) struct Reservation {
    pub(super) id: PeerId,
    pub(super) answer: oneshot::Receiver<Result<String, JoinError>>,
    /// Resolves when the seat is gone.
    pub(super) vacated: oneshot::Receiver<()>,
}

impl Seats {
    /// Reserves a seat, unless the sponsor has their share. A person who is in this call already
    /// needs no further seat.
    pub(super) fn reserve(
        &self,
        request: &JoinRequest,
        sponsor: PersonId,
    ) -> Result<Reservation, JoinError> {
        let (mut table, interview) = (self.lock(), request.interview);
        let is_own = |seat: &Seat| {
            seat.interview == interview && seat.identity.person_id == request.identity.person_id
        };
        let held = table.seats.values().filter(|seat| seat.sponsor == sponsor).count();
        let free = PARTICIPANTS_MAX.saturating_sub(table.seats.len());
        if !table.seats.values().any(is_own) && !is_within_share(held, free) {
            return Err(JoinError::ShareUsed);
        }
        let ((reply, answer), (_held, vacated)) = (oneshot::channel(), oneshot::channel());
        let (id, identity) = (table.next_id, request.identity.clone());
        table.next_id += 1;
        table.seats.insert(id, Seat { interview, identity, sponsor, answer: Some(reply), _held });
        Ok(Reservation { id, answer, vacated })
    }

    /// Follows a report of the call process.
    pub(super) fn update(&self, report: Report) {
        match report {
            Report::Joined(id, result) => {
                let mut table = self.lock();
                let reply = table.seats.get_mut(&id).and_then(|seat| seat.answer.take());
                if result.is_err() {
                    table.seats.remove(&id);
                }
                if let Some(reply) = reply {
                    let _ = reply.send(result);
                }
            }
            Report::Left { id, reason, error } => {
                if let Some(Seat { interview, .. }) = self.lock().seats.remove(&id) {
                    tracing::info!(%interview, ?reason, error, "a participant left a call");
                }
            }
            Report::Pong(_) => {}
        }
    }

    /// Vacates all seats, and returns how many there were.
    pub(super) fn clear(&self) -> usize {
        std::mem::take(&mut self.lock().seats).len()
    }

    /// The people in a call, in the order in which they joined.
    pub(super) fn participants(&self, interview: InterviewId) -> Vec<Identity> {
        let table = self.lock();
        let seats = table.seats.values().filter(|s| s.interview == interview && s.answer.is_none());
        seats.map(|seat| seat.identity.clone()).collect()
    }

    fn lock(&self) -> MutexGuard<'_, SeatTable> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Everyone gets one full call, and beyond that up to twice as many seats as are still free. One
/// sponsor therefore leaves a third of the node, and each further one a third of the rest.
fn is_within_share(held: usize, free: usize) -> bool {
    held < SEATS || held < 2 * free
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_greedy_sponsors_leave_room_for_a_full_call() {
        let mut free = PARTICIPANTS_MAX;
        for expected in [40, 14] {
            let held = (0..).find(|held| !is_within_share(*held, free - held)).unwrap();
            assert_eq!(held, expected);
            free -= held;
        }
        assert!((0..SEATS).all(|held| is_within_share(held, free - held)));
    }
}
