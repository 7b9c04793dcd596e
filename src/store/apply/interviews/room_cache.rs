//! A cache of rooms for the state machine, so that a command need not reload its room.
//!
//! **Invariant:** a cached room equals its rows. It is taken out while a command changes it, and
//! put back only on success. Any other change to its rows, and any rollback, clears the cache.
//! Debug builds compare it with the rows.

use std::collections::BTreeMap;

use greenroom_domain::id::InterviewId;
use greenroom_domain::interviews::room::Room;
use rusqlite::Connection;

use crate::{Fault, query};

/// The most recently used rooms.
#[derive(Default)]
pub(crate) struct RoomCache {
    held: BTreeMap<InterviewId, (u64, Room)>,
    /// A use counter, for LRU eviction.
    uses: u64,
    /// `clock_return` has found no notes. Whatever can bring some clears this cache: a rewind, a
    /// rollback or a snapshot.
    pub(in crate::apply) is_clock_trusted: bool,
}

/// Cached rooms: about 5 KB each with a typical kit, and 0.4 MB at the limits. More are rarely
/// active at once, and those are reloaded from their rows.
const ROOMS_MAX: usize = 256;

impl RoomCache {
    /// Takes a room from the cache, or loads it.
    pub(in crate::apply) fn take(
        &mut self,
        db: &Connection,
        interview: InterviewId,
    ) -> Result<Option<Room>, Fault> {
        let Some((_, room)) = self.held.remove(&interview) else {
            return query::interviews::room::load(db, interview);
        };
        #[cfg(debug_assertions)]
        assert_eq!(
            query::interviews::room::load(db, interview)?.as_ref(),
            Some(&room),
            "a room in memory"
        );
        Ok(Some(room))
    }

    /// Caches a room that equals its rows.
    pub(in crate::apply) fn put(&mut self, room: Room) {
        if self.held.len() >= ROOMS_MAX {
            let oldest = self.held.iter().min_by_key(|(_, (used, _))| *used).map(|(id, _)| *id);
            oldest.map(|id| self.held.remove(&id));
        }
        self.uses += 1;
        self.held.insert(room.plan.id, (self.uses, room));
    }

    /// Clears the cache.
    pub(crate) fn clear(&mut self) {
        self.held.clear();
        self.is_clock_trusted = false;
    }
}
