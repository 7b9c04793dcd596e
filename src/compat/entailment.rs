//! The released paths of `greenroom::entailment`.

pub use greenroom_inference::entailment::{EntailmentModel, ModelError};
pub mod install {
    pub use greenroom_inference::models::InstallError;
    pub use greenroom_inference::models::content::{
        FOLDER, InstalledContentModel, current, folder, install,
    };
}
