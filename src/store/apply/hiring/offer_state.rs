//! Keeps each offer in step with its candidate's stage, and tells the staff who wait for it.

use greenroom_domain::command::Envelope;
use greenroom_domain::hiring::application_table::Row;
use greenroom_domain::hiring::offer::{OFFER_EVENT, OfferNews, OfferState};
use greenroom_domain::hiring::pipeline::PipelineStage;
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::operations::mail::QueuedEmail;
use greenroom_domain::schema_version::LATER_STEPS;
use rusqlite::{Connection, params};

use crate::Fault;
use crate::apply::operations::outbox;
use crate::apply::{ApplyError, ApplyResult};
use crate::query::hiring::offer;
use crate::query::hiring::position_access::owner;
use crate::query::schema_version;

type Application = (PositionId, PersonId);

/// Call it whenever a candidate's stage may have changed, whichever command changed it.
pub(super) fn follow(
    db: &Connection,
    envelope: &Envelope,
    application: Application,
    stage: PipelineStage,
) -> Result<(), Fault> {
    update(db, envelope, application, stage).map_err(|error| match error {
        ApplyError::Fault(fault) => fault,
        ApplyError::Misfit(error) => error.into(),
        ApplyError::Refused(refusal) => {
            Fault::plain(format!("cannot update an offer: {refusal:?}"))
        }
    })
}

/// Call it when an owner may have changed or left. The person who is now responsible is asked to
/// send the letters that are still due.
pub(super) fn review_owners(db: &Connection) -> Result<(), Fault> {
    if !offer::known(db)? {
        return Ok(());
    }

    // An active owner who was already asked gets no news. Older nodes recompute those offers too.
    let skips_told = schema_version::current(db)? >= LATER_STEPS;
    let positions: Vec<PositionId> = db
        .prepare_cached("SELECT DISTINCT position FROM offer WHERE state = 'open' ORDER BY 1")?
        .query_map([], |row| row.get(0))?
        .collect::<Result<_, _>>()?;
    for position in positions {
        let told = owner::active_owner(db, position)?.filter(|_| skips_told).map(|it| it.id);
        db.prepare_cached(
            "INSERT INTO pipeline_stale (person) SELECT person FROM offer
             WHERE position = ?1 AND state = 'open' AND letter IS NULL
             AND (?2 IS NULL OR told IS NOT ?2) ORDER BY person",
        )?
        .execute(params![position, told])?;
    }
    Ok(())
}

fn update(
    db: &Connection,
    envelope: &Envelope,
    application @ (position, person): Application,
    stage: PipelineStage,
) -> ApplyResult<()> {
    let stored = offer::of(db, application)?;
    if stored.is_none() && (stage != PipelineStage::Offer || !offer::known(db)?) {
        return Ok(());
    }

    let owner = owner::responsible(db, position)?.map(|owner| owner.id);
    let was_open = stored.as_ref().is_some_and(|offer| offer.state == OfferState::Open);
    let Some(state) = Row::of(stage).offer else {
        db.prepare_cached("DELETE FROM offer WHERE position = ?1 AND person = ?2")?
            .execute(application)?;
        return tell(db, envelope, application, OfferNews::Retracted, owner.filter(|_| was_open));
    };

    let told = owner.filter(|_| state == OfferState::Open);
    db.prepare_cached(
        "INSERT INTO offer (position, person, at, state, told) VALUES (?1, ?2, ?3, ?4, ?5)
         ON CONFLICT DO UPDATE SET state = ?4, told = ?5",
    )?
    .execute(params![position, person, envelope.at.0, state.as_str(), told])?;

    let news = match (stored.as_ref().map(|offer| offer.state), state) {
        (Some(before), _) if before == state => None,
        (Some(OfferState::Accepted | OfferState::Declined), OfferState::Open) => {
            Some(OfferNews::Reopened)
        }
        (_, OfferState::Accepted) => Some(OfferNews::Accepted),
        (_, OfferState::Declined) => Some(OfferNews::Declined),
        (Some(OfferState::Open), _) if stage == PipelineStage::Withdrawn => {
            Some(OfferNews::Withdrawn)
        }
        (Some(OfferState::Open), _) => {
            return tell(db, envelope, application, OfferNews::Retracted, owner);
        }
        _ => None,
    };
    let Some(news) = news else {
        let is_due = stored.is_none_or(|offer| offer.letter.is_none() && offer.told != told);
        return tell(db, envelope, application, OfferNews::ToSend, told.filter(|_| is_due));
    };

    let decider = offer::decider(db, application)?.filter(|decider| Some(*decider) != owner);
    tell(db, envelope, application, news, decider)?;
    // The owner has a task, with an email, about every withdrawal.
    tell(db, envelope, application, news, owner.filter(|_| news != OfferNews::Withdrawn))
}

/// The author of a change needs no email about it.
fn tell(
    db: &Connection,
    envelope: &Envelope,
    (position, person): Application,
    news: OfferNews,
    to: Option<PersonId>,
) -> ApplyResult<()> {
    let Some(to) = to.filter(|to| Some(*to) != envelope.by) else { return Ok(()) };
    if owner::active_manager(db, position, to)?.is_none() {
        return Ok(());
    }

    let email = QueuedEmail {
        position: Some(position),
        candidate: Some(person),
        reference: news.as_str().to_owned(),
        ..QueuedEmail::new(OFFER_EVENT, to)
    };
    outbox::emails::queue(db, envelope.at, &email)
}
