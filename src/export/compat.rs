//! Adapters for released programs that Rust allows only in this crate. The root crate's `compat`
//! has the others. The product does not use them.

use greenroom_domain::compat::{Freeze, Refusal};

use crate::ReportFormat;

#[doc(hidden)]
impl ReportFormat {
    /// Now [`Self::from_name`].
    pub fn parse(text: &str) -> Result<ReportFormat, Refusal> {
        Self::from_name(text).freeze()
    }
}
