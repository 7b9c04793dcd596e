//! Queries for the files of an application, and for whether its applicant can change them.

use greenroom_domain::hiring::application::ProfileScope;
use greenroom_domain::hiring::intake::OwnApplicationState;
use greenroom_domain::hiring::pipeline::CandidateStatus;
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::schema_version::{APPLICATION_FILES, EARLIER_CVS, LATER_STEPS};
use greenroom_domain::text_coverage::TextCoverage;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::candidate_profile::{self, StoredCv};
use super::{applicant_status, pipeline, position};
use crate::query::uploaded_file::{self, StoredFile};
use crate::query::{Fault, optional_time, schema_version};

/// A file of an application.
#[derive(Clone, Debug)]
pub struct StoredDocument {
    /// The original file.
    pub file: StoredFile,
    /// The uploader.
    pub by: PersonId,
    /// The interview in whose lobby the candidate uploaded it.
    pub interview: Option<InterviewId>,
    /// Its text; empty if it has none.
    pub text: String,
    /// What that text leaves out; `None` if an earlier version stored it.
    pub coverage: Option<TextCoverage>,
    /// For a CV that is kept because it was rated, when another took its place.
    pub replaced_at: Option<Time>,
}

/// Whether the schema version stores more than the CV.
pub fn known(db: &Connection) -> Result<bool, Fault> {
    Ok(schema_version::current(db)? >= APPLICATION_FILES)
}

/// Whether the schema version keeps a rated CV when it is replaced.
pub(crate) fn keeps_earlier(db: &Connection) -> Result<bool, Fault> {
    Ok(schema_version::current(db)? >= EARLIER_CVS)
}

/// The SQL for `candidate_document.replaced_at`, which earlier schema versions lack.
pub(crate) fn replaced_at(db: &Connection) -> Result<&'static str, Fault> {
    Ok(if keeps_earlier(db)? { "replaced_at" } else { "NULL" })
}

/// A candidate's current files in one scope, the CV first.
pub fn all_in(
    db: &Connection,
    person: PersonId,
    scope: ProfileScope,
) -> Result<Vec<StoredDocument>, Fault> {
    let mut all = with_earlier(db, person, scope)?;
    all.retain(|one| one.replaced_at.is_none());
    Ok(all)
}

/// The same, and among them the earlier CVs that were rated, oldest first.
pub fn with_earlier(
    db: &Connection,
    person: PersonId,
    scope: ProfileScope,
) -> Result<Vec<StoredDocument>, Fault> {
    if !known(db)? {
        let cv = candidate_profile::cv_in(db, person, Some(scope))?;
        return Ok(Vec::from_iter(cv.map(|StoredCv { file, by, interview, text }| {
            StoredDocument { file, by, interview, text, coverage: None, replaced_at: None }
        })));
    }

    let mut found = Vec::new();
    for (table, replaced_at, order) in [
        ("candidate_cv", "NULL", ""),
        ("candidate_document", replaced_at(db)?, "ORDER BY c.number"),
    ] {
        let mut statement = db.prepare_cached(&format!(
            "SELECT f.*, c.by, c.interview, c.text, c.coverage, {replaced_at} AS replaced_at
             FROM {table} AS c CROSS JOIN file AS f ON f.id = c.file
             WHERE c.person = ?1 AND c.scope = ?2 {order}"
        ))?;
        let mut rows = statement.query(params![person, scope.to_string()])?;
        while let Some(row) = rows.next()? {
            let coverage: Option<String> = row.get("coverage")?;
            found.push(StoredDocument {
                file: uploaded_file::of_row(row)?,
                by: row.get("by")?,
                interview: row.get("interview")?,
                text: row.get("text")?,
                coverage: coverage.as_deref().map(serde_json::from_str).transpose()?,
                replaced_at: optional_time(row, "replaced_at")?,
            });
        }
    }
    Ok(found)
}

/// The files that the candidate sees and can replace: the CV, and their own. One that staff added
/// may be a confidential reference.
pub fn own_in(
    db: &Connection,
    person: PersonId,
    scope: ProfileScope,
) -> Result<Vec<StoredDocument>, Fault> {
    let has_cv = !is_cv_internal(db, person, scope)?;
    let all = all_in(db, person, scope)?.into_iter().enumerate();
    let own = all.filter(|(n, one)| (*n == 0 && has_cv) || one.by == person);
    Ok(own.map(|(_, one)| one).collect())
}

/// Whether the first file is one that staff added for themselves: it has taken the place of a
/// deleted CV, or is only for the hiring team.
pub fn is_cv_internal(
    db: &Connection,
    person: PersonId,
    scope: ProfileScope,
) -> Result<bool, Fault> {
    let sql = "SELECT 1 FROM candidate_cv AS c WHERE person = ?1 AND scope = ?2 AND (is_internal
        OR by <> person AND EXISTS (SELECT 1 FROM team_file WHERE file = c.file))";
    Ok(known(db)? && db.prepare_cached(sql)?.exists(params![person, scope.to_string()])?)
}

/// What an applicant's link says about their application.
pub fn own_state(
    db: &Connection,
    position: PositionId,
    person: PersonId,
) -> Result<OwnApplicationState, Fault> {
    let is_told = schema_version::current(db)? >= LATER_STEPS
        && pipeline::knows_of_rejection(db, position, person)?;
    let is_open = !is_told
        && position::has_applicant(db, position, person)?
        && position::by_id(db, position)?.is_some_and(|found| found.closed_at.is_none());
    Ok(match applicant_status::of(db, position, person)?.map(|stored| stored.status) {
        Some(CandidateStatus::Withdrawn) => OwnApplicationState::Withdrawn,
        Some(CandidateStatus::Hired | CandidateStatus::OfferDeclined) => {
            OwnApplicationState::Closed
        }
        _ if is_open => OwnApplicationState::Open,
        _ => OwnApplicationState::Closed,
    })
}
