//! The link that confirms an applicant's email address. It carries what they entered, so nothing
//! is stored until they use it.

use aws_lc_rs::hmac;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use greenroom_domain::id::PositionId;
use greenroom_domain::text_validation::Email;
use greenroom_domain::time::Time;
use uuid::Uuid;

use super::Secrets;

/// The start of the HMAC's input. It differs from that of every other token.
const LABEL: &[u8] = b"application\0";

/// What an applicant entered on a position's page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApplicationLink {
    /// The position.
    pub position: PositionId,
    /// When the link was issued.
    pub issued_at: Time,
    /// The address that the link is sent to.
    pub email: Email,
    /// Their name, in one line.
    pub name: String,
    /// The source in the page's URL; may be empty.
    pub source: String,
}

impl ApplicationLink {
    /// The signed token.
    pub fn token(&self, secrets: &Secrets) -> String {
        let text = [self.email.as_str(), &self.name, &self.source].join("\n");
        let issued_at = self.issued_at.0.to_be_bytes();
        let mut bytes = [&self.position.0.as_bytes()[..], &issued_at, text.as_bytes()].concat();
        let proof = hmac::sign(&secrets.link_hmac_key, &[LABEL, &bytes].concat());
        bytes.extend_from_slice(proof.as_ref());
        URL_SAFE_NO_PAD.encode(bytes)
    }

    /// Verifies a token. The caller checks its age.
    pub fn open(secrets: &Secrets, token: &str) -> Option<ApplicationLink> {
        let bytes = URL_SAFE_NO_PAD.decode(token).ok()?;
        let (claims, proof) = bytes.split_last_chunk::<32>()?;
        hmac::verify(&secrets.link_hmac_key, &[LABEL, claims].concat(), proof).ok()?;
        let (position, rest) = claims.split_first_chunk::<16>()?;
        let (issued_at, text) = rest.split_first_chunk::<8>()?;
        let mut lines = str::from_utf8(text).ok()?.splitn(3, '\n');
        Some(ApplicationLink {
            position: PositionId(Uuid::from_bytes(*position)),
            issued_at: Time(i64::from_be_bytes(*issued_at)),
            email: Email::new("email", lines.next()?).ok()?,
            name: lines.next()?.to_owned(),
            source: lines.next()?.to_owned(),
        })
    }
}
