//! Outbox worker. The leader reads pending emails and webhooks, sends them and records the result.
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
use greenroom_domain::command::{CommandOutcome, Envelope, OutboxCommand};
use greenroom_domain::id::PersonId;
use greenroom_domain::limit;
use greenroom_domain::mail::DeliveryCommand;
use greenroom_domain::mail::lifecycle::Attempt;
use greenroom_domain::time::Time;
use greenroom_store::Fault;
use greenroom_store::query;
use greenroom_store::query::appointment::StoredDelivery;

use super::unsent::Unsent;
use crate::app::{App, SharedApp};
use crate::wakeup::Wakeup;

const POLL_INTERVAL: Duration = Duration::from_secs(limit::DELIVERY_LOOK_SECONDS);

/// The longest pause between attempts at an email, so that it leaves soon after a fix.
const EMAIL_WAIT_MS_MAX: i64 = 10 * 60 * 1_000;

/// How long an email stays queued: a week covers an admin's absence. It can be retried later.
const EMAIL_QUEUE_MS: i64 = 7 * 24 * 60 * 60 * 1_000;

/// The longest `Retry-After` of a webhook that is honoured in full: the schedule's longest pause.
const RETRY_AFTER_MAX: Duration = Duration::from_secs(24 * 60 * 60);

/// Retries of an email whose data cannot be read. A fault that lasts minutes will not pass.
const UNREADABLE_RETRIES_MAX: u32 = 2;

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

/// Sends due deliveries until shutdown: on becoming leader, after a commit, and when a retry is due.
pub async fn run(app: SharedApp) {
    let busy = ActiveTargets::default();
    let mut wakeup = Wakeup::new(&app.replica);
    let mut is_first = true;
    let mut leader = app.replica.watch_leader_location();
    loop {
        super::mail_server::follow(&app).await;
        if *leader.borrow_and_update() == LeaderLocation::Here
            && !app.post.has_no_targets()
            && let Err(fault) = dispatch_due(&app, &busy, std::mem::take(&mut is_first)).await
        {
            tracing::error!(%fault, "cannot read pending deliveries");
        }

        tokio::select! {
            () = app.stopping() => return,
            () = wakeup.wait(POLL_INTERVAL) => {}
            changed = leader.changed() => if changed.is_err() {
                return;
            },
        }
    }
}

/// Starts one task for each idle target that has due deliveries. The first time, failed emails are
/// due early, because a restart may have brought corrected settings.
async fn dispatch_due(app: &SharedApp, busy: &ActiveTargets, is_first: bool) -> Result<(), Fault> {
    // Copy before reading, or a delivery that finishes in between would be sent twice.
    let in_progress = busy.lock().clone();
    let now = app.replica.now();
    let until = now.plus_ms(if is_first { EMAIL_WAIT_MS_MAX } else { 0 });
    let read = move |db: &query::Connection| {
        query::outbox::next_due(db, (now, until), limit::DELIVERIES_A_LOOK)
    };
    let mut queues: BTreeMap<DeliveryTarget, Vec<StoredDelivery>> = BTreeMap::new();
    for queued in app.replica.read(read).await? {
        queues.entry(queued.hook.clone()).or_default().push(queued);
    }
    queues.retain(|target, _| !in_progress.contains(target));
    for (target, queue) in queues {
        tokio::spawn(deliver_all(app.clone(), queue, busy.take(target)));
    }
    Ok(())
}

/// Sends one target's deliveries in order.
async fn deliver_all(app: SharedApp, queue: Vec<StoredDelivery>, _guard: TargetGuard) {
    let mut outage: Option<DeliveryError> = None;
    for queued in queue {
        if !is_leader(&app) {
            return;
        }
        let result = match (&queued.hook, queued.person) {
            (Some(hook), _) => send_webhook(&app, hook, &queued).await.map_err(Unsent::Error),
            (None, Some(person)) => send_email(&app, person, &queued, &mut outage).await,
            (None, None) => Err(Unsent::Obsolete("the delivery has no recipient")),
        };
        record_result(&app, &queued, attempt(&queued, result, app.replica.now())).await;
    }
}

async fn send_email(
    app: &SharedApp,
    to: PersonId,
    queued: &StoredDelivery,
    outage: &mut Option<DeliveryError>,
) -> Result<(), Unsent> {
    let email = super::emails::prepare(app, to, queued).await.map_err(|fault| {
        tracing::error!(delivery = %queued.id, %fault, "cannot prepare an email");
        let error =
            DeliveryError::permanent("cannot build the email; the server's log has the cause");
        let is_transient = queued.attempts < UNREADABLE_RETRIES_MAX;
        Unsent::Error(DeliveryError { is_transient, ..error })
    })??;
    // Repeating a refused login for every queued email could lock the account.
    let result = match outage.take() {
        Some(error) => Err(error),
        None => email.send(app, queued.id).await,
    };
    *outage = result.clone().err().filter(|error| error.is_outage);
    result.map_err(Unsent::Error)
}

fn attempt(queued: &StoredDelivery, result: Result<(), Unsent>, now: Time) -> Attempt {
    match result {
        Ok(()) => Attempt::Accepted {},
        Err(Unsent::Error(error)) => {
            let why = error.why.chars().take(limit::DELIVERY_ERROR_CHARS_MAX).collect();
            Attempt::new(Some(why), next_attempt(queued, &error, now))
        }
        Err(Unsent::Missed) => Attempt::Missed { error: super::emails::TOO_LATE.to_owned() },
        Err(Unsent::Obsolete(why)) => Attempt::Obsolete { error: why.to_owned() },
    }
}

pub(super) fn is_leader(app: &App) -> bool {
    app.replica.leader_location() == LeaderLocation::Here && !app.is_stopping()
}

async fn send_webhook(app: &App, hook: &str, queued: &StoredDelivery) -> Result<(), DeliveryError> {
    let (id, interview, now) = (queued.id, Some(queued.interview), app.replica.now());
    let payload = WebhookPayload { id, event: &queued.event, at: queued.at, interview, now };
    app.post.send_webhook(hook, &payload).await
}

/// Records the result, retrying until that succeeds or leadership is lost. The target stays blocked
/// meanwhile; otherwise a full disk would resend the delivery every two seconds.
async fn record_result(app: &App, queued: &StoredDelivery, attempt: Attempt) {
    let (delivery, error, again_at) = (queued.id, attempt.error(), attempt.again_at());
    let to = queued.hook.as_deref().unwrap_or("the mail server");
    match error {
        None => tracing::debug!(delivery = %queued.id, to, "delivery sent"),
        Some(why) if again_at.is_some() => {
            tracing::warn!(delivery = %queued.id, to, why, "delivery failed; will retry");
        }
        Some(why) => tracing::warn!(delivery = %queued.id, to, why, "delivery failed permanently"),
    }
    loop {
        let is_typed = queued.hook.is_none()
            && app.replica.read(query::mail::has_lifecycle).await.unwrap_or(true);
        let command = if is_typed {
            DeliveryCommand::Record { delivery, attempt: attempt.clone() }.into()
        } else {
            let error = error.map(str::to_owned);
            OutboxCommand::RecordAttempt { delivery, error, again_at }.into()
        };
        match app.replica.propose_command(Envelope::own(app.replica.now(), command)).await {
            Ok(CommandOutcome::Done) => return,
            Ok(outcome) => tracing::warn!(?outcome, "cannot record a delivery result yet"),
            Err(unavailable) => {
                tracing::warn!(%unavailable, "cannot record a delivery result yet");
            }
        }
        // The new leader will send it again.
        if !is_leader(app) {
            return;
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// When to retry a failed delivery; `None` to give up.
fn next_attempt(queued: &StoredDelivery, error: &DeliveryError, now: Time) -> Option<Time> {
    let scheduled = retry_at(queued.attempts, now);
    if !error.is_transient {
        None
    } else if queued.hook.is_some() {
        let requested = error.retry_after.unwrap_or_default().min(RETRY_AFTER_MAX);
        Some(scheduled?.max(now.plus_ms(requested.as_millis() as i64)))
    } else {
        let latest = now.plus_ms(EMAIL_WAIT_MS_MAX);
        (now < queued.at.plus_ms(EMAIL_QUEUE_MS))
            .then(|| scheduled.map_or(latest, |at| at.min(latest)))
    }
}

/// The time of the next retry, given the number of earlier attempts; `None` to give up.
fn retry_at(attempts: u32, now: Time) -> Option<Time> {
    let seconds = limit::DELIVERY_WAITS_SECONDS.get(attempts as usize)?;
    Some(now.plus_ms(seconds * 1_000))
}

impl ActiveTargets {
    fn lock(&self) -> MutexGuard<'_, BTreeSet<DeliveryTarget>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn take(&self, target: DeliveryTarget) -> TargetGuard {
        self.lock().insert(target.clone());
        TargetGuard { busy: self.clone(), target }
    }
}

impl Drop for TargetGuard {
    fn drop(&mut self) {
        self.busy.lock().remove(&self.target);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn retry_delay_grows_until_attempts_run_out() {
        let minutes = |attempts| retry_at(attempts, Time(0)).map(|at| at.0 / 1_000);
        let waits: Vec<i64> = (0..9).map_while(minutes).collect();
        assert_eq!(waits, [30, 2 * 60, 10 * 60, 60 * 60, 6 * 60 * 60, 24 * 60 * 60]);
        assert_eq!(retry_at(6, Time(0)), None);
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
        let next =
            |attempts, now| next_attempt(&email(attempts), &DeliveryError::transient(""), now);
        assert_eq!(next(0, at), Some(Time(30_000)));
        assert_eq!([next(4, at), next(900, at)], [Some(Time(EMAIL_WAIT_MS_MAX)); 2]);
        assert_eq!(next(900, Time(EMAIL_QUEUE_MS)), None);
    }

    #[test]
    fn target_is_released_when_its_guard_is_dropped() {
        let busy = ActiveTargets::default();
        let (email_target, hook) = (busy.take(None), busy.take(Some("ATS".to_owned())));
        drop(email_target);
        assert_eq!(*busy.lock(), BTreeSet::from([Some("ATS".to_owned())]));
        drop(hook);
        assert!(busy.lock().is_empty());
    }
}
