//! The sample accounts of `greenroom demo`. No setting or request can give a node any.

/// An account that the demo's start page offers.
pub struct DemoLogin {
    /// Its role.
    pub role: String,
    /// Its name.
    pub display_name: String,
    /// Its email address.
    pub email: String,
    /// Its generated password.
    pub password: String,
}
