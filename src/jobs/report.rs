//! Making reports: whoever leads makes the report of every finished interview that has none.
//!
//! It is told of each `interview.finished` and also looks once at the start, so a node that was
//! killed between the two makes the report when it is back.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::mpsc;

use crate::cluster::{Replica, Seat, Unavailable};
use crate::domain::command::{Command, Envelope, Outcome};
use crate::domain::id::{InterviewId, PersonId};
use crate::domain::interview::{Kind, Question};
use crate::domain::kit::Kit;
use crate::domain::limit;
use crate::domain::refusal::Code;
use crate::domain::room::{Act, Room};
use crate::insight::coverage::Wanted;
use crate::insight::report::{AnsweredItem, QuestionText, Report, ReportInput};
use crate::insight::{Engine, Stop};
use crate::room::desk::Desk;
use crate::store::Fault;
use crate::store::query::{self, interview::StoredAnswer};

/// Tells the maker that an interview was finished.
pub type Finished = mpsc::Sender<InterviewId>;

/// Interviews that wait for their report. One that finds no place is found by the next sweep.
const WAITING_MAX: usize = 1_024;

/// Between two sweeps for interviews that nobody told of.
const SWEEP: Duration = Duration::from_secs(30);

/// Tries of one report before the sweep takes it up again.
const TRIES: u32 = 5;

/// What a report is made with.
#[derive(Clone)]
pub struct Maker {
    /// The engine, for what later answers say about earlier ones.
    pub engine: Engine,
    /// Where it is made.
    pub desk: Desk,
    /// The kits in the binary.
    pub kits: Arc<Vec<Kit>>,
}

/// A way to the maker and its end.
pub fn channel() -> (Finished, mpsc::Receiver<InterviewId>) {
    mpsc::channel(WAITING_MAX)
}

/// Makes reports until the node stops. Every node hears of finished interviews; the one that leads
/// acts, and looks at once when it begins to lead.
pub async fn run(replica: Replica, maker: Maker, mut finished: mpsc::Receiver<InterviewId>) {
    let mut sweep = tokio::time::interval(SWEEP);
    let mut seat = replica.watch_seat();
    loop {
        let leads = *seat.borrow_and_update() == Seat::Here;
        tokio::select! {
            interview = finished.recv() => match interview {
                Some(interview) if leads => make(&replica, &maker, interview).await,
                Some(_) => {}
                None => return,
            },
            _ = sweep.tick(), if leads => make_missing(&replica, &maker).await,
            changed = seat.changed() => match changed {
                Ok(()) => sweep.reset_immediately(),
                Err(_) => return,
            },
        }
    }
}

async fn make_missing(replica: &Replica, maker: &Maker) {
    let read = |db: &query::Connection| query::interview::unreported(db, limit::PAGE_ITEMS_MAX);
    match replica.read(read).await {
        Ok(missing) => {
            for interview in missing {
                make(replica, maker, interview).await;
            }
        }
        Err(fault) => tracing::error!(%fault, "finished interviews were not listed"),
    }
}

async fn make(replica: &Replica, maker: &Maker, interview: InterviewId) {
    for attempt in 0..TRIES {
        match try_to_make(replica, maker, interview).await {
            Ok(Ok(())) => return,
            Ok(Err(unavailable)) => {
                tracing::warn!(%unavailable, %interview, "a report was not stored yet");
                tokio::time::sleep(Duration::from_millis(100 << attempt)).await;
            }
            Err(fault) => {
                tracing::error!(%fault, %interview, "a report could not be made");
                return;
            }
        }
    }
}

async fn try_to_make(
    replica: &Replica,
    maker: &Maker,
    interview: InterviewId,
) -> Result<Result<(), Unavailable>, Fault> {
    let (kits, engine) = (maker.kits.clone(), maker.engine.clone());
    let read = move |db: &query::Connection| {
        let Some(room) = query::room::load(db, interview)? else { return Ok(None) };
        if room.report_ready {
            return Ok(None);
        }
        let answers = query::interview::answers(db, interview)?;
        let (kit, job) = (kit(db, &kits, &room)?, job(db, &room)?);
        Ok(Some(Rows { room, answers, kit, job }))
    };
    let work = move |rows: Option<Rows>, stop: &Stop| {
        let report = rows.map(|rows| compose(&engine.until(stop), rows));
        report.map(|report| Ok((serde_json::to_string(&report)?, report.score))).transpose()
    };
    let made: Result<_, Fault> = maker.desk.compute_from(None, read, work).await?;
    let Some((report, score)) = made? else { return Ok(Ok(())) };
    let act = Act::ReportReady { report, score };
    let envelope = Envelope::own(replica.now(), Command::Act { interview, act: Box::new(act) });
    match replica.propose(envelope).await {
        Ok(Outcome::Refused { refusal }) if refusal.code != Code::ConflictState => {
            Err(Fault::plain(format!("the report was refused: {refusal}")))
        }
        Ok(_) => Ok(Ok(())),
        Err(unavailable) => Ok(Err(unavailable)),
    }
}

/// What a report is made from.
struct Rows {
    room: Room,
    answers: Vec<StoredAnswer>,
    kit: Option<Kit>,
    /// The job description.
    job: String,
}

fn kit(db: &query::Connection, kits: &[Kit], room: &Room) -> Result<Option<Kit>, Fault> {
    let Some(id) = &room.plan.kit_id else { return Ok(None) };
    match kits.iter().find(|kit| kit.id == *id) {
        Some(kit) if query::kit::newest_version(db, id)?.is_none() => Ok(Some(kit.clone())),
        _ => own_kit(db, id, room.plan.owner),
    }
}

/// A kit of the organisation, unless it was closed to the owner since they took it.
fn own_kit(db: &query::Connection, id: &str, owner: PersonId) -> Result<Option<Kit>, Fault> {
    let (Some(kit), Some(owner)) = (query::kit::newest(db, id)?, query::person::by_id(db, owner)?)
    else {
        return Ok(None);
    };
    Ok(query::kit::is_seen_by(db, &kit, owner.role)?.then_some(kit))
}

fn job(db: &query::Connection, room: &Room) -> Result<String, Fault> {
    // What a candidate brought along for practice stays in practice.
    if room.plan.kind != Kind::Practice {
        return Ok(String::new());
    }
    Ok(query::person::context(db, room.plan.owner)?.unwrap_or_default().job_description)
}

/// What the answers should show: the kit's competencies, and in a practice the job description.
fn wanted(engine: &Engine, rows: &Rows) -> Vec<Wanted> {
    let competencies = rows.kit.iter().flat_map(|kit| &kit.competencies).map(|competency| {
        let asks = |question: &&Question| question.competency.as_ref() == Some(&competency.id);
        let questions = rows.room.questions.iter().filter(asks);
        Wanted::Competency {
            name: competency.name.clone(),
            questions: questions.map(|one| one.id.to_string()).collect(),
        }
    });
    let requirements = engine.job(&rows.job).requirements.into_iter().map(Wanted::Requirement);
    competencies.chain(requirements).collect()
}

fn compose(engine: &Engine, rows: Rows) -> Report {
    let wanted = wanted(engine, &rows);
    let Rows { room, answers, .. } = rows;
    let unanswered = room
        .questions
        .iter()
        .filter(|question| question.answer_id.is_none())
        .map(|question| QuestionText {
            question_id: question.id.to_string(),
            text: question.text.clone(),
        })
        .collect();
    let answers = answers
        .into_iter()
        .filter_map(|answer| {
            Some(AnsweredItem {
                question_id: answer.question_id.to_string(),
                question: answer.question,
                answer_id: answer.id.to_string(),
                text: answer.text,
                at: answer.at.to_string(),
                seq: answer.seq,
                analysis: answer.analysis?,
            })
        })
        .collect();
    let input = ReportInput {
        interview_id: room.plan.id.to_string(),
        kind: room.plan.kind.as_str().to_owned(),
        role: room.plan.role.clone(),
        mode: room.plan.mode.clone(),
        finished_at: room.finished_at.map(|at| at.to_string()),
        answers,
        questions_unanswered: unanswered,
    };
    engine.report(&input, &wanted)
}
