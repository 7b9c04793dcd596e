//! Outbox worker. The leader polls for pending emails and webhooks, sends them and records the
//! result.
//!
//! **Invariant:** each delivery is sent at least once, always under the same id. A failure to
//! record the result does not make this leader send it again.
//!
//! **Invariant:** a slow target does not delay the others.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use greenroom_clients::notifications::{DeliveryError, WebhookPayload};
use greenroom_cluster::LeaderLocation;
use greenroom_domain::command::{Command, CommandOutcome, Envelope, HiringCommand};
use greenroom_domain::limit;
use greenroom_domain::time::Time;
use greenroom_store::Fault;
use greenroom_store::query;
use greenroom_store::query::appointment::StoredDelivery;

use crate::app::{App, SharedApp};

const LOOK: Duration = Duration::from_secs(limit::DELIVERY_LOOK_SECONDS);

/// The longest pause between attempts at an email, so that it leaves soon after a fix.
const EMAIL_WAIT_MS_MAX: i64 = 10 * 60 * 1_000;

/// How long an email stays queued: a week covers an admin's absence. It can be retried later.
const EMAIL_QUEUE_MS: i64 = 7 * 24 * 60 * 60 * 1_000;

/// The longest `Retry-After` of a webhook that is honoured in full: the schedule's longest pause.
const RETRY_AFTER_MAX: Duration = Duration::from_secs(24 * 60 * 60);

/// A webhook's name, or `None` for the mail server.
type DeliveryTarget = Option<String>;

/// The targets that have a send in progress.
#[derive(Clone, Default)]
struct ActiveTargets(Arc<Mutex<BTreeSet<DeliveryTarget>>>);

/// Marks a target as active until dropped.
struct TargetGuard {
    busy: ActiveTargets,
    target: DeliveryTarget,
}

/// Sends due deliveries until shutdown: on becoming leader, then every two seconds.
pub async fn run(app: SharedApp) {
    if app.post.is_silent() {
        return;
    }
    let busy = ActiveTargets::default();
    let mut look = tokio::time::interval(LOOK);
    look.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    let mut is_first = true;
    let mut seat = app.replica.watch_seat();
    loop {
        tokio::select! {
            () = app.stopping() => return,
            _ = look.tick() => {}
            changed = seat.changed() => match changed {
                Ok(()) => look.reset_immediately(),
                Err(_) => return,
            },
        }
        if *seat.borrow_and_update() == LeaderLocation::Here
            && app.replica.is_time_settled()
            && let Err(fault) = look_around(&app, &busy, std::mem::take(&mut is_first)).await
        {
            tracing::error!(%fault, "cannot read pending deliveries");
        }
    }
}

/// Starts one task for each idle target that has due deliveries. The first time, failed emails are
/// due early, because a restart may have brought corrected settings.
async fn look_around(app: &SharedApp, busy: &ActiveTargets, is_first: bool) -> Result<(), Fault> {
    // Copy before reading, or a delivery that finishes in between would be sent twice.
    let under_way = busy.open().clone();
    let now = app.replica.now();
    let until = now.plus_ms(if is_first { EMAIL_WAIT_MS_MAX } else { 0 });
    let is_due = |one: &StoredDelivery| {
        one.again_at <= Some(now) || one.hook.is_none() && one.error.is_some()
    };
    // Read all due deliveries, so that a slow target's backlog cannot hide the others.
    let read =
        move |db: &query::Connection| query::appointment::due(db, until, limit::DELIVERIES_MAX);
    let mut lines: BTreeMap<DeliveryTarget, Vec<StoredDelivery>> = BTreeMap::new();
    for one in app.replica.read(read).await?.into_iter().filter(is_due) {
        lines.entry(one.hook.clone()).or_default().push(one);
    }
    lines.retain(|target, _| !under_way.contains(target));
    for (target, mut line) in lines {
        line.truncate(limit::DELIVERIES_A_LOOK);
        tokio::spawn(carry(app.clone(), line, busy.take(target)));
    }
    Ok(())
}

/// Sends one target's deliveries in order.
async fn carry(app: SharedApp, line: Vec<StoredDelivery>, _place: TargetGuard) {
    let mut outage: Option<DeliveryError> = None;
    for one in line {
        if !leads(&app) {
            return;
        }
        // Repeating a refused login for every queued email could lock the account.
        if outage.is_some() {
            note(&app, &one, outage.clone()).await;
            continue;
        }
        let told = match (&one.hook, one.person) {
            (Some(hook), _) => Ok(tell(&app, hook, &one).await),
            (None, Some(person)) => super::emails::send(&app, person, &one).await,
            (None, None) => Ok(Err(DeliveryError::lasting("the delivery has no recipient"))),
        };
        match told {
            Ok(told) => {
                outage = told.clone().err().filter(|error| error.is_outage);
                note(&app, &one, told.err()).await;
            }
            Err(fault) => {
                tracing::error!(delivery = %one.id, %fault, "cannot prepare an email");
                return;
            }
        }
    }
}

fn leads(app: &App) -> bool {
    app.replica.seat() == LeaderLocation::Here && !app.is_stopping()
}

async fn tell(app: &App, hook: &str, one: &StoredDelivery) -> Result<(), DeliveryError> {
    let (id, interview, now) = (one.id, Some(one.interview), app.replica.now());
    let news = WebhookPayload { id, event: &one.event, at: one.at, interview, now };
    app.post.tell(hook, &news).await
}

/// Records the result, retrying until that succeeds or leadership is lost. The target stays blocked
/// meanwhile; otherwise a full disk would resend the delivery every two seconds.
async fn note(app: &App, one: &StoredDelivery, trouble: Option<DeliveryError>) {
    let again_at = trouble.as_ref().and_then(|error| next_attempt(one, error, app.replica.now()));
    let error = trouble.map(|trouble| {
        trouble.why.chars().take(limit::DELIVERY_ERROR_CHARS_MAX).collect::<String>()
    });
    let to = one.hook.as_deref().unwrap_or("the mail server");
    match &error {
        None => tracing::debug!(delivery = %one.id, to, "delivery sent"),
        Some(why) if again_at.is_some() => {
            tracing::warn!(delivery = %one.id, to, why, "delivery failed; will retry");
        }
        Some(why) => tracing::warn!(delivery = %one.id, to, why, "delivery failed permanently"),
    }
    loop {
        let sent = HiringCommand::Sent { delivery: one.id, error: error.clone(), again_at };
        let command = Command::Hire(Box::new(sent));
        match app.replica.propose(Envelope::own(app.replica.now(), command)).await {
            Ok(CommandOutcome::Done) => return,
            Ok(outcome) => tracing::warn!(?outcome, "cannot record a delivery result yet"),
            Err(unavailable) => {
                tracing::warn!(%unavailable, "cannot record a delivery result yet");
            }
        }
        // The new leader will send it again.
        if !leads(app) {
            return;
        }
        tokio::time::sleep(LOOK).await;
    }
}

/// When to retry a failed delivery; `None` to give up.
fn next_attempt(one: &StoredDelivery, error: &DeliveryError, now: Time) -> Option<Time> {
    let scheduled = again_at(one.attempts, now);
    if !error.passes {
        None
    } else if one.hook.is_some() {
        let requested = error.retry_after.unwrap_or_default().min(RETRY_AFTER_MAX);
        Some(scheduled?.max(now.plus_ms(requested.as_millis() as i64)))
    } else {
        let latest = now.plus_ms(EMAIL_WAIT_MS_MAX);
        (now < one.at.plus_ms(EMAIL_QUEUE_MS))
            .then(|| scheduled.map_or(latest, |at| at.min(latest)))
    }
}

/// The time of the next retry, given the number of earlier attempts; `None` to give up.
fn again_at(attempts: u32, now: Time) -> Option<Time> {
    let seconds = limit::DELIVERY_WAITS_SECONDS.get(attempts as usize)?;
    Some(now.plus_ms(seconds * 1_000))
}

impl ActiveTargets {
    fn open(&self) -> MutexGuard<'_, BTreeSet<DeliveryTarget>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn take(&self, target: DeliveryTarget) -> TargetGuard {
        self.open().insert(target.clone());
        TargetGuard { busy: self.clone(), target }
    }
}

impl Drop for TargetGuard {
    fn drop(&mut self) {
        self.busy.open().remove(&self.target);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn after_each_failure_it_waits_longer_and_then_gives_up() {
        let minutes = |attempts| again_at(attempts, Time(0)).map(|at| at.0 / 1_000);
        let waits: Vec<i64> = (0..9).map_while(minutes).collect();
        assert_eq!(waits, [30, 2 * 60, 10 * 60, 60 * 60, 6 * 60 * 60, 24 * 60 * 60]);
        assert_eq!(again_at(6, Time(0)), None);
    }

    #[test]
    fn an_email_stays_queued_for_a_week_however_often_it_failed() {
        let (id, at) = (uuid::Uuid::nil(), Time(0));
        let email = |attempts| StoredDelivery {
            id,
            interview: greenroom_domain::id::InterviewId(id),
            event: "appointment".to_owned(),
            person: None,
            hook: None,
            at,
            attempts,
            again_at: Some(at),
            error: None,
        };
        let next = |attempts, now| next_attempt(&email(attempts), &DeliveryError::passing(""), now);
        assert_eq!(next(0, at), Some(Time(30_000)));
        assert_eq!([next(4, at), next(900, at)], [Some(Time(EMAIL_WAIT_MS_MAX)); 2]);
        assert_eq!(next(900, Time(EMAIL_QUEUE_MS)), None);
    }

    #[test]
    fn a_target_is_free_again_when_its_line_is_through() {
        let busy = ActiveTargets::default();
        let (letters, hook) = (busy.take(None), busy.take(Some("ATS".to_owned())));
        drop(letters);
        assert_eq!(*busy.open(), BTreeSet::from([Some("ATS".to_owned())]));
        drop(hook);
        assert!(busy.open().is_empty());
    }
}
