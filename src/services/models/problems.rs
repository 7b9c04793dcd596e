//! The installed models that do not load, on every node, and the work that waits for them.

use greenroom_config::models::ModelKind;
use greenroom_inference::models::ModelInstaller;
use greenroom_store::Fault;

use crate::app::App;
use crate::content;

/// A model that one node cannot load.
pub struct ModelProblem {
    /// The node.
    pub node: u64,
    /// The model.
    pub kind: ModelKind,
    /// The cause. It may name files, so only admins may read it.
    pub why: String,
    /// Another node that reports no problem with this kind of model.
    pub healthy_node: Option<u64>,
    /// See [`content::answers_waiting`].
    pub answers_waiting: usize,
}

/// The problems of this node, and those that the others last reported.
pub async fn all(app: &App) -> Result<Vec<ModelProblem>, Fault> {
    let models = app.replica.models();
    let mut found = Vec::new();
    for kind in ModelKind::ALL {
        let answers_waiting = match kind {
            ModelKind::Content => content::answers_waiting(app).await?,
            ModelKind::Speech if app.speech.is_remote() => continue,
            ModelKind::Speech | ModelKind::Voice => 0,
        };
        let healthy_node = models.healthy_peers(kind).first().copied();

        let peers = models.peer_reports(kind).into_iter().map(|(node, it)| (node, it.damage));
        for (node, why) in [(app.replica.node(), here(app, kind))].into_iter().chain(peers) {
            let Some(why) = why else { continue };
            found.push(ModelProblem { node, kind, why, healthy_node, answers_waiting });
        }
    }
    Ok(found)
}

/// Why this node cannot load its model.
pub(crate) fn here(app: &App, kind: ModelKind) -> Option<String> {
    let installer = ModelInstaller::new(app.directory.root());
    installer.current(kind).err().or_else(|| installer.load_problem(kind))
}
