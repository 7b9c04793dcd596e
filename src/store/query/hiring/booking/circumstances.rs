//! Loads the facts that decide whether a booking link can be used.

use greenroom_domain::hiring::booking::standing::{Circumstances, LinkEndReason, LinkedInterview};
use greenroom_domain::hiring::pipeline::CandidateStatus;
use greenroom_domain::hiring::position::Round;
use greenroom_domain::hiring::scorecard::HiringDecision;
use greenroom_domain::id::PersonId;
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::schema_version::{LATER_STEPS, PLAN_CHANGES};
use rusqlite::{Connection, params};

use super::{ActiveLink, BookingLink, can_interview, panel_of};
use crate::query::hiring::pipeline::legacy::{self, Blindness};
use crate::{Fault, query};

impl BookingLink {
    /// Loads the rest, or returns why the link cannot be used.
    pub fn standing(&self, db: &Connection) -> Result<Result<ActiveLink, LinkEndReason>, Fault> {
        let mut rounds = query::hiring::position::rounds(db, self.position)?.into_iter();
        let mut round = rounds.find(|round| round.id == self.round);
        let mut booked = None;
        if let Some(interview) = self.interview {
            let room = query::interviews::room::load(db, interview)?
                .filter(|room| room.part(self.person) == Some(MemberRole::Candidate));
            booked =
                room.zip(query::hiring::appointment::of(db, interview)?.map(|one| one.appointment));
        }
        // A booked interview outlives its round, and so does its link.
        if round.is_none() && query::schema_version::current(db)? >= PLAN_CHANGES {
            round = booked.as_ref().map(|(room, appointment)| Round {
                id: self.round.clone(),
                title: "Interview".to_owned(),
                minutes: appointment.minutes,
                competencies: Vec::new(),
                interviewers: panel_of(room),
            });
        }
        let status = query::hiring::applicant_status::of(db, self.position, self.person)?;
        let closed = "SELECT 1 FROM position WHERE id = ?1 AND closed_at IS NOT NULL";
        let (is_paused, is_overtaken) = self.later_steps(db)?;
        let account = query::accounts::person::by_id(db, self.person)?;
        let circumstances = Circumstances {
            is_closed: db.prepare_cached(closed)?.exists([self.position])?,
            has_round: round.is_some(),
            is_suspended: is_paused || account.is_some_and(|account| account.disabled),
            is_overtaken,
            is_withdrawn: status.is_some_and(|one| one.status == CandidateStatus::Withdrawn),
            interview: booked.as_ref().map(|(room, appointment)| {
                let candidates = room.members.values().filter(|one| **one == MemberRole::Candidate);
                let is_fixed = room.started_at.is_some() || candidates.count() > 1;
                LinkedInterview { state: room.state, starts_at: appointment.starts_at, is_fixed }
            }),
        };
        let checked = self.check_active(&circumstances);
        let round = match checked.and(round.ok_or(LinkEndReason::RoundRemoved)) {
            Ok(round) => round,
            Err(reason) => return Ok(Err(reason)),
        };
        let request =
            query::hiring::tasks::adjustments::of_application(db, self.position, self.person)?;
        let interviewers = self.available_interviewers(db, &round)?;
        let mut panel = booked.as_ref().map(|(room, _)| panel_of(room)).unwrap_or_default();
        if query::schema_version::current(db)? >= PLAN_CHANGES {
            panel = query::hiring::staffing::links::remaining(db, self.position, &panel)?;
            if panel.is_empty() {
                let needed = if self.offer.pool { 1 } else { interviewers.len() };
                panel.extend(interviewers.iter().take(needed));
            }
        }
        Ok(Ok(ActiveLink {
            link: self.clone(),
            interviewers,
            panel,
            round,
            booked,
            adjustments: request.map(|request| request.adjustments).unwrap_or_default(),
            circumstances,
        }))
    }

    /// Loads the rest, unless the link cannot be used.
    pub fn if_active(&self, db: &Connection) -> Result<Option<ActiveLink>, Fault> {
        Ok(self.standing(db)?.ok())
    }

    /// Those on offer who can still interview, or else those of the round who can.
    fn available_interviewers(
        &self,
        db: &Connection,
        round: &Round,
    ) -> Result<Vec<PersonId>, Fault> {
        if query::schema_version::current(db)? >= PLAN_CHANGES {
            for people in [&self.offer.interviewers, &round.interviewers] {
                let available =
                    query::hiring::staffing::links::remaining(db, self.position, people)?;
                if !available.is_empty() {
                    return Ok(available);
                }
            }
        }
        Ok(self.offer.interviewers.clone())
    }

    /// Whether the application's state pauses the link, and whether a later round overtakes it.
    pub(crate) fn later_steps(&self, db: &Connection) -> Result<(bool, bool), Fault> {
        if query::schema_version::current(db)? < LATER_STEPS {
            return Ok((self.was_suspended(db)?, false));
        }

        let found = query::hiring::pipeline::application(db, self.position, self.person)?;
        let Some(application) = found else { return Ok((true, false)) };
        let rounds = query::hiring::position::rounds(db, self.position)?;
        let is_unused = self.interview.is_none();
        Ok((
            application.pauses_link(&rounds, self.sent_at, is_unused),
            is_unused && application.overtakes_link(db, &rounds, (&self.round, self.sent_at))?,
        ))
    }

    /// The rule below schema version [`LATER_STEPS`], by which older journals are replayed.
    fn was_suspended(&self, db: &Connection) -> Result<bool, Fault> {
        let status = query::hiring::applicant_status::of(db, self.position, self.person)?;
        let is_declined = self.is_declined(db)?;
        let is_out = status.is_some() || is_declined;
        if query::schema_version::current(db)? < PLAN_CHANGES || !legacy::applies(db)? {
            return Ok(is_out);
        }

        // Older nodes ignore a decision that is hidden from a sender, unless it came after the email.
        if self.is_emailed && (is_declined || status.is_some_and(|one| one.at > self.sent_at)) {
            return Ok(true);
        }
        let application = query::hiring::pipeline::application(db, self.position, self.person)?;
        let Some(application) = application else { return Ok(is_out) };
        let blindness = Blindness::of(db, &application)?;
        let mut all_know = None;
        for sender in self.senders() {
            if can_interview(db, self.position, sender)? {
                let application = blindness.view(sender);
                let seen = application.interviews.iter().filter_map(|one| one.decision());
                let latest = seen.filter(|one| one.at >= self.sent_at).max_by_key(|one| one.at);
                let knows = application.status().is_some()
                    || latest.is_some_and(|one| one.outcome == HiringDecision::Decline);
                all_know = Some(all_know.unwrap_or(true) && knows);
            }
        }
        Ok(all_know.unwrap_or(is_out))
    }

    /// Whether the latest decision since the link was sent is a rejection.
    fn is_declined(&self, db: &Connection) -> Result<bool, Fault> {
        let mut statement = db.prepare_cached(
            "SELECT 1 WHERE 'decline' = (
                 SELECT d.outcome FROM member AS m CROSS JOIN appointment AS a
                 CROSS JOIN decision AS d
                 WHERE m.person = ?1 AND m.part = 'candidate' AND a.interview = m.interview
                 AND a.position = ?2 AND d.interview = m.interview AND d.at >= ?3
                 ORDER BY d.at DESC, d.number DESC, d.interview LIMIT 1)",
        )?;
        let key = params![self.person, self.position, self.sent_at.0];
        Ok(statement.exists(key)?)
    }
}
