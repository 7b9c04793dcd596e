//! Creates the demo's position, with a candidate at every stage of its pipeline.

use std::time::{SystemTime, UNIX_EPOCH};

use greenroom_domain::time::Time;
use serde::Deserialize;
use serde_json::{Value, json};

use crate::client::NodeClient;
use crate::exit::CliError;

const SCRIPT: &str = include_str!("../../../assets/demo/hiring.toml");

const ROUNDS: [(&str, &str); 2] = [("screen", "Phone screen"), ("technical", "Technical")];

const HOUR_MS: i64 = 60 * 60 * 1_000;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct HiringScript {
    title: String,
    description: String,
    candidates: Vec<ScriptCandidate>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ScriptCandidate {
    name: String,
    email: String,
    #[serde(default)]
    interviews: Vec<Progress>,
    /// A status and its reason.
    status: Option<(String, String)>,
}

/// How far an interview gets, in order. The last four are decisions on a rated interview.
#[derive(Clone, Copy, Deserialize, PartialEq, PartialOrd)]
#[serde(rename_all = "snake_case")]
enum Progress {
    Scheduled,
    Started,
    Finished,
    Rated,
    Advance,
    Hold,
    Decline,
    Offer,
}

/// The signed-in staff of the position.
pub(super) struct HiringTeam {
    pub(super) manager: NodeClient,
    pub(super) interviewer: NodeClient,
}

impl HiringTeam {
    /// Creates the position with this kit, and returns its id.
    pub(super) async fn hire(&self, kit: &str) -> Result<String, CliError> {
        let script: HiringScript = toml::from_str(SCRIPT).expect("invariant: the script is valid");
        let id = self.open(&script, kit).await?;
        let path = format!("/api/v1/positions/{id}");
        let row = |one: &ScriptCandidate| json!({"name": one.name, "email": one.email});
        let rows: Value = script.candidates.iter().map(row).collect();
        self.manager.post(&format!("{path}/candidates"), &json!({"candidates": rows})).await?;
        let position = self.manager.get(&path).await?;
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_millis();
        // One interview an hour, from this time tomorrow.
        let mut slot = Time(now as i64 / HOUR_MS * HOUR_MS).plus_ms(23 * HOUR_MS);
        for candidate in &script.candidates {
            let mut people = position["people"].as_array().into_iter().flatten();
            let person = people.find(|one| one["email"] == candidate.email.as_str());
            let person = person.map(|one| &one["person_id"]);
            for ((round, _), progress) in ROUNDS.iter().zip(&candidate.interviews) {
                slot = slot.plus_ms(HOUR_MS);
                let body = json!({
                    "candidate": person, "round": round, "starts_at": slot, "time_zone": "Etc/UTC",
                });
                let created = self.manager.post(&format!("{path}/interviews"), &body).await?;
                self.run_interview(created["interview_id"].as_str().unwrap_or_default(), *progress)
                    .await?;
            }
            if let Some((status, reason)) = &candidate.status {
                let body = json!({"people": [person], "status": status, "reason": reason});
                self.manager.put(&format!("{path}/pipeline/status"), &body).await?;
            }
        }
        Ok(id)
    }

    /// Opens the position. Each round assesses half of the kit's competencies.
    async fn open(&self, script: &HiringScript, kit: &str) -> Result<String, CliError> {
        let all = competencies(&self.manager.get(&format!("/api/v1/kits/{kit}")).await?);
        let interviewer = self.interviewer.get("/api/v1/me").await?;
        let (first, second) = all.split_at(all.len() / 2);
        let rounds = ROUNDS.iter().zip([first, second]).map(|((id, title), competencies)| {
            json!({"id": id, "title": title, "minutes": 45, "competencies": competencies,
                "interviewers": [interviewer["id"]]})
        });
        let body = json!({
            "title": script.title, "description": script.description, "kit_id": kit,
            "rounds": rounds.collect::<Value>(),
        });
        let position = self.manager.post("/api/v1/positions", &body).await?;
        Ok(position["id"].as_str().unwrap_or_default().to_owned())
    }

    /// Takes a scheduled interview as far as the script says.
    async fn run_interview(&self, interview: &str, progress: Progress) -> Result<(), CliError> {
        let at = |rest: &str| format!("/api/v1/interviews/{interview}/{rest}");
        for (step, from) in [("start", Progress::Started), ("finish", Progress::Finished)] {
            if progress >= from {
                self.interviewer.post(&at(step), &json!({})).await?;
            }
        }
        let (rating, recommendation, evidence, outcome) = match progress {
            Progress::Scheduled | Progress::Started | Progress::Finished => return Ok(()),
            Progress::Rated => (4, "yes", "Gave a recent example, with its result.", None),
            Progress::Advance => (4, "yes", "Explained the trade-offs clearly.", Some("advance")),
            Progress::Hold => (3, "yes", "Sound examples, from small systems.", Some("hold")),
            Progress::Decline => (2, "no", "Gave no example, even when asked.", Some("decline")),
            Progress::Offer => (5, "strong_yes", "Led the work and measured it.", Some("offer")),
        };
        let rate = |id: &Value| json!({"competency": id, "rating": rating, "evidence": evidence});
        let kit = self.interviewer.get(&at("kit")).await?;
        let ratings: Value = competencies(&kit["kit"]).iter().map(rate).collect();
        let card = json!({"ratings": ratings, "recommendation": recommendation});
        self.interviewer.put(&at("scorecards/me"), &card).await?;
        self.interviewer.post(&at("scorecards/me/submit"), &json!({})).await?;
        if let Some(outcome) = outcome {
            let decision = json!({"outcome": outcome, "reason": evidence});
            self.manager.post(&at("decision"), &decision).await?;
        }
        Ok(())
    }
}

/// The ids of a kit's competencies.
fn competencies(kit: &Value) -> Vec<Value> {
    kit["competencies"].as_array().into_iter().flatten().map(|one| one["id"].clone()).collect()
}
