//! Sends import rows to the node in batches.
//!
//! Importing a row is idempotent, so a request that got no response is retried.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::time::Duration;

use greenroom_domain::limit::import as limit;
use greenroom_domain::text_validation::Email;
use serde_json::{Value, json};
use tokio::time::sleep;

use super::summary::ImportTally;
use super::{ImportArgs, LegacyStore};
use crate::client::NodeClient;
use crate::exit::{CliError, ExitKind};

/// A row in the form that is sent.
pub(super) struct ImportRecord {
    pub(super) kind: LegacyStore,
    pub(super) name: String,
    pub(super) user_id: Option<String>,
    pub(super) hint: Option<String>,
    pub(super) record: Value,
}

/// Batches and sends rows.
pub(super) struct ImportSender {
    /// The outcomes of the rows sent so far.
    pub(super) tally: ImportTally,
    client: NodeClient,
    issuer: Option<String>,
    dry_run: bool,
    addresses: HashMap<String, (Email, Option<String>)>,
    seen: HashSet<(LegacyStore, String)>,
    waiting: Vec<Value>,
    /// The owner and file position of each waiting row.
    from: Vec<(Option<String>, String)>,
    bytes: usize,
}

/// Retry delays, long enough in total for a leader change or restart.
const WAITS_MS: [u64; 5] = [200, 1_000, 2_000, 5_000, 10_000];

impl ImportSender {
    pub(super) fn new(
        client: NodeClient,
        args: &ImportArgs,
        addresses: HashMap<String, (Email, Option<String>)>,
    ) -> ImportSender {
        ImportSender {
            tally: ImportTally::default(),
            client,
            issuer: args.issuer.clone(),
            dry_run: args.dry_run,
            addresses,
            seen: HashSet::new(),
            waiting: Vec::new(),
            from: Vec::new(),
            bytes: 0,
        }
    }

    /// Queues a row, first sending the batch if it is full.
    pub(super) async fn add(&mut self, row: ImportRecord, place: &str) -> Result<(), CliError> {
        let place = format!("{place} {}", row.name);
        if !self.seen.insert((row.kind, row.name.clone())) {
            let why = "its name appears twice in the store; the first entry is used";
            self.tally.skip(why, &place);
            return Ok(());
        }
        let view = json!({
            "kind": row.kind.as_str(), "id": row.name, "user_id": row.user_id, "hint": row.hint,
            "record": row.record,
        });
        let bytes = view.to_string().len();
        if self.waiting.len() >= limit::ROWS_MAX || self.bytes + bytes > limit::ROWS_BYTES {
            self.send().await?;
        }
        self.bytes += bytes;
        self.waiting.push(view);
        self.from.push((row.user_id, place));
        Ok(())
    }

    /// Sends the last batch.
    pub(super) async fn finish(mut self) -> Result<ImportTally, CliError> {
        self.send().await?;
        Ok(self.tally)
    }

    async fn send(&mut self) -> Result<(), CliError> {
        if self.waiting.is_empty() {
            return Ok(());
        }
        let (rows, from) = (std::mem::take(&mut self.waiting), std::mem::take(&mut self.from));
        self.bytes = 0;
        let owners: BTreeMap<&String, &(Email, Option<String>)> = from
            .iter()
            .filter_map(|(owner, _)| self.addresses.get_key_value(owner.as_ref()?))
            .collect();
        let people: Vec<Value> = owners
            .into_iter()
            .map(|(id, (email, name))| json!({"user_id": id, "email": email, "name": name}))
            .collect();
        let mut body = json!({"dry_run": self.dry_run, "people": people, "rows": rows});
        if let Some(issuer) = &self.issuer {
            body["issuer"] = json!(issuer);
        }
        let answer = self.post(&body).await?;
        let words = answer["rows"].as_array().filter(|words| words.len() == from.len());
        let words = words.ok_or_else(|| {
            let what = "the node did not report the outcome of the rows";
            CliError::fault(what).next("check that it runs the same release as this command")
        })?;
        for (word, (owner, place)) in words.iter().zip(&from) {
            self.tally.add(word, owner.as_ref(), place);
        }
        for word in answer["addresses_ignored"].as_array().into_iter().flatten() {
            self.tally.ignore_address(word);
        }
        Ok(())
    }

    async fn post(&self, body: &Value) -> Result<Value, CliError> {
        for wait in WAITS_MS {
            match self.client.post("/api/v1/admin/imports", body).await {
                Err(error) if error.exit() == ExitKind::Unavailable => {
                    sleep(Duration::from_millis(wait)).await;
                }
                done => return done,
            }
        }
        let last = self.client.post("/api/v1/admin/imports", body).await;
        last.map_err(|error| {
            error.next("run the same command again when the node is back; it resumes from here")
        })
    }
}
