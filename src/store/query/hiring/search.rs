//! Finds candidates, accounts and positions by text. SQLite cannot ignore accents, so matching is
//! done in Rust: for people on those whom the index lists, and for positions on all.

use greenroom_domain::accounts::person::Person;
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::search::{MatchRank, SearchQuery, fold};
use rusqlite::{Connection, Params, params};

use super::candidate_access::{self, CandidateAccess, Viewer};
use crate::query::Fault;
use crate::query::accounts::person::{self, IS_ACCOUNT, IS_LISTED};
use crate::query::accounts::person_index::Shortlist;

/// A position that matches.
#[derive(Clone, Debug)]
pub struct FoundPosition {
    /// Its id.
    pub id: PositionId,
    /// Its title.
    pub title: String,
    /// Whether it is closed.
    pub is_closed: bool,
}

/// The best matches among the candidates whom the viewer may see. Managers also match by email
/// address and phone number, which interviewers do not see.
pub fn candidates(
    db: &Connection,
    viewer: &Viewer,
    query: &SearchQuery,
    items_max: usize,
) -> Result<Vec<(Person, CandidateAccess)>, Fault> {
    let matches = if viewer.manages {
        let hidden = serde_json::to_string(&viewer.hidden)?;
        let phone = "(SELECT group_concat(phone, char(10)) FROM candidate_profile
             WHERE person = p.id AND scope NOT IN (SELECT value FROM json_each(?1)))";
        let shortlist = Shortlist::of(db, query)?;
        let sql = format!(
            "SELECT id, display_name, email, {phone} AS phone FROM person AS p
             WHERE {} AND (EXISTS (SELECT 1 FROM applicant WHERE person = p.id)
                OR EXISTS (SELECT 1 FROM member AS m CROSS JOIN interview AS i ON i.id = m.interview
                           WHERE m.person = p.id AND m.part = 'candidate' AND i.kind = 'live'))",
            shortlist.condition(2)
        );
        ranked(db, &sql, params![hidden, shortlist.entries], query)?
    } else {
        let sql = "SELECT id, display_name, '' AS email, NULL AS phone FROM person WHERE id IN (
             SELECT c.person FROM member AS v CROSS JOIN member AS c ON c.interview = v.interview
             WHERE v.person = ?1 AND v.part = 'interviewer' AND c.part = 'candidate')";
        ranked(db, sql, [viewer.id], query)?
    };
    let mut found = Vec::new();
    for id in matches {
        if found.len() == items_max {
            break;
        }
        if let Some(access) = candidate_access::of(db, viewer, id)? {
            // On a panel, a manager sees no more than an interviewer does.
            let is_match = |person: &Person| {
                access.is_managed_by(viewer) || query.rank(&person.display_name, "").is_some()
            };
            found.extend(person::by_id(db, id)?.filter(is_match).map(|person| (person, access)));
        }
    }
    Ok(found)
}

/// The ids of all accounts whose name or email address matches, best first.
pub fn accounts(db: &Connection, query: &SearchQuery) -> Result<Vec<PersonId>, Fault> {
    let shortlist = Shortlist::of(db, query)?;
    let sql = format!(
        "SELECT id, display_name, {} AS email, NULL AS phone FROM person
         WHERE {IS_ACCOUNT} AND {IS_LISTED} AND {}",
        person::ADDRESS,
        shortlist.condition(1)
    );
    ranked(db, &sql, [shortlist.entries], query)
}

/// The matching accounts in order of creation, after an id.
pub fn account_page(
    db: &Connection,
    query: &SearchQuery,
    after: Option<PersonId>,
    items_max: usize,
) -> Result<Vec<Person>, Fault> {
    let mut ids = accounts(db, query)?;
    ids.retain(|id| Some(*id) > after);
    ids.sort_unstable();
    ids.into_iter().take(items_max).filter_map(|id| person::by_id(db, id).transpose()).collect()
}

/// The best matches among the positions that the viewer may see: open ones first, then the newest.
pub fn positions(
    db: &Connection,
    viewer: &Viewer,
    query: &SearchQuery,
    items_max: usize,
) -> Result<Vec<FoundPosition>, Fault> {
    if !viewer.manages {
        return Ok(Vec::new());
    }
    let mut statement = db.prepare_cached(
        "SELECT id, json_extract(body, '$.title') AS title, closed_at IS NOT NULL AS closed
         FROM position ORDER BY created_at DESC, id DESC",
    )?;
    let mut rows = statement.query([])?;
    let mut found = Vec::new();
    while let Some(row) = rows.next()? {
        let (id, title): (PositionId, String) = (row.get("id")?, row.get("title")?);
        if let Some(rank) = query.rank(&title, "").filter(|_| !viewer.hides(Some(id))) {
            found.push((rank, FoundPosition { id, title, is_closed: row.get("closed")? }));
        }
    }
    found.sort_by_key(|(rank, position)| (position.is_closed, *rank));
    Ok(found.into_iter().map(|(_, position)| position).take(items_max).collect())
}

/// The matching people among the rows of `sql`, by rank and then by name.
fn ranked(
    db: &Connection,
    sql: &str,
    values: impl Params,
    query: &SearchQuery,
) -> Result<Vec<PersonId>, Fault> {
    let mut statement = db.prepare_cached(sql)?;
    let mut rows = statement.query(values)?;
    let mut found: Vec<(MatchRank, String, PersonId)> = Vec::new();
    while let Some(row) = rows.next()? {
        let (name, mut other): (String, String) = (row.get("display_name")?, row.get("email")?);
        let mut is_phone = false;
        for phone in row.get::<_, Option<String>>("phone")?.unwrap_or_default().lines() {
            is_phone |= query.is_phone(phone);
            // The digits alone too, so that a part of the number matches in any grouping.
            let digits: String = phone.chars().filter(char::is_ascii_digit).collect();
            other = format!("{other} {phone} +{digits}");
        }

        let whole_number = is_phone.then_some(MatchRank::Word);
        if let Some(rank) = whole_number.or_else(|| query.rank(&name, &other)) {
            found.push((rank, fold(&name), row.get("id")?));
        }
    }
    found.sort_unstable();
    Ok(found.into_iter().map(|(_, _, id)| id).collect())
}
