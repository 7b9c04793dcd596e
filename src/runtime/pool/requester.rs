//! The requester: a task-local identity that the HTTP layer sets, so that every resource a request
//! uses is charged to its sender without being passed as an argument.

use std::net::{IpAddr, Ipv6Addr};

use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::interview::InterviewKind;
use greenroom_domain::interviews::room::Room;

tokio::task_local! {
    static REQUESTER: Requester;
}

/// An identity with its own share of each pool.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RequesterId {
    /// A person with an account.
    Person(PersonId),
    /// Anonymous callers from one network.
    Address(ClientNetwork),
    /// All members of one interview.
    Room(InterviewId),
    /// The operator's commands.
    Operator,
    /// The node's own background work.
    Node,
}

/// An IPv4 address or an IPv6 /64, because one machine can use a whole /64.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ClientNetwork(IpAddr);

/// A requester and the priority of its request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Requester {
    /// Its identity.
    pub who: RequesterId,
    /// Whether it may use the reserve.
    pub vital: bool,
}

impl ClientNetwork {
    /// The network of an address.
    pub fn of(address: IpAddr) -> ClientNetwork {
        match address.to_canonical() {
            IpAddr::V4(address) => ClientNetwork(address.into()),
            IpAddr::V6(address) => {
                let network = address.to_bits() & !u128::from(u64::MAX);
                ClientNetwork(Ipv6Addr::from_bits(network).into())
            }
        }
    }
}

impl Requester {
    /// The requester for work that no request caused.
    pub const NODE: Requester = Requester { who: RequesterId::Node, vital: false };

    /// The requester for authentication lookups, which are small and which every request needs.
    pub const AUTHENTICATION: Requester = Requester { who: RequesterId::Node, vital: true };

    /// A requester with normal priority.
    pub const fn of(who: RequesterId) -> Requester {
        Requester { who, vital: false }
    }

    /// The requester for a room. Practices are charged to their owner, however many they have.
    pub fn in_room(room: &Room) -> Requester {
        Requester::of(match (room.plan.kind, room.members.keys().next()) {
            (InterviewKind::Practice, Some(owner)) => RequesterId::Person(*owner),
            _ => RequesterId::Room(room.plan.id),
        })
    }

    /// The current task's requester.
    pub fn current() -> Requester {
        REQUESTER.try_with(|requester| *requester).unwrap_or(Requester::NODE)
    }

    /// Runs a future as this requester.
    pub fn during<F: Future>(self, work: F) -> impl Future<Output = F::Output> {
        // An `async fn` would hold `work` twice, once as its argument.
        REQUESTER.scope(self, work)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn client_network_is_an_ipv4_address_or_an_ipv6_prefix() {
        let network = |text: &str| ClientNetwork::of(text.parse().unwrap());
        assert_eq!(network("2001:db8::1"), network("2001:db8::ffff:0:0:1"));
        assert_ne!(network("2001:db8::1"), network("2001:db8:0:1::1"));
        assert_eq!(network("::ffff:192.0.2.1"), network("192.0.2.1"));
        assert_ne!(network("192.0.2.1"), network("192.0.2.2"));
    }

    #[tokio::test]
    async fn current_requester_is_set_only_within_its_scope() {
        let ada =
            Requester { who: RequesterId::Person(PersonId(uuid::Uuid::from_u128(1))), vital: true };
        let seen = ada.during(async {
            tokio::task::yield_now().await;
            Requester::current()
        });
        assert_eq!(seen.await, ada);
        assert_eq!(Requester::current(), Requester::NODE);
    }
}
