//! Starts the ordering of a certificate, if `tls.acme.domain` is set.

use greenroom_clients::acme::AcmeIssuer;
use greenroom_config::settings::{SettingSource, Settings};
use greenroom_services::acme::Acme;
use greenroom_services::app::App;

use crate::exit::CliError;

/// Checks the settings and reads their files, without contacting the issuer.
pub(super) fn issuer(settings: &Settings) -> Result<Option<AcmeIssuer>, CliError> {
    if settings.acme.domain.is_none() {
        return Ok(None);
    }
    let opened = settings.acme_conflict().map_or_else(|| AcmeIssuer::open(&settings.acme), Err);
    opened.map(Some).map_err(|why| CliError::usage("cannot use the tls.acme settings").why(why))
}

/// Call it after the ports are bound, so that the issuer can connect, and before they are served,
/// so that the first handshake gets the stored certificate.
pub(super) async fn start(app: &App, settings: &Settings) -> Result<(), CliError> {
    let Some(issuer) = issuer(settings)? else {
        for (key, source) in &settings.origins {
            if key.starts_with("tls.acme.") && *source != SettingSource::Default {
                tracing::warn!("{key} has no effect without tls.acme.domain");
            }
        }
        return Ok(());
    };
    if app.is_drill {
        return Ok(());
    }
    let acme =
        Acme::start(app.replica.clone(), app.metrics.clone(), issuer, &settings.acme).await?;
    app.acme.get_or_init(|| acme);
    Ok(())
}
