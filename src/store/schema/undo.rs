//! Takes a state back to the previous release's schema, and says what that would delete.
//!
//! **Invariant:** an undo never widens who can read something. A migration that adds a restriction
//! has a blocker, and the undo is refused while that restriction is in use.

#[cfg(test)]
mod tests;

use greenroom_domain::schema_version::PREVIOUS;
use rusqlite::Connection;

use super::{DowngradeLoss, current_version, empty_views};
use crate::Fault;

/// How to roll one migration back.
struct Rollback {
    /// The schema version that the migration leads to.
    version: u32,
    /// Restores the schema exactly, and removes the values that the previous release cannot read.
    /// Include it from `NNNN_name.down.sql`, beside the migration.
    sql: &'static str,
    /// A query for what `sql` deletes. Each row has a description for the admin, and a count.
    losses: &'static str,
    /// What the previous release would not enforce.
    blockers: &'static [Blocker],
}

/// Rows that keep data from some readers, or that are work in progress.
struct Blocker {
    /// A query that finds them.
    rows: &'static str,
    /// What would be exposed, and what to do first.
    advice: &'static str,
}

/// The way back from a release to the previous one.
pub(crate) struct Undo {
    /// The previous release's schema version.
    to: u32,
    /// One for each migration above `to` that can be rolled back.
    rollbacks: &'static [Rollback],
}

/// This release's way back. Delete its rollbacks when [`PREVIOUS`] is raised.
pub(crate) static RELEASE: Undo = Undo {
    to: PREVIOUS,
    rollbacks: &[
        Rollback {
            version: 34,
            sql: include_str!("../../../migrations/state/0034_safe_defaults.down.sql"),
            losses: include_str!("undo/losses_34.sql"),
            blockers: &[
                Blocker {
                    // The previous release had shown the kits that the upgrade itself hid.
                    rows: "SELECT 1 FROM restricted_kit WHERE id NOT IN (SELECT id FROM kit
                    WHERE at < (SELECT max(at) FROM audit WHERE action = 'upgrade.raise'))",
                    advice: "the previous release would show the kits of restricted positions to all \
                    staff; delete those kits and drafts first, or restore a backup",
                },
                Blocker {
                    rows:
                        "SELECT 1 FROM sign_in_policy, coach JOIN person AS p ON p.id = coach.person
                WHERE body ->> 'staff_requirement' = 'single_sign_on' AND p.role = 'candidate'
                AND p.password_hash IS NOT NULL AND NOT p.disabled",
                    advice: "the previous release would let coaches sign in with a password, although single \
                sign-on is required; first change People > Sign-in rules, or stop them coaching",
                },
                Blocker {
                    rows: include_str!("waiting_hires.sql"),
                    advice: "the previous release would delete the records of hired people; export them, \
                or allow their deletion, from an admin's Today page first",
                },
            ],
        },
        Rollback {
            version: 35,
            sql: include_str!("../../../migrations/state/0035_stories.down.sql"),
            losses: include_str!("undo/losses_35.sql"),
            blockers: &[Blocker {
                // Nodes' clocks differ, and all must agree on whether a link has expired. The time
                // of the last audit entry is the same on each, so it is used as the present.
                rows: "SELECT 1 FROM chosen_rubric WHERE body ->> 'story' IS NOT NULL
                    AND interview IN (
                        SELECT interview FROM hand_in WHERE withdrawn_at IS NULL OR is_suspended
                        UNION SELECT interview FROM share
                        WHERE revoked_at IS NULL AND expires_at > (SELECT max(at) FROM audit))",
                advice: "the previous release would show private stories to coaches and behind \
                    share links; ask those who told one to take back its hand-in or revoke its \
                    link first, or restore a backup",
            }],
        },
        Rollback {
            version: 36,
            sql: include_str!("../../../migrations/state/0036_hiring_steps.down.sql"),
            losses: include_str!("undo/losses_36.sql"),
            blockers: &[Blocker {
                rows: "SELECT 1 FROM list_import_part",
                advice: "a list of candidates is still being imported; try again in a minute",
            }],
        },
    ],
};

impl Undo {
    /// The version to which it takes this state; `None` if there is nothing to undo.
    pub(crate) fn target(&self, db: &Connection) -> Result<Option<u32>, Fault> {
        Ok((current_version(db)? > self.to).then_some(self.to))
    }

    /// Whether it can roll back the migration to this version.
    pub(super) fn covers(&self, version: u32) -> bool {
        self.rollbacks.iter().any(|rollback| rollback.version == version)
    }

    /// Why it cannot take this state back, if it cannot.
    pub(crate) fn obstacle(&self, db: &Connection) -> Result<Option<String>, Fault> {
        let version = current_version(db)?;
        if let Some(missing) = (self.to + 1..=version).find(|step| !self.covers(*step)) {
            return Ok(Some(format!("schema version {missing} cannot be undone")));
        }

        for blocker in self.steps_from(version).flat_map(|rollback| rollback.blockers) {
            if db.prepare(blocker.rows)?.exists([])? {
                return Ok(Some(blocker.advice.to_owned()));
            }
        }
        Ok(None)
    }

    /// Each kind of data that it deletes, with the number of such records in this state.
    pub(crate) fn losses(&self, db: &Connection) -> Result<Vec<DowngradeLoss>, Fault> {
        let mut losses = Vec::new();
        for rollback in self.steps_from(current_version(db)?) {
            let mut statement = db.prepare(rollback.losses)?;
            let mut found = statement.query([])?;
            while let Some(row) = found.next()? {
                let count: i64 = row.get(1)?;
                losses.push(DowngradeLoss { what: row.get(0)?, rows: count.unsigned_abs() });
            }
        }
        Ok(losses)
    }

    /// Takes the state back. The caller holds a transaction and has checked [`Undo::obstacle`].
    pub(crate) fn run(&self, db: &Connection) -> Result<(), Fault> {
        empty_views::remove(db)?;
        for rollback in self.steps_from(current_version(db)?) {
            db.execute_batch(rollback.sql)?;
            db.execute("DELETE FROM migration WHERE version = ?1", [rollback.version])?;
        }
        Ok(empty_views::renew(db)?)
    }

    /// The rollbacks for a state at this version, newest first.
    fn steps_from(&self, version: u32) -> impl Iterator<Item = &Rollback> {
        self.rollbacks.iter().rev().filter(move |rollback| rollback.version <= version)
    }
}
