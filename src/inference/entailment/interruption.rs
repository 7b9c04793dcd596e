//! Lets the caller end a forward pass between two layers.
//!
//! A low priority is not enough for work that is no longer wanted. It still takes half of a core
//! with two hardware threads, and the longer the less CPU time it gets.

use std::cell::RefCell;

use super::ModelError;

thread_local! {
    static MAY_GO_ON: RefCell<Option<Box<dyn Fn() -> bool>>> = const { RefCell::new(None) };
}

/// Runs `work`, whose passes on this thread end as soon as `may_go_on` returns false. `None` if
/// one did.
pub fn run_while<T>(
    may_go_on: impl Fn() -> bool + 'static,
    work: impl FnOnce() -> Result<T, ModelError>,
) -> Result<Option<T>, ModelError> {
    let outer = MAY_GO_ON.replace(Some(Box::new(may_go_on)));
    let result = work();
    MAY_GO_ON.set(outer);

    match result {
        Err(ModelError::Interrupted) => Ok(None),
        result => result.map(Some),
    }
}

/// Fails if the work on this thread should end.
pub fn check() -> Result<(), ModelError> {
    let may_go_on = MAY_GO_ON.with_borrow(|it| it.as_ref().is_none_or(|may_go_on| may_go_on()));
    if may_go_on { Ok(()) } else { Err(ModelError::Interrupted) }
}
