//! A coach's list of the people who should join. Each gets a link, and join by themselves.

use std::collections::HashSet;

use axum::Json;
use axum::extract::{Query, State};
use greenroom_domain::error_key::{ErrorKey, Explanation, Reason};
use greenroom_domain::groups::class_list::ClassListCommand;
use greenroom_domain::groups::joining::{INVITATIONS_MAX, JoiningCommand};
use greenroom_domain::groups::{Group, GroupRole};
use greenroom_domain::id::{GroupId, InvitationId};
use greenroom_domain::operations::mail::EmailState;
use greenroom_domain::permission::GroupPermission::Coach;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::text_validation::Email;
use greenroom_formats::documents::uploads;
use greenroom_formats::tables::people::{
    ClassOptions, ColumnField, ListPurpose, ListedPerson, PeopleList, SkippedValue,
};
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::extract::pagination::{Page, Paging};
use greenroom_http::router::reply::{NoContent, Reply};
use greenroom_http::write::{EmptyBody, JsonOrFile, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_store::Fault;
use greenroom_store::query::groups::class_list;
use greenroom_store::query::groups::group_invitation::{self, GroupInvitation};
use greenroom_store::query::{Connection, groups};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::import::{ClassListChanges, Coaches, imported};
use crate::groups::group_for;
use crate::people_list::{self, PeopleListBody};

/// The people to invite, and corrections to how the list is read. Whatever is omitted is detected.
#[derive(Clone, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct GroupInviteBody {
    /// A table, or names and addresses as a mail program lists them. At most 1,000 people a day.
    /// Omit it with a file.
    text: Option<String>,
    /// The field of each column, from left to right. Without it, rows are skipped if their
    /// addresses may be other people's.
    columns: Option<Vec<ColumnField>>,
    /// The line of the header, or 0 if there is none.
    header: Option<usize>,
    /// The sheet of a workbook.
    sheet: Option<String>,
    /// The encoding of a text file, such as `windows-1250`.
    encoding: Option<String>,
    /// Whether to skip the hidden rows of a sheet. By default they are read.
    skip_hidden: Option<bool>,
    /// Skips the rows with these values, from the `values` of a column in the preview.
    skip_values: Option<Vec<SkippedValue>>,
    /// The column of student numbers, counted from 1, or 0 if there is none.
    student_number_column: Option<usize>,
    /// The same for sections.
    section_column: Option<usize>,
    /// Whether a row of a table needs no address. By default it needs an address or a student number.
    without_address: Option<bool>,
}

/// Who would be invited.
#[derive(Serialize, ToSchema)]
pub(crate) struct GroupInvitePreview {
    list: PeopleList,
    /// The addresses in the list that are in the group or invited already. They get no email.
    known: Vec<String>,
    /// Whether the others get an email.
    sends_mail: bool,
    class_list: ClassListChanges,
}

/// What became of a list.
#[derive(Serialize, ToSchema)]
pub(crate) struct GroupInviteResponse {
    /// The valid rows, including members and people who were invited before.
    accepted: usize,
    /// Whether the new people get an email.
    emailed: bool,
    skipped: Vec<SkippedInvitee>,
}

/// A row that was left out, by its address or else its line.
#[derive(Serialize, ToSchema)]
pub(crate) struct SkippedInvitee {
    #[schema(required)]
    line: Option<usize>,
    #[schema(required)]
    email: Option<String>,
    problem: String,
    /// The key of `problem`.
    reason: Reason,
}

/// A page of the invited people who have not joined.
#[derive(Serialize, ToSchema)]
pub(crate) struct GroupInvitees {
    items: Vec<GroupInvitee>,
    /// The cursor of the next page.
    #[schema(required)]
    next: Option<String>,
    /// Whether new invitations are emailed.
    sends_mail: bool,
}

/// An invited person.
#[derive(Serialize, ToSchema)]
pub(crate) struct GroupInvitee {
    /// The invitation's id.
    #[schema(value_type = String)]
    id: InvitationId,
    name: String,
    email: Email,
    email_state: EmailState,
    /// True if a member has typed this address, but has not proved it. Else absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    joined_unconfirmed: bool,
}

pub(crate) async fn list(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(id): Id<GroupId>,
    Query(paging): Query<Paging>,
) -> Result<Json<GroupInvitees>, ApiError> {
    let group = group_for(&app, caller.person()?, id, Coach).await?.id;
    let all = app.replica.read(move |db| class_list::awaited(db, group)).await?;
    let members = app.replica.read(move |db| groups::people(db, group, GroupRole::Member)).await?;
    let typed = members.iter().filter(|member| member.is_unconfirmed());
    let typed: HashSet<_> = typed.map(|member| member.shown_email().as_str()).collect();

    let view = |GroupInvitation { to, state, .. }| GroupInvitee {
        id: to.id,
        joined_unconfirmed: typed.contains(to.email.as_str()),
        name: to.name,
        email: to.email,
        email_state: state,
    };
    let Page { items, next } = paging.paginate(all.into_iter().map(view).collect())?;
    Ok(Json(GroupInvitees { items, next, sends_mail: app.sends_mail() }))
}

/// Shows who would be invited. Nothing is stored or sent.
pub(crate) async fn preview(
    State(app): State<SharedApp>,
    Id(id): Id<GroupId>,
    write: WriteRequest<JsonOrFile<GroupInviteBody>>,
) -> Result<Json<GroupInvitePreview>, ApiError> {
    let group = group_for(&app, write.caller.person()?, id, Coach).await?;
    let sends_mail = app.sends_mail();
    check_open(&group, sends_mail)?;

    let mut list = parse(&write.body, ListPurpose::InvitationPreview).await?;
    let id = group.id;
    let addresses = app.replica.read(move |db| known_addresses(db, id, sends_mail)).await?;

    let (mut people, mut written) = (Vec::new(), Vec::new());
    for row in list.rows.iter_mut().filter(|row| row.problem.is_none()) {
        match imported(&group, row) {
            Ok(person) => {
                people.push(person);
                written.push(row.email.clone());
            }
            Err(problem) => row.reject(problem),
        }
    }

    let students = app.replica.read(move |db| class_list::students(db, id)).await?;
    let steps = class_list::plan(&students, &people, sends_mail);
    let mut known = Vec::new();
    for (step, address) in steps.iter().zip(written).filter(|(_, address)| !address.is_empty()) {
        let email = step.details.email.as_ref();
        let is_known = email.is_some_and(|email| addresses.contains(email.as_str()));
        if is_known || !step.invites {
            known.push(address);
        }
    }

    let coaches = app.replica.read(move |db| Coaches::of(db, id)).await?;
    let class_list = ClassListChanges::of(&students, &coaches, &people, sends_mail);
    Ok(Json(GroupInvitePreview { list, known, sends_mail, class_list }))
}

pub(crate) async fn add(
    State(app): State<SharedApp>,
    Id(id): Id<GroupId>,
    write: WriteRequest<JsonOrFile<GroupInviteBody>>,
) -> Result<Reply<GroupInviteResponse>, ApiError> {
    let coach = write.caller.person()?;
    let group = group_for(&app, coach, id, Coach).await?;
    let send = app.sends_mail();
    check_open(&group, send)?;

    let list = parse(&write.body, ListPurpose::Invitation).await?;
    if !list.questions.is_empty() {
        return Err(Refusal::fields(list.questions).into());
    }

    let unread = |row: &ListedPerson| {
        let (problem, reason) = row.problem.clone().zip(row.reason.clone())?;
        Some(SkippedInvitee { line: Some(row.line), email: None, problem, reason })
    };
    let mut skipped: Vec<_> = list.rows.iter().filter_map(unread).collect();
    let mut people = Vec::new();
    for row in list.rows.into_iter().filter(|row| row.problem.is_none()) {
        match imported(&group, &row) {
            Ok(person) => people.push(person),
            Err(Explanation { detail: problem, reason }) => {
                let email = Some(row.email);
                skipped.push(SkippedInvitee { line: None, email, problem, reason });
            }
        }
    }

    let response = GroupInviteResponse { accepted: people.len(), emailed: send, skipped };
    let group = group.id;
    let coaches = app.replica.read(move |db| Coaches::of(db, group)).await?;
    people.retain(|person| !coaches.has(person));

    let import = ClassListCommand::Import { group, people, send };
    Ok(write.run(&app, async || Ok(import.into())).await?.reply(Json(response)))
}

pub(crate) async fn remove(
    State(app): State<SharedApp>,
    Id((id, invitation)): Id<(GroupId, InvitationId)>,
    write: WriteRequest<EmptyBody>,
) -> Result<NoContent, ApiError> {
    let group = group_for(&app, write.caller.person()?, id, Coach).await?.id;
    let command = JoiningCommand::RemoveInvitation { group, invitation };
    Ok(write.run(&app, async || Ok(command.into())).await?.no_content())
}

fn check_open(group: &Group, sends_mail: bool) -> Result<(), Refusal> {
    group.check_active()?;
    if sends_mail && !group.link_open {
        let detail = "the join link is off; turn it on first";
        return Err(Refusal::field("text", detail).with_key(ErrorKey::JoinLinkOff));
    }
    Ok(())
}

/// The addresses that inviting leaves as they are. With a mail server, one that was only typed or
/// never reached is invited again.
fn known_addresses(
    db: &Connection,
    group: GroupId,
    sends_mail: bool,
) -> Result<HashSet<String>, Fault> {
    let mut people = groups::people(db, group, GroupRole::Member)?;
    people.extend(groups::people(db, group, GroupRole::Coach)?);
    let mut invited = group_invitation::of_group(db, group)?;
    if sends_mail {
        people.retain(|person| !person.is_unconfirmed());
        invited.retain(|one| matches!(one.state, EmailState::Waiting | EmailState::Sent));
    }

    let joined = people.iter().map(|person| person.shown_email().as_str());
    let waiting = invited.iter().map(|one| one.to.email.as_str());
    Ok(joined.chain(waiting).map(str::to_owned).collect())
}

async fn parse(
    body: &JsonOrFile<GroupInviteBody>,
    purpose: ListPurpose,
) -> Result<PeopleList, ApiError> {
    let GroupInviteBody { student_number_column, section_column, without_address, .. } =
        body.fields;
    let class = Some(ClassOptions { student_number_column, section_column, without_address });

    let GroupInviteBody {
        text, columns, header, sheet, encoding, skip_hidden, skip_values, ..
    } = body.fields.clone();
    let field = if text.is_none() && body.file.is_some() { "file" } else { "text" };
    let fields = PeopleListBody {
        csv: text,
        columns,
        header,
        sheet,
        encoding,
        skip_hidden,
        skip_values,
        class,
    };
    let parsed = people_list::parse(fields, body.file.as_ref(), purpose, None).await?;
    let json = parsed.map_err(|mut refusal| {
        refusal.fields.pop().map_or(refusal, |error| error.about(field).into())
    })?;

    let list: PeopleList = uploads::decode(json).await?;
    if list.rows.len() > INVITATIONS_MAX {
        let detail = format!("list at most {INVITATIONS_MAX} people, or share the join link");
        let key = ErrorKey::TooManyInvitationsToday { max: INVITATIONS_MAX };
        return Err(Refusal::field(field, detail).with_key(key).into());
    }
    Ok(list)
}
