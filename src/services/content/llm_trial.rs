//! Tests an LLM by having it coach a built-in answer, with a real one's request and checks.

use std::time::{Duration, Instant};

use greenroom_clients::diagnosis::{self, TestFailure};
use greenroom_clients::llm::{CircuitBreaker, LlmClient};
use greenroom_domain::interviews::content_check::{Content, PointStatus, RubricPoint};
use greenroom_feedback::CoachMaterial;

use super::llm_judge::{self, CoachFailure};
use super::{llm_coach, local_model};
use crate::app::App;

/// The question of the built-in answer.
pub const QUESTION: &str = "Tell me about a process that you improved.";

/// The answer makes all but the last, so that there is something to praise and something to ask.
const POINTS: [&str; 4] = [
    "I describe the problem.",
    "I say what I did myself.",
    "I give the result.",
    "I say what I learned from it.",
];

/// Model-written, and as long as two minutes of speech.
const ANSWER: &str = "Our returns desk lost two parcels in ten, and customers waited weeks for \
    their refunds. I was the shift lead at the time, so the complaints came to me, and the same \
    people rang again and again because nobody could tell them where their parcel was. At first \
    everyone blamed the carrier, but the carrier could show a signature for nearly every delivery. \
    So I spent three evenings following parcels from the loading bay to the shelf. I mapped every \
    step with the night shift, and we found that each parcel was scanned twice, on two systems \
    that did not talk to each other. Whenever the second scan failed, the parcel went into a cage \
    in the corner, and nobody owned that cage. I asked my manager for a trial on one line. I \
    removed the second scan, moved the cage next to my desk and taught nine colleagues the new \
    order. Two of them worried that the accounts team would lose its records, so I sat down with \
    the accounts clerk and we agreed on a daily export instead. I also put a simple count on the \
    whiteboard, so that each shift could see how the last one had done. As a result missing \
    parcels fell from 20% to 4% within six weeks, and most refunds went out within three days. \
    The other lines took over the new order that autumn, and the calls about refunds almost \
    stopped.";

/// Model-written. It is sent if real CVs are, because it changes the schema of the reply.
const CV: &str = "Shift lead at a returns desk\nTrained new colleagues on the scanners\n\
    Cut picking errors by 40% in one year";

const TOO_WEAK: &str = "Test again, and choose a larger model if it keeps failing.";

/// What the LLM made of the built-in answer, after the checks.
pub struct TrialFeedback {
    /// The praise.
    pub praise: Option<String>,
    /// The next step.
    pub step: Option<String>,
    /// How long a person would have waited.
    pub took: Duration,
}

/// Coaches the built-in answer, even while requests are paused.
pub async fn run(app: &App, client: &LlmClient) -> Result<TrialFeedback, TestFailure> {
    let cv = if client.reads_job { CV } else { "" };
    let material = CoachMaterial::new(QUESTION, POINTS, ANSWER).with_job(None, cv);
    let timeouts = match local_model::stamp(app) {
        Some(_) => llm_coach::TIMEOUTS_AFTER_LOCAL,
        None => llm_coach::TIMEOUTS_ALONE,
    };

    let (started, unpaused) = (Instant::now(), CircuitBreaker::default());
    let reply = llm_judge::request(client, &material, timeouts, &unpaused).await;
    let reply = reply.map_err(|failure| match failure {
        CoachFailure::Request(error) => diagnosis::llm_failure(client, &error),
        CoachFailure::Misquoted => unverified(),
    })?;

    let points = POINTS.map(|text| RubricPoint::new(text, PointStatus::Unknown, None));
    let unchecked = Content { points: points.into(), ..Content::default() };
    let coaching = reply.alone(&material, &client.model, &unchecked).detail.coaching;
    let coaching = *coaching.unwrap_or_default();
    let praise = coaching.praise.map(|praise| praise.text);
    let step = coaching.step.map(|step| step.text);
    if praise.is_none() && step.is_none() {
        return Err(unverified());
    }
    Ok(TrialFeedback { praise, step, took: started.elapsed() })
}

fn unverified() -> TestFailure {
    let what = "its feedback on a sample answer did not keep to that answer, and would be dropped";
    TestFailure::new(what, TOO_WEAK)
}
