//! The header of a backup file: three lines of text, readable with `head -3`.
//!
//! The first has the magic and the format version, the second the manifest as JSON, and the third
//! the SHA-256 of the first two. Only the copy of the state follows.
//!
//! **Invariant:** a released format stays readable forever: `tests/golden/backup-header.txt`.

use std::collections::BTreeMap;
use std::io::{BufRead, Read};

use greenroom_domain::id::ClusterId;
use greenroom_domain::limit;
use greenroom_domain::time::Time;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::super::Fault;
use super::super::schema::hexadecimal;
use super::BackupError;

/// The format version that this build writes.
const FORMAT: u32 = 1;

/// The start of the first line; the format version follows.
const MAGIC: &str = "greenroom-backup ";

/// The longest first line: the magic, ten digits and the newline.
const FIRST_LINE_BYTES_MAX: u64 = 32;

/// Describes a backup's content.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupManifest {
    /// The version of Greenroom that wrote it.
    pub greenroom: String,
    /// The creation time.
    pub created_at: Time,
    /// The time of its newest write, which is older if the node was partitioned.
    #[serde(default)]
    pub newest_at: Time,
    /// The cluster.
    pub cluster_id: Option<ClusterId>,
    /// The organisation, once it is set up.
    pub organisation: Option<String>,
    /// The last applied log id in Raft's encoding, as hexadecimal digits.
    pub log_id: Option<String>,
    /// The applied migrations, in order.
    pub schema: Vec<SchemaStep>,
    /// The row count of each table.
    pub rows: BTreeMap<String, u64>,
    /// The end of the audit log's chain.
    pub audit: AuditHead,
    /// The copy of the state.
    pub payload: BackupPayload,
}

/// One migration.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SchemaStep {
    /// Its name.
    pub name: String,
    /// SHA-256 of its text.
    pub sha256: String,
}

/// The end of the audit log's chain.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AuditHead {
    /// How many rows it has.
    pub rows: i64,
    /// The hash of the last one.
    pub hash: String,
}

/// The copy of the state inside a backup.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupPayload {
    /// Its size.
    pub bytes: u64,
    /// Its SHA-256.
    pub sha256: String,
}

/// Encodes the header.
pub fn header(manifest: &BackupManifest) -> Result<Vec<u8>, Fault> {
    let mut lines = format!("{MAGIC}{FORMAT}\n{}\n", serde_json::to_string(manifest)?);
    let checksum = hexadecimal(&Sha256::digest(lines.as_bytes()));
    lines.push_str(&checksum);
    lines.push('\n');
    Ok(lines.into_bytes())
}

/// Reads the header and leaves the input at the start of the payload.
pub(super) fn read(input: &mut impl BufRead) -> Result<BackupManifest, BackupError> {
    let first = line(input, FIRST_LINE_BYTES_MAX)?;
    let not_a_backup = || BackupError::refused("it is not a Greenroom backup");
    let number = first.strip_prefix(MAGIC.as_bytes()).ok_or_else(not_a_backup)?;
    let number = std::str::from_utf8(number).ok().and_then(|text| text.trim_end().parse().ok());
    match number.ok_or_else(not_a_backup)? {
        FORMAT => {}
        newer @ FORMAT.. => {
            return Err(BackupError::refused(format!(
                "it was written by a newer Greenroom (format {newer}, this one reads {FORMAT}); \
                 use that release"
            )));
        }
        0_u32 => return Err(not_a_backup()),
    }
    let second = line(input, limit::BACKUP_MANIFEST_BYTES_MAX)?;
    let third = line(input, limit::BACKUP_MANIFEST_BYTES_MAX)?;
    let mut checksum = Sha256::new();
    checksum.update(&first);
    checksum.update(&second);
    if third != format!("{}\n", hexadecimal(&checksum.finalize())).as_bytes() {
        return Err(BackupError::refused("its header does not match its checksum"));
    }
    serde_json::from_slice(&second)
        .map_err(|error| BackupError::refused(format!("its manifest cannot be read: {error}")))
}

/// Reads one line, including its newline.
fn line(input: &mut impl BufRead, bytes_max: u64) -> Result<Vec<u8>, BackupError> {
    let mut line = Vec::new();
    let read = input.by_ref().take(bytes_max).read_until(b'\n', &mut line);
    read.map_err(|e| BackupError::Fault(Fault::new("cannot read the backup", e)))?;
    if line.last() == Some(&b'\n') {
        return Ok(line);
    }
    let is_ours = line.starts_with(MAGIC.as_bytes()) || line.starts_with(b"{");
    Err(BackupError::refused(if is_ours {
        "it ends within its header"
    } else {
        "it is not a Greenroom backup"
    }))
}
