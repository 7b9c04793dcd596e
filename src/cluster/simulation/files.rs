//! Uploads under faults, through the production rules for replicating and fetching files.

use std::sync::Arc;
use std::time::Duration;

use greenroom_domain::command::{Command, CommandOutcome, IdempotencyKey};
use greenroom_domain::file::{FileRef, NewFile};
use greenroom_domain::id::FileId;
use greenroom_domain::operations::OperationsCommand;
use greenroom_store::query::stored_files::{self, Place};
use openraft::async_runtime::watch::WatchReceiver;
use sha2::{Digest, Sha256};
use uuid::Uuid;

use super::client::{self, SimWrite, person};
use super::network::{SimLink, SimResponse};
use super::node::SimProcess;
use super::world::SimWorld;
use super::{InjectedBug, REGISTERS};
use crate::file_replication::{self, FileNetwork, Lookup};

/// The file stores as one node reaches them.
struct SimFiles {
    world: Arc<SimWorld>,
    from: u64,
}

const TIMEOUT: Duration = Duration::from_secs(2);

impl SimFiles {
    fn link(&self, to: u64) -> SimLink {
        SimLink { world: self.world.clone(), from: self.from, to }
    }
}

impl FileNetwork for SimFiles {
    async fn put(&self, node: u64, file: &FileRef, content: &Arc<[u8]>) -> bool {
        if self.world.injected_bug == InjectedBug::StoresFilesLocally && node != self.from {
            return true;
        }
        let (world, file, content) = (self.world.clone(), file.clone(), content.clone());
        let handle = move |running: SimProcess| -> SimResponse<bool> {
            let (world, file, content) = (world.clone(), file.clone(), content.clone());
            Box::pin(async move {
                // The command that announces the file may still be on its way.
                for _ in 0..10 {
                    if running.state.accept_file(&file, &content).ok()? {
                        return Some(true);
                    }
                    world.sleep(Duration::from_millis(100)).await;
                }
                Some(false)
            })
        };
        self.link(node).call("put file", TIMEOUT, handle).await.unwrap_or(false)
    }

    async fn get(&self, node: u64, file: &FileRef) -> Lookup {
        let file = file.clone();
        let handle = move |running: SimProcess| -> SimResponse<_> {
            Box::pin(std::future::ready(Some(running.state.files().read(&file))))
        };
        let found = self.link(node).call("get file", TIMEOUT, handle).await;
        found.map_or(Lookup::Unreachable, |found| found.map_or(Lookup::Absent, Lookup::Found))
    }
}

/// Uploads a CV as the API does, and checks that a majority has it before it is attached.
pub(super) async fn upload(world: &Arc<SimWorld>, number: u64) -> Option<()> {
    let content: Arc<[u8]> = format!("CV {number}").as_bytes().into();
    let file = NewFile {
        id: FileId(Uuid::from_u128(number.into())),
        name: "cv.txt".to_owned(),
        media_type: "text/plain".to_owned(),
        bytes: content.len() as u64,
        sha256: Sha256::digest(&content).iter().map(|byte| format!("{byte:02x}")).collect(),
    };
    let write = async |step: &str, command: Command| {
        let (scope, key) = ("uploads".to_owned(), format!("{step} {number}"));
        let once = Some(IdempotencyKey { scope, key, fingerprint: String::new() });
        client::write(world, SimWrite { once, command, tries: 6 }).await
    };
    let begin = OperationsCommand::BeginFile { file: file.id, bytes: 0, subject: None };
    write("begin", begin.into()).await?;
    let ((from, leader), reference) = (world.leader()?, FileRef::from(&file));
    let config = leader.raft.metrics().borrow_watched().membership_config.clone();
    let network = SimFiles { world: world.clone(), from };
    let members = (from, config.membership());
    file_replication::store_on_majority(&network, members, &reference, &content)
        .await
        .then_some(())?;
    let voters: Vec<u64> =
        config.membership().get_joint_config().first()?.iter().copied().collect();
    let holders = voters.iter().filter(|id| world.node(**id, |it| it.files()).verify(&reference));
    if 2 * holders.count() <= voters.len() {
        world.violated(format!("file {number} counts as stored without a majority"));
    }
    let owner = person(world.rng.between(1, REGISTERS as u64) as usize);
    let attach = Command::KeepCv { person: owner, file: Box::new(file), text: String::new() };
    matches!(write("attach", attach).await?, CommandOutcome::FileKept { .. })
        .then(|| world.count("files acknowledged"))
}

/// Does for one node what its upkeep does: fetches what it lacks, and deletes what it does not
/// name. Returns the files that it still lacks; `None` unless it has caught up with a leader.
pub(super) async fn reconcile(world: &Arc<SimWorld>, id: u64) -> Option<usize> {
    let (running, (_, leader)) = (world.running(id)?, world.leader()?);
    let last = leader.raft.metrics().borrow_watched().last_log_index?;
    (leader.is_confirmed().await && !running.power.is_cut() && running.applied() >= last)
        .then_some(())?;
    running.state.delete_unnamed_files().ok()?;
    let network = SimFiles { world: world.clone(), from: id };
    let peers: Vec<u64> = world.ids().into_iter().filter(|other| *other != id).collect();
    let mut lacking = 0;
    for file in running.state.read(|db| stored_files::page(db, Place::Disk, None, 99)).ok()? {
        if running.state.files().verify(&file) {
            continue;
        }
        match file_replication::fetch(&network, &peers, &file).await {
            Lookup::Found(_) if running.power.is_cut() => return None,
            Lookup::Found(content) => {
                running.state.accept_file(&file, &content).ok()?;
                world.count("files fetched");
            }
            Lookup::Absent | Lookup::Unreachable => lacking += 1,
        }
    }
    Some(lacking)
}

/// Damages one node's copy of a file that every node has.
pub(super) fn damage(world: &Arc<SimWorld>) -> Option<()> {
    let (ids, (_, leader)) = (world.ids(), world.leader()?);
    let file = leader.state.read(|db| stored_files::page(db, Place::Disk, None, 1)).ok()?.pop()?;
    let stores: Vec<_> = ids.iter().map(|id| world.node(*id, |node| node.files())).collect();
    stores.iter().all(|store| store.verify(&file)).then_some(())?;
    let store = &stores[world.rng.between(0, stores.len() as u64 - 1) as usize];
    std::fs::write(store.folder().join(file.id.to_string()), "damaged").ok()?;
    world.count("files damaged");
    Some(())
}

/// Performs a random one of the above.
pub(super) async fn act(world: &Arc<SimWorld>, number: u64) -> Option<()> {
    match world.rng.between(0, 9) {
        0..=5 => upload(world, number).await,
        6..=8 => reconcile(world, world.rng.pick(&world.running_ids())?).await.map(drop),
        _ => damage(world),
    }
}

/// Lets every voter fetch its files, and returns whether each then has them all.
pub(super) async fn spread(world: &Arc<SimWorld>) -> bool {
    let Some((_, leader)) = world.leader() else { return false };
    for id in leader.raft.voter_ids().collect::<Vec<_>>() {
        if reconcile(world, id).await != Some(0) {
            return false;
        }
    }
    true
}
