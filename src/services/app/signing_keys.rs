//! Keeps the signing keys in memory in step with the state.

use greenroom_store::query::accounts::tokens_and_keys::StoredKeys;
use greenroom_store::{Fault, query};

use super::App;

impl App {
    /// Reloads the signing keys if the state has changed them, as another node may have asked.
    pub async fn refresh_keys(&self) -> Result<(), Fault> {
        if *self.key_changes_seen.lock().await != Some(self.replica.key_changes()) {
            self.reload_keys().await?;
        }
        Ok(())
    }

    /// Reloads the signing keys and returns them. The lock keeps an older read from coming last.
    pub async fn reload_keys(&self) -> Result<Option<StoredKeys>, Fault> {
        let mut seen = self.key_changes_seen.lock().await;
        let changes = self.replica.key_changes();
        let keys = self.replica.read(query::accounts::tokens_and_keys::keys).await?;
        keys.as_ref().map(|keys| self.install_keys(keys)).transpose()?;
        *seen = Some(changes);
        Ok(keys)
    }

    /// Installs signing keys that were read from the state.
    fn install_keys(&self, keys: &StoredKeys) -> Result<(), Fault> {
        let next = keys.next.as_ref().map(|next| next.public_key.as_str());
        let rotated = self.secrets.set_signing_keys(&keys.signing_key, &keys.former, next);
        rotated.map_err(|e| Fault::new("cannot read the cluster's keys", e))
    }
}
