//! Tests the LDAP directory, and reports its problems in the system status.

use greenroom_clients::diagnosis::TestResult;
use greenroom_clients::ldap::LdapStep;
use greenroom_domain::id::PersonId;
use greenroom_domain::schema_version::IDENTITY;
use greenroom_http::error::ApiError;
use greenroom_services::app::App;
use greenroom_services::app::config_warnings::ProxyNotice;
use greenroom_services::directory::{Directory, DirectoryHealth};
use greenroom_store::query;

/// The accounts that a notice names. It counts the rest.
const NAMES_MAX: usize = 10;

pub(super) async fn test(directory: &Directory, name: Option<&str>) -> TestResult {
    let name = name.filter(|name| !name.trim().is_empty());
    let result = directory.client.test(name.map(str::to_owned)).await;

    // A mistyped name is no failure of the directory.
    if name.is_none() || result.is_ok() {
        directory.set_failure(result.clone().err());
    }
    Ok(result?)
}

/// One notice for each open problem.
pub(crate) async fn notices(app: &App) -> Result<Vec<ProxyNotice>, ApiError> {
    let Some(directory) = app.ldap.get() else { return Ok(Vec::new()) };
    let DirectoryHealth { failure, absent } = directory.health();
    let mut notices = Vec::new();
    let mut add = |code, what, fix: &str| notices.push(ProxyNotice { code, what, fix: fix.into() });

    if !app.has_schema(IDENTITY).await? {
        let what = "Directory sign-in is off until the upgrade is finalized.".to_owned();
        add("sso.directory_off", what, "Upgrade every node, then run greenroom upgrade finalize.");
    }
    if let Some(failure) = failure {
        let effect = match failure.step {
            LdapStep::Role => "Some roles do not follow the directory's groups",
            _ => "Directory sign-in and the check for people who left are not working",
        };
        add("sso.directory_failed", format!("{effect}, because {failure}."), failure.step.advice());
    }

    let fix = format!("If they have left, disable them. {}", LdapStep::Search.advice());
    for (code, people, effect) in [
        ("sso.directory_missing", absent.unexplained, "keep their access"),
        ("sso.directory_signed_out", absent.signed_out, "were signed out, but not disabled"),
    ] {
        let names = enabled_names(app, people).await?;
        if !names.is_empty() {
            let what = format!(
                "These people were not found in the directory. They {effect}, because settings or \
                 rights may be the cause: {names}."
            );
            add(code, what, &fix);
        }
    }
    Ok(notices)
}

async fn enabled_names(app: &App, people: Vec<PersonId>) -> Result<String, ApiError> {
    let read = app.replica.read(move |db| {
        let mut names = Vec::new();
        for id in people {
            let person = query::accounts::person::by_id(db, id)?.filter(|person| !person.disabled);
            names.extend(person.map(|person| person.display_name));
        }
        Ok(names)
    });

    let mut names: Vec<String> = read.await?;
    if names.len() > NAMES_MAX {
        let rest = names.split_off(NAMES_MAX);
        names.push(format!("and {} more", rest.len()));
    }
    Ok(names.join(", "))
}
