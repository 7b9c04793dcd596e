//! Shows a group as a table of people by assignments. It has no grade, and ranks nobody.

use axum::Json;
use axum::extract::{Query, State};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use greenroom_domain::groups::Membership;
use greenroom_domain::groups::credit::Credit;
use greenroom_domain::groups::progress::WorkStatus;
use greenroom_domain::id::{AssignmentId, GroupId, PersonId};
use greenroom_domain::permission::GroupPermission;
use greenroom_domain::time::Time;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::extract::pagination::Paging;
use greenroom_services::app::SharedApp;
use greenroom_store::query::groups::table::{self, Entry, Place, Term};
use greenroom_store::query::{Connection, groups};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::group_for;

#[derive(Deserialize)]
pub(crate) struct TableQuery {
    #[serde(default)]
    q: String,
    limit: Option<usize>,
    cursor: Option<String>,
}

/// A page of a group's record.
#[derive(Serialize, ToSchema)]
pub(crate) struct GroupTable {
    /// By due date.
    assignments: Vec<TableColumn>,
    /// By surname, with former members last.
    items: Vec<TableRow>,
    /// The cursor of the next page.
    #[schema(required)]
    next: Option<String>,
    /// The current members of the whole group.
    members: u32,
    /// Its hand-ins that wait for a coach.
    to_review: u32,
}

/// One assignment.
#[derive(Serialize, ToSchema)]
pub(crate) struct TableColumn {
    id: AssignmentId,
    title: String,
    /// Null if it was open from the start.
    #[schema(required)]
    opens_at: Option<Time>,
    #[schema(required)]
    due_at: Option<Time>,
    /// Their number.
    questions: usize,
    to_review: u32,
    /// Your unsent comments, also on work that another coach has reviewed.
    drafts: u32,
}

/// A member, a former member or an invited person.
#[derive(Serialize, ToSchema)]
pub(crate) struct TableRow {
    /// Their row of the class list. For a member without one, it is their own id.
    #[schema(format = "uuid")]
    row_id: String,
    /// Whether a class list has named them.
    listed: bool,
    /// Null until they join.
    #[schema(required)]
    person_id: Option<PersonId>,
    #[schema(required, format = "uuid")]
    invitation_id: Option<String>,
    /// The list's name, or else their own.
    display_name: String,
    given_name: String,
    surname: String,
    /// The name of their account.
    #[schema(required)]
    own_name: Option<String>,
    #[schema(required)]
    student_number: Option<String>,
    #[schema(required)]
    section: Option<String>,
    /// Their account's address, or else the list's. Empty if there is neither.
    email: String,
    #[schema(required)]
    listed_email: Option<String>,
    /// Whether the address was only typed, and may be another person's.
    email_unconfirmed: bool,
    membership: Membership,
    #[schema(required)]
    joined_at: Option<Time>,
    #[schema(required)]
    left_at: Option<Time>,
    /// One for each of `assignments`. Empty until they join.
    cells: Vec<WorkStatus>,
    /// How many of those are complete or accepted.
    complete: usize,
    /// What each of `assignments` is worth now, as in the export.
    credits: Vec<Credit>,
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(group): Id<GroupId>,
    Query(asked): Query<TableQuery>,
) -> Result<Json<GroupTable>, ApiError> {
    let found = group_for(&app, caller.person()?, group, GroupPermission::Coach).await?;
    let is_archived = found.archived_at.is_some();
    let coach = caller.person()?.id;
    let now = app.replica.now();

    let paging = Paging::of(asked.limit, asked.cursor);
    let after = paging.cursor::<Cursor>()?.map(|it| it.0);
    let limit = paging.limit()?;

    let read = move |db: &Connection| {
        let assignments = table::assignments(db, group)?;
        let mut entries = table::page(db, group, &assignments, &asked.q, after, limit + 1)?;
        let last = (entries.len() > limit).then(|| serde_json::to_vec(&entries[limit - 1].place));
        entries.truncate(limit);

        let term = Term { assignments: &assignments, now, is_archived };
        let items = entries.into_iter().map(|entry| TableRow::of(entry, &term)).collect();

        let drafts = groups::comment::drafts_by_assignment(db, coach)?;
        let mut columns = Vec::new();
        for assignment in assignments {
            columns.push(TableColumn {
                id: assignment.id,
                title: assignment.title,
                opens_at: assignment.opens_at,
                due_at: assignment.due_at,
                questions: assignment.questions.len(),
                to_review: groups::roster::to_review(db, assignment.id)?,
                drafts: drafts.get(&assignment.id).copied().unwrap_or(0),
            });
        }

        Ok(GroupTable {
            to_review: columns.iter().map(|column| column.to_review).sum(),
            assignments: columns,
            items,
            next: last.transpose()?.map(|place| URL_SAFE_NO_PAD.encode(place)),
            members: groups::member_count(db, group)?,
        })
    };
    Ok(Json(app.replica.read(read).await?))
}

impl TableRow {
    fn of(entry: Entry, term: &Term<'_>) -> TableRow {
        TableRow {
            credits: term.credits(&entry),
            complete: entry.complete(),
            row_id: entry.row.to_string(),
            listed: entry.is_listed,
            person_id: entry.person,
            invitation_id: entry.invitation.map(|id| id.to_string()),
            display_name: entry.name,
            given_name: entry.given_name,
            surname: entry.surname,
            own_name: entry.own_name,
            student_number: entry.student_number,
            section: entry.section,
            email: entry.email,
            listed_email: entry.listed_email,
            email_unconfirmed: entry.is_unconfirmed,
            membership: entry.membership,
            joined_at: entry.joined_at,
            left_at: entry.left_at,
            cells: entry.cells,
        }
    }
}

struct Cursor(Place);

impl std::str::FromStr for Cursor {
    type Err = ();

    fn from_str(text: &str) -> Result<Cursor, ()> {
        let json = URL_SAFE_NO_PAD.decode(text).map_err(drop)?;
        serde_json::from_slice(&json).map(Cursor).map_err(drop)
    }
}
