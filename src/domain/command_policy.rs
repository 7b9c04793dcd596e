//! When a command is accepted. Each subject states this beside its commands, without a catch-all.

/// The conditions of one command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Policy {
    /// The lowest schema version at which every node can read and apply it.
    pub schema_version: u32,
    /// Whether it requires a signed-in person. A stolen API token must not be able to take over its
    /// account, create access that outlives it, or destroy data, through any route.
    pub is_interactive: bool,
    /// Whether it is accepted when the disk is too full for new content, because it signs in or
    /// out, or removes data or access.
    pub is_vital: bool,
}

impl Policy {
    pub(crate) const fn since(schema_version: u32) -> Self {
        Self { schema_version, is_interactive: false, is_vital: false }
    }

    pub(crate) const fn interactive(self) -> Self {
        self.interactive_if(true)
    }

    pub(crate) const fn interactive_if(self, is_interactive: bool) -> Self {
        Self { is_interactive, ..self }
    }

    pub(crate) const fn vital(self) -> Self {
        Self { is_vital: true, ..self }
    }

    /// The policy of two commands that are applied together.
    pub(crate) fn and(self, other: Self) -> Self {
        Self {
            schema_version: self.schema_version.max(other.schema_version),
            is_interactive: self.is_interactive || other.is_interactive,
            is_vital: self.is_vital && other.is_vital,
        }
    }
}
