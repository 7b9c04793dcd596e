//! The caller's sign-in methods, and those that an admin moved.

use axum::Json;
use axum::extract::State;
use greenroom_domain::time::Time;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_services::app::SharedApp;
use greenroom_store::query;
use greenroom_store::query::accounts::sign_in_method;
use serde::Serialize;
use utoipa::ToSchema;

use crate::accounts::auth::sign_on::provider_name;

/// The caller's sign-in methods.
#[derive(Serialize, ToSchema)]
pub(crate) struct SignInMethodsResponse {
    has_password: bool,
    /// The name of the provider or directory of each linked identity.
    providers: Vec<String>,
    /// Newest first.
    moves: Vec<MovedSignInMethod>,
}

/// A sign-in method that an admin moved to or from the account.
#[derive(Serialize, ToSchema)]
pub(crate) struct MovedSignInMethod {
    is_added: bool,
    /// Null for a password.
    #[schema(required)]
    provider: Option<String>,
    /// The admin's name, if known.
    #[schema(required)]
    by: Option<String>,
    at: Time,
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    caller: Caller,
) -> Result<Json<SignInMethodsResponse>, ApiError> {
    let id = caller.person()?.id;
    let read = move |db: &query::Connection| {
        Ok((sign_in_method::list(db, id)?, sign_in_method::moves(db, id)?))
    };
    let (methods, moves) = app.replica.read(read).await?;

    let name = |issuer: &str| provider_name(&app, issuer);
    let moves = moves.into_iter().map(|moved| MovedSignInMethod {
        is_added: moved.is_added,
        provider: moved.issuer.as_deref().map(name),
        by: moved.by,
        at: moved.at,
    });
    Ok(Json(SignInMethodsResponse {
        has_password: methods.iter().any(|method| method.issuer().is_none()),
        providers: methods.iter().filter_map(|method| method.issuer().map(name)).collect(),
        moves: moves.collect(),
    }))
}
