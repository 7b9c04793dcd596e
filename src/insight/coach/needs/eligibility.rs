//! Recognises the conditions that an employer checks and no interviewer asks a story about: who may
//! take the job, and when and where they must be available. The lists are model-written.

use super::vocabulary::{is_duty, names_skill};
use crate::cv::profile::lines::Words;

/// These name a condition in a line of any form.
const CONDITIONS: &str = "right to work|authorized to work|authorised to work|eligible to work|\
    work authori*|authorization to work|authorisation to work|permitted to work|work permit|\
    green card|permanent resident*|working rights|work rights|able to work in the united|\
    able to work in the us|able to work in the u s|able to work in the uk|w2 employee|w2 only|\
    on w2|corp to corp|c2c|years old|years of age|or older|driver's licen*|drivers licen*|\
    driver licen*|driving licen*|driving record|driving history|own transport*|reliable transport*|\
    dependable transport*|reliable vehicle|dependable vehicle|reliable car|personal vehicle|\
    owned vehicle|long hours|commute|ged|high school diploma|available to|24x7|fluent in english|\
    fluent english|written english|spoken english|level of english|english communication|own tools|\
    fluency in english|native english|english proficiency|english language proficiency|dmv|gcse*|\
    gpa|a levels|grade c|hour shift*|on call rota*|minimum age|age requirement*|legal age|\
    own vehicle|own car|insurable|valid passport|legally authori*|legally able|legally entitled|\
    legally eligible|willing to work|willingness to work|extended hours|night meetings|\
    evening meetings|felon*|motor vehicle record*|mvr|currently enrolled|graduate of|ba bs|bs ba|\
    flexibility of hours|be between the ages|ts sci|top secret|polygraph|in good standing|\
    ability to travel|able to travel|willing to travel|willingness to travel|desire to travel|\
    travel is required|travel may be|travel required|travel up to|live within|living within|\
    must live|live in the|be located|be local|local to|local candidate*|days of hire|\
    months of hire|days of employment|months of employment";

/// The same, unless the line is a duty: "Arrange travel", "Give vaccinations".
const CONDITIONS_OR_DUTIES: &str = "citizen*|visa|sponsorship|background check*|drug screen*|\
    drug test*|dbs|criminal|clearance|weekend*|overtime|relocat*|vaccin*|high school|a level|\
    immunis*|immuniz*|tb test*|overnight|medical exam*|physical exam*|credit check*|months of|\
    months experience|read and write|read write|basic math*|basic arithmetic|add subtract|\
    field of study|major in|medical assessment|police check*|children check|alcohol test*|\
    alcohol screen*|shift work|rotating shift*|rotating roster|night shifts|pm shifts|public trust|\
    drug free|tobacco free|condition of employment|conditions of employment|equivalent education|\
    scheduled hours|based in the united|based in the us|based in the uk";

/// The same, unless it is a duty or a skill: "Experience of booking travel".
const CONDITIONS_OR_SKILLS: &str = "travel|travels|traveling|travelling|on call|after hours|shifts|\
    any shift|day shift|night shift|evening shift|1st shift|2nd shift|3rd shift|first shift|\
    second shift|third shift|nights|evening|weekdays|mon fri|m f|a m|p m|schedule flexibility|\
    flexibility in schedul*|flexibility with schedul*|flexible with schedul*|flexible work|\
    flexibility to work|flexible to work|available for|be available|weekly schedule|\
    variable schedule*|varied schedule*|rotating schedule*|irregular hours|varied hours|\
    variable hours|additional hours|extra hours|the hours|40 hours|hours per|hours a day|in office|\
    be onsite|be on site|work onsite|work on site|onsite for|interview in person|report to any|\
    report to work|be a resident|resident of|residency in the|be enrolled|be a u s|\
    background screen*|background verification|pass a physical|pass a background|pass a drug|\
    pass drug|pass background|bondable|be bonded|auto insurance cov*|car insurance|\
    internet connection|internet access|internet service|internet speed*|high speed internet|\
    reliable internet|ethernet connection|mbps|mb s|webcam|own computer|own laptop|own equipment|\
    have a smartphone|quiet workspace|quiet work*|quiet place|dedicated workspace|home office|\
    non smoker|covid|flu shot";

/// Whether a text states such a condition.
pub(super) fn is_eligibility(text: &str) -> bool {
    let words = Words::of(text);
    let is_work = is_duty(text);

    words.has(CONDITIONS)
        || states_age(&words)
        || !is_work && words.has(CONDITIONS_OR_DUTIES)
        || !is_work && !names_skill(&words) && words.has(CONDITIONS_OR_SKILLS)
        || !is_work && states_time(&words)
        || words.starts_with("meet|meets|must meet") && words.has("requirements|qualifications")
}

/// "Must be 25+", "aged over 18".
fn states_age(words: &Words) -> bool {
    let words: Vec<&str> =
        words.each().filter(|word| !matches!(*word, "at" | "least" | "over" | "of")).collect();
    words.windows(2).any(|pair| {
        let is_age = pair[1].parse::<u8>().is_ok_and(|age| (14..=25).contains(&age));
        matches!(pair[0], "be" | "age" | "aged") && is_age
    })
}

/// "8am", "5:30 pm".
fn states_time(words: &Words) -> bool {
    let words: Vec<&str> = words.each().collect();
    words.windows(2).any(|pair| {
        let unit = pair[1].trim_start_matches(|c: char| c.is_ascii_digit());
        matches!(unit, "am" | "pm") && (unit != pair[1] || pair[0].parse::<u8>().is_ok())
    })
}
