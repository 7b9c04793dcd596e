//! The subjects that make a line a term of employment, although it has the form of a task or a
//! skill: "Maintain a clean driving record". The lists are model-written.
//!
//! **Invariant:** a word counts in any line, so a duty that has one is left out too.

use crate::cv::profile::lines::Words;

const ELIGIBILITY: &str = "eligib*|citizen*|visa|clearance*|criminal|background check*|dbs|\
    drug screen*|drug test*|fingerprint*|vaccin*|right to work|work authori*|authorized to|\
    authorised to|driver's|driving licen*|drivers licen*|driving record|valid|good standing|\
    own transport*|reliable transport*|personal vehicle|english|years old|of age|high school|ged|\
    gcse*|licences|licenses|continuing education|cpr|bls|of hire|proof of|equivalent|in lieu|\
    read and write|internet connection";

const HOURS: &str = "monday*|friday*|saturday*|sunday*|weekend*|evenings|nights|night shift*|\
    holidays|overtime|hours|hour|on call|full time|part time|a week|per week|flexible schedule|\
    work schedule|availability to|available to|attendance|punctual*|to travel|and travel to|\
    travel required|relocat*|commute|remotely|from home|willing*|open to";

const BODY: &str = "lb|lbs|pounds|kg|physically|physical abilit*|physical demand*|\
    physical requirement*|physical work|stamina|dexterity|motor skills|hand eye|acuity|hear|\
    use hands|hands and|hands to|sit|sitting|stand|standing|walking|climb*|kneel*|stoop*|crouch*|\
    bending|heavy lifting|periods|stairs|heights|weather|outdoors|wear|wearing|uniform|appearance|\
    frequently|occasionally|able to lift|ability to lift";

const EMPLOYER: &str = "salary|paid|bonus|commission|career|opportunity to|chance to|\
    make a difference|make an impact|our mission|our values|core values|company values|reports to|\
    report to|reporting to|reports directly|report directly|applicants can|applicants may|\
    cover letter|resume|cv|to apply|please|take advantage";

/// Whether the words are about who may take the job, its hours, its demands on the body, what the
/// employer gives, or how to apply.
pub(super) fn names_terms(words: &Words) -> bool {
    [ELIGIBILITY, HOURS, BODY, EMPLOYER].iter().any(|subjects| words.has(subjects))
}
