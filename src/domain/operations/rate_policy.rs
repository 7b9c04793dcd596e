//! Rate limit policies: how many requests of a class one caller of a tier may send per window.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::accounts::person::Role;
use crate::error_key::ErrorKey;
use crate::limit::http as limit;
use crate::refusal::{FieldError, Refusal};

/// The class of a request, by cost and risk.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, ToSchema,
)]
#[serde(rename_all = "snake_case")]
#[schema(as = RequestClass)]
pub enum RateClass {
    /// Signing in and everything else that checks a secret.
    Auth,
    /// Reads.
    Read,
    /// Writes: each needs an fsync on a majority.
    Write,
    /// Files: each starts a process.
    Upload,
    /// Opening a room's socket.
    Socket,
}

/// The tier of a caller.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, ToSchema,
)]
#[serde(rename_all = "snake_case")]
#[schema(as = RateLimitTier)]
pub enum RateTier {
    /// Unauthenticated callers, counted by IP address.
    Anonymous,
    /// Candidates and observers.
    Candidate,
    /// Interviewers and managers.
    Interviewer,
    /// Admins.
    Admin,
    /// Service accounts, and operator commands over the socket in the data directory.
    Service,
}

/// A number of requests per window.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RatePolicy {
    /// At least 1.
    pub requests: u32,
    /// At least 1.
    pub window_seconds: u32,
}

/// The policy of one class and tier, as it is stored and shown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RateRule {
    /// The request class.
    pub class: RateClass,
    /// The caller tier.
    pub tier: RateTier,
    /// Requests per window.
    pub requests: u32,
    /// The window's length.
    pub window_seconds: u32,
}

impl RateClass {
    /// All classes.
    pub const ALL: [RateClass; 5] =
        [RateClass::Auth, RateClass::Read, RateClass::Write, RateClass::Upload, RateClass::Socket];

    /// The name used in headers and the database.
    pub const fn as_str(self) -> &'static str {
        match self {
            RateClass::Auth => "auth",
            RateClass::Read => "read",
            RateClass::Write => "write",
            RateClass::Upload => "upload",
            RateClass::Socket => "socket",
        }
    }
}

impl RateTier {
    /// All tiers.
    pub const ALL: [RateTier; 5] = [
        RateTier::Anonymous,
        RateTier::Candidate,
        RateTier::Interviewer,
        RateTier::Admin,
        RateTier::Service,
    ];

    /// The tier of a role.
    pub const fn of(role: Role) -> RateTier {
        match role {
            Role::Admin => RateTier::Admin,
            Role::Manager | Role::Interviewer => RateTier::Interviewer,
            Role::Candidate | Role::Observer => RateTier::Candidate,
            Role::Service => RateTier::Service,
        }
    }

    /// The value stored in the database.
    pub const fn as_str(self) -> &'static str {
        match self {
            RateTier::Anonymous => "anonymous",
            RateTier::Candidate => "candidate",
            RateTier::Interviewer => "interviewer",
            RateTier::Admin => "admin",
            RateTier::Service => "service",
        }
    }
}

/// The default policy. Web app users send a few requests per second and never reach it. A runaway
/// client gets half of what one core can serve. One IP address may be a whole office.
pub const fn by_default(class: RateClass, tier: RateTier) -> RatePolicy {
    let per_second = match (class, tier) {
        (_, RateTier::Service) => 10_000,
        (RateClass::Auth, _) => 50,
        (RateClass::Read, RateTier::Anonymous) => 500,
        (RateClass::Read, _) => 5_000,
        (RateClass::Write, RateTier::Anonymous) => 50,
        (RateClass::Write, _) => 2_000,
        (RateClass::Upload, _) => 5,
        (RateClass::Socket, _) => 1_000,
    };
    RatePolicy { requests: per_second * 60, window_seconds: 60 }
}

/// Refuses rules with a duplicate class and tier, or a value out of range.
pub fn check(rules: &[RateRule]) -> Result<(), Refusal> {
    let (mut errors, mut seen) = (Vec::new(), BTreeSet::new());
    let most = RateClass::ALL.len() * RateTier::ALL.len();
    if rules.len() > most {
        return Err(Refusal::field("policies", format!("at most {most}, one for each pair")));
    }
    for (n, rule) in rules.iter().enumerate() {
        let mut note = |field: &str, detail: String, key: ErrorKey| {
            errors.push(FieldError::new(format!("policies[{n}].{field}"), detail).with_key(key));
        };
        if rule.requests == 0 {
            note("requests", "must be at least 1".to_owned(), ErrorKey::TooSmall { min: 1 });
        }
        if !(1..=limit::RATE_WINDOW_SECONDS_MAX).contains(&rule.window_seconds) {
            let max = limit::RATE_WINDOW_SECONDS_MAX;
            let key = ErrorKey::OutOfRange { min: 1, max: max as usize };
            note("window_seconds", format!("must be a whole number from 1 to {max}"), key);
        }
        if !seen.insert((rule.class, rule.tier)) {
            note(
                "class",
                "this class and tier are already in the list".to_owned(),
                ErrorKey::Duplicate,
            );
        }
    }
    if errors.is_empty() { Ok(()) } else { Err(Refusal::fields(errors)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn classes_and_tiers_have_the_same_name_in_json_and_sql() {
        for class in RateClass::ALL {
            assert_eq!(serde_json::to_value(class).unwrap(), class.as_str());
        }
        for tier in RateTier::ALL {
            assert_eq!(serde_json::to_value(tier).unwrap(), tier.as_str());
        }
        for role in ["admin", "manager", "interviewer", "candidate", "observer"] {
            let role = Role::parse(role).unwrap();
            assert_eq!(RateTier::of(role).as_str(), role.tier());
        }
    }

    #[test]
    fn invalid_rate_rules_are_reported_by_field() {
        let rule = |requests, window_seconds| RateRule {
            class: RateClass::Read,
            tier: RateTier::Admin,
            requests,
            window_seconds,
        };
        assert_eq!(check(&[]), Ok(()));
        assert_eq!(check(&[rule(1, 1)]), Ok(()));
        let fields = |rules: &[RateRule]| -> Vec<String> {
            let refusal = check(rules).unwrap_err();
            refusal.fields.into_iter().map(|field| field.field).collect()
        };
        assert_eq!(fields(&[rule(0, 0)]), ["policies[0].requests", "policies[0].window_seconds"]);
        assert_eq!(fields(&[rule(1, u32::MAX)]), ["policies[0].window_seconds"]);
        assert_eq!(fields(&[rule(1, 1), rule(2, 2)]), ["policies[1].class"]);
        assert_eq!(fields(&vec![rule(1, 1); 26]), ["policies"]);
    }
}
