//! The top-level help, which lists the commands in groups. clap can print only one list.

use clap::Command;

/// Each heading with its commands, in the order in which a new operator needs them.
const GROUPS: [(&str, &[&str]); 5] = [
    ("Get started", &["serve", "demo"]),
    ("Configure", &["setup", "config", "model", "person"]),
    ("Maintain", &["doctor", "backup", "upgrade", "cluster", "audit"]),
    ("Advanced", &["speech", "calibration", "import", "completions", "man"]),
    ("For developers", &["openapi", "score", "bench"]),
];

/// Replaces the list of commands in the program's help.
pub(super) fn with_grouped_commands(program: Command) -> Command {
    let header = *program.get_styles().get_header();

    // No line is empty or unindented, so a script still finds every command in the one section.
    let commands = GROUPS.map(|(heading, names)| group(&program, heading, names)).join(" \n");

    program.help_template(format!(
        "{{about-with-newline}}\n{{usage-heading}} {{usage}}\n\n\
         {header}Commands:{header:#}\n{commands}\n\
         {header}Options:{header:#}\n{{options}}{{after-help}}"
    ))
}

fn group(program: &Command, heading: &str, names: &[&str]) -> String {
    let header = program.get_styles().get_header();
    let literal = program.get_styles().get_literal();
    let listed = GROUPS.iter().flat_map(|(_, names)| names.iter());
    let width = listed.map(|name| name.len()).max().unwrap_or(0);

    let mut text = format!(" {header}{heading}{header:#}\n");
    for name in names {
        let about = program.find_subcommand(name).and_then(Command::get_about);
        let about = about.map(ToString::to_string).unwrap_or_default();
        text += &format!("  {literal}{name:width$}{literal:#}  {about}\n");
    }
    text
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory;

    use super::*;
    use crate::Cli;

    #[test]
    fn every_visible_command_is_in_exactly_one_group() {
        let program = Cli::command();
        let visible = program.get_subcommands().filter(|command| !command.is_hide_set());
        let mut visible: Vec<&str> = visible.map(Command::get_name).collect();
        let mut grouped = GROUPS.map(|(_, names)| names).concat();

        visible.sort_unstable();
        grouped.sort_unstable();
        assert_eq!(grouped, visible);
    }
}
