//! Guest sessions, which are opened with a link and limited to one interview.

use greenroom_domain::accounts::person::{Person, Role};
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::limit;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use greenroom_services::app::App;
use greenroom_store::{Fault, query};

/// The path prefix of interview routes.
const INTERVIEWS: &str = "/api/v1/interviews/";

/// Whether a guest session is still valid. A guest who was removed from the interview gets the
/// usual 404 from it. A guest whose role was raised must sign in.
pub(crate) async fn is_valid(
    app: &App,
    person: &Person,
    interview: InterviewId,
) -> Result<bool, Fault> {
    if !matches!(person.role, Role::Candidate | Role::Observer) {
        return Ok(false);
    }
    let id = person.id;
    let found =
        app.replica.read(move |db| query::accounts::person::visit(db, id, interview)).await?;
    Ok(found.is_none_or(|found| is_open(found, app.replica.now())))
}

/// Whether a guest link works for a member with this part, given when the interview ended.
pub fn is_open((part, ended): (MemberRole, Option<Time>), now: Time) -> bool {
    let last = |end: Time| end.plus_ms(limit::VISIT_AFTER_END_SECONDS * 1_000);
    part != MemberRole::Interviewer && ended.is_none_or(|end| last(end) > now)
}

/// Until when a link into the interview works at least: it expires a week after the interview ends.
pub async fn valid_until(
    app: &App,
    person: PersonId,
    interview: InterviewId,
) -> Result<Time, Fault> {
    let found =
        app.replica.read(move |db| query::accounts::person::visit(db, person, interview)).await?;
    let end = found.and_then(|(_, ended)| ended).unwrap_or_else(|| app.replica.now());
    Ok(end.plus_ms(limit::VISIT_AFTER_END_SECONDS * 1_000))
}

/// The id in a path below one interview, as it was sent.
pub(crate) fn interview_segment(path: &str) -> Option<&str> {
    path.strip_prefix(INTERVIEWS).and_then(|rest| rest.split('/').next())
}

/// Refuses paths of other interviews. A percent-encoded id counts as another interview.
pub(crate) fn check_path_in_interview(interview: InterviewId, path: &str) -> Result<(), Refusal> {
    if interview_segment(path).is_none_or(|asked| asked.parse() == Ok(interview)) {
        Ok(())
    } else {
        Err(Refusal::not_found("interview"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn guest_link_expires_after_a_grace_period_and_excludes_interviewers() {
        let end = Time(1_000);
        let last = end.plus_ms(limit::VISIT_AFTER_END_SECONDS * 1_000);
        for (part, ended, now, open) in [
            (MemberRole::Candidate, None, Time(i64::MAX), true),
            (MemberRole::Observer, Some(end), last.plus_ms(-1), true),
            (MemberRole::Candidate, Some(end), last, false),
            (MemberRole::Interviewer, None, end, false),
        ] {
            assert_eq!(is_open((part, ended), now), open, "{part:?} {ended:?} {now:?}");
        }
    }

    #[test]
    fn guest_session_cannot_reach_another_interview_in_any_encoding() {
        let id = "019a0b1c-2d3e-7f40-8a5b-6c7d8e9f0a1b";
        let guest_interview: InterviewId = id.parse().unwrap();
        for (path, is_allowed) in [
            ("/api/v1/me".to_owned(), true),
            ("/api/v1/interviews".to_owned(), true),
            (format!("{INTERVIEWS}{id}"), true),
            (format!("{INTERVIEWS}{id}/events"), true),
            (format!("{INTERVIEWS}{}/events", id.replace('a', "b")), false),
            (format!("{INTERVIEWS}{}", id.replacen('0', "%30", 1)), false),
            (INTERVIEWS.to_owned(), false),
        ] {
            assert_eq!(
                check_path_in_interview(guest_interview, &path).is_ok(),
                is_allowed,
                "{path}"
            );
        }
    }
}
