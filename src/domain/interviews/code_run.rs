//! A run of the code pad. Code runs only in browsers, so the server stores what it is told.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::id::QuestionId;

/// How a run ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum RunStatus {
    /// The program finished.
    Ok,
    /// It failed.
    Error,
    /// It reached the time limit.
    Timeout,
    /// It reached the memory limit.
    OutOfMemory,
    /// It reached the output limit.
    OutputLimit,
}

/// The result of a question's example tests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TestCounts {
    /// How many passed.
    pub passed: u32,
    /// How many ran.
    pub total: u32,
}

/// A run of the pad's code, as reported by the browser that ran it. The server cannot verify it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CodeRun {
    /// The pad's version.
    pub version: u64,
    /// The programming language.
    pub language: String,
    /// The question that the code is for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub question_id: Option<QuestionId>,
    /// How it ended.
    pub status: RunStatus,
    /// The start of its output.
    pub output: String,
    /// Whether the output was longer.
    pub truncated: bool,
    /// How long it took.
    pub duration_ms: u32,
    /// The result of the example tests, if they ran.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub tests: Option<TestCounts>,
}
