//! The problems of the installation that are tasks for its admins.

use std::sync::{Mutex, PoisonError};

use serde::Serialize;
use utoipa::ToSchema;

/// The current tasks.
#[derive(Default)]
pub struct SystemTasks(Mutex<Vec<SystemTask>>);

/// A problem of the installation. It disappears when its cause does.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct SystemTask {
    /// The id of its warning in the system status.
    pub id: &'static str,
    /// What is wrong.
    pub what: String,
    /// The next step.
    pub fix: String,
    /// A command that fixes it, if there is one.
    #[schema(required)]
    pub command: Option<String>,
}

impl SystemTasks {
    /// The tasks, most severe first.
    pub fn all(&self) -> Vec<SystemTask> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Replaces them.
    pub fn set(&self, tasks: Vec<SystemTask>) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = tasks;
    }
}
