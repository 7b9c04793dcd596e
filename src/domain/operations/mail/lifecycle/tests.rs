//! Tests of the email state machine.

use super::EmailEffect::{DropLog, RaiseTask, RaiseTaskOnce};
use super::*;

fn waiting(topic: Topic) -> Email {
    Email {
        state: EmailState::Waiting,
        topic,
        queued_at: Time(0),
        starts_at: Some(Time(3 * URGENT_MS)),
        has_interview: true,
        is_in_timeline: false,
        has_task: false,
        is_held: false,
    }
}

#[test]
fn failure_raises_a_task_whatever_its_text() {
    let failed = Attempt::Failed { error: "cannot build the email".to_owned() };
    let obsolete = Attempt::Obsolete { error: "mail server address".to_owned() };
    let raises = |topic, attempt| {
        waiting(topic).on(EmailEvent::Attempted(attempt, Time(0))).1.contains(&RaiseTask)
    };
    assert!(raises(Topic::Invitation, &failed) && raises(Topic::Other, &failed));
    assert!(!raises(Topic::Invitation, &obsolete) && !raises(Topic::Automatic, &failed));
}

#[test]
fn stuck_invitation_raises_a_task_after_an_hour_or_a_day_before_the_interview() {
    let deferred = Attempt::new(Some("busy".to_owned()), Some(Time(1)));
    let raises = |email: Email, now| {
        email.on(EmailEvent::Attempted(&deferred, Time(now))).1.contains(&RaiseTaskOnce)
    };
    let email = waiting(Topic::Invitation);
    assert!(!raises(email, STUCK_MS - 1) && raises(email, STUCK_MS));
    assert!(raises(Email { starts_at: Some(Time(URGENT_MS)), ..email }, 0));
    assert!(!raises(waiting(Topic::Written), STUCK_MS));
}

#[test]
fn eviction_spares_waiting_emails_tasks_and_holds() {
    assert_eq!(waiting(Topic::Update).on(EmailEvent::Evicted), (EmailState::Waiting, vec![]));
    let failed = Email { state: EmailState::Failed, ..waiting(Topic::Update) };
    let emails = [failed, Email { has_task: true, ..failed }, Email { is_held: true, ..failed }];
    let dropped = emails.map(|email| email.on(EmailEvent::Evicted).1.contains(&DropLog));
    assert_eq!(dropped, [true, false, false]);
}

#[test]
fn sent_email_is_never_queued_again() {
    let sent = Email { state: EmailState::Sent, ..waiting(Topic::Cancellation) };
    let (now, deferred) = (Time(0), Attempt::new(None, Some(Time(1))));
    for event in [
        EmailEvent::Scheduled(now),
        EmailEvent::AddressChanged(now),
        EmailEvent::Attempted(&deferred, now),
        EmailEvent::DeliveryErased,
    ] {
        assert_eq!(sent.on(event).0, EmailState::Sent, "{event:?}");
    }
}
