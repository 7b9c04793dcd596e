//! Network partitions. Each node runs in its own network namespace, and its packets are silently
//! dropped in one or both directions.

use std::process::Command;
use std::sync::atomic::Ordering;

use futures_util::future::join_all;

use super::Cluster;
use super::chaos::{Writers, check, wait_for};
use crate::api::Api;
use crate::deadline::until;
use crate::durability::Rng;
use crate::node::Node;
use crate::org::Org;

/// Network namespaces on one bridge, removed on drop.
struct Network {
    names: Vec<String>,
    bridge: String,
    subnet: String,
}

/// An unused MAC address. Packets sent to it are lost.
const UNUSED_MAC: &str = "02:00:00:00:00:fe";

fn ip(words: &str) -> Result<(), String> {
    let output = Command::new("ip").args(words.split(' ')).output().map_err(|e| e.to_string())?;
    if output.status.success() {
        Ok(())
    } else {
        Err(format!("ip {words}: {}", String::from_utf8_lossy(&output.stderr)))
    }
}

impl Network {
    /// Creates `count` namespaces, or returns why that is impossible.
    fn create(count: usize) -> Result<Network, String> {
        let id = std::process::id();
        let mut network = Network {
            names: Vec::new(),
            bridge: format!("g{id}b"),
            subnet: format!("10.{}.{}", 200 + id % 50, id / 50 % 250),
        };
        let bridge = network.bridge.clone();
        ip(&format!("link add {bridge} type bridge"))?;
        ip(&format!("addr add {}.254/24 dev {bridge}", network.subnet))?;
        ip(&format!("link set {bridge} up"))?;
        for n in 0..count {
            let (name, wire) = (format!("g{id}n{n}"), format!("g{id}v{n}"));
            ip(&format!("netns add {name}"))?;
            network.names.push(name.clone());
            ip(&format!("link add {wire} type veth peer name eth0 netns {name}"))?;
            ip(&format!("link set {wire} master {bridge} up"))?;
            ip(&format!("-n {name} addr add {}/24 dev eth0", network.address(n)))?;
            ip(&format!("-n {name} link set eth0 up"))?;
            ip(&format!("-n {name} link set lo up"))?;
        }
        Ok(network)
    }

    fn address(&self, n: usize) -> String {
        format!("{}.{}", self.subnet, n + 1)
    }

    fn listen(&self, n: usize) -> String {
        format!("{}:0", self.address(n))
    }

    fn wrapper_for(&self, n: usize) -> Vec<String> {
        ["ip", "netns", "exec", &self.names[n]].map(str::to_owned).to_vec()
    }

    /// Drops all further packets from `from` to `to`.
    fn cut(&self, from: usize, to: usize) {
        let (name, to) = (&self.names[from], self.address(to));
        ip(&format!("-n {name} neigh replace {to} lladdr {UNUSED_MAC} dev eth0 nud permanent"))
            .unwrap();
    }

    fn heal(&self, from: usize, to: usize) {
        let (name, to) = (&self.names[from], self.address(to));
        ip(&format!("-n {name} neigh del {to} dev eth0")).unwrap();
    }
}

impl Drop for Network {
    fn drop(&mut self) {
        for name in &self.names {
            let _ = ip(&format!("netns del {name}"));
        }
        let _ = ip(&format!("link del {}", self.bridge));
    }
}

#[tokio::test]
async fn network_partitions_lose_and_duplicate_no_writes() {
    let network = match Network::create(3) {
        Ok(network) => network,
        Err(why) => {
            println!("skipped: no network namespaces here ({why})");
            return;
        }
    };
    let first = Node::start_in(&network.wrapper_for(0), &network.listen(0));
    let mut cluster = Cluster { org: Org::on(first).await, others: Vec::new(), first: 1 };
    for n in 1..3 {
        let node = Node::join_in(&cluster.org.node, &network.wrapper_for(n), &network.listen(n));
        cluster.others.push(node);
    }
    cluster.wait_until_all_vote().await;
    let mut rng = Rng::new();
    let nodes: Vec<Api> = (0..3).map(|n| cluster.at(n, &cluster.org.admin.api)).collect();
    let writers = Writers::new();
    let writing = join_all((0..4).map(|_| writers.run(&nodes)));
    let cutting = async {
        let mut partitions = vec!["both ways", "from the leader", "to the leader", "a follower"];
        while !partitions.is_empty() {
            let partition = partitions.swap_remove(rng.below(partitions.len() as u64) as usize);
            wait_for(&writers, 20).await;
            let leader = cluster.leader().await;
            let followers: Vec<usize> = (0..3).filter(|n| *n != leader).collect();
            let lost: Vec<(usize, usize)> = match partition {
                "both ways" => vec![
                    (leader, followers[0]),
                    (leader, followers[1]),
                    (followers[0], leader),
                    (followers[1], leader),
                ],
                "from the leader" => vec![(leader, followers[0]), (leader, followers[1])],
                "to the leader" => vec![(followers[0], leader), (followers[1], leader)],
                _ => {
                    let follower = followers[rng.below(2) as usize];
                    (0..3)
                        .filter(|n| *n != follower)
                        .flat_map(|n| [(n, follower), (follower, n)])
                        .collect()
                }
            };
            eprintln!("node {} leads; cut: {partition} {lost:?}", leader + 1);
            for (from, to) in &lost {
                network.cut(*from, *to);
            }
            if partition != "a follower" {
                until("the others to choose a leader", async || {
                    let seen = cluster.overview(followers[0]).await?;
                    (seen["leader"].as_u64()? != leader as u64 + 1).then_some(())
                })
                .await;
            }
            wait_for(&writers, 20).await;
            for (from, to) in &lost {
                network.heal(*from, *to);
            }
            cluster.leader().await;
        }
        writers.stop.store(true, Ordering::Relaxed);
    };
    tokio::join!(writing, cutting);
    eprintln!("{} acknowledged", writers.count());
    check(&cluster, &writers).await;
}
