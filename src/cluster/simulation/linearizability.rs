//! The clients' operation history and its linearizability checker (after Wing and Gong, with
//! memoisation).

use std::collections::{BTreeMap, BTreeSet};

/// An operation on one register.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum RegisterOp {
    Write(u64),
    Read(u64),
}

/// An operation with its start and end. Without an end it may take effect at any later time, or
/// never.
#[derive(Clone, Debug)]
pub(super) struct TimedOp {
    pub(super) began: u64,
    pub(super) ended: Option<u64>,
    pub(super) op: RegisterOp,
}

/// A `say` command in the room.
#[derive(Clone, Debug)]
pub(super) struct SayOp {
    pub(super) began: u64,
    pub(super) ended: Option<u64>,
    pub(super) text: String,
    /// The acknowledged sequence number.
    pub(super) seq: Option<u64>,
}

/// One read of the room: every event's text, in order.
#[derive(Clone, Debug)]
pub(super) struct RoomRead {
    pub(super) began: u64,
    pub(super) ended: u64,
    pub(super) texts: Vec<String>,
}

/// All operations of all clients.
#[derive(Default)]
pub(super) struct OpHistory {
    clock: u64,
    pub(super) registers: BTreeMap<usize, Vec<TimedOp>>,
    pub(super) say_ops: Vec<SayOp>,
    pub(super) room_reads: Vec<RoomRead>,
}

impl OpHistory {
    /// The next logical timestamp.
    pub(super) fn tick(&mut self) -> u64 {
        self.clock += 1;
        self.clock
    }

    /// Checks that every register is linearizable. The initial value is 0.
    pub(super) fn check_registers(&self) -> Result<(), String> {
        for (register, operations) in &self.registers {
            if !is_linearizable(operations) {
                let mut message = format!("register {register} is not linearizable:");
                for operation in operations {
                    message.push_str(&format!("\n  {operation:?}"));
                }
                return Err(message);
            }
        }
        Ok(())
    }

    /// Checks that the room has each acknowledged text exactly once, at its position and in
    /// real-time order, and that every read saw a sufficiently recent prefix.
    pub(super) fn check_room(&self, texts: &[String]) -> Result<(), String> {
        let mut positions: BTreeMap<&str, Vec<u64>> = BTreeMap::new();
        for (n, text) in texts.iter().enumerate() {
            positions.entry(text).or_default().push(n as u64 + 1);
        }
        let position =
            |say_op: &SayOp| positions.get(say_op.text.as_str()).map_or(&[][..], Vec::as_slice);
        for say_op in &self.say_ops {
            match (say_op.seq, position(say_op)) {
                (Some(seq), [at]) if seq == *at => {}
                (None, [] | [_]) => {}
                (acknowledged, found) => {
                    return Err(format!(
                        "'{}' was acknowledged at {acknowledged:?} and stands at {found:?}",
                        say_op.text
                    ));
                }
            }
        }
        for earlier in &self.say_ops {
            for later in &self.say_ops {
                let is_before = earlier.ended.is_some_and(|ended| ended < later.began);
                if is_before
                    && position(later).first() < position(earlier).first()
                    && !position(later).is_empty()
                {
                    return Err(format!(
                        "'{}' was acknowledged before '{}' was said, and stands after it",
                        earlier.text, later.text
                    ));
                }
            }
        }
        self.room_reads.iter().try_for_each(|room_read| self.check_read(room_read, texts))?;
        self.check_read_order()
    }

    fn check_read(&self, room_read: &RoomRead, texts: &[String]) -> Result<(), String> {
        let length = room_read.texts.len();
        if texts.len() < length || texts[..length] != room_read.texts[..] {
            return Err(format!(
                "a look at {} saw {length} events that are no more",
                room_read.began
            ));
        }
        for say_op in &self.say_ops {
            let is_seen = room_read.texts.contains(&say_op.text);
            if !is_seen && say_op.ended.is_some_and(|ended| ended < room_read.began) {
                return Err(format!(
                    "'{}' was acknowledged at {:?}, and a look that began at {} did not see it",
                    say_op.text, say_op.ended, room_read.began
                ));
            }
            if is_seen && room_read.ended < say_op.began {
                return Err(format!("a look saw '{}' before it was said", say_op.text));
            }
        }
        Ok(())
    }

    fn check_read_order(&self) -> Result<(), String> {
        for earlier in &self.room_reads {
            for later in &self.room_reads {
                if earlier.ended < later.began && later.texts.len() < earlier.texts.len() {
                    return Err(format!(
                        "a look at {} saw {} events, one at {} only {}",
                        earlier.began,
                        earlier.texts.len(),
                        later.began,
                        later.texts.len()
                    ));
                }
            }
        }
        Ok(())
    }
}

/// Whether the operations can be ordered within their intervals so that every read returns the
/// latest write.
pub(super) fn is_linearizable(operations: &[TimedOp]) -> bool {
    // Operations without an end are optional.
    let required = operations.iter().filter(|operation| operation.ended.is_some()).count();
    let mut tried = BTreeSet::new();
    let mut stack = vec![(vec![0_u64; operations.len().div_ceil(64)], 0_u64, required)];
    while let Some((done, value, left)) = stack.pop() {
        if left == 0 {
            return true;
        }
        if !tried.insert((done.clone(), value)) {
            continue;
        }
        let is_done = |n: usize| done[n / 64] >> (n % 64) & 1 == 1;
        let open = || operations.iter().enumerate().filter(|(n, _)| !is_done(*n));
        // An operation cannot precede one that ended before it began.
        let bound = open().filter_map(|(_, operation)| operation.ended).min().unwrap_or(u64::MAX);
        for (n, operation) in open().filter(|(_, operation)| operation.began < bound) {
            let next = match operation.op {
                RegisterOp::Write(written) => written,
                RegisterOp::Read(seen) if seen == value => value,
                RegisterOp::Read(_) => continue,
            };
            let mut done = done.clone();
            done[n / 64] |= 1 << (n % 64);
            stack.push((done, next, left - usize::from(operation.ended.is_some())));
        }
    }
    false
}

#[cfg(test)]
mod tests {
    use super::*;

    fn write(began: u64, ended: u64, value: u64) -> TimedOp {
        TimedOp { began, ended: (ended > 0).then_some(ended), op: RegisterOp::Write(value) }
    }

    fn read(began: u64, ended: u64, value: u64) -> TimedOp {
        TimedOp { began, ended: Some(ended), op: RegisterOp::Read(value) }
    }

    #[test]
    fn checker_accepts_only_linearizable_register_histories() {
        for (is_valid, operations) in [
            (true, vec![]),
            (true, vec![read(1, 2, 0)]),
            (false, vec![read(1, 2, 5)]),
            (true, vec![write(1, 4, 5), read(2, 3, 0)]),
            (true, vec![write(1, 4, 5), read(2, 3, 5)]),
            (false, vec![write(1, 2, 5), read(3, 4, 0)]),
            // Once seen, a value stays.
            (false, vec![write(1, 9, 5), read(2, 3, 5), read(4, 5, 0)]),
            // A write with an unknown outcome may take effect late, or never.
            (true, vec![write(1, 0, 5), read(2, 3, 0), read(4, 5, 5)]),
            (true, vec![write(1, 0, 5), read(2, 3, 0), read(4, 5, 0)]),
            (false, vec![write(1, 0, 5), read(2, 3, 5), read(4, 5, 0)]),
            // Concurrent writes can take either order, but all reads must agree.
            (true, vec![write(1, 4, 5), write(2, 3, 6), read(5, 6, 5), read(7, 8, 5)]),
            (false, vec![write(1, 4, 5), write(2, 3, 6), read(5, 6, 5), read(7, 8, 6)]),
            // A write that happened twice.
            (false, vec![write(1, 2, 5), write(3, 4, 6), read(5, 6, 6), read(7, 8, 5)]),
        ] {
            assert_eq!(is_linearizable(&operations), is_valid, "{operations:?}");
        }
    }

    #[test]
    fn checker_accepts_only_linearizable_room_histories() {
        let say = |began, ended, text: &str, seq| SayOp {
            began,
            ended: (ended > 0).then_some(ended),
            text: text.to_owned(),
            seq: (seq > 0).then_some(seq),
        };
        let texts = |all: &str| -> Vec<String> { all.chars().map(String::from).collect() };
        let room_read = |began, ended, all: &str| RoomRead { began, ended, texts: texts(all) };
        let say_ops = vec![say(1, 4, "a", 1), say(5, 0, "b", 0), say(6, 8, "c", 2)];
        for (is_valid, end, room_reads) in [
            (true, "ac", vec![]),
            (true, "acb", vec![]),
            (false, "c", vec![]),
            (false, "ca", vec![]),
            (false, "aac", vec![]),
            (false, "acbb", vec![]),
            (true, "ac", vec![room_read(2, 3, ""), room_read(7, 9, "ac")]),
            (false, "ac", vec![room_read(5, 6, "")]),
            (false, "ac", vec![room_read(2, 3, "ac")]),
            (false, "ac", vec![room_read(9, 10, "a")]),
            (false, "acb", vec![room_read(7, 9, "acb"), room_read(10, 11, "ac")]),
            (false, "ac", vec![room_read(7, 9, "acx")]),
        ] {
            let history =
                OpHistory { say_ops: say_ops.clone(), room_reads, ..OpHistory::default() };
            assert_eq!(
                history.check_room(&texts(end)).is_ok(),
                is_valid,
                "{end} {:?}",
                history.room_reads
            );
        }
    }
}
