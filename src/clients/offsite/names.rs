//! The names of the files at a destination. Each ends with a tag of its cluster, so that
//! installations that share a destination leave each other's copies alone.

use greenroom_domain::id::ClusterId;
use greenroom_domain::time::Time;

const COPY: (&str, &str) = ("greenroom-", ".backup.gz.age");
const ERASURES: (&str, &str) = ("erasures-", ".json.gz.age");

/// The name of the copy of a backup that was made at this time.
pub fn of_copy(at: Time, cluster: ClusterId) -> String {
    format!("{}{}-{}{}", COPY.0, at.to_string().replace(':', "-"), tag(cluster), COPY.1)
}

/// When a copy's backup was made; `None` for any other file.
pub fn time_of(name: &str) -> Option<Time> {
    let (time, _) = name.strip_prefix(COPY.0)?.strip_suffix(COPY.1)?.rsplit_once('-')?;
    let (day, clock) = time.split_once('T')?;
    Time::parse(&format!("{day}T{}", clock.replace('-', ":")))
}

/// Whether this cluster made a copy.
pub fn is_copy_of(name: &str, cluster: ClusterId) -> bool {
    time_of(name).is_some_and(|at| name == of_copy(at, cluster))
}

/// The name of a cluster's list of erased people.
pub fn of_erasures(cluster: ClusterId) -> String {
    format!("{}{}{}", ERASURES.0, tag(cluster), ERASURES.1)
}

/// Whether a file is such a list.
pub fn is_erasures(name: &str) -> bool {
    name.starts_with(ERASURES.0) && name.ends_with(ERASURES.1)
}

/// The random end of the id.
fn tag(cluster: ClusterId) -> String {
    format!("{:08x}", cluster.0.as_u128() as u32)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_copy_is_recognised_only_by_its_own_cluster() {
        let [own, other] = [7, 8].map(|n| ClusterId(uuid::Uuid::from_u128(n)));
        let name = of_copy(Time(1_795_000_000_123), own);
        assert_eq!(time_of(&name), Some(Time(1_795_000_000_123)), "{name}");
        assert!(is_copy_of(&name, own) && !is_copy_of(&name, other));
        assert!(!is_copy_of(&format!("{name}.unfinished"), own));
        assert!(is_erasures(&of_erasures(own)) && time_of(&of_erasures(own)).is_none());
    }
}
