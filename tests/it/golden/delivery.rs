//! Samples of the commands on delivery results and readers' time zones.

use greenroom_domain::command::Command;
use greenroom_domain::id::PersonId;
use greenroom_domain::mail::DeliveryCommand;
use greenroom_domain::mail::lifecycle::Attempt;
use greenroom_domain::time::Time;
use uuid::Uuid;

/// The number of variants.
pub(super) const KINDS: usize = 3;

pub(super) fn variant_index(step: &DeliveryCommand) -> usize {
    match step {
        DeliveryCommand::Record { .. } => 0,
        DeliveryCommand::ReportZone { .. } => 1,
        DeliveryCommand::ChooseZone { .. } => 2,
    }
}

pub(super) fn commands() -> Vec<Command> {
    let (person, delivery) = (PersonId(Uuid::from_u128(1)), Uuid::from_u128(2));
    let record = |attempt| DeliveryCommand::Record { delivery, attempt }.into();
    vec![
        record(Attempt::Accepted {}),
        record(Attempt::Deferred { error: "busy".to_owned(), again_at: Time(30_000) }),
        record(Attempt::Failed { error: "refused".to_owned() }),
        record(Attempt::Missed { error: "too late".to_owned() }),
        record(Attempt::Obsolete { error: "replaced".to_owned() }),
        DeliveryCommand::ReportZone { person, time_zone: "Asia/Tokyo".to_owned() }.into(),
        DeliveryCommand::ChooseZone { person, time_zone: "Europe/Kyiv".to_owned() }.into(),
    ]
}
