//! How much memory this process may use, which decides the default models.

use std::path::Path;

use greenroom_runtime::telemetry::process::number;

/// The machine's memory, or the lowest limit of this process's cgroup and its ancestors.
pub fn memory_limit_bytes() -> Option<u64> {
    lowest_limit(|path| std::fs::read_to_string(path).unwrap_or_default())
}

fn lowest_limit(read: impl Fn(&Path) -> String) -> Option<u64> {
    let machine = number(&read(Path::new("/proc/meminfo")), "MemTotal:").map(|kib| kib << 10);
    let mut limits = Vec::from_iter(machine);
    for line in read(Path::new("/proc/self/cgroup")).lines() {
        let (mount, files, group) = match line.splitn(3, ':').collect::<Vec<_>>()[..] {
            [_, "", group] => ("/sys/fs/cgroup", &["memory.max", "memory.high"][..], group),
            [_, "memory", group] => {
                ("/sys/fs/cgroup/memory", &["memory.limit_in_bytes"][..], group)
            }
            _ => continue,
        };
        for ancestor in Path::new(group.trim_start_matches('/')).ancestors() {
            let texts = files.iter().map(|file| read(&Path::new(mount).join(ancestor).join(file)));
            limits.extend(texts.filter_map(|text| text.trim().parse::<u64>().ok()));
        }
    }
    limits.into_iter().min()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_lowest_limit_of_the_machine_and_its_cgroups_counts() {
        for (groups, file, limit, expected) in [
            ("0::/", "memory.max", "max\n", 4096),
            ("0::/", "memory.max", "9000\n", 4096),
            ("0::/", "memory.max", "1000\n", 1000),
            ("0::/a.slice/b.service", "a.slice/b.service/memory.high", "1000\n", 1000),
            ("0::/a.slice/b.service", "a.slice/memory.max", "1000\n", 1000),
            ("0::/a.slice/b.service", "a.slice/c.service/memory.max", "1000\n", 4096),
            ("5:cpu:/\n4:memory:/docker/1", "memory/memory.limit_in_bytes", "1000\n", 1000),
        ] {
            let read = |path: &Path| match path.to_str().unwrap() {
                "/proc/meminfo" => "MemTotal:   4 kB\n".to_owned(),
                "/proc/self/cgroup" => groups.to_owned(),
                path if path == format!("/sys/fs/cgroup/{file}") => limit.to_owned(),
                _ => String::new(),
            };
            assert_eq!(lowest_limit(read), Some(expected), "{groups} {file}");
        }
        assert_eq!(lowest_limit(|_| String::new()), None);
    }
}
