//! Creates the demo's accounts through setup and invitations.

use greenroom_auth::cluster_secrets::random_token;
use serde_json::{Value, json};

use super::script::{DemoScript, ScriptPerson};
use crate::client::NodeClient;
use crate::exit::CliError;

/// All demo accounts, signed in.
pub(super) struct DemoAccounts {
    pub(super) logins: Vec<DemoAccount>,
}

/// One demo account.
pub(super) struct DemoAccount {
    pub(super) email: String,
    pub(super) display_name: String,
    pub(super) role: String,
    pub(super) password: String,
    /// The access token.
    pub(super) token: String,
}

/// 96 random bits, and short enough to type from the screen.
const PASSWORD_CHARS: usize = 16;

impl DemoAccounts {
    /// Sets up the instance and creates all accounts.
    pub(super) async fn settle(
        client: &NodeClient,
        script: &DemoScript,
        setup_token: Option<&str>,
    ) -> Result<DemoAccounts, CliError> {
        let is_admin = |person: &&ScriptPerson| person.role == "admin";
        let admin = script.people.iter().find(is_admin).ok_or_else(|| missing_role("admin"))?;
        let token =
            setup_token.ok_or_else(|| CliError::fault("the instance has no setup token"))?;
        let password = password();
        let body = json!({
            "token": token,
            "organisation": script.organisation.name,
            "email": admin.email,
            "display_name": admin.display_name,
            "password": password,
        });
        let first = client.post("/api/v1/setup", &body).await?;
        let first = login(admin, password, &first)?;
        let admins = client.signed_in(first.token.as_str());
        let mut logins = vec![first];
        for person in script.people.iter().filter(|person| person.email != admin.email) {
            logins.push(join(client, &admins, person).await?);
        }
        Ok(DemoAccounts { logins })
    }

    /// Replaces every access token.
    pub(super) async fn sign_in_again(&mut self, client: &NodeClient) -> Result<(), CliError> {
        for account in &mut self.logins {
            account.token = account.new_token(client).await?;
        }
        Ok(())
    }

    /// The candidate's account.
    pub(super) fn candidate(&self) -> Result<&DemoAccount, CliError> {
        self.with_role("candidate")
    }

    /// The first account with this role.
    pub(super) fn with_role(&self, role: &str) -> Result<&DemoAccount, CliError> {
        self.logins.iter().find(|login| login.role == role).ok_or_else(|| missing_role(role))
    }
}

impl DemoAccount {
    /// Signs in again, because an access token does not last until the next sample day.
    pub(super) async fn sign_in(&self, client: &NodeClient) -> Result<NodeClient, CliError> {
        Ok(client.signed_in(self.new_token(client).await?))
    }

    async fn new_token(&self, client: &NodeClient) -> Result<String, CliError> {
        let body = json!({"email": self.email, "password": self.password});
        access_token(&client.post("/api/v1/auth/login", &body).await?)
    }
}

/// Invites a person as the admin and accepts the invitation.
pub(super) async fn join(
    client: &NodeClient,
    admin: &NodeClient,
    person: &ScriptPerson,
) -> Result<DemoAccount, CliError> {
    let ScriptPerson { email, display_name, role } = person;
    let body = json!({"email": email, "display_name": display_name, "role": role});
    let invited = admin.post("/api/v1/people", &body).await?;
    let token = invited["invite_url"].as_str().and_then(token_of);
    let token =
        token.ok_or_else(|| CliError::fault(format!("the invitation for {email} has no token")))?;
    let password = password();
    let body = json!({"token": token, "display_name": display_name, "password": password});
    let accepted = client.post("/api/v1/auth/accept", &body).await?;
    login(person, password, &accepted)
}

fn login(person: &ScriptPerson, password: String, reply: &Value) -> Result<DemoAccount, CliError> {
    Ok(DemoAccount {
        email: person.email.clone(),
        display_name: person.display_name.clone(),
        role: person.role.clone(),
        password,
        token: access_token(reply)?,
    })
}

fn access_token(reply: &Value) -> Result<String, CliError> {
    let token = reply["access_token"].as_str().map(str::to_owned);
    token.ok_or_else(|| CliError::fault("signing in returned no access token"))
}

/// The token in a link's fragment.
pub(super) fn token_of(link: &str) -> Option<&str> {
    link.split_once('#').map(|(_, token)| token).filter(|token| !token.is_empty())
}

fn password() -> String {
    random_token().chars().take(PASSWORD_CHARS).collect()
}

fn missing_role(role: &str) -> CliError {
    CliError::fault(format!("the demo's script has no {role}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn link_token_is_read_from_the_url_fragment() {
        assert_eq!(token_of("http://a/invite#abc"), Some("abc"));
        assert_eq!(token_of("http://a/invite#"), None);
        assert_eq!(token_of("http://a/invite"), None);
    }

    #[test]
    fn passwords_are_long_and_differ() {
        let (one, two) = (password(), password());
        assert_eq!(one.chars().count(), PASSWORD_CHARS);
        assert!(PASSWORD_CHARS >= greenroom_domain::limit::PASSWORD_CHARS_MIN && one != two);
    }
}
