//! The released queries that take or return frozen types.

use greenroom_domain::command::KitPrecondition;
use greenroom_domain::compat::{CandidateDetails, Freeze, Person, Refusal};
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::interviews::room::Room;
use greenroom_domain::search::SearchQuery;
use greenroom_store::Fault;
use greenroom_store::compat::with_empty_views;
use greenroom_store::query::Connection;
use greenroom_store::query::accounts::person;
use greenroom_store::query::hiring::candidate_access::{self, CandidateAccess, Viewer};
use greenroom_store::query::hiring::{candidate_profile, quota_checks, search};
use greenroom_store::query::interviews::{kit_tag, speech};

pub fn may_correct(db: &Connection, viewer: &Person, person: &Person) -> Result<bool, Fault> {
    with_empty_views(db, || {
        candidate_access::may_correct(db, &viewer.clone().into(), &person.clone().into())
    })
}

pub fn details(db: &Connection, person: PersonId) -> Result<CandidateDetails, Fault> {
    Ok(candidate_profile::details(db, person)?.freeze())
}

pub fn check(db: &Connection, condition: &KitPrecondition) -> Result<Option<Refusal>, Fault> {
    Ok(with_empty_views(db, || kit_tag::check(db, condition))?.freeze())
}

pub fn by_id(db: &Connection, id: PersonId) -> Result<Option<Person>, Fault> {
    Ok(person::by_id(db, id)?.freeze())
}

pub fn by_email(db: &Connection, email: &str) -> Result<Option<(Person, Option<String>)>, Fault> {
    Ok(person::by_email(db, email)?.freeze())
}

pub fn list(
    db: &Connection,
    after: Option<PersonId>,
    items_max: usize,
) -> Result<Vec<Person>, Fault> {
    Ok(person::list(db, after, items_max)?.freeze())
}

pub fn staff(db: &Connection) -> Result<Vec<Person>, Fault> {
    Ok(person::staff(db)?.freeze())
}

pub fn is_last_admin(db: &Connection, person: &Person) -> Result<bool, Fault> {
    person::is_last_admin(db, &person.clone().into())
}

pub fn of_organisation(db: &Connection, new: usize) -> Result<Option<Refusal>, Fault> {
    Ok(quota_checks::of_organisation(db, new)?.freeze())
}

pub fn of_position(
    db: &Connection,
    id: PositionId,
    people: &[PersonId],
) -> Result<Option<Refusal>, Fault> {
    Ok(with_empty_views(db, || quota_checks::of_position(db, id, people))?.freeze())
}

pub fn candidates(
    db: &Connection,
    viewer: &Viewer,
    query: &SearchQuery,
    items_max: usize,
) -> Result<Vec<(Person, CandidateAccess)>, Fault> {
    Ok(with_empty_views(db, || search::candidates(db, viewer, query, items_max))?.freeze())
}

pub fn account_page(
    db: &Connection,
    query: &SearchQuery,
    after: Option<PersonId>,
    items_max: usize,
) -> Result<Vec<Person>, Fault> {
    Ok(search::account_page(db, query, after, items_max)?.freeze())
}

pub fn may_import(db: &Connection, room: &Room) -> Result<Result<(), Refusal>, Fault> {
    Ok(speech::may_import(db, room)?.freeze())
}
