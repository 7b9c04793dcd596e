//! Replays a practice over a WebSocket as the web app would: types, answers and follows events.
//!
//! **Invariant:** it checks that each event directly follows the previous one.

use std::io::{self, IsTerminal};
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use futures_util::{SinkExt, StreamExt};
use greenroom_room::protocol::SUBPROTOCOL;
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use serde_json::{Value, json};
use tokio::net::TcpStream;
use tokio::time::{sleep, timeout};
use tokio_tungstenite::tungstenite::client::IntoClientRequest;
use tokio_tungstenite::tungstenite::http::HeaderValue;
use tokio_tungstenite::tungstenite::{Error as SocketError, Message};
use tokio_tungstenite::{WebSocketStream, client_async};

use super::checks;
use super::instance::DemoNode;
use super::script::ScriptAnswer;
use crate::exit::CliError;
use crate::output::note;

/// The results of a replay.
#[derive(Debug)]
pub(super) struct ReplayStats {
    /// The `seq` of the last event.
    pub(super) events: u64,
    /// The latency from each `answer` frame to its `answer.analysed` event.
    pub(super) took: Vec<Duration>,
}

/// Shows progress: a bar on a terminal, otherwise lines of text.
pub(super) struct ReplayProgress {
    bar: ProgressBar,
    lines: bool,
    shows_scores: bool,
    total: usize,
}

/// The client's state of one room.
struct ReplayClient<'a> {
    node: &'a DemoNode,
    interview: &'a str,
    socket: WebSocketStream<TcpStream>,
    answers: &'a [(String, &'a ScriptAnswer)],
    pace: Duration,
    progress: ReplayProgress,
    /// The number of the room's questions that the script has an answer for.
    planned: usize,
    sent: Instant,
    finishing: bool,
    replay: ReplayStats,
}

/// The read timeout, well above the 5 seconds that a report may take.
const SILENCE_SECONDS: u64 = 20;

/// The timeout for the whole replay.
const REPLAY_SECONDS: u64 = 180;

/// Chunks per typed answer: enough to see it grow, and within the socket's burst limit for seven
/// answers.
const PIECES: usize = 6;

/// Replays one practice until its report is ready.
pub(super) async fn play(
    node: &DemoNode,
    interview: &str,
    ticket: &Value,
    answers: &[(String, &ScriptAnswer)],
    pace: Duration,
    progress: ReplayProgress,
) -> Result<ReplayStats, CliError> {
    let path = ticket["socket"].as_str().unwrap_or_default();
    let socket = connect(node.address(), path).await?;
    let replay = ReplayStats { events: 0, took: Vec::new() };
    let (planned, sent, finishing) = (0, Instant::now(), false);
    let replay_client = ReplayClient {
        node,
        interview,
        socket,
        answers,
        pace,
        progress,
        planned,
        sent,
        finishing,
        replay,
    };
    let played = timeout(Duration::from_secs(REPLAY_SECONDS), replay_client.run(ticket)).await;
    played.unwrap_or_else(|_| {
        Err(CliError::unavailable(format!("the replay took more than {REPLAY_SECONDS} seconds")))
    })
}

impl ReplayProgress {
    /// Visible progress.
    pub(super) fn shown(total: usize, shows_scores: bool) -> ReplayProgress {
        let lines = !io::stderr().is_terminal();
        if lines && !shows_scores {
            note(&format!("Replaying a sample interview with {total} answers…"));
        }

        let bar = ProgressBar::with_draw_target(Some(total as u64), ProgressDrawTarget::stderr());
        let style = ProgressStyle::with_template("replaying [{bar:24}] {pos} of {len}  {msg}");
        bar.set_style(style.expect("invariant: the template is valid").progress_chars("=> "));
        bar.tick();
        ReplayProgress { bar, lines, shows_scores, total }
    }

    /// Hidden progress.
    pub(super) fn silent() -> ReplayProgress {
        ReplayProgress { bar: ProgressBar::hidden(), lines: false, shows_scores: false, total: 0 }
    }

    fn answered(&self, n: usize, analysis: &Value, took: Duration) {
        self.bar.inc(1);
        if !self.shows_scores {
            return;
        }

        let score = match analysis["score"].as_f64() {
            Some(score) => format!("score {score:.1}"),
            None => "not enough to score".to_owned(),
        };
        let ms = took.as_secs_f64() * 1_000.0;
        if self.lines {
            note(&format!("answer {n} of {}: {score}, analysed in {ms:.1} ms", self.total));
        }
        self.bar.set_message(format!("{score}, {ms:.1} ms"));
    }
}

impl Drop for ReplayProgress {
    fn drop(&mut self) {
        self.bar.finish_and_clear();
    }
}

impl<'a> ReplayClient<'a> {
    async fn run(mut self, ticket: &Value) -> Result<ReplayStats, CliError> {
        self.send(json!({"type": "hello", "ticket": ticket["ticket"], "after": 0})).await?;
        let mut ready = false;
        while !ready {
            let frame = self.receive().await?;
            match frame["type"].as_str().unwrap_or_default() {
                "welcome" => self.begin(&frame).await?,
                "event" => ready = self.event(&frame).await?,
                "refused" => {
                    return Err(CliError::refused(describe_frame(
                        "the room refused a frame",
                        &frame,
                    )));
                }
                "bye" => {
                    return Err(CliError::unavailable(describe_frame(
                        "the room ended the connection",
                        &frame,
                    )));
                }
                // Acknowledgements add nothing to the events, and other frames are ephemeral.
                _ => {}
            }
        }
        if self.replay.took.is_empty() {
            return Err(CliError::fault("the room asked none of the script's questions"));
        }
        // The report is ready, so it does not matter who closes first.
        let _ = self.socket.close(None).await;
        Ok(self.replay)
    }

    async fn begin(&mut self, welcome: &Value) -> Result<(), CliError> {
        let questions = welcome["interview"]["questions"].as_array();
        let known = |question: &&Value| self.answer_to(&question["text"]).is_some();
        self.planned = questions.map_or(0, |list| list.iter().filter(known).count());
        self.send(json!({"type": "start", "id": "start"})).await
    }

    /// Handles an event. Returns true when the report is ready.
    async fn event(&mut self, frame: &Value) -> Result<bool, CliError> {
        let wanted = self.replay.events + 1;
        if frame["seq"] != wanted {
            let what = format!("received event {} but expected {wanted}", frame["seq"]);
            return Err(CliError::fault(what));
        }
        self.replay.events = wanted;
        let data = &frame["data"];
        match frame["kind"].as_str().unwrap_or_default() {
            "question.asked" => match self.answer_to(&data["text"]) {
                Some(answer) => self.answer(&data["question_id"], answer).await?,
                None => self.finish().await?,
            },
            "answer.analysed" => {
                let took = self.sent.elapsed();
                self.replay.took.push(took);
                self.progress.answered(self.replay.took.len(), &data["analysis"], took);
                if self.replay.took.len() >= self.planned {
                    self.finish().await?;
                }
            }
            "report.ready" => return Ok(true),
            _ => {}
        }
        Ok(false)
    }

    fn answer_to(&self, question: &Value) -> Option<&'a ScriptAnswer> {
        let question = question.as_str()?;
        let known = self.answers.iter().find(|(text, _)| text == question);
        known.map(|(_, answer)| *answer)
    }

    async fn answer(&mut self, question: &Value, answer: &ScriptAnswer) -> Result<(), CliError> {
        let ScriptAnswer { text, seconds, .. } = answer;
        for piece in typed(text) {
            self.send(json!({"type": "partial", "question_id": question, "text": piece})).await?;
            if !self.pace.is_zero() {
                sleep(self.pace).await;
            }
        }
        let id = format!("answer-{}", self.replay.took.len() + 1);
        self.sent = Instant::now();
        let mut frame = json!({"type": "answer", "id": id, "question_id": question, "text": text});
        if let Some(seconds) = seconds {
            frame["duration_s"] = json!(seconds);
        }
        self.send(frame).await
    }

    async fn finish(&mut self) -> Result<(), CliError> {
        if std::mem::replace(&mut self.finishing, true) {
            return Ok(());
        }
        // Before the end, so that the first report has them.
        checks::store(self.node, self.interview).await?;
        self.send(json!({"type": "finish", "id": "finish"})).await
    }

    async fn send(&mut self, frame: Value) -> Result<(), CliError> {
        self.socket
            .send(Message::text(frame.to_string()))
            .await
            .map_err(|error| socket_error(&error))
    }

    /// The next JSON frame. Pings are answered automatically.
    async fn receive(&mut self) -> Result<Value, CliError> {
        let silence = Duration::from_secs(SILENCE_SECONDS);
        loop {
            let next = timeout(silence, self.socket.next()).await.map_err(|_| {
                let what = format!("the room was silent for {SILENCE_SECONDS} seconds");
                CliError::unavailable(what).next("try again when the machine is less busy")
            })?;
            match next {
                Some(Ok(Message::Text(text))) => {
                    return serde_json::from_str(&text).map_err(|error| {
                        CliError::fault("the room sent invalid JSON").why(error.to_string())
                    });
                }
                Some(Ok(Message::Close(_))) | None => {
                    return Err(CliError::unavailable("the room closed the connection"));
                }
                Some(Ok(_)) => {}
                Some(Err(error)) => return Err(socket_error(&error)),
            }
        }
    }
}

async fn connect(address: SocketAddr, path: &str) -> Result<WebSocketStream<TcpStream>, CliError> {
    let mut request = format!("ws://{address}{path}")
        .into_client_request()
        .map_err(|error| socket_error(&error))?;
    let protocol = HeaderValue::from_static(SUBPROTOCOL);
    request.headers_mut().insert("sec-websocket-protocol", protocol);
    let connected = timeout(Duration::from_secs(SILENCE_SECONDS), async {
        let stream = TcpStream::connect(address).await?;
        stream.set_nodelay(true)?;
        Ok(client_async(request, stream).await?.0)
    });
    let late = || CliError::unavailable("connecting to the room timed out");
    connected.await.map_err(|_| late())?.map_err(|error: SocketError| socket_error(&error))
}

fn socket_error(error: &SocketError) -> CliError {
    CliError::unavailable("the connection to the room failed").why(error.to_string())
}

fn describe_frame(what: &str, frame: &Value) -> String {
    let of = |field: &str| frame[field].as_str().unwrap_or_default();
    format!("{what}: {} ({})", of("detail"), of("code"))
}

/// Up to [`PIECES`] growing prefixes of an answer, each ending at a word boundary.
fn typed(text: &str) -> Vec<&str> {
    let ends: Vec<usize> = text.match_indices(' ').map(|(at, _)| at).collect();
    let ends = (1..=PIECES).filter_map(|n| ends.get((ends.len() * n).div_ceil(PIECES + 1)));
    ends.map(|end| &text[..*end]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typed_text_grows_by_whole_words() {
        let text = "Drivers waited nine hundred milliseconds for a lookup, and they do sixty";
        let pieces = typed(text);
        assert_eq!(pieces.len(), PIECES);
        for pair in pieces.windows(2) {
            assert!(pair[0].len() < pair[1].len(), "{pieces:?}");
        }
        for piece in pieces {
            assert!(text.starts_with(piece) && text[piece.len()..].starts_with(' '), "{piece}");
        }
        assert!(typed("word").is_empty() && typed("").is_empty());
    }

    #[test]
    fn bye_frame_is_formatted_with_its_reason() {
        let frame = json!({"type": "bye", "code": "draining", "detail": "the node stops"});
        assert_eq!(describe_frame("it said", &frame), "it said: the node stops (draining)");
    }
}
