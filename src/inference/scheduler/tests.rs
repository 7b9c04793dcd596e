//! Scheduler tests with one slot. A mock server that responds on demand replaces the model, so no
//! test depends on timing.

use bytes::Bytes;
use greenroom_domain::id::PersonId;
use greenroom_runtime::pool::RequesterId;
use tokio::sync::{mpsc, oneshot};
use tokio::task::JoinHandle;
use uuid::Uuid;

use super::*;
use crate::models::speech::tests::{another, synthetic};
use crate::speech::remote::{TranscriptionRequest, TranscriptionResponse};

type Read = JoinHandle<Result<Transcription, TranscriptionError>>;

/// A request at the mock server: its prompt, and a channel for the response.
struct PendingTranscription {
    before: String,
    reply: oneshot::Sender<&'static str>,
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
fn mock_scheduler() -> (TranscriptionScheduler, mpsc::UnboundedReceiver<PendingTranscription>) {
    let (sender, begun) = mpsc::unbounded_channel();
    let ask = move |request: TranscriptionRequest| {
        let form = String::from_utf8_lossy(&request.body).into_owned();
        let before = form.split("name=\"prompt\"\r\n\r\n").nth(1).unwrap_or_default();
        let before = before.split("\r\n").next().unwrap_or_default().to_owned();
        let (reply, reply_receiver) = oneshot::channel();
        sender.send(PendingTranscription { before, reply }).unwrap();
        async move {
            let text = reply_receiver.await.map_err(|_| "nobody says anything".to_owned())?;
            let body = Bytes::from(format!("{{\"text\": \"{text}\"}}"));
            Ok::<_, String>(TranscriptionResponse { status: 200, body })
        }
        .boxed()
    };
    let scheduler = TranscriptionScheduler::new(Path::new("nowhere"), &settings())
        .with_http_client(Arc::new(ask));
    (TranscriptionScheduler { places: Pool::new(pools::SPEECH), ..scheduler }, begun)
}

fn read(
    scheduler: &TranscriptionScheduler,
    requester: Requester,
    quick: bool,
    before: &str,
) -> Read {
    let (scheduler, before) = (scheduler.clone(), before.to_owned());
    let options = TranscriptionOptions { quick, before, ..TranscriptionOptions::default() };
    tokio::spawn(async move { scheduler.read(requester, second(), options).await })
}

/// Waits until the requester's backlog is exactly this long.
async fn until_backlog(scheduler: &TranscriptionScheduler, requester: Requester, seconds: f64) {
    while scheduler.backlog_s(requester) != seconds {
        tokio::task::yield_now().await;
    }
}

#[tokio::test]
async fn previews_run_only_when_idle_and_yield_to_final_passages() {
    let (scheduler, mut begun) = mock_scheduler();
    let preview = read(&scheduler, person(1), true, "look");
    let pending_preview = begun.recv().await.unwrap();
    assert_eq!((pending_preview.before.as_str(), scheduler.backlog_s(person(1))), ("look", 0.0));

    let passage = read(&scheduler, person(2), false, "said");
    assert_eq!(preview.await.unwrap(), Err(TranscriptionError::Busy));
    assert!(pending_preview.reply.is_closed(), "the server is not asked any more");
    let reading = begun.recv().await.unwrap();
    assert_eq!((reading.before.as_str(), scheduler.backlog_s(person(2))), ("said", 1.0));
    assert_eq!(
        read(&scheduler, person(1), true, "again").await.unwrap(),
        Err(TranscriptionError::Busy)
    );
    reading.reply.send("good morning").unwrap();
    assert_eq!(passage.await.unwrap().unwrap().text, "good morning");

    let preview = read(&scheduler, person(1), true, "later");
    begun.recv().await.unwrap().reply.send("good").unwrap();
    assert_eq!(preview.await.unwrap().unwrap().text, "good");
    let count = |figure: &AtomicU64| figure.load(Ordering::Relaxed);
    let figures = scheduler.figures();
    assert_eq!((count(&figures.passages), count(&figures.sound_ms)), (1, 1_000));
    assert_eq!((count(&figures.refused), scheduler.backlog_s(person(2))), (2, 0.0));
}

#[tokio::test]
async fn busy_requester_does_not_starve_others() {
    let (scheduler, mut begun) = mock_scheduler();
    let many: Vec<Read> = (0..5).map(|_| read(&scheduler, person(1), false, "much")).collect();
    until_backlog(&scheduler, person(1), 5.0).await;
    let one = read(&scheduler, person(2), false, "little");
    until_backlog(&scheduler, person(2), 1.0).await;
    let mut order = Vec::new();
    for _ in 0..6 {
        let reading = begun.recv().await.unwrap();
        order.push(reading.before);
        reading.reply.send("yes").unwrap();
    }
    let place = order.iter().position(|before| before == "little").unwrap();
    assert!(place <= 2, "{order:?}");
    for reading in many.into_iter().chain([one]) {
        assert_eq!(reading.await.unwrap().unwrap().text, "yes");
    }
}

#[tokio::test]
async fn cancelled_request_frees_its_slot() {
    let (scheduler, mut begun) = mock_scheduler();
    let first = read(&scheduler, person(1), false, "first");
    let reading = begun.recv().await.unwrap();
    let waiting = read(&scheduler, person(1), false, "gone");
    until_backlog(&scheduler, person(1), 2.0).await;
    let next = read(&scheduler, person(2), false, "next");
    until_backlog(&scheduler, person(2), 1.0).await;
    waiting.abort();
    first.abort();
    let following = begun.recv().await.unwrap();
    assert_eq!(following.before, "next");
    assert!(reading.reply.is_closed());
    following.reply.send("here").unwrap();
    assert_eq!(next.await.unwrap().unwrap().text, "here");
    assert_eq!(scheduler.backlog_s(person(1)), 0.0);
}

#[tokio::test]
async fn installed_model_applies_from_the_next_passage_without_downtime() {
    let dir = tempfile::tempdir().unwrap();
    let folder = speech::folder(dir.path());
    let scheduler = TranscriptionScheduler::new(&folder, &SpeechSettings::default());
    let read = || scheduler.read(person(1), second(), TranscriptionOptions::default());
    assert_eq!(
        (scheduler.state(), read().await),
        (TranscriberState::Missing, Err(TranscriptionError::Missing))
    );

    let first = speech::install(&folder, &synthetic::model()[..], None, "first").unwrap();
    assert!(
        matches!(scheduler.state(), TranscriberState::Ready { reader, .. } if reader == first.name)
    );
    assert_eq!(read().await.unwrap().text, synthetic::SAYS);

    // A model that is still in use when the next one is installed.
    let cache = ModelCache::default();
    let old = cache.model(&folder).unwrap();
    assert!(Arc::ptr_eq(&old, &cache.model(&folder).unwrap()), "it is read into memory once");
    let second_model = speech::install(&folder, &another()[..], None, "second").unwrap();
    assert!(!first.path(&folder).exists() && second_model.path(&folder).exists());
    assert!(!Arc::ptr_eq(&old, &cache.model(&folder).unwrap()));
    let transcription = old
        .recognise(&second(), &TranscriptionOptions::default(), "", &StopSignal::default())
        .transcription;
    assert_eq!(transcription.text, synthetic::SAYS);
    assert_eq!(read().await.unwrap().text, synthetic::SAYS);

    std::fs::remove_file(second_model.path(&folder)).unwrap();
    assert!(matches!(scheduler.state(), TranscriberState::Broken(_)));
    assert!(matches!(read().await, Err(TranscriptionError::Broken(_))));
}

#[tokio::test]
async fn live_speech_does_not_wait_for_a_recording() {
    let (scheduler, mut begun) = mock_scheduler();
    let import = read(&scheduler.for_recordings(), person(1), false, "import");
    let importing = begun.recv().await.unwrap();

    for quick in [true, false] {
        let live = read(&scheduler, person(1), quick, "live");
        begun.recv().await.unwrap().reply.send("now").unwrap();
        assert_eq!(live.await.unwrap().unwrap().text, "now");
    }

    importing.reply.send("later").unwrap();
    assert_eq!(import.await.unwrap().unwrap().text, "later");
}

#[tokio::test]
async fn other_models_pause_for_live_speech_and_not_for_a_recording() {
    let (scheduler, mut begun) = mock_scheduler();
    for (handle, is_live) in [
        (scheduler.for_recordings(), false),
        (scheduler.for_awaited_recordings(), false),
        (scheduler.clone(), true),
    ] {
        let result = read(&handle, person(1), false, "passage");
        let running = begun.recv().await.unwrap();
        assert_eq!(scheduler.has_live_speech(), is_live);

        running.reply.send("text").unwrap();
        result.await.unwrap().unwrap();
        assert!(!scheduler.has_live_speech());
    }
}
