//! Resource usage of this process, from `/proc`. Unavailable values are 0.

use std::fs;

/// Resident memory, in bytes.
pub fn memory_bytes() -> u64 {
    let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
    number(&status, "VmRSS:").unwrap_or(0) << 10
}

/// Open files and sockets.
pub fn open_files() -> u64 {
    // Linux 6.2 and later report the count as the size; listing 40,000 takes milliseconds.
    match fs::metadata("/proc/self/fd").map_or(0, |folder| folder.len()) {
        // The listing itself opens one more.
        0 => fs::read_dir("/proc/self/fd").map_or(0, |all| all.count().saturating_sub(1) as u64),
        count => count,
    }
}

/// The limit on open files.
pub fn open_files_max() -> u64 {
    let limits = fs::read_to_string("/proc/self/limits").unwrap_or_default();
    number(&limits, "Max open files").unwrap_or(0)
}

/// The first number on the line that starts with `name`, in a `/proc` file.
pub fn number(text: &str, name: &str) -> Option<u64> {
    let line = text.lines().find_map(|line| line.strip_prefix(name))?;
    line.split_whitespace().next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn memory_and_open_files_are_read_from_proc() {
        assert!(memory_bytes() > 1 << 20, "{}", memory_bytes());
        let before = open_files();
        let held: Vec<_> = (0..200).map(|_| fs::File::open("/proc/self/status").unwrap()).collect();
        // Other tests open and close some meanwhile.
        assert!(open_files() > before + 100, "{} after {before}", open_files());
        assert!(open_files_max() >= open_files(), "{}", open_files_max());
        drop(held);
    }
}
