//! Checks a kit's entity tag in log order, so that of two concurrent changes only one passes.

use greenroom_domain::command::{CommandOutcome, KitPrecondition};
use rusqlite::Connection;

use super::ApplyResult;
use crate::query;

pub(super) fn apply(db: &Connection, condition: &KitPrecondition) -> ApplyResult<CommandOutcome> {
    match query::kit_tag::check(db, condition)? {
        Some(refusal) => Err(refusal.into()),
        None => Ok(CommandOutcome::Done),
    }
}
