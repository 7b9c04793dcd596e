//! Removes erased people from the installation's backups.
//!
//! **Invariant:** a backup that cannot be rewritten stays as it is, and does not hold up the rest.

use greenroom_domain::id::PersonId;
use greenroom_domain::operations::backup_retention::Origin;
use sha2::{Digest, Sha256};

use super::ledger::{Failure, FileVersion, Finding};
use super::{BackupDir, BackupFile, BackupProblem};
use crate::Fault;
use crate::backup::reader::BackupReader;
use crate::backup::{BackupError, erase_in_place, without};
use crate::schema::hexadecimal;

impl BackupDir {
    /// Erases people from the installation's backups and returns how many were rewritten. An
    /// unreadable backup is kept and logged. A failed rewrite is an error.
    pub fn erase(&self, people: &[PersonId], node: u64) -> Result<usize, Fault> {
        // Without earlier findings, so that every backup is tried now.
        let fresh = BackupDir { ledger: Default::default(), ..self.clone() };
        let rewritten = fresh.erase_where_due(people, node)?;
        for found in fresh.inspect()? {
            let file = found.backup.path.display();
            match found.problem {
                Some(BackupProblem::NotRewritten(why)) => return Err(Fault::plain(why)),
                Some(BackupProblem::Unreadable(why)) => {
                    tracing::error!(%file, why, "an unreadable backup may hold erased people");
                }
                Some(BackupProblem::Foreign) | None => {}
            }
        }
        Ok(rewritten)
    }

    /// Like [`BackupDir::erase`], but skips backups that are known to be clean or failed recently,
    /// and leaves failures for [`BackupDir::inspect`] to report.
    pub fn erase_where_due(&self, people: &[PersonId], node: u64) -> Result<usize, Fault> {
        let digest = hexadecimal(&Sha256::digest(serde_json::to_vec(people)?));
        let mut rewritten = 0;
        for found in self.inspect()? {
            if matches!(found.origin, None | Some(Origin::Foreign)) {
                continue;
            }
            let (backup, mut version) = (found.backup, found.version);
            let previous = match self.ledger.get(&backup.file, version) {
                Some(Finding::Unreadable(last) | Finding::NotRewritten(last)) => Some(last),
                Some(Finding::Clean(of)) if of == digest => continue,
                _ if people.is_empty() => continue,
                _ => None,
            };
            if previous.as_ref().is_some_and(|last| !last.may_retry()) {
                continue;
            }
            let failure = |why| Failure::new(why, previous.as_ref());
            let finding = match self.rewrite(&backup, people, node) {
                Ok(was_replaced) => {
                    if was_replaced {
                        rewritten += 1;
                        version = FileVersion::of(&backup.path);
                    }
                    Finding::Clean(digest.clone())
                }
                Err(BackupError::Refused(why)) => Finding::Unreadable(failure(why)),
                Err(BackupError::Fault(fault)) => Finding::NotRewritten(failure(fault.to_string())),
            };
            self.ledger.set(&self.folder, &backup.file, version, finding);
        }
        Ok(rewritten)
    }

    /// Rewrites a backup if it holds any of these people, and returns whether it did.
    fn rewrite(
        &self,
        backup: &BackupFile,
        people: &[PersonId],
        node: u64,
    ) -> Result<bool, BackupError> {
        if BackupReader::peek(&backup.path)?.layout.is_some() {
            return erase_in_place::erase(&backup.path, people, &self.work, backup.is_restorable());
        }
        let Some(draft) = without(&backup.path, people, &self.work)? else { return Ok(false) };
        let written = self.write(draft, node, |verification| {
            if backup.is_restorable() && !verification.is_restorable() {
                return Err(BackupError::Refused(verification.failures()));
            }
            Ok(backup.path.clone())
        });
        match written {
            Err(BackupError::Refused(why)) => {
                Err(Fault::plain(format!("the rewritten copy failed verification: {why}")).into())
            }
            other => other.map(|_| true),
        }
    }
}
