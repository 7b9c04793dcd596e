//! Scheduler tests with one slot. A mock server that responds on demand replaces the model, so no
//! test depends on timing.

use bytes::Bytes;
use greenroom_domain::id::PersonId;
use greenroom_runtime::pool::RequesterId;
use tokio::sync::{mpsc, oneshot};
use tokio::task::JoinHandle;
use uuid::Uuid;

use super::*;
use crate::models::speech::tests::{another, made_up};
use crate::speech::remote::{TranscriptionRequest, TranscriptionResponse};

type Read = JoinHandle<Result<Transcription, TranscriptionError>>;

/// A request at the mock server: its prompt, and a channel for the response.
struct PendingTranscription {
    before: String,
    say: oneshot::Sender<&'static str>,
}

fn person(n: u128) -> Requester {
    Requester::of(RequesterId::Person(PersonId(Uuid::from_u128(n))))
}

fn second() -> Passage {
    let samples = (0..RATE).map(|n| (n as f32 / 8.0).sin() / 4.0).collect();
    Passage { samples, from_s: 0.0, voiced: vec![(0.0, 1.0)] }
}

fn settings() -> SpeechSettings {
    let url = Some("https://voice.example.org/v1/audio/transcriptions".to_owned());
    SpeechSettings { url, outside_model: Some("whisper-1".to_owned()), ..SpeechSettings::default() }
}

/// A scheduler with one slot, and the requests that reach the mock server.
fn desk() -> (TranscriptionScheduler, mpsc::UnboundedReceiver<PendingTranscription>) {
    let (tell, begun) = mpsc::unbounded_channel();
    let ask = move |request: TranscriptionRequest| {
        let form = String::from_utf8_lossy(&request.body).into_owned();
        let before = form.split("name=\"prompt\"\r\n\r\n").nth(1).unwrap_or_default();
        let before = before.split("\r\n").next().unwrap_or_default().to_owned();
        let (say, said) = oneshot::channel();
        tell.send(PendingTranscription { before, say }).unwrap();
        async move {
            let text = said.await.map_err(|_| "nobody says anything".to_owned())?;
            let body = Bytes::from(format!("{{\"text\": \"{text}\"}}"));
            Ok::<_, String>(TranscriptionResponse { status: 200, body })
        }
        .boxed()
    };
    let desk =
        TranscriptionScheduler::new(Path::new("nowhere"), &settings()).with_way_out(Arc::new(ask));
    (TranscriptionScheduler { places: Pool::new(pools::SPEECH), ..desk }, begun)
}

fn read(desk: &TranscriptionScheduler, who: Requester, quick: bool, before: &str) -> Read {
    let (desk, before) = (desk.clone(), before.to_owned());
    let wish = TranscriptionOptions { quick, before, ..TranscriptionOptions::default() };
    tokio::spawn(async move { desk.read(who, second(), wish).await })
}

/// Waits until the requester's backlog is exactly this long.
async fn until_behind(desk: &TranscriptionScheduler, who: Requester, seconds: f64) {
    while desk.behind_s(who) != seconds {
        tokio::task::yield_now().await;
    }
}

#[tokio::test]
async fn first_looks_are_taken_while_nobody_waits_and_give_way_to_what_was_said() {
    let (desk, mut begun) = desk();
    let look = read(&desk, person(1), true, "look");
    let looking = begun.recv().await.unwrap();
    assert_eq!((looking.before.as_str(), desk.behind_s(person(1))), ("look", 0.0));

    let said = read(&desk, person(2), false, "said");
    assert_eq!(look.await.unwrap(), Err(TranscriptionError::Busy));
    assert!(looking.say.is_closed(), "the server is not asked any more");
    let reading = begun.recv().await.unwrap();
    assert_eq!((reading.before.as_str(), desk.behind_s(person(2))), ("said", 1.0));
    assert_eq!(read(&desk, person(1), true, "again").await.unwrap(), Err(TranscriptionError::Busy));
    reading.say.send("good morning").unwrap();
    assert_eq!(said.await.unwrap().unwrap().text, "good morning");

    let look = read(&desk, person(1), true, "later");
    begun.recv().await.unwrap().say.send("good").unwrap();
    assert_eq!(look.await.unwrap().unwrap().text, "good");
    let count = |figure: &AtomicU64| figure.load(Ordering::Relaxed);
    let figures = desk.figures();
    assert_eq!((count(&figures.passages), count(&figures.sound_ms)), (1, 1_000));
    assert_eq!((count(&figures.refused), desk.behind_s(person(2))), (2, 0.0));
}

#[tokio::test]
async fn whoever_says_much_holds_up_nobody_else() {
    let (desk, mut begun) = desk();
    let many: Vec<Read> = (0..5).map(|_| read(&desk, person(1), false, "much")).collect();
    until_behind(&desk, person(1), 5.0).await;
    let one = read(&desk, person(2), false, "little");
    until_behind(&desk, person(2), 1.0).await;
    let mut order = Vec::new();
    for _ in 0..6 {
        let reading = begun.recv().await.unwrap();
        order.push(reading.before);
        reading.say.send("yes").unwrap();
    }
    let place = order.iter().position(|before| before == "little").unwrap();
    assert!(place <= 2, "{order:?}");
    for reading in many.into_iter().chain([one]) {
        assert_eq!(reading.await.unwrap().unwrap().text, "yes");
    }
}

#[tokio::test]
async fn who_hangs_up_leaves_the_place_to_the_next() {
    let (desk, mut begun) = desk();
    let first = read(&desk, person(1), false, "first");
    let reading = begun.recv().await.unwrap();
    let waiting = read(&desk, person(1), false, "gone");
    until_behind(&desk, person(1), 2.0).await;
    let next = read(&desk, person(2), false, "next");
    until_behind(&desk, person(2), 1.0).await;
    waiting.abort();
    first.abort();
    let following = begun.recv().await.unwrap();
    assert_eq!(following.before, "next");
    assert!(reading.say.is_closed());
    following.say.send("here").unwrap();
    assert_eq!(next.await.unwrap().unwrap().text, "here");
    assert_eq!(desk.behind_s(person(1)), 0.0);
}

#[tokio::test]
async fn a_model_is_used_from_the_next_passage_on_and_replaced_without_a_pause() {
    let dir = tempfile::tempdir().unwrap();
    let folder = speech::folder(dir.path());
    let desk = TranscriptionScheduler::new(&folder, &SpeechSettings::default());
    let read = || desk.read(person(1), second(), TranscriptionOptions::default());
    assert_eq!(
        (desk.state(), read().await),
        (TranscriberState::Missing, Err(TranscriptionError::Missing))
    );

    let first = speech::install(&folder, &made_up::model()[..], None, "first").unwrap();
    assert!(matches!(desk.state(), TranscriberState::Ready { reader, .. } if reader == first.name));
    assert_eq!(read().await.unwrap().text, made_up::SAYS);

    // A model that is still in use when the next one is installed.
    let shelf = ModelCache::default();
    let old = shelf.model(&folder).unwrap();
    assert!(Arc::ptr_eq(&old, &shelf.model(&folder).unwrap()), "it is read into memory once");
    let second_model = speech::install(&folder, &another()[..], None, "second").unwrap();
    assert!(!first.path(&folder).exists() && second_model.path(&folder).exists());
    assert!(!Arc::ptr_eq(&old, &shelf.model(&folder).unwrap()));
    let heard = old.read(&second(), &TranscriptionOptions::default(), &StopSignal::default());
    assert_eq!(heard.text, made_up::SAYS);
    assert_eq!(read().await.unwrap().text, made_up::SAYS);

    std::fs::remove_file(second_model.path(&folder)).unwrap();
    assert!(matches!(desk.state(), TranscriberState::Broken(_)));
    assert!(matches!(read().await, Err(TranscriptionError::Broken(_))));
}
