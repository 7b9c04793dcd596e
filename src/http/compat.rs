//! Adapters for released programs that Rust allows only in this crate. The root crate's `compat`
//! has the others. The product does not use them.

use std::sync::Arc;

use axum::Router;
use greenroom_config::compat::Settings;
use greenroom_runtime::telemetry::metrics::Metrics;

use crate::server::ListenerConfig;
use crate::server::connection_limit::ConnectionLimiter;
use crate::tls::{LocalCaInputs, ServerTls};

#[doc(hidden)]
impl ListenerConfig {
    /// Now [`Self::from_settings`].
    pub fn new(
        settings: &Settings,
        port: u16,
        tls: Option<ServerTls>,
        limiter: Arc<ConnectionLimiter>,
        routes: &Router,
    ) -> ListenerConfig {
        Self::from_settings(&settings.into(), port, tls, limiter, routes)
    }

    /// Now [`Self::redirect_only`].
    pub fn sends_on(&self) -> ListenerConfig {
        self.redirect_only()
    }
}

#[doc(hidden)]
impl ServerTls {
    /// Now [`Self::from_settings`].
    pub fn open(
        settings: &Settings,
        inputs: &LocalCaInputs<'_>,
        metrics: Arc<Metrics>,
    ) -> Result<Option<ServerTls>, String> {
        Self::from_settings(&settings.into(), inputs, metrics)
    }

    /// Now [`Self::check_settings`].
    pub fn check(settings: &Settings) -> Result<(), String> {
        Self::check_settings(&settings.into())
    }
}
