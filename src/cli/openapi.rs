//! `greenroom openapi`: prints the OpenAPI document.

use super::exit::CliError;
use super::output;

pub(super) fn run() -> Result<(), CliError> {
    output::json(&greenroom_api::openapi::document())
}
