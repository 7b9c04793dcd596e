//! Minimum sample sizes for agreement and severity, and messages that say what is missing.

use super::UndefinedAlpha;

/// Interviews with shared ratings. In simulated panels, 20 estimated alpha within ±0.25: enough to
/// tell fair agreement from none, and so to decide on training or new anchors. With 10 the margin
/// was over a third.
const SHARED_MIN: usize = 20;

/// Interviews that a rater shared with others. In simulated panels, 10 estimated severity within
/// half a rating point; smaller differences are not worth discussing.
const CO_RATED_MIN: usize = 10;

/// Why there is not yet enough data on agreement, if so.
pub(super) fn agreement(shared: usize, undefined: Option<UndefinedAlpha>) -> Option<String> {
    if shared < SHARED_MIN {
        let more = more(shared, SHARED_MIN);
        return Some(format!(
            "Measuring agreement takes {SHARED_MIN} interviews in which two or more people rated \
             the same competency. {more}"
        ));
    }
    undefined.map(|_| {
        "All ratings are the same. Agreement can be measured only when candidates receive \
         different ratings."
            .to_owned()
    })
}

/// Why there is not yet enough data on a rater's severity, if so.
pub(super) fn severity(interviews: usize, several: bool) -> Option<String> {
    if interviews < CO_RATED_MIN {
        let more = more(interviews, CO_RATED_MIN);
        return Some(format!(
            "Measuring severity takes {CO_RATED_MIN} interviews in which others rated the same \
             competencies. {more}"
        ));
    }
    // If only two raters differ, either may be the outlier.
    (!several).then(|| {
        "All of these interviews had the same second rater, so it is unclear which of the two is \
         strict. Interviews with a different rater are needed."
            .to_owned()
    })
}

fn more(there: usize, needed: usize) -> String {
    let there_are = match there {
        0 => "There are none so far".to_owned(),
        1 => "There is 1 so far".to_owned(),
        _ => format!("There are {there} so far"),
    };
    match needed.saturating_sub(there) {
        1 => format!("{there_are}; 1 more is needed."),
        missing => format!("{there_are}; {missing} more are needed."),
    }
}
