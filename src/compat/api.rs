//! The released paths of `greenroom::api`.

pub use crate::compat::entry_points::router;
pub mod openapi {
    pub use greenroom_api::openapi::document;
}
pub mod practice {
    pub mod cv {
        pub use greenroom_api::uploads::text::sort;
    }
}
