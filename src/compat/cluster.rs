//! The released paths of `greenroom::cluster`.

pub use greenroom_cluster::compat::OnApplied;
pub use greenroom_cluster::{
    ClockAnomaly, ClockAnomaly as Oddity, ClusterOverview, ClusterOverview as Overview,
    InboundPeer as Guest, InboundPeer, LeaderLocation, LeaderLocation as Seat,
    MemberBuild as Capability, MemberBuild, NodeAdmission as Admission, NodeAdmission,
    NodeBuild as Build, NodeBuild, NodeRole, NodeRole as Role, NodeView,
    PeerHttpHandler as OnGuest, PeerHttpHandler, PeerStream, PeerStream as Way, RaftStatus,
    RaftStatus as Status, Replica, ReplicaOptions, StopReason as Ended, StopReason, Unavailable,
    UndoPreview as Undo, UndoPreview, UpgradeObstacle as Obstacle, UpgradeObstacle,
    UpgradeStatus as Standing, UpgradeStatus, fresh,
};

pub use self::{certificate_authority as authority, reinitialize as anew};
pub mod certificate_authority {
    pub use greenroom_cluster::certificate_authority::{
        NodeKeyPair as MachineKey, NodeKeyPair, certify, fingerprint, found, machine_key,
    };
}
pub mod identity {
    pub use greenroom_cluster::identity::{
        NodeCredentials, NodeCredentials as Papers, NodeIdentity as Identity, NodeIdentity,
        PendingRecovery as Anew, PendingRecovery, SeedPeer as Neighbour, SeedPeer,
    };
}
pub mod reinitialize {
    pub use greenroom_cluster::reinitialize::{
        RecoverableData, RecoverableData as Remains, reinitialize_cluster as begin_anew, remains,
    };
}
