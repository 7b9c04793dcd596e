//! Creates, lists, changes and deletes groups, and replaces their join links.

use axum::Json;
use axum::extract::{Query, State};
use axum::http::Method;
use greenroom_cluster::fresh;
use greenroom_domain::accounts::person::Person;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::groups::{
    DOMAINS_MAX, Group, GroupChange, GroupCommand, GroupRole, SEATS, SEATS_MAX,
};
use greenroom_domain::id::{GroupId, SessionId};
use greenroom_domain::permission::{AccessRequest, GroupPermission, Permission, may};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::text_validation::{self, Email};
use greenroom_domain::time::Time;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::base_url::BaseUrl;
use greenroom_http::extract::id::Id;
use greenroom_http::extract::pagination::{Page, Paging, page};
use greenroom_http::router::reply::{Created, NoContent, Reply};
use greenroom_http::write::{EmptyBody, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_store::Fault;
use greenroom_store::query::{Connection, groups};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{created, join_url};
use crate::groups::joining::admission::Admission;
use crate::groups::joining::ended_links::{self, EndedGroupLinks};
use crate::hiring::colleague::Colleague;

/// A new group.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewGroup {
    name: String,
    /// The most members: 1 to 1,000. Defaults to 500.
    #[serde(default)]
    seats: Option<u32>,
    /// Up to 20 email domains that may join, with their subdomains. Empty allows all.
    #[serde(default)]
    domains: Vec<String>,
}

/// Changes to a group. Fewer seats or domains remove no member.
#[derive(Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct GroupPatch {
    name: Option<String>,
    seats: Option<u32>,
    domains: Option<Vec<String>>,
    /// An archived group is read-only, and its assignments leave the Practise page.
    archived: Option<bool>,
}

/// A join link.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct GroupToken {
    /// The part after `#`.
    token: String,
}

/// A group. Members learn nothing about each other from it.
#[derive(Serialize, ToSchema)]
pub(crate) struct GroupResponse {
    id: GroupId,
    name: String,
    /// The caller's. Null for an admin who is not in it.
    #[schema(required)]
    role: Option<GroupRole>,
    /// Empty if none of them may coach any more. An admin can then choose another.
    coaches: Vec<Colleague>,
    #[schema(required)]
    archived_at: Option<Time>,
    seats: u32,
    domains: Vec<String>,
    /// Null for a member.
    #[schema(required)]
    members: Option<u32>,
    /// The hand-ins that wait for a coach. Null unless you are one of its coaches.
    #[schema(required)]
    to_review: Option<u32>,
    /// Only for its coaches, while it admits people. An API token's copy ends with the token.
    #[schema(required)]
    join_url: Option<String>,
    /// For its coaches, true once the link has created an account for each seat. Else absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    link_used_up: bool,
    /// For its coaches, set after a restore until they have new links. Else absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    ended_links: Option<EndedGroupLinks>,
    /// For its coaches, true while the class list may still have an erased member. Else absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    check_list: bool,
}

/// Builds the responses for one caller.
struct Viewer {
    app: SharedApp,
    person: Person,
    api_token: Option<SessionId>,
    base_url: BaseUrl,
}

/// An admin gets every group, so that one whose coach has left can be handed over.
pub(crate) async fn list(
    State(app): State<SharedApp>,
    base_url: BaseUrl,
    caller: Caller,
    Query(paging): Query<Paging>,
) -> Result<Json<Page<GroupResponse>>, ApiError> {
    let (person, before, limit) = (caller.person()?.clone(), paging.cursor()?, paging.limit()?);
    let of = may(&person, AccessRequest::In(Permission::ManagePeople)).err().map(|_| person.id);
    let viewer = Viewer { app: app.clone(), person, api_token: caller.api_token(), base_url };
    let read = move |db: &Connection| {
        let all = page(groups::list(db, of, before, limit)?, limit, |it| it.id.to_string());
        let items = all.items.into_iter().filter_map(|group| viewer.see(db, group).transpose());
        Ok(Page { items: items.collect::<Result<_, _>>()?, next: all.next })
    };
    Ok(Json(app.replica.read(read).await?))
}

pub(crate) async fn create(
    State(app): State<SharedApp>,
    base_url: BaseUrl,
    write: WriteRequest<NewGroup>,
) -> Result<Created<GroupResponse>, ApiError> {
    let create = GroupCommand::Create {
        group: GroupId(fresh()),
        name: text_validation::name("name", &write.body.name)?,
        seats: checked_seats(write.body.seats.unwrap_or(SEATS))?,
        domains: checked_domains(&write.body.domains)?,
    };
    let done = write.run(&app, async || Ok(create.into())).await?;
    let group = GroupId(created(&done.outcome)?);
    Ok(done.reply(view(&app, &write.caller, base_url, group).await?))
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    base_url: BaseUrl,
    caller: Caller,
    Id(id): Id<GroupId>,
) -> Result<Json<GroupResponse>, ApiError> {
    view(&app, &caller, base_url, id).await
}

pub(crate) async fn change(
    State(app): State<SharedApp>,
    base_url: BaseUrl,
    Id(group): Id<GroupId>,
    write: WriteRequest<GroupPatch>,
) -> Result<Reply<GroupResponse>, ApiError> {
    let GroupPatch { name, seats, domains, archived } = &write.body;
    let change = GroupChange {
        name: name.as_deref().map(|name| text_validation::name("name", name)).transpose()?,
        seats: seats.map(checked_seats).transpose()?,
        domains: domains.as_deref().map(checked_domains).transpose()?,
        archived: *archived,
    };
    let done = write.run(&app, async || Ok(GroupCommand::Change { group, change }.into())).await?;
    Ok(done.reply(view(&app, &write.caller, base_url, group).await?))
}

pub(crate) async fn remove(
    State(app): State<SharedApp>,
    Id(group): Id<GroupId>,
    write: WriteRequest<EmptyBody>,
) -> Result<NoContent, ApiError> {
    let delete = GroupCommand::Delete { group };
    Ok(write.run(&app, async || Ok(delete.into())).await?.no_content())
}

/// POST replaces the link, and DELETE leaves the group without one.
pub(crate) async fn replace_link(
    State(app): State<SharedApp>,
    base_url: BaseUrl,
    method: Method,
    Id(group): Id<GroupId>,
    write: WriteRequest<EmptyBody>,
) -> Result<Reply<GroupResponse>, ApiError> {
    let replace = GroupCommand::ReplaceLink { group, open: method == Method::POST };
    let done = write.run(&app, async || Ok(replace.into())).await?;
    Ok(done.reply(view(&app, &write.caller, base_url, group).await?))
}

pub(crate) async fn join(
    State(app): State<SharedApp>,
    base_url: BaseUrl,
    write: WriteRequest<GroupToken>,
) -> Result<Reply<GroupResponse>, ApiError> {
    let admission = Admission::open(&app, &write.body.token).await?;
    let group = admission.group.id;
    let join = admission.command(write.caller.person()?.id);
    let done = write.run(&app, async || Ok(join)).await?;
    Ok(done.reply(view(&app, &write.caller, base_url, group).await?))
}

pub(super) async fn view(
    app: &SharedApp,
    caller: &Caller,
    base_url: BaseUrl,
    id: GroupId,
) -> Result<Json<GroupResponse>, ApiError> {
    let viewer = Viewer {
        app: app.clone(),
        person: caller.person()?.clone(),
        api_token: caller.api_token(),
        base_url,
    };
    let read =
        move |db: &Connection| groups::by_id(db, id)?.map_or(Ok(None), |it| viewer.see(db, it));
    Ok(Json(app.replica.read(read).await?.ok_or_else(|| Refusal::not_found("group"))?))
}

/// The coaches who can read a group's hand-ins now.
pub(super) fn coaches(db: &Connection, group: GroupId) -> Result<Vec<Colleague>, Fault> {
    Ok(groups::coaches::of_group(db, group)?.iter().map(Colleague::from).collect())
}

impl Viewer {
    fn see(&self, db: &Connection, group: Group) -> Result<Option<GroupResponse>, Fault> {
        let access = groups::access(db, self.person.id, Some(group.id))?;
        let can = |action| may(&self.person, AccessRequest::Group(action, access)).is_ok();
        if !can(GroupPermission::See) {
            return Ok(None);
        }
        let members = can(GroupPermission::Manage).then(|| groups::member_count(db, group.id));
        let to_review =
            can(GroupPermission::Coach).then(|| groups::roster::to_review_in_group(db, group.id));
        let link = join_url(&self.app, &self.base_url.0, &group, self.api_token);
        let ended = can(GroupPermission::Coach).then(|| ended_links::of(db, &self.app, group.id));
        Ok(Some(GroupResponse {
            ended_links: ended.transpose()?.flatten(),
            check_list: can(GroupPermission::Coach)
                && groups::list_check::of(db, group.id)?.is_some(),
            id: group.id,
            link_used_up: group.is_link_used_up() && can(GroupPermission::Coach),
            name: group.name,
            role: access.role,
            coaches: coaches(db, group.id)?,
            archived_at: group.archived_at,
            seats: group.seats,
            domains: group.domains,
            members: members.transpose()?,
            to_review: to_review.transpose()?,
            join_url: link.filter(|_| can(GroupPermission::Coach)),
        }))
    }
}

fn checked_seats(seats: u32) -> Result<u32, Refusal> {
    if (1..=SEATS_MAX).contains(&seats) {
        return Ok(seats);
    }
    let key = ErrorKey::OutOfRange { min: 1, max: SEATS_MAX as usize };
    Err(Refusal::field("seats", format!("give 1 to {SEATS_MAX} seats")).with_key(key))
}

/// Accepts a domain with a leading `@` too, as people write it.
fn checked_domains(domains: &[String]) -> Result<Vec<String>, Refusal> {
    if domains.len() > DOMAINS_MAX {
        let detail = format!("give at most {DOMAINS_MAX} domains");
        let key = ErrorKey::TooMany { max: DOMAINS_MAX };
        return Err(Refusal::field("domains", detail).with_key(key));
    }
    let checked = |domain: &String| {
        let domain = Email::normalize(domain.trim().trim_start_matches(['@', '*', '.']));
        let has_only_labels = domain.chars().all(|c| c.is_alphanumeric() || ".-".contains(c));
        if has_only_labels && Email::new("domains", &format!("a@{domain}")).is_ok() {
            return Ok(domain);
        }
        let detail = "give only the part after the @, such as example.edu";
        Err(Refusal::field("domains", detail).with_key(ErrorKey::NotADomain))
    };
    domains.iter().map(checked).collect()
}
