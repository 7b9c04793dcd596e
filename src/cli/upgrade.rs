//! `greenroom upgrade`: manages the schema version on a running node.

use std::io::IsTerminal;

use serde_json::{Value, json};

use super::GlobalOptions;
use super::exit::CliError;
use super::output;

/// Subcommands of `greenroom upgrade`.
#[derive(clap::Subcommand)]
pub enum UpgradeCommand {
    /// Check that every node supports the newest schema version; exit code 1 if not
    Check {
        /// Print the same JSON as `status`
        #[arg(long)]
        json: bool,
    },
    /// Show the schema version, what each node supports, and what finalizing would change
    Status {
        /// Print the response of `/api/v1/admin/upgrade` as JSON
        #[arg(long)]
        json: bool,
    },
    /// Back up, then migrate to the newest schema version; irreversible with more than one node
    Finalize {
        /// Print the new status as JSON
        #[arg(long)]
        json: bool,
    },
    /// Return to the previous release's schema version, so that it can open the data; single node only
    Undo {
        /// Confirm deleting the data that the older schema cannot store
        #[arg(long)]
        yes: bool,
        /// Print the new status as JSON
        #[arg(long)]
        json: bool,
    },
}

const PATH: &str = "/api/v1/admin/upgrade";

pub(super) async fn run(context: &GlobalOptions, command: UpgradeCommand) -> Result<(), CliError> {
    let settings = context.settings()?;
    let client = context.client(&settings)?;
    let status = client.get(PATH).await?;
    match command {
        UpgradeCommand::Check { json } => {
            if json {
                output::json(&status)?;
            }
            check(&status)
        }
        UpgradeCommand::Status { json } => show(&status, json),
        UpgradeCommand::Finalize { json } => {
            let raised = client.post_slow(&format!("{PATH}/finalize"), &json!({})).await?;
            if status["waits"] == true {
                output::note("The leader made a backup first. It is in that node's backup folder.");
            }

            let level = &raised["level"];
            output::note(&if *level == status["level"] {
                format!("The schema version is already {level}; there was nothing to do.")
            } else {
                format!("The schema version is now {level}.")
            });
            show(&raised, json)
        }
        UpgradeCommand::Undo { yes, json } => {
            may_lose(&status, yes)?;
            let body = json!({"accept_loss": true});
            let lowered = client.post(&format!("{PATH}/undo"), &body).await?;
            output::note(&format!(
                "The schema version is now {} and will not be raised automatically. Stop this \
                 node, then install and start the previous release. To upgrade again: \
                 `greenroom upgrade finalize`.",
                lowered["level"]
            ));
            show(&lowered, json)
        }
    }
}

fn show(status: &Value, json: bool) -> Result<(), CliError> {
    if json {
        return output::json(status);
    }

    // Released packages read `level` from the first line, to refuse a downgrade that cannot start.
    let label = if std::io::stdout().is_terminal() { "schema version" } else { "level" };
    output::text(&page(status, label))
}

fn check(status: &Value) -> Result<(), CliError> {
    let obstacles: Vec<String> = list(status, "obstacles")
        .iter()
        .map(|found| format!("node {}: {}", found["node"], word(&found["why"])))
        .collect();
    if !obstacles.is_empty() {
        let what = format!("not every node supports schema version {}", status["target"]);
        return Err(CliError::refused(what)
            .why(obstacles.join("\n"))
            .next("upgrade each node to the new release, then check again"));
    }
    output::note(&if status["waits"] == true {
        format!(
            "Every node supports schema version {}; the current version is {}. Next: `greenroom \
         upgrade finalize`.",
            status["target"], status["level"]
        )
    } else {
        format!("The schema version is {}; there is nothing to do.", status["level"])
    });
    Ok(())
}

/// Refuses an undo without `--yes`, and lists the data that it would delete.
fn may_lose(status: &Value, yes: bool) -> Result<(), CliError> {
    let undo = &status["undo"];
    // If undoing is impossible, let the node give the reason.
    if yes || undo.is_null() || !undo["obstacle"].is_null() {
        return Ok(());
    }
    let losses = list(undo, "losses");
    let lost = losses
        .iter()
        .filter(|loss| loss["rows"] != 0)
        .map(|loss| format!("{}: {}", word(&loss["what"]), loss["rows"]));
    let lost = lost.collect::<Vec<_>>().join("\n");
    let (cost, lost) = if lost.is_empty() {
        ("loses nothing", "the previous release can store all of the data".into())
    } else {
        ("destroys data", lost)
    };
    let what = format!("going back to schema version {} {cost}; nothing was changed", undo["to"]);
    Err(CliError::refused(what).why(lost).next("make a backup, then add --yes"))
}

fn page(status: &Value, version_label: &str) -> String {
    let mut facts = vec![(version_label, status["level"].to_string())];
    let waits = status["waits"] == true;
    let (target, held) = (&status["target"], status["held"] == true);
    facts.push(match (waits, held) {
        (false, _) => ("waits", "no".to_owned()),
        (true, false) => ("waits", format!("yes, for `greenroom upgrade finalize` to {target}")),
        (true, true) => ("waits", format!("yes: undone; `greenroom upgrade finalize` to {target}")),
    });
    for step in list(status, "changes") {
        facts.push(("brings", format!("{}: {}", step["level"], word(&step["about"]))));
    }
    let undo = &status["undo"];
    facts.push(match (undo["to"].as_u64(), undo["obstacle"].as_str()) {
        (None, _) => ("undo", "nothing to undo".to_owned()),
        (Some(to), None) => ("undo", format!("returns to schema version {to}")),
        (Some(to), Some(why)) => ("undo", format!("cannot return to schema version {to}: {why}")),
    });
    let rows: Vec<[String; 4]> = list(status, "nodes")
        .iter()
        .map(|node| {
            let or = |value: &Value, none: &str| match value {
                Value::Null => none.to_owned(),
                value => word(value),
            };
            let why = list(status, "obstacles").into_iter().find(|o| o["node"] == node["node"]);
            let why = why.map_or_else(String::new, |obstacle| word(&obstacle["why"]));
            [node["node"].to_string(), or(&node["version"], "-"), or(&node["level"], "-"), why]
        })
        .collect();
    let header = ["node", "release", "supports schema", "obstacle"];
    output::facts(&facts) + "\n" + &output::table(header, &rows)
}

fn list(value: &Value, name: &str) -> Vec<Value> {
    value[name].as_array().cloned().unwrap_or_default()
}

/// Formats a value, without quotes if it is a string.
fn word(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::exit::ExitKind;

    fn status() -> Value {
        json!({
            "level": 1, "target": 2, "waits": true, "held": false,
            "nodes": [
                {"node": 1, "reachable": true, "version": "1.2.3", "level": 2},
                {"node": 2, "reachable": false, "version": null, "level": null},
            ],
            "obstacles": [{"node": 2, "why": "it does not answer"}],
            "changes": [{"level": 2, "about": "more nodes", "can_undo": true}],
            "undo": null,
        })
    }

    #[test]
    fn status_lists_each_node_and_its_blockers() {
        let shown = page(&status(), "schema version");
        let lines: Vec<&str> = shown.lines().collect();
        assert_eq!(lines[0], "schema version  1");
        assert!(lines.contains(&"brings          2: more nodes"), "{shown}");
        assert!(lines.contains(&"1     1.2.3    2"), "{shown}");
        assert!(lines.contains(&"2     -        -                it does not answer"), "{shown}");
    }

    #[test]
    fn check_fails_while_a_node_blocks_the_upgrade() {
        let error = check(&status()).unwrap_err();
        assert_eq!(error.exit(), ExitKind::Refused);
        assert!(error.to_string().contains("node 2: it does not answer"), "{error}");
        let mut ready = status();
        ready["obstacles"] = json!([]);
        assert!(check(&ready).is_ok());
    }

    #[test]
    fn undo_reports_data_loss_before_proceeding() {
        let mut status = status();
        assert!(may_lose(&status, false).is_ok(), "the node says that there is nothing to undo");
        status["undo"] = json!({"to": 1, "obstacle": null, "losses": [{"what": "node", "rows": 2},
            {"what": "file", "rows": 0}]});
        let error = may_lose(&status, false).unwrap_err().to_string();
        assert!(error.contains("node: 2") && error.contains("--yes"), "{error}");
        assert!(!error.contains("file"), "nothing of it is there: {error}");
        assert!(may_lose(&status, true).is_ok());
    }
}
