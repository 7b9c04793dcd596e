//! Validates where a position is advertised, and the countries that job search engines need.

use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::hiring::intake::JobListing;
use greenroom_domain::refusal::FieldError;
use greenroom_domain::text_validation::wrong;

use super::ApplicationPageBody;

/// ISO 3166-1 alpha-2, and the customary code for Kosovo.
pub(super) const COUNTRIES: &str = "\
    AD AE AF AG AI AL AM AO AQ AR AS AT AU AW AX AZ BA BB BD BE BF BG BH BI BJ BL BM BN BO BQ BR \
    BS BT BV BW BY BZ CA CC CD CF CG CH CI CK CL CM CN CO CR CU CV CW CX CY CZ DE DJ DK DM DO DZ \
    EC EE EG EH ER ES ET FI FJ FK FM FO FR GA GB GD GE GF GG GH GI GL GM GN GP GQ GR GS GT GU GW \
    GY HK HM HN HR HT HU ID IE IL IM IN IO IQ IR IS IT JE JM JO JP KE KG KH KI KM KN KP KR KW KY \
    KZ LA LB LC LI LK LR LS LT LU LV LY MA MC MD ME MF MG MH MK ML MM MN MO MP MQ MR MS MT MU MV \
    MW MX MY MZ NA NC NE NF NG NI NL NO NP NR NU NZ OM PA PE PF PG PH PK PL PM PN PR PS PT PW PY \
    QA RE RO RS RU RW SA SB SC SD SE SG SH SI SJ SK SL SM SN SO SR SS ST SV SX SY SZ TC TD TF TG \
    TH TJ TK TL TM TN TO TR TT TV TW TZ UA UG UM US UY UZ VA VC VE VG VI VN VU WF WS YE YT ZA ZM \
    ZW XK";

pub(super) fn changed(
    mut listing: JobListing,
    body: &ApplicationPageBody,
) -> Result<JobListing, FieldError> {
    listing.listed = body.listed.or(listing.listed);
    match body.country.as_deref() {
        Some("") => listing.country.clear(),
        Some(code) => listing.country = country("country", code)?,
        None => {}
    }
    if let Some(codes) = &body.remote_countries {
        if codes.len() > COUNTRIES.split(' ').count() {
            let detail = "must name each country at most once";
            return Err(wrong("remote_countries", detail).with_key(ErrorKey::Duplicate));
        }
        let checked = codes.iter().map(|code| country("remote_countries", code));
        listing.remote_countries = checked.collect::<Result<_, _>>()?;
        listing.remote_countries.sort_unstable();
        listing.remote_countries.dedup();
    }
    Ok(listing)
}

fn country(field: &str, code: &str) -> Result<String, FieldError> {
    let known = COUNTRIES.split(' ').find(|known| known.eq_ignore_ascii_case(code.trim()));
    let detail = "must be a two-letter country code (ISO 3166-1), such as GB or PT";
    known.map(str::to_owned).ok_or_else(|| wrong(field, detail).with_key(ErrorKey::NotACountry))
}
