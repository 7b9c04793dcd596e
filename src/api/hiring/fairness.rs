//! Adverse impact report: selection rates and impact ratios by group, as required by the
//! four-fifths rule (29 CFR 1607.4 D) and New York's Local Law 144.
//!
//! **Invariant:** small groups are never reported, because they could identify a person.

mod sample;

use std::collections::BTreeMap;

use axum::extract::{Query, State};
use axum::http::header;
use axum::response::IntoResponse;
use greenroom_domain::candidate_requests::Demographics;
use greenroom_domain::limit;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::Reply;
use greenroom_insight::stats::{Estimate, SelectionCount};
use greenroom_services::app::SharedApp;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::agreement::rounded;
use super::positions::{existing, position_id};

const ABOUT: &str = "Covers candidates who filled in the voluntary form and have a decision. \
     Selected means an offer or advancing to the next round. The ratio is a group's selection \
     rate divided by the highest rate. A ratio below four fifths is a reason to investigate, \
     not proof: check the interval. So that a change reveals no one's answers, a position's \
     figures are updated once five candidates have a new decision.";

/// The position to report on, and the output format.
#[derive(Deserialize)]
pub(crate) struct FairnessQuery {
    position_id: Option<String>,
    format: Option<String>,
}

/// One group of a table.
struct GroupRate {
    group: String,
    of: SelectionCount,
    /// The impact ratio against the group with the highest rate.
    ratio: Option<Estimate>,
}

/// Counts by group. The second label is empty in a table by sex or ethnicity alone.
type GroupCounts = BTreeMap<[&'static str; 2], SelectionCount>;

/// One table of the report: by sex, by ethnicity or by both.
struct ImpactTable {
    id: &'static str,
    title: &'static str,
    rows: Vec<GroupRate>,
    left_out: usize,
}

/// Selection rates and impact ratios by demographic group.
#[derive(Serialize, ToSchema)]
pub(crate) struct FairnessResponse {
    /// Candidates with a decision who filled in the voluntary form.
    n: usize,
    /// Whether at least two groups are large enough to compare.
    enough: bool,
    /// What is missing if they are not.
    why: String,
    tables: Vec<FairnessTable>,
    /// Candidates with a decision who did not fill in the form.
    unknown: usize,
    about: &'static str,
}

/// The groups of one category.
#[derive(Serialize, ToSchema)]
pub(crate) struct FairnessTable {
    /// `sex`, `ethnicity` or `both`.
    id: &'static str,
    title: &'static str,
    rows: Vec<FairnessRow>,
    /// How many groups are hidden because they could identify a person.
    left_out: usize,
}

/// The selection rate of one group.
#[derive(Serialize, ToSchema)]
pub(crate) struct FairnessRow {
    group: String,
    n: u32,
    selected: u32,
    rate: Estimate,
    /// The rate divided by the highest rate. Null for the group with the highest rate.
    #[schema(required)]
    ratio: Option<Estimate>,
    below_four_fifths: bool,
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    caller: Caller,
    Query(wanted): Query<FairnessQuery>,
) -> Result<Reply<FairnessResponse>, ApiError> {
    let position = match wanted.position_id.as_deref().filter(|id| !id.is_empty()) {
        Some(id) => Some(existing(&app, caller.person()?, position_id(id)?).await?.position.id),
        None => None,
    };
    let viewer = caller.person()?.id;
    let read =
        |may_advance| app.replica.read(move |db| sample::of(db, viewer, position, may_advance));
    let mut sample = read(true).await?;
    let mut divisions = tables(&sample.people);
    if divisions.iter().any(|table| !table.rows.is_empty()) && !sample.record(&app, viewer).await? {
        sample = read(false).await?;
        divisions = tables(&sample.people);
    }
    if wanted.format.as_deref() == Some("csv") {
        let headers = [
            (header::CONTENT_TYPE, "text/csv; charset=utf-8"),
            (header::CONTENT_DISPOSITION, "attachment; filename=\"impact-ratios.csv\""),
        ];
        return Ok(Reply::unchecked((headers, table(&divisions)).into_response(), false));
    }
    Ok(Reply::new(view(&divisions, sample.people.len() + sample.held_back, sample.unknown)))
}

fn tables(people: &[(Demographics, bool)]) -> [ImpactTable; 3] {
    [
        divide("sex", "Sex", people, |one| Some([one.sex?.label(), ""])),
        divide("ethnicity", "Ethnicity", people, |one| Some([one.ethnicity?.label(), ""])),
        divide("both", "Sex and ethnicity", people, |one| {
            Some([one.sex?.label(), one.ethnicity?.label()])
        }),
    ]
}

fn divide(
    id: &'static str,
    title: &'static str,
    people: &[(Demographics, bool)],
    group: impl Fn(&Demographics) -> Option<[&'static str; 2]>,
) -> ImpactTable {
    let mut groups: GroupCounts = BTreeMap::new();
    for (one, selected) in people {
        if let Some(name) = group(one) {
            let counts = groups.entry(name).or_insert(SelectionCount { selected: 0, people: 0 });
            counts.people += 1;
            counts.selected += u32::from(*selected);
        }
    }
    let all = groups.len();
    hide_small(&mut groups);
    let left_out = all - groups.len();
    let share = |of: &SelectionCount| f64::from(of.selected) / f64::from(of.people);
    // With one group left there is nothing to compare.
    let best = groups.iter().max_by(|a, b| share(a.1).total_cmp(&share(b.1)));
    let best = best.map(|(name, of)| (*name, *of)).filter(|_| groups.len() > 1);
    let rows = groups
        .into_iter()
        .map(|(name, of)| {
            let ratio = best.as_ref().filter(|(best, _)| *best != name);
            let ratio = ratio.and_then(|(_, best)| of.ratio_to(*best));
            let [first, second] = name;
            let group = if second.is_empty() { first.into() } else { format!("{first}, {second}") };
            GroupRate { group, of, ratio }
        })
        .collect();
    ImpactTable { id, title, rows, left_out }
}

/// Suppresses groups small enough to identify a person. Suppressed counts must not be derivable
/// from the rest: if their total is small, the next smallest group is suppressed too. The two-way
/// table is suppressed entirely, because the other two tables are its totals.
fn hide_small(groups: &mut GroupCounts) {
    let small = |of: &SelectionCount| (of.people as usize) < limit::GROUP_MIN;
    if groups.iter().any(|([_, second], of)| !second.is_empty() && small(of)) {
        groups.clear();
        return;
    }
    let people = |groups: &GroupCounts| -> u32 { groups.values().map(|of| of.people).sum() };
    let all = people(groups);
    groups.retain(|_, of| !small(of));
    while (1..limit::GROUP_MIN as u32).contains(&(all - people(groups))) {
        let next = groups.iter().min_by_key(|(_, of)| of.people).map(|(name, _)| *name);
        let Some(next) = next else { return };
        groups.remove(&next);
    }
}

fn view(divisions: &[ImpactTable], n: usize, unknown: usize) -> FairnessResponse {
    let row = |row: &GroupRate| FairnessRow {
        group: row.group.clone(),
        n: row.of.people,
        selected: row.of.selected,
        rate: rounded(row.of.rate().unwrap_or_default()),
        ratio: row.ratio.map(rounded),
        below_four_fifths: is_low(row),
    };
    let table = |division: &ImpactTable| FairnessTable {
        id: division.id,
        title: division.title,
        rows: division.rows.iter().map(row).collect(),
        left_out: division.left_out,
    };
    let tables = divisions.iter().map(table).collect();
    let enough = divisions.iter().any(|one| one.rows.len() > 1);
    let min = limit::GROUP_MIN;
    let why = if enough {
        String::new()
    } else {
        format!(
            "this needs two groups that each have at least {min} candidates with a decision; \
             smaller groups are hidden, because they could identify a person"
        )
    };
    FairnessResponse { n, enough, why, tables, unknown, about: ABOUT }
}

fn is_low(row: &GroupRate) -> bool {
    row.ratio.and_then(|ratio| ratio.value).is_some_and(|ratio| ratio < 0.8)
}

/// Renders CSV with the columns that Local Law 144's rules name, plus the intervals.
fn table(divisions: &[ImpactTable]) -> String {
    let head = [
        "category",
        "group",
        "applicants",
        "selected",
        "selection rate",
        "impact ratio",
        "impact ratio, low",
        "impact ratio, high",
    ];
    let mut rows = vec![head.map(str::to_owned).to_vec()];
    let number = |value: Option<f64>| value.map_or(String::new(), |one| format!("{one:.3}"));
    for division in divisions {
        for row in &division.rows {
            // The group with the highest rate is the reference.
            let itself = Estimate { value: Some(1.0), low: None, high: None };
            let ratio = row.ratio.unwrap_or(itself);
            rows.push(vec![
                division.title.to_owned(),
                row.group.clone(),
                row.of.people.to_string(),
                row.of.selected.to_string(),
                number(row.of.rate().and_then(|rate| rate.value)),
                number(ratio.value),
                number(ratio.low),
                number(ratio.high),
            ]);
        }
    }
    greenroom_export::table(&rows)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_hidden_cannot_be_worked_out() {
        for (counts, shown) in [
            (&[("a", "", 9), ("b", "", 8)][..], "a b"),
            // Subtraction would reveal the three, so the next smallest group is hidden too.
            (&[("a", "", 9), ("b", "", 8), ("c", "", 3)], "a"),
            (&[("a", "", 9), ("b", "", 4), ("c", "", 3)], "a"),
            (&[("f", "x", 9), ("f", "y", 2), ("m", "x", 7), ("m", "y", 6)], ""),
            (&[("f", "x", 9), ("m", "x", 7)], "fx mx"),
        ] {
            let count = |people| SelectionCount { selected: 1, people };
            let mut groups: GroupCounts =
                counts.iter().map(|(a, b, n)| ([*a, *b], count(*n))).collect();
            hide_small(&mut groups);
            let left: Vec<String> = groups.keys().map(|name| name.concat()).collect();
            assert_eq!(left.join(" "), shown, "{counts:?}");
        }
    }
}
