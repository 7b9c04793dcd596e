//! The kinds of model and the recommended models, as released.

use serde::{Deserialize, Serialize};

use crate::models::{self, ModelOrigin};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ModelKind {
    Content,
    Speech,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecommendedModel {
    pub name: &'static str,
    pub revision: &'static str,
    pub licence: &'static str,
    pub bytes: u64,
    pub files: [(&'static str, &'static str); 3],
}

pub const CONTENT: RecommendedModel = RecommendedModel::of(models::CONTENT);
pub const SPEECH: RecommendedModel = RecommendedModel::of(models::SPEECH);

impl ModelKind {
    pub const ALL: [ModelKind; 2] = [ModelKind::Content, ModelKind::Speech];

    pub const fn as_str(self) -> &'static str {
        self.current().as_str()
    }

    pub const fn recommended(self) -> RecommendedModel {
        RecommendedModel::of(self.current().recommended())
    }

    const fn current(self) -> models::ModelKind {
        match self {
            ModelKind::Content => models::ModelKind::Content,
            ModelKind::Speech => models::ModelKind::Speech,
        }
    }
}

impl RecommendedModel {
    pub fn origin(&self, hub: &str) -> ModelOrigin {
        ModelOrigin::on_hub(hub, self.name, self.revision).pinned(&self.files)
    }

    const fn of(model: models::RecommendedModel) -> RecommendedModel {
        let models::RecommendedModel { name, revision, licence, bytes, files, .. } = model;
        RecommendedModel { name, revision, licence, bytes, files: [files[0], files[1], files[2]] }
    }
}
