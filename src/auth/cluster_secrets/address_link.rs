//! The link that confirms the address of an account from a group's join page. It names neither, so
//! it is of use only to someone who is signed in to that account.

use aws_lc_rs::hmac;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use greenroom_domain::accounts::person::Person;
use greenroom_domain::time::Time;

use super::Secrets;

/// The start of the HMAC's input. It differs from that of every other token.
const LABEL: &[u8] = b"address\0";

/// The signed token for the address with which this person signs in.
pub fn token(secrets: &Secrets, person: &Person, expires_at: Time) -> String {
    let expiry = expires_at.0.to_be_bytes();
    let proof = hmac::sign(&secrets.link_hmac_key, &signed(person, &expiry));
    URL_SAFE_NO_PAD.encode([&expiry[..], proof.as_ref()].concat())
}

/// Whether a token is for this person and their address, and has not expired.
pub fn is_valid(secrets: &Secrets, person: &Person, token: &str, now: Time) -> bool {
    let bytes = URL_SAFE_NO_PAD.decode(token).unwrap_or_default();
    bytes.split_first_chunk::<8>().is_some_and(|(expiry, proof)| {
        hmac::verify(&secrets.link_hmac_key, &signed(person, expiry), proof).is_ok()
            && now.0 < i64::from_be_bytes(*expiry)
    })
}

fn signed(person: &Person, expiry: &[u8]) -> Vec<u8> {
    [LABEL, &person.id.0.as_bytes()[..], expiry, person.shown_email().as_str().as_bytes()].concat()
}
