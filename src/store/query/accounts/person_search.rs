//! Lists the accounts that match a search, a page at a time.

use greenroom_domain::accounts::person::Person;
use greenroom_domain::id::PersonId;
use greenroom_domain::search::SearchQuery;
use rusqlite::types::Value;
use rusqlite::{Connection, params};

use super::person::{self, ADDRESS, IS_ACCOUNT, IS_LISTED};
use super::person_index::Shortlist;
use crate::query::Fault;

/// The matching accounts in order of creation, after an id. `is_staff` keeps only staff and
/// coaches, or only the others.
pub fn page(
    db: &Connection,
    is_staff: Option<bool>,
    search: &SearchQuery,
    after: Option<PersonId>,
    items_max: usize,
) -> Result<Vec<Person>, Fault> {
    let kind = match is_staff {
        Some(true) => {
            "id IN (SELECT id FROM person INDEXED BY person_staff WHERE role <> 'candidate'
                    UNION ALL SELECT person FROM coach)"
        }
        Some(false) => "+role = 'candidate' AND id NOT IN coach",
        None => "true",
    };
    let (rows, order, shortlist) = match Shortlist::of(db, search)? {
        Shortlist::Few(ids) => (
            "person WHERE id IN (SELECT value FROM json_each(?2))",
            "id",
            Value::Text(serde_json::to_string(&ids)?),
        ),
        // Staff are fewer than the entries that this would read.
        Shortlist::Many(mask) if is_staff != Some(true) => (
            "(SELECT person AS listed FROM person_entry WHERE substr(?2, id + 1, 1) = x'01')
             CROSS JOIN person WHERE id = listed",
            "listed",
            Value::Blob(mask),
        ),
        Shortlist::Many(_) | Shortlist::Everybody => ("person WHERE ?2 IS NULL", "id", Value::Null),
    };
    let sql = format!(
        "SELECT *, {ADDRESS} AS address FROM {rows} AND {order} > ?1 AND {kind} AND {IS_ACCOUNT}
         AND {IS_LISTED} ORDER BY {order}"
    );

    let after = after.map(|id| id.to_string()).unwrap_or_default();
    let mut statement = db.prepare_cached(&sql)?;
    let mut rows = statement.query(params![after, shortlist])?;
    let mut people = Vec::new();
    while people.len() < items_max
        && let Some(row) = rows.next()?
    {
        let name: String = row.get("display_name")?;
        if search.is_empty() || search.rank(&name, &row.get::<_, String>("address")?).is_some() {
            people.push(person::person(row)?);
        }
    }
    Ok(people)
}
