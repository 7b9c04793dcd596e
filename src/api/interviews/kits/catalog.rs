//! Handlers for question kits and scoring modes.

mod responses;

use axum::Json;
use axum::extract::{Path, Query, State};
use axum::http::HeaderMap;
use greenroom_cluster::fresh;
use greenroom_domain::accounts::person::Person;
use greenroom_domain::command::{Command, CommandOutcome, KitCommand};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::interviews::kit::essential::EssentialPoints;
use greenroom_domain::interviews::kit::{Kit, KitQuestion};
use greenroom_domain::interviews::pad::PadCommand;
use greenroom_domain::limit;
use greenroom_domain::permission::{AccessRequest, Permission, may};
use greenroom_domain::refusal::Refusal;
use greenroom_formats::kits::ADDED_LATER;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::pagination::{Page, Paging};
use greenroom_http::router::reply::{Created, NoContent, Reply};
use greenroom_http::write::{EmptyBody, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_store::query;
use greenroom_store::query::interviews::kit::StoredDraft;
use greenroom_store::query::interviews::kit_access;
pub(crate) use responses::{KitDefinition, KitQuestionDefinition};
use responses::{
    KitDraftSummary, KitListResponse, KitOutline, KitResponse, ModeListResponse, ModeMix,
};
use serde::Deserialize;
use serde_json::json;

use super::body::KitBody;
use super::preconditions::{Target, require, tagged};

/// Pagination, and an optional mode or mix of modes to describe.
#[derive(Deserialize)]
pub(crate) struct ModesQuery {
    mode: Option<String>,
    limit: Option<usize>,
    cursor: Option<String>,
}

pub(crate) async fn modes(
    State(app): State<SharedApp>,
    Query(query): Query<ModesQuery>,
) -> Result<Json<ModeListResponse>, ApiError> {
    let engine = app.active_engine().await?;
    let calibration = engine.calibration();
    let paging = Paging::of(query.limit, query.cursor);
    let Page { items, next } = paging.paginate(calibration.modes().to_vec())?;
    let mut mix = None;
    if let Some(mode) = query.mode {
        calibration
            .check_mode(&mode)
            .map_err(|why| Refusal::field("mode", why).with_key(ErrorKey::Stale))?;
        let weights = calibration.published_weights(Some(&mode));
        mix = Some(ModeMix { weights, changes: calibration.changes(&mode), mode });
    }
    let weights = calibration.published_weights(None);
    Ok(Json(ModeListResponse { items, next, calibration: calibration.id().clone(), weights, mix }))
}

/// Pagination, and how much of each kit to list.
#[derive(Deserialize)]
pub(crate) struct ListQuery {
    #[serde(default)]
    outline: bool,
    limit: Option<usize>,
    cursor: Option<String>,
}

pub(crate) async fn list(
    State(app): State<SharedApp>,
    caller: Caller,
    Query(params): Query<ListQuery>,
) -> Result<Json<KitListResponse>, ApiError> {
    let paging = Paging::of(params.limit, params.cursor);
    let item = if params.outline { outlined } else { view };

    let viewer = caller.person()?.id;
    let role = caller.person()?.role;
    let may_edit = may(role, AccessRequest::In(Permission::ManageKits)).is_ok();
    let read = move |db: &query::Connection| {
        let hidden = kit_access::hidden_from(db, viewer)?;
        let (mut visible, mut taken) = (Vec::new(), Vec::new());
        for kit in query::interviews::kit::list(db)? {
            taken.push(kit.id.clone());
            if !hidden.contains(&kit.id) && query::interviews::kit::is_seen_by(db, &kit, role)? {
                visible.push(kit);
            }
        }
        let mut drafts = if may_edit { query::interviews::kit::drafts(db)? } else { Vec::new() };
        drafts.retain(|draft| !hidden.contains(&draft.id));
        Ok((visible, taken, drafts))
    };
    let (own, taken, drafts) = app.replica.read(read).await?;
    let items = greenroom_formats::kits::built_in()
        .iter()
        .filter(|kit| !taken.contains(&kit.id))
        .filter(|kit| is_reserved(&kit.id) || drafts.iter().all(|draft| draft.id != kit.id))
        .map(|kit| item(kit, true))
        .chain(own.iter().map(|kit| item(kit, false)))
        .collect();
    let Page { items, next } = paging.paginate(items)?;
    let to_summary = |draft: StoredDraft| KitDraftSummary {
        title: draft.kit["title"].clone(),
        id: draft.id,
        at: draft.at,
        by: draft.by,
    };
    let drafts = may_edit.then(|| drafts.into_iter().map(to_summary).collect());
    Ok(Json(KitListResponse { items, next, drafts }))
}

/// The kit version. Defaults to the newest.
#[derive(Deserialize)]
pub(crate) struct KitQuery {
    version: Option<u32>,
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    caller: Caller,
    Path(id): Path<String>,
    Query(params): Query<KitQuery>,
) -> Result<Reply<KitResponse>, ApiError> {
    let role = caller.person()?.role;
    let (kit, built_in) = version(&app, &id, params.version, caller.person()?).await?;
    // For its editors, an unpublished draft hides a built-in kit as a published kit would.
    if built_in && !is_reserved(&id) && may(role, AccessRequest::In(Permission::ManageKits)).is_ok()
    {
        let id = id.clone();
        if app.replica.read(move |db| query::interviews::kit::draft(db, &id)).await?.is_some() {
            return Err(Refusal::not_found("kit").into());
        }
    }
    let tag = if built_in {
        Some(query::interviews::kit_tag::of_content(&json!(kit).to_string()))
    } else {
        tag_of(&app, id, kit.version).await?
    };
    Ok(tagged(Reply::new(view(&kit, built_in)), tag))
}

async fn tag_of(app: &SharedApp, id: String, version: u32) -> Result<Option<String>, ApiError> {
    Ok(app
        .replica
        .read(move |db| query::interviews::kit_tag::of_version(db, &id, Some(version)))
        .await?)
}

/// One version of a kit, or the newest, and whether it is a built-in one.
pub(crate) async fn version(
    app: &SharedApp,
    id: &str,
    requested: Option<u32>,
    viewer: &Person,
) -> Result<(Kit, bool), ApiError> {
    let role = viewer.role;
    let not_found = || Refusal::not_found("kit");
    let (newest, built_in) = find(app, id, viewer).await?.ok_or_else(not_found)?;
    match requested.filter(|version| *version != newest.version) {
        None => Ok((newest, built_in)),
        Some(_) if built_in => Err(not_found().into()),
        Some(version) => {
            let id = id.to_owned();
            // An earlier version of a practice kit may have been for live interviews only.
            let read = move |db: &query::Connection| match query::interviews::kit::version(
                db, &id, version,
            )? {
                Some(kit) => Ok(query::interviews::kit::is_seen_by(db, &kit, role)?.then_some(kit)),
                None => Ok(None),
            };
            Ok((app.replica.read(read).await?.ok_or_else(not_found)?, false))
        }
    }
}

pub(crate) async fn create(
    State(app): State<SharedApp>,
    headers: HeaderMap,
    write: WriteRequest<KitBody>,
) -> Result<Created<KitResponse>, ApiError> {
    // A kit records its author, so the caller must be a person.
    let author = write.caller.person()?;
    let kit = write.body.kit(fresh().to_string());
    let command = async || {
        require(&app, &write, &headers, (Target::Kit, &kit.id)).await?;
        check_not_hidden(&app, &kit.id, author).await?;
        let found = find(&app, &kit.id, author).await?;
        if found.is_some_and(|(old, built_in)| !built_in || is_reserved(&old.id)) {
            return Err(Refusal::conflict(
                "a kit with this id already exists; use PUT to change it",
            )
            .into());
        }
        put(&app, &write, kit.clone()).await
    };
    let done = write.run(&app, command).await?;
    let body = stored(&app, &done.outcome, &write.body).await?;
    let tag = tag_of(&app, body.kit.id.clone(), body.kit.version).await?;
    Ok(tagged(done.reply(Json(body)), tag))
}

pub(crate) async fn replace(
    State(app): State<SharedApp>,
    Path(id): Path<String>,
    headers: HeaderMap,
    mut write: WriteRequest<KitBody>,
) -> Result<Reply<KitResponse>, ApiError> {
    let found = find(&app, &id, write.caller.person()?).await?;
    if let Some((old, _)) = &found {
        write.body.keep_omitted_fields(old);
    }

    let kit = write.body.kit(id.clone());
    let command = async || match found {
        None => Err(Refusal::not_found("kit").into()),
        Some((_, true)) => {
            let detail = "a built-in kit cannot be changed; POST it under a new id";
            Err(Refusal::conflict(detail).into())
        }
        Some((_, false)) if kit.id != id => {
            Err(Refusal::field("id", "must be the id in the path").into())
        }
        Some((_, false)) => {
            require(&app, &write, &headers, (Target::Kit, &id)).await?;
            put(&app, &write, kit.clone()).await
        }
    };
    let done = write.run(&app, command).await?;
    let body = stored(&app, &done.outcome, &write.body).await?;
    let tag = tag_of(&app, id, body.kit.version).await?;
    Ok(tagged(done.reply(Json(body)), tag))
}

pub(crate) async fn remove(
    State(app): State<SharedApp>,
    Path(id): Path<String>,
    headers: HeaderMap,
    write: WriteRequest<EmptyBody>,
) -> Result<NoContent, ApiError> {
    let delete = async || {
        let caller = write.caller.person()?;
        check_not_hidden(&app, &id, caller).await?;
        if find(&app, &id, caller).await?.is_some_and(|(_, built_in)| built_in) {
            return Err(Refusal::conflict("a built-in kit cannot be deleted").into());
        }
        require(&app, &write, &headers, (Target::Kit, &id)).await?;
        Ok(KitCommand::Delete { id: id.clone() }.into())
    };
    Ok(write.run(&app, delete).await?.no_content())
}

/// Whether an organisation may not create a kit with the id of this built-in one.
pub(super) fn is_reserved(built_in_id: &str) -> bool {
    !ADDED_LATER.contains(&built_in_id)
}

/// Refuses the id of a restricted kit or draft that this person may not see.
pub(super) async fn check_not_hidden(
    app: &SharedApp,
    id: &str,
    viewer: &Person,
) -> Result<(), ApiError> {
    let id = id.to_owned();
    let viewer = viewer.id;
    if app.replica.read(move |db| kit_access::hides(db, &id, viewer)).await? {
        return Err(Refusal::not_found("kit").into());
    }
    Ok(())
}

/// Finds a kit that this person may see, and returns whether it is built in.
pub(crate) async fn find(
    app: &SharedApp,
    id: &str,
    viewer: &Person,
) -> Result<Option<(Kit, bool)>, ApiError> {
    // The organisation's own kit comes first: it may be older than a built-in kit with its id.
    let built_in = greenroom_formats::kits::built_in()
        .iter()
        .find(|kit| kit.id == id)
        .map(|kit| (kit.clone(), true));
    let id = id.to_owned();
    let role = viewer.role;
    let viewer = viewer.id;
    let read = move |db: &query::Connection| match query::interviews::kit::newest(db, &id)? {
        Some(_) if kit_access::hides(db, &id, viewer)? => Ok(None),
        Some(kit) => {
            Ok(query::interviews::kit::is_seen_by(db, &kit, role)?.then_some((kit, false)))
        }
        None => Ok(built_in),
    };
    Ok(app.replica.read(read).await?)
}

/// The command that publishes a kit. Its code and essential points follow in the same batch.
async fn put(
    app: &SharedApp,
    write: &WriteRequest<KitBody>,
    kit: Kit,
) -> Result<Command, ApiError> {
    let author = write.caller.person()?.id;
    let errors = [
        kit.validate().err().unwrap_or_default(),
        write.body.code_errors(),
        write.body.essential_errors(),
    ]
    .concat();
    if !errors.is_empty() {
        return Err(Refusal::fields(errors).into());
    }
    let kit = kit.normalized();
    let code = kit.code();
    let (id, mut bytes) = (kit.id.clone(), json!(kit).to_string().len());
    if !code.is_empty() {
        bytes += json!(code).to_string().len();
        let step = PadCommand::SetKitCode { kit: id.clone(), code };
        write.staged.after([Command::Pad(step)]);
    }
    if bytes > limit::KIT_BYTES_MAX {
        let detail = format!("a kit has at most {} bytes", limit::KIT_BYTES_MAX);
        return Err(Refusal::field("questions", detail).with_key(ErrorKey::KitTooLarge).into());
    }
    let read = move |db: &query::Connection| {
        Ok((
            query::interviews::kit::bytes_by(db, author, &id)?,
            query::interviews::kit::bytes_by(db, author, "")?,
        ))
    };
    let (others, before) = app.replica.read(read).await?;
    // An author who is already over the quota can still shorten their kits.
    if others + bytes > limit::KITS_OF_PERSON_BYTES_MAX.max(before) {
        let max_mib = limit::KITS_OF_PERSON_BYTES_MAX >> 20;
        let detail = format!(
            "with this kit, your kits would exceed {max_mib} MiB, and the kit list loads them all; \
             shorten some of them first"
        );
        return Err(Refusal::conflict(detail).into());
    }
    let earlier = essential_before(app, &kit.id, None).await?;
    let (essential, _) = write.body.essential(&kit, &earlier);
    if !essential.is_empty() {
        let step = KitCommand::SetEssentialPoints { kit: kit.id.clone(), essential };
        write.staged.after([step.into()]);
    }
    Ok(KitCommand::Publish { kit: Box::new(kit) }.into())
}

/// The stored kit, with warnings about the kit that was sent.
async fn stored(
    app: &SharedApp,
    outcome: &CommandOutcome,
    sent: &KitBody,
) -> Result<KitResponse, ApiError> {
    let not_found = || Refusal::not_found("kit");
    let CommandOutcome::Kit { id, version } = outcome else { return Err(not_found().into()) };
    let (id, version) = (id.clone(), *version);
    // Read this version and not the newest, so that a replay returns what it created.
    let kit = app.replica.read(move |db| query::interviews::kit::version(db, &id, version)).await?;
    let kit = kit.ok_or_else(not_found)?;
    let earlier = essential_before(app, &kit.id, Some(version)).await?;
    let (_, unmatched) = sent.essential(&kit, &earlier);
    let warnings = [sent.kit(kit.id.clone()).find_warnings(), unmatched].concat();
    Ok(KitResponse { warnings: unless_empty(&warnings), ..view(&kit, false) })
}

/// The essential points of the version before `next`, or else of the newest one.
async fn essential_before(
    app: &SharedApp,
    id: &str,
    next: Option<u32>,
) -> Result<EssentialPoints, ApiError> {
    let id = id.to_owned();
    let read = move |db: &query::Connection| match next {
        Some(next) => query::interviews::kit::version(db, &id, next.saturating_sub(1)),
        None => query::interviews::kit::newest(db, &id),
    };
    Ok(app.replica.read(read).await?.map(|kit| kit.essential()).unwrap_or_default())
}

fn view(kit: &Kit, built_in: bool) -> KitResponse {
    KitResponse { kit: whole(kit), built_in, outline: None, warnings: None }
}

/// A kit with what a list shows: without its description, questions and rating levels.
fn outlined(kit: &Kit, built_in: bool) -> KitResponse {
    let outline = KitOutline {
        question_count: kit.questions.len(),
        has_code: kit.questions.iter().any(|question| !question.code.is_empty()),
    };

    let mut competencies = kit.competencies.clone();
    for competency in &mut competencies {
        competency.about.clear();
        competency.anchors.clear();
    }
    let kit = KitDefinition {
        id: kit.id.clone(),
        version: kit.version,
        title: kit.title.clone(),
        role: kit.role.clone(),
        description: String::new(),
        practice: kit.practice,
        competencies,
        questions: Vec::new(),
    };
    KitResponse { kit, built_in, outline: Some(outline), warnings: None }
}

/// Serialises a kit with every field, including empty ones.
pub(crate) fn whole(kit: &Kit) -> KitDefinition {
    let Kit { id, version, title, role, description, practice, competencies, questions } =
        kit.clone();
    let questions = questions.into_iter().map(question).collect();
    KitDefinition { id, version, title, role, description, practice, competencies, questions }
}

pub(super) fn question(question: KitQuestion) -> KitQuestionDefinition {
    KitQuestionDefinition {
        essential: unless_empty(&question.essential),
        code: (!question.code.is_empty()).then_some(question.code),
        id: question.id,
        text: question.text,
        competency: question.competency,
        looks_for: question.looks_for,
        follow_ups: unless_empty(&question.follow_ups),
        example: question.example,
        reference: question.reference,
        red_flags: unless_empty(&question.red_flags),
        focus: question.focus,
        probes: question.probes,
        minutes: question.minutes,
        asks: question.asks,
    }
}

fn unless_empty<T: Clone>(items: &[T]) -> Option<Vec<T>> {
    (!items.is_empty()).then(|| items.to_vec())
}
