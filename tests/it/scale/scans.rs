//! Queries about one person or position read no more of a large organisation than of a small one.
//!
//! The measure is the bytes that SQLite reads from the file with a cold cache, as Linux counts them
//! for this thread. It depends on the query plan and not on the machine's speed.

use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::time::Time;
use greenroom_store::query::{self, ALL};
use rusqlite::{Connection, OpenFlags};

use super::seed::{department, of_size};

/// The tolerance for a different B-tree page split.
const SLACK_BYTES: u64 = 12 * 4_096;

struct Subject {
    manager: PersonId,
    interviewer: PersonId,
    candidate: PersonId,
    position: PositionId,
}

type Query = (&'static str, fn(&Connection, &Subject) -> bool);

const QUERIES: [Query; 14] = [
    ("hidden interviews", |db, s| {
        query::hiring::applicant_conflicts::hidden_interviews(db, s.candidate).is_ok()
    }),
    ("tasks of an interviewer", |db, s| {
        query::hiring::hiring_todos::pending(db, s.interviewer).is_ok()
    }),
    ("calendar", |db, s| {
        query::hiring::appointment::ahead(db, s.interviewer, Time(0), ALL).is_ok()
    }),
    ("own ratings", |db, s| {
        query::hiring::scorecard::rated_by(db, s.interviewer, None, ALL).is_ok()
    }),
    ("own interviews", |db, s| {
        query::interviews::interview::of_member(db, s.interviewer, None, 50).is_ok()
    }),
    ("progress", |db, s| {
        query::interviews::interview::reported_practices(db, s.candidate, 200).is_ok()
    }),
    ("export of a manager", |db, s| {
        query::operations::personal_data::account(db, s.manager).is_ok()
    }),
    ("export of a candidate", |db, s| {
        query::operations::personal_data::account(db, s.candidate).is_ok()
    }),
    ("a position", |db, s| query::hiring::position::round_interviews(db, s.position).is_ok()),
    ("its candidates", |db, s| query::hiring::position::applicants(db, s.position).is_ok()),
    ("a record", |db, s| {
        query::hiring::position::round_interviews_of(db, s.position, s.candidate).is_ok()
    }),
    ("its outcomes", |db, s| query::hiring::position::outcomes(db, Some(s.position)).is_ok()),
    ("one action", |db, _| query::audit::newest(db, i64::MAX, Some("setup"), 50).is_ok()),
    ("the last upgrade", |db, _| query::schema_version::before(db).is_ok()),
];

/// A manager's tasks look for the manager in each position, and must read nothing else twice.
const MANAGER_TASKS: Query =
    ("", |db, s| query::hiring::hiring_todos::pending(db, s.manager).is_ok());
const EVERY_POSITION: Query =
    ("", |db, _| db.query_row("SELECT max(body) FROM position", [], |_| Ok(())).is_ok());

fn bytes_read_by_this_thread() -> u64 {
    let counters = std::fs::read_to_string("/proc/thread-self/io").unwrap();
    counters.lines().find_map(|line| line.strip_prefix("rchar: ")).unwrap().parse().unwrap()
}

/// The bytes that each of the queries reads in an organisation with this many other interviews.
async fn costs(interviews: usize, queries: &[Query]) -> Vec<u64> {
    let mut org = of_size(interviews).await;
    let team = department(&org).await;
    let candidate = team.candidate().await;
    team.finished(&candidate, "first").await;
    assert_eq!(org.node.terminate(), 0);
    let subject = Subject {
        manager: team.manager.id.parse().unwrap(),
        interviewer: team.interviewer.id.parse().unwrap(),
        candidate: candidate.parse().unwrap(),
        position: team.position.parse().unwrap(),
    };
    let cost = |(name, query): &Query| {
        let path = org.node.data_dir().join("state.db");
        let db = Connection::open_with_flags(path, OpenFlags::SQLITE_OPEN_READ_ONLY).unwrap();
        let before = bytes_read_by_this_thread();
        assert!(query(&db, &subject), "{name}");
        bytes_read_by_this_thread() - before
    };
    queries.iter().map(cost).collect()
}

#[tokio::test]
async fn a_query_about_one_person_or_position_does_not_grow_with_the_organisation() {
    let queries = [&QUERIES[..], &[MANAGER_TASKS, EVERY_POSITION]].concat();
    let (small, large) = (costs(600, &queries).await, costs(4_200, &queries).await);
    let growth: Vec<u64> = large.iter().zip(&small).map(|(l, s)| l.saturating_sub(*s)).collect();
    let (manager, positions) = (growth[QUERIES.len()], growth[QUERIES.len() + 1]);
    assert!(positions > SLACK_BYTES, "the measure misses a scan of a small table: {positions}");
    assert!(manager <= positions + SLACK_BYTES, "tasks of a manager: {manager} bytes more");
    // A scan reads seven times as much. A search reads a level or two more of each B-tree, which
    // is several pages where rows are as long as reports.
    let named = QUERIES.iter().map(|(name, _)| name).zip(small.iter().zip(&large));
    let grown: Vec<_> = named.filter(|(_, (s, l))| **l > **s + **s / 4 + SLACK_BYTES).collect();
    assert!(grown.is_empty(), "bytes at 600 and at 4,200 interviews: {grown:?}");
}
