//! The released names of methods. Rust allows them only in the crate of their type; all other
//! released names are in the root crate's `compat`. Use the new names.

use crate::command::Command;
use crate::id::PersonId;

#[doc(hidden)]
impl Command {
    /// Now [`Self::signing_in_person`].
    pub fn lets_in(&self) -> Option<PersonId> {
        self.signing_in_person()
    }
}
