//! Tests of the send queue: order, limits, and no loss of durable frames.

use proptest::prelude::*;

use super::*;

fn frame(text: &str) -> Arc<str> {
    text.into()
}

fn drain(reader: &mut SendQueueReader) -> Vec<String> {
    let mut batch = Vec::new();
    let runtime = tokio::runtime::Builder::new_current_thread().build().unwrap();
    runtime.block_on(reader.take(&mut batch, usize::MAX));
    let text = |outgoing: OutgoingFrame| match outgoing {
        OutgoingFrame::Frame(text) => text.to_string(),
        OutgoingFrame::Close(_, code) => code.to_string(),
    };
    batch.into_iter().map(text).collect()
}

#[test]
fn newer_partial_replaces_the_older_one_for_a_slow_reader() {
    let (outbox, mut reader) = outbox();
    let (one, two) = (PersonId(uuid::Uuid::from_u128(1)), PersonId(uuid::Uuid::from_u128(2)));
    outbox.send_ephemeral(FrameTopic::Partial(two), frame("two, early"));
    outbox.send_ephemeral(FrameTopic::Partial(two), frame("two, a moment later"));
    assert_eq!(drain(&mut reader).len(), 2, "who keeps up gets both");
    for n in 1..limit::OUTBOX_BEHIND_FRAMES {
        outbox.event(frame(&n.to_string())).unwrap();
    }
    outbox.send_ephemeral(FrameTopic::Partial(one), frame("one a"));
    outbox.event(frame("event")).unwrap();
    outbox.send_ephemeral(FrameTopic::Partial(two), frame("two"));
    outbox.send_ephemeral(FrameTopic::Single, frame("signal 1"));
    outbox.send_ephemeral(FrameTopic::Partial(one), frame("one b"));
    outbox.send_ephemeral(FrameTopic::Single, frame("signal 2"));
    let drained = drain(&mut reader).split_off(limit::OUTBOX_BEHIND_FRAMES - 1);
    assert_eq!(drained, ["event", "two", "signal 1", "one b", "signal 2"]);
}

#[test]
fn full_queue_refuses_events_but_accepts_replies_and_close() {
    let (outbox, mut reader) = outbox();
    let mut events = 0;
    while outbox.event(frame("an event")).is_ok() {
        events += 1;
    }
    assert_eq!(events, limit::OUTBOX_FRAMES_MAX);
    outbox.send_reply(frame("an answer")).expect("the reserve");
    outbox.close(OutgoingFrame::Close(None, 1000));
    assert_eq!(outbox.send_reply(frame("late")), Err(EnqueueError::Closed));
    let drained = drain(&mut reader);
    assert_eq!(drained.len(), events + 2);
    assert_eq!(drained[events..], ["an answer", "1000"]);
}

#[test]
fn oversized_frame_is_accepted_by_an_empty_queue() {
    let (outbox, mut reader) = outbox();
    outbox.event("x".repeat(2 * limit::OUTBOX_BYTES_MAX).into()).unwrap();
    assert_eq!(outbox.event(frame("next")), Err(EnqueueError::Full));
    assert_eq!(drain(&mut reader).len(), 1);
    outbox.event(frame("next")).unwrap();
}

#[tokio::test]
async fn blocked_sender_resumes_when_drained_and_fails_when_the_reader_drops() {
    let (outbox, mut reader) = outbox();
    while outbox.event(frame("an event")).is_ok() {}
    let waiting = outbox.clone();
    let waits = tokio::spawn(async move { waiting.event_when_ready(frame("the last")).await });
    drop(outbox);
    let (mut all, mut batch) = (Vec::new(), Vec::new());
    while reader.take(&mut batch, 10).await {
        all.append(&mut batch);
    }
    assert_eq!(waits.await.unwrap(), Ok(()));
    assert_eq!(all.last(), Some(&OutgoingFrame::Frame(frame("the last"))));

    let (outbox, reader) = super::outbox();
    while outbox.event(frame("an event")).is_ok() {}
    let waits = tokio::spawn(async move { outbox.event_when_ready(frame("never")).await });
    drop(reader);
    assert_eq!(waits.await.unwrap(), Err(EnqueueError::Closed));
}

proptest! {
    /// For any input and reader speed, durable frames arrive once and in order, a subset of the
    /// others arrives in order, and the queue stays bounded.
    #[test]
    fn only_ephemeral_frames_are_dropped_and_memory_is_bounded(
        steps in prop::collection::vec((0_u8..6, 0_usize..40_000), 1..400)
    ) {
        let (outbox, mut reader) = outbox();
        let person = |n: u128| PersonId(uuid::Uuid::from_u128(n));
        let (mut accepted, mut ephemeral, mut received) = (Vec::new(), Vec::new(), Vec::new());
        for (n, (kind, size)) in steps.into_iter().enumerate() {
            let text = format!("{n:05}{}", "x".repeat(size));
            match kind {
                0 => received.extend(drain_some(&outbox, &mut reader)),
                1 => if outbox.event(frame(&text)).is_ok() { accepted.push(n) },
                2 => if outbox.send_reply(frame(&text)).is_ok() { accepted.push(n) },
                kind => {
                    let topic = FrameTopic::Partial(person(u128::from(kind)));
                    outbox.send_ephemeral(topic, frame(&text));
                    ephemeral.push(n);
                }
            }
            let queue = outbox.0.lock();
            let waiting: usize = queue.waiting.iter().map(|w| w.what.bytes()).sum();
            prop_assert_eq!(queue.bytes, waiting);
            let bytes_max = 2 * limit::OUTBOX_BYTES_MAX + limit::OUTBOX_EPHEMERAL_BYTES_MAX;
            prop_assert!(waiting <= bytes_max);
            prop_assert!(queue.ephemeral.bytes <= limit::OUTBOX_EPHEMERAL_BYTES_MAX);
        }
        received.extend(drain_some(&outbox, &mut reader));
        prop_assert!(received.is_sorted());
        let durable: Vec<usize> =
            received.iter().copied().filter(|n| !ephemeral.contains(n)).collect();
        prop_assert_eq!(durable, accepted);
    }
}

fn drain_some(outbox: &SendQueue, reader: &mut SendQueueReader) -> Vec<usize> {
    if outbox.0.lock().waiting.is_empty() {
        return Vec::new();
    }
    drain(reader).iter().map(|text| text[..5].parse().unwrap()).collect()
}
