//! First-run setup: creates the organisation and its first admin.

use std::sync::PoisonError;

use axum::Json;
use axum::extract::State;
use axum::http::HeaderMap;
use greenroom_auth::cluster_secrets::hash_token;
use greenroom_auth::password::check_strength;
use greenroom_cluster::fresh;
use greenroom_config::models::{Deployment, ModelKind, PinnedModel};
use greenroom_domain::accounts::person::Role;
use greenroom_domain::accounts::sign_in_policy::SignInPolicy;
use greenroom_domain::command::{
    AccountCommand, Command, CommandOutcome, Envelope, NewPerson, ScoringCommand, SessionCommand,
};
use greenroom_domain::id::{AnswerId, PersonId};
use greenroom_domain::practice::{PracticeCommand, Purpose};
use greenroom_domain::refusal::{FieldError, Refusal, RefusalCode};
use greenroom_domain::text_validation::{self, Email};
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::Created;
use greenroom_http::write::WriteRequest;
use greenroom_insight::Engine;
use greenroom_services::app::SharedApp;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::accounts::auth::session::{self, Proof};
use crate::accounts::auth::sign_in::{self, SignInResponse};
use crate::operations::models::choice::ModelChoice;

/// The organisation and its first admin.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct SetupBody {
    /// The one-time token that the node printed.
    token: String,
    organisation: String,
    email: String,
    display_name: String,
    password: String,
    /// Defaults to `both`.
    #[serde(default)]
    purpose: Option<Purpose>,
}

/// Whether the first-run setup is still to be done.
#[derive(Serialize, ToSchema)]
pub(crate) struct SetupStatusResponse {
    needed: bool,
    /// Set if signing in also accepts a user name and password of the LDAP directory.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    has_directory: Option<bool>,
    /// The models that an admin can install afterwards. Empty once setup is complete, except
    /// beside `demo_accounts`.
    models: Vec<OfferedModel>,
    /// The sample accounts. Present only in `greenroom demo`, if the header `X-Demo-Key` has the
    /// key from its printed links.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    demo_accounts: Vec<DemoAccount>,
    /// Beside `demo_accounts`: the sample answers, whose grades were recorded from the real models.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    demo_answers: Vec<AnswerId>,
}

/// A sample account of the demo.
#[derive(Serialize, ToSchema)]
pub(crate) struct DemoAccount {
    role: String,
    display_name: String,
    email: String,
    password: String,
}

/// A recommended model.
#[derive(Serialize, ToSchema)]
pub(crate) struct OfferedModel {
    /// `content`, `speech` or `voice`.
    kind: &'static str,
    name: &'static str,
    licence: &'static str,
    /// The size of the download.
    bytes: u64,
    /// This model and its alternatives, the most accurate first.
    choices: Vec<ModelChoice>,
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    headers: HeaderMap,
) -> Result<Json<SetupStatusResponse>, ApiError> {
    let needed = !app.check_set_up().await?;
    // A request through a tunnel looks like a local one, so only a secret tells them apart.
    let key = headers.get("x-demo-key").and_then(|key| key.to_str().ok());
    let has_key = key.is_some_and(|key| app.demo.key_hash.get() == Some(&hash_token(key)));

    let offers = needed || has_key;
    let offer = |kind: ModelKind| {
        let deployment = Deployment::local(app.speech.language());
        let model = PinnedModel::recommended(kind, deployment);
        OfferedModel {
            kind: kind.as_str(),
            name: model.main.name,
            licence: model.main.licence,
            bytes: model.bytes(),
            choices: ModelChoice::all(kind, deployment),
        }
    };
    let nodes = if offers { app.replica.model_reports().await } else { Vec::new() };
    let is_installed =
        |kind| nodes.iter().any(|one| one.of(kind).is_ok_and(|report| report.installed.is_some()));
    let missing = ModelKind::ALL.into_iter().filter(|kind| offers && !is_installed(*kind));
    let models = missing.map(offer).collect();

    let logins = app.demo.logins.get().filter(|_| has_key);
    let demo_accounts = logins.into_iter().flatten().map(|login| DemoAccount {
        role: login.role.clone(),
        display_name: login.display_name.clone(),
        email: login.email.clone(),
        password: login.password.clone(),
    });
    let samples = app.demo.answers.lock().unwrap_or_else(PoisonError::into_inner).clone();

    let has_directory = app.ldap.as_ref().map(|_| true);
    Ok(Json(SetupStatusResponse {
        needed,
        has_directory,
        demo_accounts: demo_accounts.collect(),
        demo_answers: if has_key { samples } else { Vec::new() },
        models,
    }))
}

pub(crate) async fn create(
    State(app): State<SharedApp>,
    write: WriteRequest<SetupBody>,
) -> Result<Created<SignInResponse>, ApiError> {
    // Setup happens once, so all callers share one scope of idempotency keys.
    let write = write.under(&app, "setup".to_owned())?;
    let set_up = async || {
        let purpose = write.body.purpose;
        write.staged.after(purpose.map(|purpose| PracticeCommand::SetPurpose { purpose }.into()));
        command(&app, &write).await
    };
    let done = write.run(&app, set_up).await?;
    app.mark_set_up();
    match &done.outcome {
        CommandOutcome::SignedIn { person, session } => {
            Ok(sign_in::signed_in(&app, &done, (person, session), None))
        }
        _ => {
            Err(Refusal::new(RefusalCode::SetupDone, "setup is already complete; sign in instead")
                .into())
        }
    }
}

/// Activates the newest built-in calibration. It stays active until an admin activates another.
async fn choose_calibration(app: &SharedApp) -> Result<(), ApiError> {
    // A concurrent request may have completed setup while the password was being hashed.
    if app.check_set_up().await? {
        return Ok(());
    }
    let version = Engine::built_in().calibration().id().version.clone();
    let command = ScoringCommand::ActivateCalibration { version }.into();
    app.replica.propose_command(Envelope::own(app.replica.now(), command)).await?;
    Ok(())
}

async fn command(app: &SharedApp, write: &WriteRequest<SetupBody>) -> Result<Command, ApiError> {
    let body = &write.body;
    if app.check_set_up().await? {
        let detail = "setup is already complete; sign in instead";
        return Err(Refusal::new(RefusalCode::SetupDone, detail).into());
    }
    let expected = app.setup_token.lock().unwrap_or_else(PoisonError::into_inner).clone();
    if expected.as_deref() != Some(body.token.trim()) {
        return Err(Refusal::new(
            RefusalCode::AuthInvalid,
            "wrong setup token; use the one that this node printed, which is also in the file \
             `setup-token` in the data directory",
        )
        .into());
    }
    let email = Email::new("email", &body.email);
    let name = text_validation::name("display_name", &body.display_name);
    let organisation = text_validation::name("organisation", &body.organisation);
    let strength =
        check_strength(&body.password, &body.email, &[&body.display_name, &body.organisation]);
    let mut wrong: Vec<FieldError> = Vec::new();
    wrong.extend(organisation.as_ref().err().cloned());
    wrong.extend(email.as_ref().err().cloned());
    wrong.extend(name.as_ref().err().cloned());
    wrong.extend(strength.err());
    let (Ok(email), Ok(display_name), Ok(organisation), true) =
        (email, name, organisation, wrong.is_empty())
    else {
        return Err(Refusal::fields(wrong).into());
    };
    let password_hash = Some(app.passwords.hash(body.password.clone()).await?);
    choose_calibration(app).await?;
    let id = PersonId(fresh());
    let role = Role::Admin;
    let admin = NewPerson { id, email, display_name, role, password_hash, invite_expires_at: None };

    let policy = SignInPolicy::NEW_INSTALLATION;
    write.staged.after([SessionCommand::InitializePolicy { policy }.into()]);
    let session = session::start(app, id, Proof::Password(None), write.agent()).await?;
    let session = session.stage_embedded(&write.staged);
    Ok(AccountCommand::SetUp { organisation, admin: Box::new(admin), session }.into())
}
