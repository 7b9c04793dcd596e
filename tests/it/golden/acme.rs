//! Samples of the commands that order a certificate.

use greenroom_domain::acme::{
    AcmeCertificate, AcmeChallenge, AcmeCommand, AcmeFailure, AcmeRequest, FailureCause, KeyText,
    PendingOrder,
};
use greenroom_domain::command::Command;
use greenroom_domain::time::Time;

/// The number of variants.
pub(super) const KINDS: usize = 9;

pub(super) fn variant_index(step: &AcmeCommand) -> usize {
    match step {
        AcmeCommand::Begin { .. } => 0,
        AcmeCommand::StoreAccount { .. } => 1,
        AcmeCommand::PublishChallenge(_) => 2,
        AcmeCommand::StoreCertificate { .. } => 3,
        AcmeCommand::Fail { .. } => 4,
        AcmeCommand::ScheduleRenewal { .. } => 5,
        AcmeCommand::Retry => 6,
        AcmeCommand::StoreOrder(_) => 7,
        AcmeCommand::Postpone { .. } => 8,
    }
}

pub(super) fn commands() -> Vec<Command> {
    let retry_at = Time(1_800_000_000_000);
    let request = AcmeRequest {
        domain: "rooms.example.org".into(),
        directory: "https://ca.example.org/directory".into(),
        options: "ab12".into(),
    };
    let certificate = AcmeCertificate {
        domain: request.domain.clone(),
        directory: request.directory.clone(),
        chain: "chain".into(),
        key: KeyText("private".into()),
        not_before: retry_at,
        not_after: retry_at.plus_ms(1_000),
    };
    let failure = AcmeFailure { cause: FailureCause::WrongServer, detail: "404".into() };
    let steps = [
        AcmeCommand::Begin { request, retry_at },
        AcmeCommand::StoreAccount { credentials: KeyText("private".into()) },
        AcmeCommand::PublishChallenge(AcmeChallenge { token: "t".into(), response: "t.k".into() }),
        AcmeCommand::StoreCertificate { certificate, retry_at },
        AcmeCommand::Fail { failure, retry_at },
        AcmeCommand::ScheduleRenewal { renew_at: retry_at },
        AcmeCommand::Retry,
    ];
    steps.map(|step| Command::Acme(Box::new(step))).to_vec()
}

/// The commands of schema version 24, which resume an order.
pub(super) fn of_version_24() -> [Command; 2] {
    let (url, at) = ("https://ca.example.org/order/1".into(), Time(1_800_000_000_000));
    let order = PendingOrder { url, key: KeyText("private".into()), at };
    [AcmeCommand::StoreOrder(order), AcmeCommand::Postpone { retry_at: at }]
        .map(|step| Command::Acme(Box::new(step)))
}

#[test]
fn debug_output_of_commands_has_no_keys() {
    assert!(!format!("{:?}", (commands(), of_version_24())).contains("private"));
}
