//! Holds, rates and decides the demo's interviews.

use serde_json::{Value, json};

use super::hiring_script::Progress;
use crate::client::NodeClient;
use crate::exit::CliError;

/// The evidence for each rating from 1 to 5.
const EVIDENCE: [&str; 5] = [
    "Gave no example, even when asked.",
    "Spoke in general terms, and their own part was unclear.",
    "Gave a sound example, on a small scale.",
    "Gave a recent example, and explained the trade-offs.",
    "Led the work and measured its result.",
];

/// Summaries against a candidate, and for them.
const SUMMARIES: [[&str; 4]; 2] = [
    [
        "Friendly, but the examples stayed vague.",
        "Needed a lot of prompting to get to a result.",
        "Not yet ready to work without close support.",
        "Spoke for the team, and little of their own part.",
    ],
    [
        "Clear and concrete, and open about a mistake.",
        "Asked good questions before proposing anything.",
        "Calm under pressure, and easy to follow.",
        "Weighed the options, and measured the result.",
    ],
];

/// Takes a scheduled interview as far as the script says. `seed` varies the ratings, so that the
/// panel mostly agrees.
pub(super) async fn advance(
    (manager, panel): (&NodeClient, &[NodeClient]),
    interview: &str,
    progress: Progress,
    seed: usize,
) -> Result<(), CliError> {
    let at = |rest: &str| format!("/api/v1/interviews/{interview}/{rest}");
    let (level, recommendation, outcome) = match progress {
        Progress::Scheduled | Progress::Missed => return Ok(()),
        Progress::Started => return panel[0].post(&at("start"), &json!({})).await.map(drop),
        Progress::Finished | Progress::Rated => (4, "yes", None),
        Progress::Advance => (4, "yes", Some("advance")),
        Progress::Hold => (3, "yes", Some("hold")),
        Progress::Decline => (2, "no", Some("decline")),
        Progress::Offer => (5, "strong_yes", Some("offer")),
    };
    panel[0].post(&at("held"), &json!({})).await?;
    let assessed = competencies(&panel[0].get(&at("kit")).await?["kit"]);
    // The first interviewer, whom the start page offers, still has a scorecard to write.
    for (seat, rater) in panel.iter().enumerate().skip(usize::from(progress == Progress::Finished))
    {
        let rate = |(n, id): (usize, &Value)| {
            let rating = level - usize::from((seed + n + seat).is_multiple_of(3 + 2 * n));
            json!({"competency": id, "rating": rating, "evidence": EVIDENCE[rating - 1]})
        };
        let ratings: Value = assessed.iter().enumerate().map(rate).collect();
        let summary = SUMMARIES[usize::from(level > 2)][(2 * seed + seat) % 4];
        let card =
            json!({"ratings": ratings, "recommendation": recommendation, "summary": summary});
        rater.put(&at("scorecards/me"), &card).await?;
        rater.post(&at("scorecards/me/submit"), &json!({})).await?;
    }
    if let Some(outcome) = outcome {
        let decision = json!({"outcome": outcome, "reason": EVIDENCE[level - 1]});
        manager.post(&at("decision"), &decision).await?;
    }
    Ok(())
}

/// The ids of a kit's competencies.
pub(super) fn competencies(kit: &Value) -> Vec<Value> {
    kit["competencies"].as_array().into_iter().flatten().map(|one| one["id"].clone()).collect()
}
