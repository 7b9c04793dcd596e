//! Tests against published values, and property tests.

use proptest::prelude::*;

use super::intraclass_correlation::{RaterTotal, UnitSums};
use super::*;

type Row = RatingRow<u32, u32, u32>;

/// Krippendorff's four observers and twelve units; 0 is missing.
const KRIPPENDORFF: [[u8; 12]; 4] = [
    [1, 2, 3, 3, 2, 1, 4, 1, 2, 0, 0, 0],
    [1, 2, 3, 3, 2, 2, 4, 1, 2, 5, 0, 3],
    [0, 3, 3, 3, 2, 3, 4, 2, 2, 5, 1, 0],
    [1, 2, 3, 3, 2, 4, 4, 1, 2, 5, 1, 0],
];

/// Converts an observers-by-units table to rows, with this many competencies per interview.
fn rows<const N: usize>(observers: &[[u8; N]], competencies: usize) -> Vec<Row> {
    let rater = |(rater, ratings): (usize, &[u8; N])| {
        let ratings = ratings.iter().enumerate().filter(|(_, rating)| **rating > 0);
        let row = move |(unit, rating): (usize, &u8)| RatingRow {
            interview: (unit / competencies) as u32,
            competency: (unit % competencies) as u32,
            rater: rater as u32,
            rating: *rating,
        };
        ratings.map(row).collect::<Vec<Row>>()
    };
    observers.iter().enumerate().flat_map(rater).collect()
}

/// Interviews with one competency and two raters each. The second rates one point higher.
fn panels(interviews: u32, raters: u32) -> Vec<Row> {
    let row = |n: u32| {
        let (interview, second) = (n / 2, n % 2);
        // Hashed, so that ratings do not correlate with the grouping.
        let mixed = interview.wrapping_add(1).wrapping_mul(0x9e37_79b9);
        let candidate = (mixed ^ (mixed >> 15)).wrapping_mul(0x85eb_ca6b) >> 30;
        let rater = (interview + second) % raters;
        RatingRow { interview, competency: 0, rater, rating: (1 + candidate + second) as u8 }
    };
    (0..interviews * 2).map(row).collect()
}

fn near(a: Option<f64>, b: f64, by: f64) -> bool {
    a.is_some_and(|a| (a - b).abs() <= by)
}

fn holds_its_value(value: Option<f64>, low: Option<f64>, high: Option<f64>) -> bool {
    match (value, low, high) {
        (Some(value), Some(low), Some(high)) => low <= value && value <= high,
        (value, low, high) => value.or(low).or(high).is_none(),
    }
}

#[test]
fn alpha_has_the_published_value_however_units_are_spread() {
    for competencies in [1, 4, 12] {
        let found = RatingTable::new(&rows(&KRIPPENDORFF, competencies)).agreement();
        assert!(near(found.alpha.value, 0.815, 0.0005), "{found:?}");
        assert_eq!(found.n_ratings, 41);
        assert!(!found.enough);
    }
}

#[test]
fn perfect_agreement_is_one() {
    let found = RatingTable::new(&rows(&[[1, 2, 3, 4, 5, 1]; 3], 1)).agreement();
    let all = [found.alpha.value, found.icc.value, found.icc_k.value];
    assert_eq!(all, [Some(1.0); 3]);
}

#[test]
fn correlations_have_the_published_values() {
    // Shrout and Fleiss (1979): six candidates, four judges.
    let table =
        [[9, 2, 5, 8], [6, 1, 3, 2], [8, 4, 6, 8], [7, 1, 2, 6], [10, 5, 6, 9], [6, 2, 4, 7]];
    let mut spread = UnitSums::default();
    let mut judges = [RaterTotal::default(); 4];
    for candidate in table {
        spread.add_unit(candidate.into_iter());
        for (judge, rating) in judges.iter_mut().zip(candidate) {
            judge.ratings += 1.0;
            judge.sum += f64::from(rating);
        }
    }
    let found = spread.correlations(judges.into_iter()).unwrap();
    assert!(near(Some(found.one), 0.29, 0.005), "{found:?}");
    assert!(near(Some(found.mean), 0.62, 0.005), "{found:?}");
    assert!(near(Some(found.raters), 4.0, 1e-9), "{found:?}");
}

#[test]
fn undefined_alpha_reports_the_reason() {
    let alone = RatingTable::new(&rows(&[[1, 2, 3, 0], [0, 0, 0, 4]], 1)).agreement();
    assert_eq!(alone.undefined, Some(UndefinedAlpha::NoPairs));
    let equal = RatingTable::new(&rows(&[[3; 30]; 2], 1)).agreement();
    assert_eq!(equal.undefined, Some(UndefinedAlpha::NoVariation));
    assert!(equal.why.starts_with("All ratings are the same."), "{}", equal.why);
    for found in [alone, equal] {
        assert_eq!(found.alpha, Estimate::default());
        assert_eq!((found.icc.value, found.icc_k.value, found.enough), (None, None, false));
    }
    // A single unit has an alpha, but no variance between candidates.
    let single = RatingTable::new(&rows(&[[1], [2]], 1)).agreement();
    assert_eq!((single.alpha.value, single.icc.value), (Some(0.0), None));
}

#[test]
fn insufficient_sample_reports_how_much_is_missing() {
    for (interviews, expected) in [
        (0, "There are none so far; 20 more are needed."),
        (1, "There is 1 so far; 19 more are needed."),
        (19, "There are 19 so far; 1 more is needed."),
        (20, ""),
    ] {
        let found = RatingTable::new(&panels(interviews, 3)).agreement();
        assert!(found.why.ends_with(expected), "{}", found.why);
        assert_eq!(found.enough, found.why.is_empty());
        assert_eq!(found.enough, interviews == 20);
    }
    for (interviews, raters, expected) in [
        (9, 2, "There are 9 so far; 1 more is needed."),
        (10, 2, "Interviews with a different rater are needed."),
        (15, 3, ""),
    ] {
        let found = RatingTable::new(&panels(interviews, raters)).severity(0);
        assert!(found.why.ends_with(expected), "{}", found.why);
        assert_eq!(found.enough, found.why.is_empty());
        assert_eq!(found.enough, expected.is_empty());
    }
}

#[test]
fn severity_is_the_distance_to_the_others() {
    // The first rater is one below the second and two below the third, and alone on the last unit.
    let table = RatingTable::new(&rows(&[[1, 2, 3, 5], [2, 3, 4, 0], [3, 4, 5, 0]], 1));
    for (rater, expected) in [(0, -1.5), (1, 0.0), (2, 1.5)] {
        let found = table.severity(rater);
        assert!(near(found.severity.value, expected, 1e-12), "{found:?}");
        assert_eq!((found.n_interviews, found.n_ratings), (3, 3));
    }
    assert_eq!(table.severity(9).severity, Estimate::default());
}

#[test]
fn more_competencies_of_the_same_interviews_make_no_interval_narrower() {
    let once = panels(12, 3);
    let copies =
        (0..8).flat_map(|n| once.iter().map(move |row| RatingRow { competency: n, ..*row }));
    let (few, many) = (RatingTable::new(&once), RatingTable::new(&copies.collect::<Vec<Row>>()));
    for rater in 0..3 {
        assert_eq!(few.severity(rater).severity, many.severity(rater).severity);
    }
    let width = |table: &RatingTable<u32>| {
        let alpha = table.agreement().alpha;
        alpha.high.unwrap() - alpha.low.unwrap()
    };
    assert!(width(&many) > 0.9 * width(&few));
}

#[test]
fn bootstrap_resamples_thousands_of_interviews_in_groups() {
    let [few, many] =
        [200, 5_000].map(|interviews| RatingTable::new(&panels(interviews, 7)).agreement());
    assert_eq!(many.n_shared, 5_000);
    assert!(near(many.alpha.value, few.alpha.value.unwrap(), 0.1), "{many:?}");
    let width = |found: &Agreement| found.alpha.high.unwrap() - found.alpha.low.unwrap();
    let narrower = width(&few) / width(&many);
    assert!((4.0..6.5).contains(&narrower), "the root of 25 is expected: {narrower}");
}

/// ICC(2,1) by the textbook ANOVA of a complete table.
fn by_analysis_of_variance(table: &[Vec<u8>]) -> Option<f64> {
    let (n, k) = (table.len() as f64, table[0].len() as f64);
    let all = |f: &dyn Fn(usize, usize) -> f64| -> f64 {
        (0..table.len()).map(|i| (0..table[0].len()).map(|j| f(i, j)).sum::<f64>()).sum()
    };
    let at = |i: usize, j: usize| f64::from(table[i][j]);
    let mean = all(&at) / n / k;
    let row = |i: usize| table[i].iter().map(|r| f64::from(*r)).sum::<f64>() / k;
    let column = |j: usize| table.iter().map(|row| f64::from(row[j])).sum::<f64>() / n;
    let rows = all(&|i, _| (row(i) - mean).powi(2)) / (n - 1.0);
    let columns = all(&|_, j| (column(j) - mean).powi(2)) / (k - 1.0);
    let rest = all(&|i, j| (at(i, j) - row(i) - column(j) + mean).powi(2));
    let rest = rest / (n - 1.0) / (k - 1.0);
    let whole = rows + (k - 1.0) * rest + k * (columns - rest) / n;
    (whole > 1e-9).then(|| (rows - rest) / whole)
}

fn ratings() -> impl Strategy<Value = Vec<Row>> {
    let row = (0_u32..12, 0_u32..3, 0_u32..5, 1_u8..=5);
    let row = row.prop_map(|(interview, competency, rater, rating)| RatingRow {
        interview,
        competency,
        rater,
        rating,
    });
    prop::collection::vec(row, 0..120)
}

proptest! {
    // Each case takes a thousand resamples.
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn order_names_and_lone_ratings_change_nothing(
        rows in ratings(), seed in any::<prop::sample::Index>()
    ) {
        let found = RatingTable::new(&rows).agreement();
        let mut turned = rows.clone();
        turned.reverse();
        turned.rotate_left(seed.index(rows.len() + 1));
        prop_assert_eq!(&RatingTable::new(&turned).agreement(), &found);

        let named = rows.iter().map(|row| RatingRow {
            interview: row.interview,
            competency: row.competency,
            rater: ["Mo", "Ada", "Zoe", "Ben", "Kim"][row.rater as usize],
            rating: row.rating,
        });
        let named = RatingTable::new(&named.collect::<Vec<_>>()).agreement();
        prop_assert_eq!(named.alpha, found.alpha);
        prop_assert!(found.icc.value.is_none_or(|icc| near(named.icc.value, icc, 1e-9)));

        turned.push(RatingRow { interview: 5, competency: 9, rater: 1, rating: 5 });
        let more = RatingTable::new(&turned).agreement();
        prop_assert_eq!((more.alpha, &more.icc), (found.alpha, &found.icc));
    }

    #[test]
    fn intervals_contain_their_estimates(rows in ratings()) {
        let table = RatingTable::new(&rows);
        let found = table.agreement();
        let Estimate { value, low, high } = found.alpha;
        prop_assert!(holds_its_value(value, low, high), "{found:?}");
        for icc in [found.icc, found.icc_k] {
            prop_assert!(holds_its_value(icc.value, icc.low, icc.high), "{icc:?}");
            prop_assert!(icc.value.is_none_or(|value| (-1.0..=1.0).contains(&value)));
        }
        for rater in table.raters() {
            let Estimate { value, low, high } = table.severity(rater).severity;
            prop_assert!(value.is_some() && holds_its_value(value, low, high));
        }
    }

    #[test]
    fn complete_table_matches_anova(
        ratings in prop::collection::vec(prop::collection::vec(1_u8..=5, 3), 2..12)
    ) {
        let row = |(unit, rater): (usize, usize)| RatingRow {
            interview: unit, competency: 0, rater, rating: ratings[unit][rater],
        };
        let cells = (0..ratings.len()).flat_map(|unit| (0..3).map(move |rater| (unit, rater)));
        let table = RatingTable::new(&cells.map(row).collect::<Vec<_>>());
        if let Some(expected) = by_analysis_of_variance(&ratings) {
            prop_assert!(near(table.agreement().icc.value, expected.max(-1.0), 1e-9));
        }
        let severities = table.raters().map(|rater| table.severity(rater).severity.value.unwrap());
        prop_assert!(severities.sum::<f64>().abs() < 1e-9);
    }
}
