//! The released paths of `greenroom::notify`.

pub mod outbox {
    pub use greenroom_services::notify::outbox::run;
}
pub mod reminders {
    pub use greenroom_services::notify::reminders::run;
}
