//! Tells an installation's backups from those of others, by the cluster id in their headers.
//!
//! A restore or recovery changes the id, and the audit log records each one. The earlier cluster
//! may still run and use the same folder, for example after a test restore on a spare machine.

use greenroom_domain::id::ClusterId;
use greenroom_domain::operations::backup_retention::Origin;
use greenroom_domain::time::Time;
use rusqlite::Connection;

use crate::{Fault, query};

/// The cluster ids that an installation has had.
#[derive(Clone, Debug)]
pub struct Lineage {
    pub(super) current: Option<ClusterId>,
    /// Each earlier id, with the time at which it was replaced.
    pub(super) earlier: Vec<(ClusterId, Time)>,
}

impl Lineage {
    /// Reads the ids from the state.
    pub fn read(db: &Connection) -> Result<Lineage, Fault> {
        let mut statement = db.prepare_cached(
            "SELECT subject, at FROM audit
             WHERE action IN ('cluster.found', 'cluster.restore', 'cluster.recover') ORDER BY seq",
        )?;
        let rows = statement.query_map([], |row| Ok((row.get(0)?, Time(row.get(1)?))))?;
        let rows: Vec<(String, Time)> = rows.collect::<Result<_, _>>()?;
        let earlier =
            rows.iter().zip(rows.iter().skip(1)).filter_map(|((subject, _), (_, end))| {
                Some((subject.split(':').next()?.parse().ok()?, *end))
            });
        let current = query::operations::cluster::identity(db)?.map(|identity| identity.cluster_id);
        Ok(Lineage { current, earlier: earlier.collect() })
    }

    /// Every id that the installation has had.
    pub fn clusters(&self) -> impl Iterator<Item = ClusterId> {
        self.earlier.iter().map(|(id, _)| *id).chain(self.current)
    }

    /// When the latest restore or recovery was.
    pub fn restored_at(&self) -> Option<Time> {
        self.earlier.last().map(|(_, at)| *at)
    }

    /// The origin of all backups of a cluster, given the time of its newest one.
    pub fn origin(&self, cluster: Option<ClusterId>, newest: Time) -> Origin {
        if cluster == self.current {
            return Origin::Own;
        }
        match self.earlier.iter().find(|(id, _)| Some(*id) == cluster) {
            // A cluster that made a backup after it was replaced is another installation now.
            Some((_, end)) if newest <= *end => Origin::Before(*end),
            _ => Origin::Foreign,
        }
    }
}
