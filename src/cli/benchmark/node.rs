//! The benchmark's in-process cluster and its writers.

use std::net::SocketAddr;
use std::path::Path;
use std::time::Duration;

use bytes::Bytes;
use futures_util::{StreamExt, TryStreamExt};
use greenroom_cluster::{Replica, fresh};
use greenroom_config::settings::{SettingFlags, Settings};
use greenroom_domain::accounts::person::Role;
use greenroom_domain::command::{
    AccountCommand, Command, CommandOutcome, ENVELOPE_VERSION, Envelope, IdempotencyKey,
    InterviewCommand, NewPerson,
};
use greenroom_domain::id::{InterviewId, PersonId, QuestionId};
use greenroom_domain::interviews::interview::{
    InterviewKind, InterviewPlan, Member, MemberRole, Question,
};
use greenroom_domain::interviews::room::RoomCommand;
use greenroom_domain::limit;
use greenroom_domain::text_validation::Email;
use http_body_util::{BodyExt, Full};
use hyper::Request;
use hyper::client::conn::http1::{SendRequest, handshake};
use hyper_util::rt::TokioIo;
use serde_json::{Value, json};
use tokio::net::TcpStream;

use super::load_generator::BenchWriter;
use crate::client::NodeClient;
use crate::cluster;
use crate::exit::CliError;
use crate::serve::{self, RunningNode};

/// The running nodes and their admin.
pub(super) struct BenchCluster {
    /// The leader, which receives all writes.
    leader: RunningNode,
    others: Vec<RunningNode>,
    /// The admin, who owns every room.
    person: PersonId,
    token: String,
}

/// Proposes `say` commands directly, bypassing HTTP.
pub(super) struct BenchSpeaker {
    replica: Replica,
    person: PersonId,
    room: InterviewId,
    /// The prefix of its frame ids, so that they never collide with another speaker's.
    name: String,
    sent: u64,
    /// The text of each command.
    pub(super) text: String,
}

/// Sends `PUT /api/v1/me/context` over one keep-alive connection.
pub(super) struct HttpWriter {
    sender: SendRequest<Full<Bytes>>,
    address: SocketAddr,
    token: String,
    body: Bytes,
}

/// About four sentences.
const TEXT_BYTES: usize = 300;

/// The number of questions per room, as in a short structured interview.
const QUESTIONS: usize = 5;

/// Enough for a node to close its connections.
const STOP_SECONDS: u64 = 15;

/// The number of concurrent proposals when adding people.
const ADDED_AT_ONCE: usize = 128;

/// An empty node becomes a voter in a fraction of this time.
const JOIN_SECONDS: u64 = 30;

/// The polling interval while waiting for that.
const POLL_INTERVAL: Duration = Duration::from_millis(20);

impl BenchCluster {
    /// Starts the nodes, sets up the first and joins the others through the public API.
    pub(super) async fn start(folder: &Path, nodes: usize) -> Result<BenchCluster, CliError> {
        let first = settings(folder, 1)?;
        let leader = serve::start(first.clone()).await?;
        let client = NodeClient::to_address(leader.address);
        let body = json!({
            "token": leader.setup_token,
            "organisation": "Bench",
            "email": "admin@example.org",
            "display_name": "Admin",
            "password": fresh().to_string(),
        });
        let reply = client.post("/api/v1/setup", &body).await?;
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let token = text(&reply["access_token"]);
        let person = text(&reply["person"]["id"])
            .parse()
            .map_err(|_| CliError::fault("setup returned no person"))?;
        let mut cluster = BenchCluster { leader, others: Vec::new(), person, token };
        for n in 2..=nodes {
            cluster.grow(&client.signed_in(cluster.token.as_str()), settings(folder, n)?).await?;
        }
        Ok(cluster)
    }

    async fn grow(&mut self, admin: &NodeClient, settings: Settings) -> Result<(), CliError> {
        let reply = admin.post("/api/v1/admin/cluster/tokens", &json!({})).await?;
        let client = NodeClient::to_address(self.leader.address);
        cluster::redeem_token(&settings, &client, reply["token"].as_str().unwrap_or_default())
            .await?;
        self.others.push(serve::start(settings).await?);
        let voting = async {
            loop {
                let overview = admin.get("/api/v1/admin/cluster").await?;
                let nodes = overview["nodes"].as_array().map(Vec::as_slice).unwrap_or_default();
                let votes = nodes.iter().filter(|node| node["role"] != "learner").count();
                if votes == self.others.len() + 1 {
                    return Ok(());
                }
                tokio::time::sleep(POLL_INTERVAL).await;
            }
        };
        tokio::time::timeout(Duration::from_secs(JOIN_SECONDS), voting).await.unwrap_or_else(|_| {
            Err(CliError::unavailable(format!(
                "a node did not become a voter within {JOIN_SECONDS} seconds"
            )))
        })
    }

    /// The leader's address.
    pub(super) fn address(&self) -> SocketAddr {
        self.leader.address
    }

    /// A client signed in as the admin.
    pub(super) fn admin(&self) -> NodeClient {
        NodeClient::to_address(self.leader.address).signed_in(self.token.as_str())
    }

    /// Stops all nodes.
    pub(super) async fn stop(self) -> Result<(), CliError> {
        let late = |_| {
            CliError::unavailable(format!("a node took more than {STOP_SECONDS} seconds to stop"))
        };
        for running in self.others.into_iter().chain([self.leader]) {
            let limit = Duration::from_secs(STOP_SECONDS);
            tokio::time::timeout(limit, running.stop()).await.map_err(late)?;
        }
        Ok(())
    }

    /// Adds inactive people, to simulate a large organisation.
    pub(super) async fn populate(&self, people: usize) -> Result<(), CliError> {
        let adding = futures_util::stream::iter(0..people).map(|n| self.add_person(n));
        adding.buffer_unordered(ADDED_AT_ONCE).try_collect::<()>().await
    }

    async fn add_person(&self, n: usize) -> Result<(), CliError> {
        let address = format!("person-{n}@example.org");
        let email = Email::new("email", &address)
            .map_err(|_| CliError::fault(format!("{address} is not an email address")))?;
        let person = NewPerson {
            id: PersonId(fresh()),
            email,
            display_name: format!("Person {n}"),
            role: Role::Candidate,
            password_hash: None,
            invite_expires_at: None,
        };
        let replica = self.leader.replica();
        let command = AccountCommand::Create { person: Box::new(person) }.into();
        propose(replica, Envelope::own(replica.now(), command)).await
    }

    /// Creates speakers, each in its own room.
    pub(super) async fn speakers(&self, count: usize) -> Result<Vec<BenchSpeaker>, CliError> {
        let opening = (0..count).map(|_| self.speaker());
        futures_util::future::try_join_all(opening).await
    }

    async fn speaker(&self) -> Result<BenchSpeaker, CliError> {
        let mut speaker = BenchSpeaker {
            replica: self.leader.replica().clone(),
            person: self.person,
            room: InterviewId(fresh()),
            name: fresh().simple().to_string(),
            sent: 0,
            text: "w".repeat(TEXT_BYTES),
        };
        speaker.open_room().await?;
        Ok(speaker)
    }

    /// Opens connections for HTTP writers.
    pub(super) async fn http_writers(&self, count: usize) -> Result<Vec<HttpWriter>, CliError> {
        let body = json!({
            "cv_text": "w".repeat(TEXT_BYTES),
            "job_description": "",
            "target_role": "",
            "mode": "general",
            "assist_intensity": 1,
        });
        let body = Bytes::from(body.to_string());
        let mut writers = Vec::with_capacity(count);
        for _ in 0..count {
            let address = self.address();
            let stream = TcpStream::connect(address).await.map_err(|e| connection_error(&e))?;
            stream.set_nodelay(true).map_err(|e| connection_error(&e))?;
            let (sender, connection) =
                handshake(TokioIo::new(stream)).await.map_err(|e| connection_error(&e))?;
            // A connection error shows up as a failed request.
            tokio::spawn(connection);
            let token = self.token.clone();
            writers.push(HttpWriter { sender, address, token, body: body.clone() });
        }
        Ok(writers)
    }
}

impl BenchSpeaker {
    /// Another speaker in the same room.
    pub(super) fn in_same_room(&self) -> BenchSpeaker {
        let (replica, text) = (self.replica.clone(), self.text.clone());
        BenchSpeaker { replica, text, name: fresh().simple().to_string(), ..*self }
    }

    /// The speaker's room.
    pub(super) fn room(&self) -> InterviewId {
        self.room
    }

    /// The next command.
    pub(super) fn envelope(&mut self) -> Envelope {
        self.sent += 1;
        let text = self.text.clone();
        let act = RoomCommand::Say { question_id: None, text, words: None, spoken: None };
        let command = Command::Room { interview: self.room, act: Box::new(act) };
        let once = IdempotencyKey {
            scope: format!("room:{}:{}", self.room, self.person),
            key: format!("{}-{}", self.name, self.sent),
            fingerprint: String::new(),
        };
        Envelope { once: Some(once), ..self.by(command) }
    }

    /// Creates and starts a practice.
    async fn open_room(&mut self) -> Result<(), CliError> {
        self.room = InterviewId(fresh());
        self.sent = 0;
        let plan = InterviewPlan {
            id: self.room,
            owner: self.person,
            kind: InterviewKind::Practice,
            title: "Bench".to_owned(),
            role: None,
            mode: None,
            kit_id: None,
            auto_ask: false,
            created_at: self.replica.now(),
            scheduled_at: None,
        };
        let question = |n| Question {
            id: QuestionId(fresh()),
            text: format!("What did you do about slow service number {n}?"),
            competency: None,
            focus: Vec::new(),
            asked_seq: None,
            answer_id: None,
            skipped_seq: None,
            asks: None,
        };
        let members = vec![Member { person: self.person, part: MemberRole::Candidate }];
        let questions = (0..QUESTIONS).map(question).collect();
        let make =
            InterviewCommand::Create { plan: Box::new(plan), members, questions, kit: None }.into();
        let start = Command::Room { interview: self.room, act: Box::new(RoomCommand::Start {}) };
        propose(&self.replica, self.by(make)).await?;
        propose(&self.replica, self.by(start)).await
    }

    fn by(&self, command: Command) -> Envelope {
        Envelope {
            v: ENVELOPE_VERSION,
            at: self.replica.now(),
            by: Some(self.person),
            request_id: None,
            from: None,
            once: None,
            command,
        }
    }
}

async fn propose(replica: &Replica, envelope: Envelope) -> Result<(), CliError> {
    match replica.propose_command(envelope).await {
        Ok(CommandOutcome::Refused { refusal }) => {
            Err(CliError::fault("the node refused a write").why(refusal.to_string()))
        }
        Ok(_) => Ok(()),
        Err(unavailable) => {
            Err(CliError::unavailable("a write failed").why(unavailable.to_string()))
        }
    }
}

impl BenchWriter for BenchSpeaker {
    async fn write(&mut self) -> Result<(), CliError> {
        // Switch to a new room when this one is full, which costs two extra writes.
        if self.sent + u64::from(limit::BURST_SECONDS * limit::FRAMES_PER_SECOND)
            >= limit::EVENTS_PER_INTERVIEW_MAX
        {
            self.open_room().await?;
        }
        let envelope = self.envelope();
        propose(&self.replica, envelope).await
    }
}

impl BenchWriter for HttpWriter {
    async fn write(&mut self) -> Result<(), CliError> {
        let request = Request::put("/api/v1/me/context")
            .header("host", self.address.to_string())
            .header("authorization", format!("Bearer {}", self.token))
            .header("content-type", "application/json")
            .body(Full::new(self.body.clone()))
            .map_err(|e| connection_error(&e))?;
        let response = self.sender.send_request(request).await.map_err(|e| connection_error(&e))?;
        let status = response.status();
        response.into_body().collect().await.map_err(|e| connection_error(&e))?;
        if status.is_success() {
            Ok(())
        } else {
            Err(CliError::fault(format!("a write failed with status {status}")))
        }
    }
}

/// Settings from flags and a file of our own, ignoring any in the working directory. Rate limits
/// are off, because they would distort the measurement.
fn settings(folder: &Path, node: usize) -> Result<Settings, CliError> {
    let file = folder.join("greenroom.toml");
    std::fs::write(&file, "rate_limit.enabled = false\n").map_err(|e| {
        CliError::refused("cannot write the benchmark's settings").why(e.to_string())
    })?;
    let flags = SettingFlags {
        listen: Some("127.0.0.1:0".to_owned()),
        cluster_listen: Some("127.0.0.1:0".to_owned()),
        data_dir: Some(folder.join(format!("node-{node}")).display().to_string()),
    };
    Ok(Settings::load(flags, std::iter::empty(), Some(file))?)
}

pub(super) fn connection_error(error: &dyn std::fmt::Display) -> CliError {
    CliError::unavailable("a connection to the node failed").why(error.to_string())
}
