//! Shares a position's link emails, uploads and places among networks and mailboxes.

use std::time::Duration;

use greenroom_auth::cluster_secrets::application_link::ApplicationLink;
use greenroom_auth::rate_limiter::ClientNetwork;
use greenroom_auth::rate_limiter::applications::mailbox;
use greenroom_auth::rate_limiter::daily_usage::{self, Counter};
use greenroom_domain::budget::{Budget, Exhausted, Usage};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::hiring::intake::{CV_BYTES_COUNTED_MIN, DAILY_BYTES_MAX};
use greenroom_domain::language::Language;
use greenroom_domain::limit::CANDIDATES_MAX;
use greenroom_domain::local_time::DAY_MS;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_http::error::ApiError;
use greenroom_http::write::SpooledFile;
use greenroom_services::app::{App, SharedApp};
use greenroom_services::notify::sealed_queue::Sending;
use greenroom_store::query;
use greenroom_store::query::hiring::intake::Opening;

use super::link_email;

/// Links for one position, by network. The total protects the mail server's reputation.
const LINKS: Budget = Budget::new(2_000, 60).with_reserve(1_000);

/// Links to one mailbox. Its plain address has one share, and all its tagged addresses the other.
const MAILBOX_LINKS: Budget = Budget::new(10, 5);

/// Uploaded bytes, by network and by mailbox. A job fair behind one address can use half; after
/// that a share holds forty typical CVs, or one application of any size.
const UPLOADS: Budget =
    Budget::new(DAILY_BYTES_MAX as u64, 10 << 20).with_reserve(DAILY_BYTES_MAX as u64 / 2);

/// A position's candidates, of whom one network can add half. After that it adds ten a day, so
/// that one sender with many mailboxes needs 250 days for the rest.
const PLACES: Budget =
    Budget::new(CANDIDATES_MAX as u64, 10).with_reserve(CANDIDATES_MAX as u64 / 2);

/// Emails a link within the budgets.
///
/// Report a refused recipient as sent, because the difference would reveal which mailboxes exist.
/// A mailbox over its share counts as sent too: it has links that still work.
pub(super) async fn send_link(
    app: &SharedApp,
    from: ClientNetwork,
    opening: Opening,
    link: &ApplicationLink,
    reader: Language,
) -> Result<Sending, ApiError> {
    let (now, to) = (app.replica.now(), mailbox(&link.email));
    let of_position = [Counter::Links, Counter::LinksFrom(from)];
    let is_tagged = link.email.as_str().contains('+');
    let of_mailbox = [Counter::LinksTo(to), Counter::LinksToForm(to, is_tagged)];
    let all = [of_position, of_mailbox].concat();
    let is_admitted = daily_usage::update(&app.limiter, (link.position, now.day()), |usage| {
        if app.limiter.is_enabled() {
            usage.admit(LINKS, of_position[0], of_position[1])?;
            if usage.admit(MAILBOX_LINKS, of_mailbox[0], of_mailbox[1]).is_err() {
                return Ok(false);
            }
        }
        usage.add(&all, 1);
        Ok::<_, Exhausted>(true)
    });
    let retry_after = Duration::from_millis((DAY_MS - now.0.rem_euclid(DAY_MS)) as u64);
    if !is_admitted.map_err(|why| ApiError::Limited { detail: detail(why).into(), retry_after })? {
        return Ok(app.notifier.mail_delay().map_or(Sending::Accepted, |_| Sending::Delayed));
    }
    let sending = link_email::send(app, from, opening, link, reader).await?;
    let refund: &[Counter] = match sending {
        Sending::Accepted | Sending::Delayed => &[],
        Sending::Refused => &of_mailbox,
        Sending::QueueFull => &all,
    };
    let today = (link.position, app.replica.now().day());
    daily_usage::update(&app.limiter, today, |usage| usage.add(refund, -1));
    Ok(sending)
}

/// Counts files against their sender's shares. The command that begins the upload checks the total
/// again, in log order.
pub(super) async fn charge_upload(
    app: &App,
    from: ClientNetwork,
    link: &ApplicationLink,
    files: &[SpooledFile],
) -> Result<(), ApiError> {
    let (position, day) = (link.position, app.replica.now().day());
    let total =
        app.replica.read(move |db| query::hiring::intake::bytes_on(db, position, day)).await?;
    let bytes: usize = files.iter().map(|file| file.content.size().max(CV_BYTES_COUNTED_MIN)).sum();
    let amount = (bytes as u64).min(UPLOADS.share());
    let total = total + bytes as u64 - amount;

    let holders = [Counter::BytesFrom(from), Counter::BytesOf(mailbox(&link.email))];
    daily_usage::update(&app.limiter, (position, day), |usage| {
        let own = usage.get(holders[0]).max(usage.get(holders[1]));
        UPLOADS.admit(Usage { total, own }, amount).map(|()| usage.add(&holders, amount as i64))
    })
    .map_err(refusal)
}

/// Counts an application against its network's share of the places. The command checks the total,
/// because only it knows whether the applicant has a place already.
pub(super) async fn charge_place(
    app: &App,
    from: ClientNetwork,
    link: &ApplicationLink,
) -> Result<(), ApiError> {
    if !app.limiter.is_enabled() {
        return Ok(());
    }

    let (position, day) = (link.position, app.replica.now().day());
    let total =
        app.replica.read(move |db| query::hiring::position::applicant_count(db, position)).await?;

    let holder = Counter::ApplicationsFrom(from);
    daily_usage::update(&app.limiter, (position, day), |usage| {
        let used = Usage { total: total as u64, own: usage.get(holder) };
        if PLACES.admit(used, 1) == Err(Exhausted::Share) {
            return Err(Exhausted::Share);
        }
        usage.add(&[holder], 1);
        Ok(())
    })
    .map_err(refusal)
}

fn refusal(why: Exhausted) -> ApiError {
    let (field, key) = match why {
        Exhausted::Share => ("network", ErrorKey::ApplicationsFullForNetwork),
        Exhausted::Total => ("position_id", ErrorKey::ApplicationsFull),
    };
    Refusal::new(RefusalCode::RateLimited, detail(why)).about(field).with_key(key).into()
}

fn detail(why: Exhausted) -> &'static str {
    match why {
        Exhausted::Share => {
            "this position cannot take more applications from your network or address today; try \
             from another network, or tomorrow"
        }
        Exhausted::Total => "this position cannot take more applications today; try again tomorrow",
    }
}
