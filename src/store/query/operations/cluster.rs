//! The cluster's identity.

use greenroom_domain::accounts::person::BY_INTERVIEW;
use greenroom_domain::id::ClusterId;
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension};

use crate::query::Fault;

/// The cluster's id and secrets.
#[derive(Clone)]
pub struct ClusterIdentity {
    /// Its id.
    pub cluster_id: ClusterId,
    /// The key that signs access tokens.
    pub signing_key: String,
    /// The key that links are derived from.
    pub link_key: String,
    /// The organisation; `None` until setup.
    pub organisation: Option<String>,
    /// The site's CA for browsers, once it is no longer derived from the link key.
    pub site: Option<SiteCaKey>,
}

impl ClusterIdentity {
    /// The cluster named in the site's CA certificate.
    pub fn site_name(&self) -> ClusterId {
        self.site.as_ref().map_or(self.cluster_id, |site| site.cluster)
    }
}

/// The stored material of the site's CA.
#[derive(Clone)]
pub struct SiteCaKey {
    /// The cluster that its certificate names.
    pub cluster: ClusterId,
    /// Its key (SEC 1, base64).
    pub key: String,
}

/// The active credentials that a full key rotation revokes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CredentialCounts {
    /// API tokens.
    pub tokens: u64,
    /// Share links.
    pub shares: u64,
    /// People who have yet to accept their invite.
    pub invites: u64,
}

/// The identity, once the cluster was founded.
pub fn identity(db: &Connection) -> Result<Option<ClusterIdentity>, Fault> {
    let site = site(db)?;
    let found = db
        .prepare_cached("SELECT id, signing_key, link_key, organisation FROM cluster")?
        .query_row([], |row| {
            Ok(ClusterIdentity {
                cluster_id: row.get("id")?,
                signing_key: row.get("signing_key")?,
                link_key: row.get("link_key")?,
                organisation: row.get("organisation")?,
                site,
            })
        })
        .optional()?;
    Ok(found)
}

fn site(db: &Connection) -> Result<Option<SiteCaKey>, Fault> {
    let found = db
        .prepare_cached("SELECT cluster, key FROM site_authority")?
        .query_row([], |row| Ok(SiteCaKey { cluster: row.get("cluster")?, key: row.get("key")? }))
        .optional()?;
    Ok(found)
}

/// Counts the credentials that are valid at a time.
pub fn given_out(db: &Connection, now: Time) -> Result<CredentialCounts, Fault> {
    let count = |sql: &str| db.query_row(sql, [now.0], |row| row.get::<_, i64>(0));
    let tokens = count(
        "SELECT count(*) FROM api_token AS t JOIN session AS s ON s.id = t.session
         WHERE s.revoked_at IS NULL AND s.expires_at > ?1",
    )?;
    let shares = count("SELECT count(*) FROM share WHERE revoked_at IS NULL AND expires_at > ?1")?;
    let invites = count(&format!(
        "SELECT count(*) FROM person WHERE invite_expires_at > ?1 AND invite_expires_at <> {}",
        BY_INTERVIEW.0
    ))?;
    let [tokens, shares, invites] = [tokens, shares, invites].map(|n| n as u64);
    Ok(CredentialCounts { tokens, shares, invites })
}

/// The time of the newest command that was applied.
pub fn newest_time(db: &Connection) -> Result<Time, Fault> {
    let mut statement = db.prepare_cached("SELECT newest_at FROM clock")?;
    let newest: Option<i64> = statement.query_row([], |row| row.get(0)).optional()?;
    Ok(Time(newest.unwrap_or(0)))
}

/// When the cluster was founded.
pub fn founded_at(db: &Connection) -> Result<Option<Time>, Fault> {
    let founded =
        db.query_row("SELECT founded_at FROM cluster", [], |row| row.get(0)).optional()?;
    Ok(founded.map(Time))
}
