//! Finds candidates, accounts and positions by text. SQLite cannot ignore accents, so matching is
//! done in Rust: for people on those whom the index lists, and for positions on all.

use greenroom_domain::accounts::person::Person;
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::search::{MatchRank, SearchQuery, keys};
use rusqlite::{Connection, Params, params};

use super::candidate_access::{self, CandidateAccess, Viewer};
use crate::query::Fault;
use crate::query::accounts::best_matches::{BestMatches, Match};
use crate::query::accounts::person::{self, ADDRESS, IS_ACCOUNT, IS_LISTED};
use crate::query::accounts::person_index::FEW_MAX;

/// The fields by which a manager finds a candidate. `?2` has the hidden positions.
const MANAGED_CANDIDATE: &str = "SELECT id, display_name, email,
        (SELECT group_concat(phone, char(10)) FROM candidate_profile
         WHERE person = p.id AND scope NOT IN (SELECT value FROM json_each(?2))) AS phone
    FROM person AS p WHERE id = ?1 AND (EXISTS (SELECT 1 FROM applicant WHERE person = p.id)
        OR EXISTS (SELECT 1 FROM member AS m CROSS JOIN interview AS i ON i.id = m.interview
                   WHERE m.person = p.id AND m.part = 'candidate' AND i.kind = 'live'))";

/// The first `?1` candidates, some of them more than once.
const SOME_CANDIDATES: &str = "SELECT person FROM applicant UNION ALL
    SELECT m.person FROM interview AS i CROSS JOIN member AS m ON m.interview = i.id
    WHERE i.kind <> 'practice' AND m.part = 'candidate' LIMIT +?1";

/// The fields by which an interviewer does.
const INTERVIEWED_CANDIDATE: &str =
    "SELECT id, display_name, '' AS email, NULL AS phone FROM person WHERE id = ?1";

/// The candidates of the interviewer `?1`.
const OWN_CANDIDATES: &str = "SELECT c.person
    FROM member AS v CROSS JOIN member AS c ON c.interview = v.interview
    WHERE v.person = ?1 AND v.part = 'interviewer' AND c.part = 'candidate'";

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
    let pick = |id: PersonId| -> Result<Option<(Person, CandidateAccess)>, Fault> {
        let Some(access) = candidate_access::of(db, viewer, id)? else { return Ok(None) };
        // On a panel, a manager sees no more than an interviewer does.
        let is_managed = access.is_managed_by(viewer);
        let is_match =
            |person: &Person| is_managed || query.rank(&person.display_name, "").is_some();
        Ok(person::by_id(db, id)?.filter(is_match).map(|person| (person, access)))
    };
    if !viewer.manages {
        let compare = |id: PersonId| matched(db, INTERVIEWED_CANDIDATE, [id], query);
        let own = ids(db, OWN_CANDIDATES, [viewer.id])?;
        return BestMatches::new(&compare, &pick, items_max).among(&own);
    }

    let hidden = serde_json::to_string(&viewer.hidden)?;
    let compare = |id: PersonId| matched(db, MANAGED_CANDIDATE, params![id, hidden], query);
    let search = BestMatches::new(&compare, &pick, items_max);

    // Where people only practise, the index would list many who are no candidates.
    let some = ids(db, SOME_CANDIDATES, [FEW_MAX as i64])?;
    if some.len() < FEW_MAX { search.among(&some) } else { search.among_all(db, query) }
}

/// The best matches among the accounts, by name or email address. `pick` gives the result for an
/// account, or leaves it out.
pub fn accounts<T>(
    db: &Connection,
    query: &SearchQuery,
    items_max: usize,
    pick: impl Fn(PersonId) -> Result<Option<T>, Fault>,
) -> Result<Vec<T>, Fault> {
    let sql = format!(
        "SELECT id, display_name, {ADDRESS} AS email, NULL AS phone FROM person
         WHERE id = ?1 AND {IS_ACCOUNT} AND {IS_LISTED}"
    );
    let compare = |id: PersonId| matched(db, &sql, [id], query);
    BestMatches::new(&compare, &pick, items_max).among_all(db, query)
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

fn ids(db: &Connection, sql: &str, values: impl Params) -> Result<Vec<PersonId>, Fault> {
    Ok(db.prepare_cached(sql)?.query_map(values, |row| row.get(0))?.collect::<Result<_, _>>()?)
}

/// How well the row of `sql` matches.
fn matched(
    db: &Connection,
    sql: &str,
    values: impl Params,
    query: &SearchQuery,
) -> Result<Option<Match>, Fault> {
    let mut statement = db.prepare_cached(sql)?;
    let mut rows = statement.query(values)?;
    let Some(row) = rows.next()? else { return Ok(None) };

    let name: String = row.get("display_name")?;
    let mut other: String = row.get("email")?;
    let mut is_phone = false;
    for phone in row.get::<_, Option<String>>("phone")?.unwrap_or_default().lines() {
        is_phone |= query.is_phone(phone);
        // The digits alone too, so that a part of the number matches in any grouping.
        let digits: String = phone.chars().filter(char::is_ascii_digit).collect();
        other = format!("{other} {phone} +{digits}");
    }

    let id: PersonId = row.get("id")?;
    let rank = is_phone.then_some(MatchRank::Word).or_else(|| query.rank(&name, &other));
    Ok(rank.map(|rank| (rank, keys::order_of_name(&name), id)))
}
