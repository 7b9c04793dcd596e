//! `greenroom demo`: replays a practice, and adds a job, positions and a class on a temporary node.
//!
//! It uses the public interfaces (HTTP, a ticket, a WebSocket), so it shows what the product really
//! does. Only `checks` writes directly: it stores results that the content models gave earlier.
//! The node's clock starts some days ago, and has caught up when the links are printed.

mod checks;
mod class;
mod instance;
mod models;
mod script;

mod hiring;
mod hiring_script;
mod replay;
mod scorecards;
mod summary;
mod transcripts;
mod users;
mod week;

use std::io::{self, IsTerminal};
use std::path::Path;
use std::time::Duration;

use class::ClassScript;
use greenroom_cluster::demo_clock;
use greenroom_insight::reports::report::Report;
use hiring::HiringTeam;
use instance::{DemoNode, StopSignals};
use replay::{ReplayProgress, ReplayStats};
use script::{DemoScript, ScriptAnswer};
use serde_json::{Value, json};
use summary::SummaryContext;
use users::{DemoAccount, DemoAccounts};
use week::WeekScript;

use super::GlobalOptions;
use super::client::NodeClient;
use super::exit::CliError;
use super::output::{self, note};

/// Options of `greenroom demo`.
#[derive(clap::Args)]
pub struct DemoArgs {
    /// Exit after the replay and print a summary of the report
    #[arg(long)]
    once: bool,
    /// Print the whole report as JSON instead of the summary
    #[arg(long, requires = "once")]
    json: bool,
    /// Address and port to listen on; port 0 picks a free one
    #[arg(long, value_name = "ADDR", default_value = "127.0.0.1:0")]
    listen: String,
    /// Show the scores during the replay, then every link and password; a pipe or file always gets
    /// the links and passwords
    #[arg(long)]
    verbose: bool,
}

impl DemoArgs {
    /// A person needs only the link to the sample job, which signs them in. Scripts read the whole list.
    fn prints_one_link(&self, is_terminal: bool) -> bool {
        is_terminal && !self.verbose
    }
}

/// The delay between chunks of typed text: fast, but still visible.
const PACE: Duration = Duration::from_millis(15);

/// The share link lasts a day, longer than the demo.
const SHARE_SECONDS: u64 = 86_400;

pub(super) async fn run(context: &GlobalOptions, args: DemoArgs) -> Result<(), CliError> {
    let script = DemoScript::built_in();
    // The demo needs no settings, so invalid ones only mean that it finds no models.
    let installed = context.settings().ok().map(|settings| settings.data_dir);
    if !args.once {
        // The replay is on the day before the job is saved.
        demo_clock::start_days_ago(week::DAYS_DONE + 1);
    }

    // Handle signals from here on, so that the demo always cleans up.
    let mut interrupt = StopSignals::new()?;
    let instance = tokio::select! {
        started = DemoNode::start(&args.listen) => started?,
        () = interrupt.wait() => return Err(interrupted()),
    };
    let shown = tokio::select! {
        shown = show(&args, &script, &instance, installed.as_deref()) => shown,
        () = interrupt.wait() => Err(interrupted()),
    };
    if shown.is_ok() && !args.once {
        interrupt.wait().await;
    }
    instance.stop().await;
    shown
}

fn interrupted() -> CliError {
    CliError::refused("the demo was interrupted; its temporary data has been removed")
}

/// `installed` is the data directory of this machine's own installation.
async fn show(
    args: &DemoArgs,
    script: &DemoScript,
    instance: &DemoNode,
    installed: Option<&Path>,
) -> Result<(), CliError> {
    let client = NodeClient::to_address(instance.address());
    let mut cast = DemoAccounts::settle(&client, script, instance.setup_token()).await?;
    let candidate = client.signed_in(cast.candidate()?.token.as_str());
    candidate.put("/api/v1/me/context", &json!(script.context)).await?;
    let kit = kit(&candidate, script).await?;

    for (title, questions) in &script.earlier() {
        let texts: Vec<&str> = questions.iter().filter_map(|id| kit.text(id)).collect();
        let body = script.practice(title, json!({"questions": texts}));
        let progress = ReplayProgress::silent();
        replayed(instance, &candidate, body, &kit, Duration::ZERO, progress).await?;
    }
    let body = script.practice(&script.interview.title, json!({"kit_id": script.interview.kit}));
    let pace = if args.once { Duration::ZERO } else { PACE };
    let progress = ReplayProgress::shown(script.answers.len(), args.once || args.verbose);
    let (id, replay) = replayed(instance, &candidate, body, &kit, pace, progress).await?;

    let document = candidate.get(&format!("/api/v1/interviews/{id}/report")).await?;
    if args.once && args.json {
        return output::json(&document);
    }
    let report: Report = serde_json::from_value(document)
        .map_err(|error| CliError::fault("the report cannot be read").why(error.to_string()))?;
    if args.once {
        let title = &script.interview.title;
        let candidate = &cast.candidate()?.display_name;
        let origin = SummaryContext { title, candidate, kit: &kit.name, replay: &replay };
        return output::text(&summary::print(&report, &origin));
    }

    note("Adding a job, positions, candidates, scorecards and a class…");
    demo_clock::skip_day();
    WeekScript::built_in().play(instance, &client, cast.candidate()?, &script.context).await?;
    cast.sign_in_again(&client).await?;

    let candidate = client.signed_in(cast.candidate()?.token.as_str());
    let share = json!({"expires_in": SHARE_SECONDS});
    let share = candidate.post(&format!("/api/v1/interviews/{id}/shares"), &share).await?;
    let shared = share["url"].as_str().unwrap_or_default();
    let position = HiringTeam::of(&client, &cast)?.hire().await?;
    let class = ClassScript::built_in().play(instance, &client, cast.with_role("admin")?).await?;
    cast.logins.extend(class);

    // After the samples, so that the models spend no time on them.
    if let Some(installed) = installed {
        let borrowed = models::borrow(installed, instance.app().directory.root());
        models::describe(&borrowed, installed).iter().for_each(|line| note(line));
    }
    let key = instance.offer(&cast.logins);

    if args.prints_one_link(io::stdout().is_terminal()) {
        note("The demo is ready. Open this link:");
        output::text(&format!("\n  {}\n\n", sample_job(instance.url(), &key)))?;
        note("Anyone who has the link can sign in as the admin.");
    } else {
        output::text(&links(instance.url(), &key, (&id, &position), shared, &cast.logins))?;
        note("Open the sample job. Anyone who has a link with #demo= can sign in as the admin.");
    }
    note("Press Ctrl-C to stop the demo and delete its data.");
    Ok(())
}

/// Runs one practice from creation to report.
async fn replayed(
    instance: &DemoNode,
    candidate: &NodeClient,
    body: Value,
    kit: &DemoKit<'_>,
    pace: Duration,
    progress: ReplayProgress,
) -> Result<(String, ReplayStats), CliError> {
    let interview = candidate.post("/api/v1/interviews", &body).await?;
    let id = interview["id"].as_str().unwrap_or_default().to_owned();
    let ticket = candidate.post(&format!("/api/v1/interviews/{id}/ticket"), &json!({})).await?;
    let replay = replay::play(instance, &id, &ticket, &kit.answers, pace, progress).await?;
    Ok((id, replay))
}

/// The kit's questions with the script's answers.
struct DemoKit<'a> {
    name: String,
    /// Pairs of question text and answer.
    answers: Vec<(String, &'a ScriptAnswer)>,
    ids: Vec<&'a str>,
}

impl DemoKit<'_> {
    fn text(&self, id: &str) -> Option<&str> {
        let n = self.ids.iter().position(|known| *known == id)?;
        Some(&self.answers[n].0)
    }
}

async fn kit<'a>(client: &NodeClient, script: &'a DemoScript) -> Result<DemoKit<'a>, CliError> {
    let id = &script.interview.kit;
    let kit = client.get(&format!("/api/v1/kits/{id}")).await?;
    let text = |id: &str| {
        let mut questions = kit["questions"].as_array()?.iter();
        questions.find(|question| question["id"] == id)?["text"].as_str()
    };
    let (mut answers, mut ids) = (Vec::new(), Vec::new());
    for answer in &script.answers {
        let question = text(&answer.question).ok_or_else(|| {
            let what = format!("the kit {id} has no question `{}`", answer.question);
            CliError::fault(what).why("the demo script does not match the kit")
        })?;
        answers.push((question.to_owned(), answer));
        ids.push(answer.question.as_str());
    }
    Ok(DemoKit { name: format!("{id}, version {}", kit["version"]), answers, ids })
}

fn start_page(url: &str, key: &str) -> String {
    format!("{url}/#demo={key}")
}

/// Signs the visitor in as the job seeker.
fn sample_job(url: &str, key: &str) -> String {
    format!("{}&as=candidate", start_page(url, key))
}

fn links(
    url: &str,
    key: &str,
    (id, position): (&str, &str),
    shared: &str,
    logins: &[DemoAccount],
) -> String {
    let links = [
        ("start page", start_page(url, key)),
        ("sample job", sample_job(url, key)),
        ("report", format!("{url}/reports/{id}#demo={key}")),
        ("shared report", shared.to_owned()),
        ("position (admin)", format!("{url}/positions/{position}#demo={key}")),
    ];
    let row = |login: &DemoAccount| {
        let DemoAccount { email, password, role, display_name, .. } = login;
        [email, password, role, display_name].map(String::clone)
    };
    let rows: Vec<_> = logins.iter().map(row).collect();
    let people = output::table(["e-mail", "password", "role", "name"], &rows);
    format!("{}\n{people}", output::facts(&links))
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;
    use crate::{Cli, CliCommand};

    #[test]
    fn a_terminal_gets_one_link_unless_more_is_requested() {
        for (line, is_terminal, expected) in [
            ("greenroom demo", true, true),
            ("greenroom demo --verbose", true, false),
            ("greenroom demo", false, false),
        ] {
            let cli = Cli::try_parse_from(line.split(' ')).unwrap();
            let CliCommand::Demo(args) = cli.command else { panic!("{line}") };

            assert_eq!(args.prints_one_link(is_terminal), expected, "{line}");
        }
    }

    #[test]
    fn links_and_logins_are_printed_untruncated() {
        let login = DemoAccount {
            email: "linh@example.org".into(),
            display_name: "Linh".into(),
            role: "candidate".into(),
            password: "secret-secret".into(),
            token: "t".into(),
        };
        let page =
            links("http://127.0.0.1:1", "k", ("7", "8"), "http://127.0.0.1:1/shared#x", &[login]);
        for wanted in [
            "http://127.0.0.1:1/#demo=k\n",
            "http://127.0.0.1:1/reports/7#demo=k\n",
            "http://127.0.0.1:1/positions/8#demo=k\n",
            "http://127.0.0.1:1/shared#x\n",
            "linh@example.org  secret-secret  candidate  Linh\n",
        ] {
            assert!(page.contains(wanted), "{page}");
        }
    }
}
