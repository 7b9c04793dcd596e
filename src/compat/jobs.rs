//! The released paths of `greenroom::jobs`.

pub use self::{
    abandoned_interviews as lapse, erasure_cleanup as scrub, key_rotation as keys,
    metrics_history as minutes, token_usage as uses,
};
pub use crate::export::{icalendar as calendar, personal_data as takeout};
pub use crate::{documents as document, export};
pub mod abandoned_interviews {
    pub use greenroom_services::jobs::abandoned_interviews::{
        AbandonTimeouts, AbandonTimeouts as Patience, run,
    };
}
pub mod backup {
    pub use greenroom_services::jobs::backup::{
        BackupStatus, BackupStatus as Standing, Backups, MakeBackupError,
        MakeBackupError as NotMade, needed_bytes, run,
    };
}
pub mod erasure_cleanup {
    pub use greenroom_services::jobs::erasure_cleanup::run;
}
pub mod key_rotation {
    pub use crate::compat::adapters::command;
    pub use greenroom_services::jobs::key_rotation::run;
}
pub mod metrics_history {
    pub use greenroom_services::jobs::metrics_history::run;
}
pub mod report {
    pub use greenroom_services::jobs::report::{
        ReportBuilder as Maker, ReportBuilder, ReportQueue as Finished, ReportQueue, channel, run,
    };
}
pub mod retention {
    pub use greenroom_services::jobs::retention::{expire, run};
}
pub mod token_usage {
    pub use greenroom_services::jobs::token_usage::{TokenUsage, TokenUsage as Uses, run};
}
