//! The order in which checks run, and the wait that follows from it.
//!
//! People take turns, and everyone gets verdicts before any check goes on to quotes and warnings.
//! That holds for one answer of each person at a time, so that further answers cannot keep the
//! others from their grades. Answers in live interviews come last, because no one waits for them.

use std::collections::{BTreeMap, HashMap, HashSet, VecDeque};
use std::time::{Duration, Instant};

use greenroom_domain::id::{AnswerId, PersonId};
use greenroom_feedback::PausedCheck;
use greenroom_feedback::review::CheckWait;
use greenroom_store::query::interviews::content_check::PendingCheck;

use crate::content_state::drafts::Fingerprint;

/// The runs of a stage that its expected time is the mean of: about a minute of work.
const TIMES_KEPT: usize = 20;

/// An answer that has failed this often is set aside, so that it delays no other.
const QUICK_TRIES: u32 = 3;

/// The time for which it is set aside doubles up to this.
const RETRY_PAUSE_MAX: Duration = Duration::from_secs(5 * 60);

/// Which answers a node is given.
#[derive(Clone, Copy)]
pub(super) enum Takes {
    Any,
    /// The leader retries the others, so that none goes from one timeout to the next.
    Unfailed,
    /// Only those that the leader could not check.
    Failed,
}

/// How often an answer's check has failed, and when it last did.
struct Failures {
    count: u32,
    last_at: Instant,
}

/// A check between its stages, with the fingerprint for which it is valid.
pub(super) type Checkpoint = (Fingerprint, PausedCheck);

/// How a stage ended.
pub(super) enum StageOutcome {
    Paused(Checkpoint),
    Stored,
    /// The answer stays in the queue.
    Failed,
}

/// The leader's view of the queue. Losing it costs only the first stage of the paused checks.
#[derive(Default)]
pub(super) struct Schedule {
    /// Oldest first. Its limit also bounds the collections below.
    queue: Vec<PendingCheck>,
    running: HashSet<AnswerId>,
    paused: HashMap<AnswerId, Checkpoint>,
    failed: HashMap<AnswerId, Failures>,
    /// The number of each person's last turn.
    served: HashMap<PersonId, u64>,
    turns: u64,
    first_stages: RecentTimes,
    second_stages: RecentTimes,
    /// Whether the last check had one stage only, as with an LLM alone.
    is_single_stage: bool,
}

#[derive(Default)]
struct RecentTimes(VecDeque<Duration>);

/// From the most urgent.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Priority {
    Verdicts,
    Quotes,
    FurtherAnswer,
    LiveInterview,
}

impl Schedule {
    /// Takes the pending answers, and forgets all others.
    pub(super) fn set_queue(&mut self, queue: Vec<PendingCheck>) {
        let is_queued = |answer: &AnswerId| queue.iter().any(|item| item.answer == *answer);
        self.paused.retain(|answer, _| is_queued(answer));
        self.failed.retain(|answer, _| is_queued(answer));
        self.served.retain(|person, _| queue.iter().any(|item| item.person == *person));
        self.queue = queue;
    }

    /// The next stage for a free node. It counts as running until [`Schedule::end`].
    pub(super) fn start(&mut self, takes: Takes) -> Option<(PendingCheck, Option<Checkpoint>)> {
        let begun = self.queue.iter().filter(|item| self.has_begun(item));
        let begun: HashSet<PersonId> = begun.map(|item| item.person).collect();
        let priority = |item: &PendingCheck| match self.paused.get(&item.answer) {
            Some(_) => Priority::Quotes,
            None if item.is_live => Priority::LiveInterview,
            None if begun.contains(&item.person) => Priority::FurtherAnswer,
            None => Priority::Verdicts,
        };
        let waiting = self.queue.iter().filter(|item| !self.running.contains(&item.answer));
        let allowed = waiting.filter(|item| match self.failed.get(&item.answer) {
            Some(failures) => !matches!(takes, Takes::Unfailed) && failures.is_due(),
            None => !matches!(takes, Takes::Failed),
        });
        let next = *allowed.min_by_key(|item| (priority(item), self.last_turn(item)))?;
        self.turns += 1;
        self.served.insert(next.person, self.turns);
        self.running.insert(next.answer);
        Some((next, self.paused.get(&next.answer).cloned()))
    }

    /// Records how a stage ended, and how long it took.
    pub(super) fn end(&mut self, answer: AnswerId, outcome: StageOutcome, took: Duration) {
        self.running.remove(&answer);
        match outcome {
            StageOutcome::Paused(checkpoint) => {
                self.paused.insert(answer, checkpoint);
                self.first_stages.add(took);
                self.is_single_stage = false;
            }
            StageOutcome::Stored => {
                self.queue.retain(|item| item.answer != answer);
                self.is_single_stage = self.paused.remove(&answer).is_none();
                if self.is_single_stage {
                    self.first_stages.add(took);
                } else {
                    self.second_stages.add(took);
                }
            }
            StageOutcome::Failed => {
                let count = self.failed.get(&answer).map_or(1, |earlier| earlier.count + 1);
                self.failed.insert(answer, Failures { count, last_at: Instant::now() });
            }
        }
    }

    pub(super) fn keeps_failing(&self, answer: AnswerId) -> bool {
        self.failed.get(&answer).is_some_and(|failures| failures.count >= QUICK_TRIES)
    }

    pub(super) fn forget_failures(&mut self) {
        self.failed.clear();
    }

    /// The wait of each queued answer if no other arrives; `None` for one that is alone.
    pub(super) fn waits(&self) -> BTreeMap<AnswerId, Option<CheckWait>> {
        let (mut stages, mut verdicts, mut waits) = ([0, 0], HashMap::new(), BTreeMap::new());
        let mut begin = |answer: AnswerId, stages: &mut [usize; 2]| {
            if !self.paused.contains_key(&answer) {
                stages[0] += 1;
                verdicts.insert(answer, *stages);
            }
        };
        let (order, mut people, mut ends) = (self.expected_order(), HashSet::new(), Vec::new());
        let has_pauses = !self.is_single_stage || !self.paused.is_empty();
        for item in order.iter().filter(|item| !item.is_live && people.insert(item.person)) {
            begin(item.answer, &mut stages);
        }
        for (at, item) in order.iter().enumerate() {
            stages[1] += 1;
            ends.push(if has_pauses { stages } else { [at + 1, 0] });
            if let Some(next) = order[at + 1..].iter().find(|next| next.person == item.person) {
                begin(next.answer, &mut stages);
            }
        }
        for (ahead, (item, end)) in order.iter().zip(ends).enumerate() {
            let first = verdicts.get(&item.answer).filter(|_| has_pauses);
            let verdicts_s = first.and_then(|stages| self.seconds(*stages));
            let wait = CheckWait { ahead, verdicts_s, feedback_s: self.seconds(end) };
            waits.insert(item.answer, (order.len() > 1).then_some(wait));
        }
        waits
    }

    /// The queue in the order in which its checks will end.
    fn expected_order(&self) -> Vec<PendingCheck> {
        let mut counts: HashMap<PersonId, usize> = HashMap::new();
        let mut keyed = Vec::new();
        for item in &self.queue {
            let round = counts.entry(item.person).or_default();
            *round += 1;
            let is_ending =
                self.running.contains(&item.answer) && self.paused.contains_key(&item.answer);
            let key =
                (item.is_live, *round, !is_ending, !self.has_begun(item), self.last_turn(item));
            keyed.push((key, *item));
        }
        keyed.sort_by_key(|(key, _)| *key);
        keyed.into_iter().map(|(_, item)| item).collect()
    }

    /// The time for so many first and second stages on the nodes that are at work.
    fn seconds(&self, [first, second]: [usize; 2]) -> Option<u64> {
        let nodes = self.running.len().max(1);
        let time = self.first_stages.expected(first.div_ceil(nodes))?
            + self.second_stages.expected(second.div_ceil(nodes))?;
        Some(time.as_millis().div_ceil(1_000) as u64)
    }

    fn has_begun(&self, item: &PendingCheck) -> bool {
        self.running.contains(&item.answer) || self.paused.contains_key(&item.answer)
    }

    fn last_turn(&self, item: &PendingCheck) -> Option<u64> {
        self.served.get(&item.person).copied()
    }
}

impl Failures {
    fn is_due(&self) -> bool {
        let pause = Duration::from_secs(2u64.saturating_pow(self.count));
        self.count < QUICK_TRIES || self.last_at.elapsed() >= pause.min(RETRY_PAUSE_MAX)
    }
}

impl RecentTimes {
    fn add(&mut self, took: Duration) {
        self.0.push_front(took);
        self.0.truncate(TIMES_KEPT);
    }

    /// The time for this many runs; `None` if there is no measurement to tell it from.
    fn expected(&self, runs: usize) -> Option<Duration> {
        if runs == 0 {
            return Some(Duration::ZERO);
        }
        (self.0.iter().sum::<Duration>() * runs as u32).checked_div(self.0.len() as u32)
    }
}

#[cfg(test)]
mod tests {
    use greenroom_domain::id::InterviewId;
    use uuid::Uuid;

    use super::*;

    /// The tens of an answer's number are its person. From 90 on, it is in a live interview.
    fn queued(answers: &[u128]) -> Schedule {
        let item = |number: &u128| PendingCheck {
            answer: AnswerId(Uuid::from_u128(*number)),
            interview: InterviewId(Uuid::nil()),
            person: PersonId(Uuid::from_u128(number / 10)),
            is_live: *number >= 90,
        };
        Schedule { queue: answers.iter().map(item).collect(), ..Schedule::default() }
    }

    /// Runs a first stage in 3 s or a second one in 2 s, and returns the answer's number.
    fn run_next(schedule: &mut Schedule) -> Option<u128> {
        let (next, checkpoint) = schedule.start(Takes::Any)?;
        let (outcome, seconds) = match checkpoint {
            None => (StageOutcome::Paused(Checkpoint::default()), 3),
            Some(_) => (StageOutcome::Stored, 2),
        };
        schedule.end(next.answer, outcome, Duration::from_secs(seconds));
        Some(next.answer.0.as_u128())
    }

    fn waits(schedule: &Schedule) -> Vec<(usize, Option<u64>, Option<u64>)> {
        let waits = schedule.waits().into_values().flatten();
        waits.map(|wait| (wait.ahead, wait.verdicts_s, wait.feedback_s)).collect()
    }

    #[test]
    fn everyone_gets_verdicts_first_and_further_answers_wait_their_turn() {
        let mut schedule = queued(&[10, 11, 12, 20, 30]);
        let order = Vec::from_iter(std::iter::from_fn(|| run_next(&mut schedule)));
        assert_eq!(order, [10, 20, 30, 10, 11, 20, 30, 11, 12, 12]);
    }

    #[test]
    fn people_who_practise_come_before_an_older_answer_in_a_live_interview() {
        let mut schedule = queued(&[90, 10, 20]);
        let order = Vec::from_iter(std::iter::from_fn(|| run_next(&mut schedule)));
        assert_eq!(order[..5], [10, 20, 10, 20, 90]);
    }

    #[test]
    fn an_answer_runs_on_one_node_and_returns_to_the_leader_after_a_failure() {
        let mut schedule = queued(&[10]);
        run_next(&mut schedule);
        let (next, _) = schedule.start(Takes::Unfailed).unwrap();
        assert!(schedule.start(Takes::Any).is_none());
        schedule.end(next.answer, StageOutcome::Failed, Duration::ZERO);
        assert!(schedule.start(Takes::Unfailed).is_none());
        assert!(schedule.start(Takes::Any).unwrap().1.is_some(), "the first stage is kept");
    }

    #[test]
    fn an_answer_that_keeps_failing_makes_way_for_its_authors_next_one() {
        let mut schedule = queued(&[10, 11]);
        for _ in 0..QUICK_TRIES {
            let (next, _) = schedule.start(Takes::Any).unwrap();
            schedule.end(next.answer, StageOutcome::Failed, Duration::ZERO);
        }
        assert_eq!(run_next(&mut schedule), Some(11));
    }

    #[test]
    fn a_wait_has_only_times_that_were_measured() {
        let mut schedule = queued(&[10, 11, 20]);
        assert_eq!(waits(&schedule), [(0, None, None), (2, None, None), (1, None, None)]);
        run_next(&mut schedule);
        assert_eq!(waits(&schedule), [(0, None, None), (2, None, None), (1, Some(3), None)]);
        run_next(&mut schedule);
        run_next(&mut schedule);
        assert_eq!(waits(&schedule), [(1, Some(3), Some(7)), (0, None, Some(5))]);
    }

    #[test]
    fn checks_of_one_stage_wait_for_those_ahead_on_all_nodes() {
        let mut schedule = queued(&[10, 20, 30, 40]);
        let (first, _) = schedule.start(Takes::Any).unwrap();
        schedule.end(first.answer, StageOutcome::Stored, Duration::from_secs(4));
        assert_eq!(waits(&schedule)[2], (2, None, Some(12)));
        assert!(schedule.start(Takes::Any).is_some() && schedule.start(Takes::Unfailed).is_some());
        assert_eq!(waits(&schedule)[2], (2, None, Some(8)));
    }
}
