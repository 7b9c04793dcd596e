//! Computes the times that an offer has left. It uses time zone data, so the state machine must not
//! call it.

use std::collections::BTreeSet;

use greenroom_domain::hiring::availability::FreeTime;
use greenroom_domain::hiring::booking::{BookingOffer, EligibleInterviewer, period_of};
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::local_time::{TimeOfDay, Zone, local_days};
use greenroom_domain::periods::{self, Period};
use greenroom_domain::time::Time;
use rusqlite::Connection;

use super::{ActiveLink, can_interview};
use crate::Fault;
use crate::query::hiring::availability;

const MINUTE_MS: i64 = 60_000;
const DAY_MS: i64 = 24 * 60 * MINUTE_MS;

/// The distance between slots within a free period.
const STEP_MS: i64 = 30 * MINUTE_MS;

/// An offer with the free time of its interviewers.
pub struct SlotFinder {
    offer: BookingOffer,
    minutes: u32,
    earliest: Time,
    interviewers: Vec<FreeInterviewer>,
    /// The candidate's other interviews.
    taken: Vec<Period>,
    /// The start of the interview that is being moved.
    current: Option<Time>,
}

struct FreeInterviewer {
    person: PersonId,
    periods: Vec<Period>,
    /// `None` for times picked by hand, and for a person without hours.
    rules: Option<FreeTime>,
}

impl SlotFinder {
    /// The slots of a link.
    pub fn of_link(db: &Connection, active: &ActiveLink, now: Time) -> Result<SlotFinder, Fault> {
        let link = &active.link;
        let finder = Self::of_offer(
            db,
            link.position,
            active.offer(),
            active.minutes(),
            now,
            link.interview,
        )?;
        Ok(SlotFinder {
            taken: booked(db, link.person, range_of(&link.offer), link.interview)?,
            current: active.booked.as_ref().map(|(_, appointment)| appointment.starts_at),
            ..finder
        })
    }

    /// The slots of an offer to any candidate. The interview `except` blocks nothing.
    pub fn of_offer(
        db: &Connection,
        position: PositionId,
        offer: BookingOffer,
        minutes: u32,
        now: Time,
        except: Option<InterviewId>,
    ) -> Result<SlotFinder, Fault> {
        let range = range_of(&offer);
        let mut interviewers = Vec::new();
        for &person in &offer.interviewers {
            let mut free = FreeInterviewer { person, periods: Vec::new(), rules: None };
            let is_fit = can_interview(db, position, person)?;
            if is_fit && !offer.times.is_empty() {
                free.periods = periods::subtract(&[range], &booked(db, person, range, except)?);
            } else if is_fit
                && let Some(rules) = availability::free_time(db, person, range, now, except)?
            {
                let days = local_days(&rules.time_zone, offer.from, offer.until);
                free.periods = periods::intersect(&rules.periods, days.as_slice());
                free.rules = Some(rules);
            }
            interviewers.push(free);
        }
        let earliest = now.plus_ms(i64::from(offer.notice_hours) * 60 * MINUTE_MS);
        Ok(SlotFinder { offer, minutes, earliest, interviewers, taken: Vec::new(), current: None })
    }

    /// All start times, in order: the start of each free period, then full and half hours.
    pub fn slots(&self) -> Vec<Time> {
        let starts: BTreeSet<Time> =
            self.panels().flat_map(|(panel, free)| self.starts(panel, &free)).collect();
        starts.into_iter().collect()
    }

    /// How many interviews fit if candidates leave no gaps.
    pub fn capacity(&self) -> usize {
        self.panels().map(|(panel, free)| self.pack(panel, &free)).sum()
    }

    /// Who can take an interview at this time; empty if it cannot be booked. A free time on five
    /// minutes need not be a slot, because another booking can shift those on a candidate's page.
    pub fn eligible(&self, starts_at: Time) -> Vec<EligibleInterviewer> {
        let wanted = period_of(starts_at, self.minutes);
        let is_round = self.offer.times.is_empty() && starts_at.0 % (5 * MINUTE_MS) == 0;
        let is_offered = is_round || self.slots().contains(&starts_at);
        let is_free = |free: &Vec<Period>| covers(free, wanted);
        if !is_offered || !self.allows(starts_at) || !self.groups().iter().any(is_free) {
            return Vec::new();
        }
        let free = self.interviewers.iter().filter(|one| is_free(&one.periods));
        free.map(|one| one.limits_at(starts_at)).collect()
    }

    /// The time zone of the first interviewer who has hours.
    pub fn time_zone(&self) -> Option<&str> {
        self.interviewers.iter().find_map(|one| Some(one.rules.as_ref()?.time_zone.as_str()))
    }

    /// The free periods of the whole panel, or of each member of the pool.
    fn groups(&self) -> Vec<Vec<Period>> {
        let each = self.interviewers.iter().map(|one| periods::subtract(&one.periods, &self.taken));
        if self.offer.pool {
            each.collect()
        } else {
            each.reduce(|all, next| periods::intersect(&all, &next)).into_iter().collect()
        }
    }

    /// Each of [`Self::groups`] with its interviewers.
    fn panels(&self) -> impl Iterator<Item = (&[FreeInterviewer], Vec<Period>)> {
        let size = if self.offer.pool { 1 } else { self.interviewers.len().max(1) };
        self.interviewers.chunks(size).zip(self.groups())
    }

    fn starts(&self, panel: &[FreeInterviewer], free: &[Period]) -> Vec<Time> {
        let mut starts = self.offer.times.clone();
        if starts.is_empty() {
            let zone = panel.iter().find_map(|one| Zone::named(&one.rules.as_ref()?.time_zone));
            let zone = zone.unwrap_or(Zone::UTC);
            for &Period { from, until } in free {
                let midnight = zone.at(zone.date_of(from), TimeOfDay(0));
                let round = from.0 + STEP_MS - (from.0 - midnight.0).rem_euclid(STEP_MS);
                starts.push(from);
                starts.extend((round..until.0).step_by(STEP_MS as usize).map(Time));
            }
        }
        starts.retain(|at| self.allows(*at) && covers(free, period_of(*at, self.minutes)));
        starts
    }

    fn allows(&self, starts_at: Time) -> bool {
        starts_at >= self.earliest && Some(starts_at) != self.current
    }

    /// Fills a panel's free time from the start, and counts the interviews.
    fn pack(&self, panel: &[FreeInterviewer], free: &[Period]) -> usize {
        let rules = || panel.iter().filter_map(|one| one.rules.as_ref());
        let buffer = rules().map(|rules| rules.buffer_minutes).max().unwrap_or(0);
        let mut packed: Vec<Time> = Vec::new();
        for slot in self.starts(panel, free) {
            let ready = packed.last().map(|last| period_of(*last, self.minutes + buffer).until);
            // The end of an interview starts a free period, and so becomes a slot.
            let at = ready.filter(|_| self.offer.times.is_empty()).map_or(slot, |at| at.max(slot));
            let is_full = |rules: &FreeTime| {
                rules.daily_max.is_some_and(|max| {
                    let midnight = rules.day_of(at).from;
                    packed.iter().rev().take_while(|at| **at >= midnight).count() >= max as usize
                })
            };
            let fits = Some(at) >= ready && covers(free, period_of(at, self.minutes));
            if fits && !rules().any(is_full) {
                packed.push(at);
            }
        }
        packed.len()
    }
}

impl FreeInterviewer {
    fn limits_at(&self, at: Time) -> EligibleInterviewer {
        let rules = self.rules.as_ref();
        EligibleInterviewer {
            person: self.person,
            buffer_minutes: rules.map_or(0, |rules| rules.buffer_minutes),
            daily_max: rules.and_then(|rules| Some((rules.day_of(at), rules.daily_max?))),
        }
    }
}

/// The offer's days in every time zone.
fn range_of(offer: &BookingOffer) -> Period {
    Period { from: Time((offer.from.0 - 1) * DAY_MS), until: Time((offer.until.0 + 2) * DAY_MS) }
}

/// Whether one of the sorted, disjoint periods contains `wanted`.
fn covers(free: &[Period], wanted: Period) -> bool {
    let first = free.partition_point(|period| period.until < wanted.until);
    free.get(first).is_some_and(|period| period.from <= wanted.from)
}

fn booked(
    db: &Connection,
    person: PersonId,
    range: Period,
    except: Option<InterviewId>,
) -> Result<Vec<Period>, Fault> {
    let interviews = availability::interviews(db, person, range)?.into_iter();
    let blocking = interviews.filter(|one| !one.is_over && Some(one.id) != except);
    Ok(periods::merge(blocking.map(|one| one.period).collect()))
}
