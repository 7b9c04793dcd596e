//! Label values of the counters. They are closed sets, so the number of time series is bounded and
//! each is exported from the start.

macro_rules! words {
    ($($(#[$doc:meta])* $name:ident { $($(#[$about:meta])* $one:ident = $word:literal,)* })*) => {$(
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $name {
            $($(#[$about])* $one,)*
        }

        impl $name {
            /// All label values.
            pub(super) const ALL: &[&str] = &[$($word),*];

            /// Its label value.
            pub const fn word(self) -> &'static str {
                match self {
                    $($name::$one => $word,)*
                }
            }
        }
    )*};
}

/// Which way a frame goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FrameDirection {
    /// From the client.
    In,
    /// To the client.
    Out,
}

words! {
    /// The result of a sign-in attempt.
    LoginResult {
        /// Signed in.
        Ok = "ok",
        /// Wrong email address or password.
        Wrong = "wrong",
        /// Refused, because too many were waiting.
        Busy = "busy",
    }

    /// How a scheduled backup ended.
    BackupResult {
        /// Written and verified.
        Verified = "verified",
        /// Written, but a check failed.
        Unverified = "unverified",
        /// Not written.
        Failed = "failed",
    }

    /// Where the events of a resume came from.
    ResumeSource {
        /// The room's memory.
        Ring = "ring",
        /// The store.
        Store = "store",
        /// A snapshot, because the requested position does not exist.
        Snapshot = "snapshot",
    }

    /// Why a socket is closed.
    Closed {
        /// The client closed it, or is gone.
        Left = "left",
        /// The interview is over.
        Finished = "finished",
        /// The node is stopping or is no longer the leader.
        Moved = "moved",
        /// The session, membership or ticket is no longer valid.
        NotAllowed = "not_allowed",
        /// The client reads too slowly, or its person has too many sockets.
        TooMuch = "too_much",
        /// The client sent malformed, oversized or too many frames.
        Misused = "misused",
        /// The room is on another node, which counts the reason.
        Elsewhere = "elsewhere",
    }

    /// An action on a share link.
    ShareLink {
        /// It was created.
        Made = "made",
        /// It was revoked.
        Revoked = "revoked",
    }

    /// The result of exporting a span.
    SpanResult {
        /// The collector accepted it.
        Sent = "sent",
        /// It was dropped, because the collector was slow or refused it.
        Dropped = "dropped",
    }

    /// How a request to the language model ended.
    ModelResult {
        /// With a usable response.
        Ok = "ok",
        /// It was not sent: too many concurrent requests, or the circuit breaker is open.
        NotAsked = "not_asked",
        /// Without a usable response.
        Failed = "failed",
    }
}

impl FrameDirection {
    /// Its label value.
    pub const fn word(self) -> &'static str {
        match self {
            FrameDirection::In => "in",
            FrameDirection::Out => "out",
        }
    }
}

impl Closed {
    /// Maps one of our close codes (`room::protocol`) to its reason.
    pub fn by_code(code: u16) -> Closed {
        match code {
            1000 => Closed::Finished,
            1012 => Closed::Moved,
            1008 => Closed::NotAllowed,
            1013 => Closed::TooMuch,
            _ => Closed::Misused,
        }
    }
}
