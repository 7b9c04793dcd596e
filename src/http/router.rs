//! Route definitions (permission, rate limit class, forwarding) and the router built from them. The
//! route table is in `api::routes`.

pub mod access;
pub mod body;
pub mod query;
pub mod reply;

use std::pin::Pin;
use std::sync::Arc;

use access::{Audit, Tokens};
use axum::Router;
use axum::extract::Request;
use axum::handler::Handler;
use axum::http::Method;
use axum::middleware::from_fn_with_state;
use axum::response::Response;
use axum::routing::{MethodFilter, MethodRouter, on};
use body::{Form, JsonSchema, LastArgument};
use greenroom_domain::limit;
use greenroom_domain::operations::rate_policy::RateClass;
use greenroom_domain::permission::Permission;
use greenroom_domain::revision::RecordKind;
use greenroom_services::app::SharedApp;
use greenroom_services::app::idempotency::IdempotencyMode;
use query::Parameter;
use reply::{Documented, Success};

use super::auth::caller::GuardConfig;
use super::middleware::authorize::guard;
use super::middleware::upgrade_gate;
use super::middleware::versions::Versioning;
use super::proxy::forward::ForwardConfig;
use super::{middleware::request_context, proxy::forward};
use crate::proxy::peer_connections::PeerPool;

/// One route.
pub struct Route {
    /// The HTTP method.
    pub method: Method,
    /// The path pattern.
    pub path: &'static str,
    /// What a caller needs.
    pub permission: Permission,
    pub(crate) before_setup: bool,
    /// Whether it works below the oldest schema version that a node serves.
    before_upgrade: bool,
    /// The schema version that it needs, if that is newer than the previous release's.
    pub since: Option<u32>,
    /// Whether API tokens may use it. `None` is a write that does not say, and refuses them.
    pub tokens: Option<Tokens>,
    /// Whether it is audited.
    pub audit: Audit,
    /// Whether the credentials are in the body, so that cookies are ignored.
    pub(crate) has_own_credentials: bool,
    /// Whether a form of another site may post to it.
    cross_site: bool,
    /// The rate limit class; `None` if it is unlimited.
    pub class: Option<RateClass>,
    /// Whether each node handles it locally instead of forwarding it to the leader.
    pub(crate) node_local: bool,
    /// One line for the OpenAPI document.
    pub summary: &'static str,
    /// The query parameters.
    pub query: Vec<Parameter>,
    /// The schema of the body, if it can be JSON.
    pub json: Option<JsonSchema>,
    /// The form, if the body can be one.
    pub form: Option<Form>,
    /// Whether the document marks the body as required.
    pub requires_body: bool,
    /// The success responses that the handler's return type declares.
    pub successes: fn() -> Vec<Success>,
    /// The responses other than JSON, as statuses with their media types.
    pub other_responses: Vec<(u16, &'static [&'static str])>,
    /// How a POST handles idempotency keys.
    pub keyed: IdempotencyMode,
    /// How it prevents stale saves.
    pub versioning: Option<Versioning>,
    /// Whether the route may use the pools' reserved capacity.
    vital: bool,
    handler: MethodRouter<SharedApp>,
}

/// The application's router.
pub type Routes = Router;

/// Builds the router from a route table, with `fallback` for all other paths.
pub fn router<H, T>(app: &SharedApp, table: Vec<Route>, fallback: H) -> Routes
where
    H: Handler<T, SharedApp>,
    T: 'static,
{
    let mut router = Router::new();
    let peers = Arc::new(PeerPool::new());
    for route in table {
        // Public routes accept only small bodies, except for an applicant's CV.
        let body_bytes_max = match (route.form, route.permission) {
            (Some(form), _) => form.file_bytes_max + limit::FORM_BYTES_MAX,
            (None, Permission::Public) => limit::BODY_OF_STRANGER_BYTES_MAX,
            (None, _) => limit::BODY_BYTES_MAX,
        };
        let guard_config = GuardConfig {
            app: app.clone(),
            permission: route.permission,
            before_setup: route.before_setup,
            before_upgrade: route.before_upgrade,
            since: route.since,
            in_person: matches!(route.tokens, None | Some(Tokens::Refused)),
            has_own_credentials: route.has_own_credentials,
            cross_site: route.cross_site,
            class: route.class,
            vital: route.vital,
            body_bytes_max,
            versioning: route.versioning,
            audit: route.audit,
            is_plain_delete: route.method == Method::DELETE
                && (route.successes)().iter().any(|success| success.status == 204),
        };
        // A route layer, so that an unsupported method is 405 even without credentials.
        let guard = from_fn_with_state(guard_config, guard);
        let mut handler = route.handler.route_layer(guard);
        if !route.node_local {
            let keyed = !matches!(route.keyed, IdempotencyMode::Never(_));
            let forward_config = ForwardConfig {
                app: app.clone(),
                peers: peers.clone(),
                body_bytes_max,
                keyed,
                vital: route.vital,
            };
            handler =
                handler.route_layer(from_fn_with_state(forward_config, forward::forward_to_leader));
        }
        router = router.route(route.path, handler);
    }

    let pages = from_fn_with_state((app.clone(), peers), forward::pages_of_leader);
    let gate = from_fn_with_state(app.clone(), upgrade_gate::pages);
    let fallback: MethodRouter<SharedApp> = axum::routing::any(fallback).layer(gate);
    let fallback: MethodRouter<SharedApp> = fallback.layer(pages);
    router
        .fallback(fallback)
        .layer(from_fn_with_state(app.clone(), request_context::around))
        .with_state(app.clone())
}

impl Route {
    fn new(
        method: Method,
        path: &'static str,
        permission: Permission,
        handler: MethodRouter<SharedApp>,
        (json, form): (Option<JsonSchema>, Option<Form>),
        successes: fn() -> Vec<Success>,
    ) -> Route {
        Route {
            path,
            permission,
            before_setup: false,
            before_upgrade: false,
            since: None,
            tokens: method.is_safe().then_some(Tokens::Allowed),
            audit: Audit::None,
            has_own_credentials: false,
            cross_site: false,
            class: if form.is_some() { Some(RateClass::Upload) } else { class_of(&method, path) },
            node_local: false,
            summary: "",
            query: Vec::new(),
            json,
            form,
            requires_body: true,
            successes,
            other_responses: Vec::new(),
            keyed: IdempotencyMode::Stored,
            versioning: None,
            vital: is_vital(&method, path),
            handler,
            method,
        }
    }

    /// Makes the route available before setup.
    pub fn allow_before_setup(mut self) -> Route {
        self.before_setup = true;
        self
    }

    /// Makes the route available at every schema version, for what an old cluster needs until it is
    /// finalized. The queries of its handler must work at each of them.
    pub fn allow_before_upgrade(self) -> Route {
        Route { before_upgrade: true, ..self }
    }

    /// Declares the schema version that a new route needs. Below it, a caller who has the permission
    /// is told to finalize the upgrade, and the handler does not run.
    pub fn since(self, version: u32) -> Route {
        Route { since: Some(version), ..self }
    }

    /// Declares whether API tokens may use the route, and whether it is audited. Every write must.
    /// A read that does not is open to tokens, and not audited.
    pub fn access(self, tokens: Tokens, audit: Audit) -> Route {
        Route { tokens: Some(tokens), audit, ..self }
    }

    /// Accepts a form of another site. The session cookie is ignored, so it needs no CSRF token.
    pub fn allow_cross_site(self) -> Route {
        Route { cross_site: true, ..self }
    }

    /// Authenticates by a password or token in the body, ignoring the session cookie.
    pub fn has_own_credentials(mut self) -> Route {
        self.has_own_credentials = true;
        self
    }

    /// Handles the route on the receiving node instead of the leader.
    pub fn node_local(mut self) -> Route {
        self.node_local = true;
        self
    }

    /// Ignores idempotency keys, for the given reason.
    pub fn unkeyed(mut self, why: &'static str) -> Route {
        self.keyed = IdempotencyMode::Never(why);
        self
    }

    /// Keeps idempotent results in the node's memory, as `how` describes.
    pub fn idempotent_on_node(mut self, how: &'static str) -> Route {
        self.keyed = IdempotencyMode::Passing(how);
        self
    }

    /// Declares the record that the route shows or changes. A GET then returns its `ETag`, and a
    /// write checks `If-Match`.
    pub fn record(self, kind: RecordKind) -> Route {
        Route { versioning: Some(Versioning::Record(kind)), ..self }
    }

    /// Leaves it to the handler to find the record, for the given reason. See [`reply::tagged`] and
    /// [`crate::write::WriteRequest::changes`].
    pub fn record_in_handler(self, why: &'static str) -> Route {
        Route { versioning: Some(Versioning::InHandler(why)), ..self }
    }

    /// Ignores `If-Match`, for the given reason.
    pub fn unversioned(self, why: &'static str) -> Route {
        Route { versioning: Some(Versioning::Unversioned(why)), ..self }
    }

    /// Sets the rate limit class, which otherwise follows from the method, path and body.
    pub fn rate_class(mut self, class: RateClass) -> Route {
        self.class = Some(class);
        self
    }

    /// Sets the size limit of the file in a `JsonOrFile`, which is otherwise that of a CV.
    pub fn file_bytes_max(self, file_bytes_max: usize) -> Route {
        Route { form: self.form.map(|form| Form { file_bytes_max, ..form }), ..self }
    }

    /// Documents the media type of the form's file.
    pub fn file_type(self, media_type: &'static str) -> Route {
        Route { form: self.form.map(|form| Form { media_type, ..form }), ..self }
    }

    /// Documents the form's optional text fields, by name and description.
    pub fn form_fields(self, optional: &'static [(&'static str, &'static str)]) -> Route {
        Route { form: self.form.map(|form| Form { optional, ..form }), ..self }
    }

    /// Documents the body as optional, for a route that was released without one.
    pub fn optional_body(mut self) -> Route {
        self.requires_body = false;
        self
    }

    /// Documents what the route does. Every route needs a summary.
    pub fn summary(mut self, summary: &'static str) -> Route {
        self.summary = summary;
        self
    }

    /// Documents more query parameters.
    pub fn query(mut self, parameters: &[Parameter]) -> Route {
        self.query.extend(parameters);
        self
    }

    /// Documents a response other than JSON.
    pub fn responds(mut self, status: u16, media_types: &'static [&'static str]) -> Route {
        self.other_responses.push((status, media_types));
        self
    }
}

/// The rate limit class: by method, except for sockets and routes that check a secret. Health
/// checks, metrics, pages and the OpenAPI document are unlimited.
fn class_of(method: &Method, path: &str) -> Option<RateClass> {
    let checks_a_secret = path.starts_with("/api/v1/auth/")
        || path.starts_with("/api/v1/cluster/")
        || path == "/api/v1/setup" && *method != Method::GET;
    match () {
        () if !path.starts_with("/api/v1/") => None,
        () if checks_a_secret => Some(RateClass::Auth),
        () if path.ends_with("/socket") => Some(RateClass::Socket),
        () if *method == Method::GET => Some(RateClass::Read),
        () => Some(RateClass::Write),
    }
}

/// Routes that sign in, sign out, end or revoke something have reserved capacity in every pool.
fn is_vital(method: &Method, path: &str) -> bool {
    const ENDS: [&str; 6] =
        ["/finish", "/cancel", "/people/{id}", "/me/password", "/keys/rotate", "/admin/limits"];
    let ends = *method != Method::GET && ENDS.iter().any(|end| path.ends_with(end));
    *method == Method::DELETE || path.starts_with("/api/v1/auth/") || ends
}

type ResponseFuture = Pin<Box<dyn Future<Output = Response> + Send>>;

/// A handler without its type, so that axum's services are compiled once instead of for each route.
#[derive(Clone)]
struct BoxedHandler(Arc<dyn Fn(Request, SharedApp) -> ResponseFuture + Send + Sync>);

impl BoxedHandler {
    fn on(self, method: MethodFilter) -> MethodRouter<SharedApp> {
        on(method, self)
    }
}

impl Handler<(), SharedApp> for BoxedHandler {
    type Future = ResponseFuture;

    fn call(self, request: Request, app: SharedApp) -> ResponseFuture {
        (self.0)(request, app)
    }
}

/// A handler whose types describe its body and responses. `Args` is the type parameter of axum's
/// `Handler`.
pub trait DocumentedHandler<Args> {
    /// The type of the handler's last argument.
    type Last: LastArgument;
    /// The handler's return type.
    type Returns: Documented;
}

impl<H: FnOnce() -> Fut, Fut: Future<Output: Documented>> DocumentedHandler<((),)> for H {
    type Last = ();
    type Returns = Fut::Output;
}

macro_rules! handlers {
    ($(($($argument:ident)*))*) => {$(
        impl<H, Fut, Marker, $($argument,)* L> DocumentedHandler<(Marker, $($argument,)* L)> for H
        where
            H: FnOnce($($argument,)* L) -> Fut,
            L: LastArgument,
            Fut: Future<Output: Documented>,
        {
            type Last = L;
            type Returns = Fut::Output;
        }
    )*};
}

handlers! { () (A) (A B) (A B C) (A B C D) (A B C D E) (A B C D E F) }

macro_rules! methods {
    ($($name:ident $method:ident;)*) => {$(
        /// Defines a route for this method.
        pub fn $name<H, T>(path: &'static str, permission: Permission, handler: H) -> Route
        where
            H: Handler<T, SharedApp, Future = ResponseFuture> + DocumentedHandler<T>,
            T: 'static,
        {
            let handler = Arc::new(move |request, app| handler.clone().call(request, app));
            let handler = BoxedHandler(handler).on(MethodFilter::$method);
            let successes = <H::Returns as Documented>::successes;
            Route::new(Method::$method, path, permission, handler, H::Last::BODY, successes)
        }
    )*};
}

methods! {
    get GET;
    post POST;
    put PUT;
    patch PATCH;
    delete DELETE;
}
