//! Filters, sorts and counts a position's candidates in the derived table `pipeline_entry`.
//!
//! Before that table's schema version, the same rows are computed for each request.

use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::pipeline::{PipelineStage, Placement};
use greenroom_domain::position::{Position, Round};
use greenroom_domain::schema_version::RECRUITING;
use greenroom_domain::search::fold;
use rusqlite::types::Value as Cell;
use rusqlite::{Connection, params_from_iter};
use serde::Deserialize;
use serde_json::{Value, json};
use uuid::Uuid;

use super::pipeline::{self, Application};
use super::position::{self, RoundInterview};
use super::{Fault, id, schema_version};

/// The columns of `pipeline_entry`, in the order of [`ENTRIES_OF_JSON`].
pub(crate) const COLUMNS: &str = "position, name_key, person, viewer, hidden_from, \
    stage, round, added_at, interview_at, search_text";

/// Turns position `?1` and the JSON array `?2` of [`entries`] into rows.
pub(crate) const ENTRIES_OF_JSON: &str = "SELECT ?1, value ->> 0, value ->> 1, \
    value ->> 2, value ->> 3, value ->> 4, value ->> 5, value ->> 6, value ->> 7, value ->> 8 \
    FROM json_each(?2)";

/// The rows of position `?1` for viewer `?3`: one for each candidate.
const VISIBLE: &str = "position = ?1
    AND (viewer = '' AND (hidden_from IS NULL OR instr(hidden_from, ?3) = 0) OR +viewer = ?3)";

/// Stands for any manager who has no part in a candidate's interviews. No account has this id.
const UNINVOLVED: PersonId = PersonId(Uuid::max());

/// The column to sort by. Ties are sorted by name.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PipelineSort {
    /// The stage, in the pipeline's order.
    #[default]
    Stage,
    /// The name, ignoring case and accents.
    Name,
    /// When the candidate was added.
    Added,
    /// The time of the interview that the stage refers to. Candidates without one come last.
    Interview,
}

/// Selects and orders candidates. The default is all of them, by stage.
#[derive(Clone, Debug, Default)]
pub struct PipelineFilter {
    /// Only this stage.
    pub stage: Option<PipelineStage>,
    /// Only this round.
    pub round: Option<String>,
    /// Words that must all occur in the name or the email address.
    pub words: Vec<String>,
    /// Only these candidates.
    pub people: Option<Vec<PersonId>>,
    /// The column to sort by.
    pub sort: PipelineSort,
    /// Whether the order is reversed.
    pub descending: bool,
}

/// A position's pipeline as one manager or admin sees it.
pub struct PipelineView<'a> {
    db: &'a Connection,
    /// What precedes each statement: nothing, or the definition of the table.
    prefix: String,
    /// The parameters `?1` to `?3`.
    common: [Cell; 3],
}

impl<'a> PipelineView<'a> {
    /// The caller has checked that the viewer may see the position.
    pub fn of(db: &'a Connection, position: &Position, viewer: PersonId) -> Result<Self, Fault> {
        let (mut prefix, mut rows) = (String::new(), Vec::new());
        if schema_version::current(db)? < RECRUITING {
            prefix = format!("WITH pipeline_entry ({COLUMNS}) AS ({ENTRIES_OF_JSON})");
            for applicant in position::applicants(db, position.id)? {
                let application = pipeline::application(db, position.id, applicant.person)?;
                rows.extend(
                    application.iter().flat_map(|applicant| entries(applicant, &position.rounds)),
                );
            }
        }
        let common = [position.id.to_string(), serde_json::to_string(&rows)?, viewer.to_string()];
        Ok(PipelineView { db, prefix, common: common.map(Cell::Text) })
    }

    /// The number of candidates in each of [`PipelineStage::ALL`].
    pub fn counts(&self) -> Result<Vec<(PipelineStage, usize)>, Fault> {
        let mut counts = PipelineStage::ALL.map(|stage| (stage, 0)).to_vec();
        let mut statement = self.db.prepare_cached(&format!(
            "{} SELECT stage, count(*) FROM pipeline_entry WHERE {VISIBLE} GROUP BY stage",
            self.prefix
        ))?;
        let mut rows = statement.query(params_from_iter(&self.common))?;
        while let Some(row) = rows.next()? {
            if let Some((_, count)) = counts.get_mut(row.get::<_, i64>(0)? as usize) {
                *count = row.get::<_, i64>(1)? as usize;
            }
        }
        Ok(counts)
    }

    /// The number of candidates that match.
    pub fn count(&self, filter: &PipelineFilter) -> Result<usize, Fault> {
        let (condition, values) = self.condition(filter);
        let sql = format!("{} SELECT count(*) FROM pipeline_entry WHERE {condition}", self.prefix);
        let mut statement = self.db.prepare_cached(&sql)?;
        Ok(statement.query_row(params_from_iter(values), |row| row.get::<_, i64>(0))? as usize)
    }

    /// The candidates that match, in order.
    pub fn people(
        &self,
        filter: &PipelineFilter,
        offset: usize,
        items_max: usize,
    ) -> Result<Vec<PersonId>, Fault> {
        let (condition, mut values) = self.condition(filter);
        let direction = if filter.descending { "DESC" } else { "ASC" };
        let first = match filter.sort {
            PipelineSort::Name => String::new(),
            PipelineSort::Stage => format!("stage {direction},"),
            PipelineSort::Added => format!("added_at {direction},"),
            PipelineSort::Interview => format!("interview_at {direction} NULLS LAST,"),
        };
        let mut statement = self.db.prepare_cached(&format!(
            "{} SELECT person FROM pipeline_entry WHERE {condition}
             ORDER BY {first} name_key {direction}, person {direction} LIMIT ?{} + 0 OFFSET ?{}",
            self.prefix,
            values.len() + 1,
            values.len() + 2
        ))?;
        values.extend([items_max, offset].map(|n| Cell::Integer(n.try_into().unwrap_or(i64::MAX))));
        let rows = statement.query_map(params_from_iter(values), |row| id(row, "person"))?;
        Ok(rows.collect::<Result<_, _>>()?)
    }

    /// The SQL condition of a filter, and all its parameters.
    fn condition(&self, filter: &PipelineFilter) -> (String, Vec<Cell>) {
        let (mut sql, mut values) = (VISIBLE.to_owned(), self.common.to_vec());
        let mut and = |term: &str, value: Cell| {
            values.push(value);
            sql += &format!(" AND {}", term.replace('?', &format!("?{}", values.len())));
        };
        if let Some(stage) = filter.stage {
            and("stage = ?", Cell::Integer(stage as i64));
        }
        if let Some(round) = &filter.round {
            and("round = ?", Cell::Text(round.clone()));
        }
        if let Some(people) = &filter.people {
            and("person IN (SELECT value FROM json_each(?))", json!(people).to_string().into());
        }
        for word in &filter.words {
            and("instr(search_text, ?) > 0", Cell::Text(fold(word)));
        }
        (sql, values)
    }
}

/// The scorecards that a position's finished interviews still lack.
pub fn cards_missing(db: &Connection, position: PositionId) -> Result<usize, Fault> {
    if schema_version::current(db)? < RECRUITING {
        let all = position::round_interviews(db, position)?;
        return Ok(all.values().flatten().map(RoundInterview::cards_missing).sum());
    }
    let sql = "SELECT coalesce(sum(cards), 0) FROM pipeline_missing_cards WHERE position = ?1";
    let cards: i64 = db.prepare_cached(sql)?.query_row([position.to_string()], |row| row.get(0))?;
    Ok(cards as usize)
}

/// The candidates whose derived rows are out of date.
pub(crate) fn stale(db: &Connection) -> Result<Vec<PersonId>, Fault> {
    let mut statement =
        db.prepare_cached("SELECT DISTINCT person FROM pipeline_stale ORDER BY person")?;
    let rows = statement.query_map([], |row| id(row, "person"))?;
    Ok(rows.collect::<Result<_, _>>()?)
}

/// One candidate's rows, each as an array of the [`COLUMNS`] after the position.
pub(crate) fn entries(application: &Application, rounds: &[Round]) -> Vec<Value> {
    let name = fold(&application.display_name);
    let search_text = format!("{name} {}", fold(&application.email));
    let row = |viewer: String, hidden_from: Option<String>, at: &Placement| {
        let (person, added_at) = (application.person, application.added_at.0);
        let (stage, when) = (at.stage as i64, application.interview_at(at).map(|time| time.0));
        json!([name, person, viewer, hidden_from, stage, at.round, added_at, when, search_text])
    };
    let general = application.placement_for(UNINVOLVED, rounds);
    let (mut rows, mut others) = (Vec::new(), Vec::new());
    for viewer in application.involved() {
        let own = application.placement_for(viewer, rounds);
        if own != general {
            rows.push(row(viewer.to_string(), None, &own));
            others.push(viewer.to_string());
        }
    }
    rows.push(row(String::new(), (!others.is_empty()).then(|| others.join(" ")), &general));
    rows
}
