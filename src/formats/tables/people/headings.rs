//! Recognises the column headings of lists of people in the common European languages, Chinese and
//! Japanese.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// What a column contains.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ColumnField {
    /// The full name, or the part that no other column has.
    Name,
    /// The first name.
    FirstName,
    /// A middle name or a particle such as "van".
    MiddleName,
    /// The last name.
    LastName,
    /// The email address.
    Email,
    /// The phone number.
    Phone,
    /// Where the application came from.
    Source,
    /// The id in another system.
    Id,
    /// Anything else. It is kept under its heading.
    Other,
    /// Not imported.
    Ignore,
}

/// Headings in lower case, without spaces and punctuation. Those of `Other` are never taken for a
/// name, whatever their cells look like.
const HEADINGS: [(ColumnField, &str); 9] = [
    (
        ColumnField::Name,
        "name fullname displayname firstlastname firstandlastname namesurname nameandsurname \
         vollständigername vorundnachname anzeigename nom nomcomplet nometprénom prénometnom \
         nomprénom prénomnom nombre nombrecompleto nombreyapellidos nome nomecompleto nomeecognome \
         naam volledigenaam navn namn nimi név imięinazwisko jménoapříjmení jméno jmeno nume \
         adsoyad adısoyadı фио имя 姓名 氏名 名前 이름",
    ),
    (
        ColumnField::FirstName,
        "firstname first namefirst fname givenname givennames forename forenames vorname prénom \
         prenom prénoms nombres primeironome voornaam fornavn förnamn etunimi keresztnév imię imie \
         křestníjméno prenume adı 名",
    ),
    (
        ColumnField::MiddleName,
        "middlename middle namemiddle additionalname weiterevornamen zweitervorname \
         deuxièmeprénom segundonombre tussenvoegsel mellomnavn",
    ),
    (
        ColumnField::LastName,
        "lastname last namelast lname surname familyname nachname familienname zuname \
         nomdefamille apellido apellidos primerapellido segundoapellido apellidopaterno \
         apellidomaterno cognome sobrenome apelido achternaam etternavn efternavn efternamn \
         sukunimi vezetéknév nazwisko příjmení prijmeni priezvisko soyad soyadı фамилия 姓",
    ),
    (
        ColumnField::Email,
        "email emails mail emailaddress emailaddresses mailaddress emailid mailid emailadresse \
         mailadresse adresseemail adressemail adressedemessagerie adresseélectronique courriel \
         correo correoelectrónico correoelectronico direccióndecorreoelectrónico indirizzoemail \
         postaelettronica endereçodeemail emailadres mailadres epost epostadress epostadresse \
         sähköposti adresemail emailcím eposta почта элпочта электроннаяпочта 邮箱 电子邮件 \
         メール メールアドレス 이메일",
    ),
    (
        ColumnField::Phone,
        "phone phonenumber phonenumbers phoneno telephone telephonenumber tel mobile mobilephone \
         mobilenumber mobileno cell cellphone contactnumber telefon telefonnummer handy \
         handynummer mobil mobiltelefon téléphone numérodetéléphone tél portable teléfono telefono \
         móvil celular cellulare telefone telemóvel telefoon telefoonnummer mobiel puhelin \
         numertelefonu телефон 电话 手机 電話番号",
    ),
    (
        ColumnField::Source,
        "source sources sourcename applicationsource leadsource origin channel quelle herkunft \
         kanal origine provenance fuente origen fonte origem bron kilde källa lähde źródło zdroj \
         kaynak источник 来源",
    ),
    (ColumnField::Id, "id userid uid useruid uuid sub user"),
    (
        ColumnField::Other,
        "company organisation organization employer job jobtitle jobname businessname title \
         position role department team city location country status stage note notes comment \
         comments tags \
         recruiter owner manager hiringmanager referrer referredby firma stelle ort entreprise \
         poste ville empresa puesto",
    ),
];

/// Words that say whose name or address it is. Alone, they head a column of names.
const SUBJECTS: &str = "candidate applicant bewerber bewerberin kandidat kandidatin kandidaat \
    candidat candidato kandydat candidates applicants candidata bewerbers kandidaten kandydata \
    sollicitant interviewee";

/// Words that add nothing to a heading.
const FILLERS: &str = "s your what is the of du del des required optional legal value please enter \
    provide ihr ihre dein deine votre tu su uw je seu";

/// Words that give a column to another person.
const THIRD_PARTIES: &str = "recruiter recruiters sourcer coordinator owner manager managers \
    supervisor interviewer interviewers reviewer approver assignee assigned referrer referer \
    referring referee reference references recommender nominator submitter sender creator credited \
    agency agent vendor consultant headhunter hr hiring assistant emergency kin parent parents \
    guardian father mother spouse partner mentor advisor adviser tutor teacher sponsor buddy cc \
    recruiterin ansprechpartner ansprechpartnerin vorgesetzter vorgesetzten referenz \
    vermittler agentur betreuer empfohlen notfallkontakt personalberater führungskraft recruteur \
    responsable référent parrain agence urgence reclutador referente agencia emergencia \
    recrutador gestor responsável selezionatore responsabile leidinggevende rekruter rekrutera \
    employer";

/// Phrases that name a field within a longer heading, such as a form's question. The first match
/// counts.
const PHRASES: [(ColumnField, &str); 6] = [
    (ColumnField::Email, "email,mail,mailadresse,emailadresse,mailadres,courriel,correo"),
    (
        ColumnField::Phone,
        "phone,telephone,mobile,contact number,whatsapp,whats app,telefonnummer,téléphone",
    ),
    (ColumnField::Name, "full name,first and last,first name and,name and surname,first last"),
    (ColumnField::FirstName, "first name,given name"),
    (ColumnField::LastName, "last name,family name,surname"),
    (
        ColumnField::Name,
        "your name,their name,referral name,referral s name,friend s name,nominee name,\
         candidate name,candidate s name,name of the person,name of the candidate",
    ),
];

/// The longest heading that is looked at. This keeps long cells cheap.
const HEADING_BYTES_MAX: usize = 200;

/// Words that name one of several addresses or numbers.
const VARIANTS: &str = "primary personal private work home business other contact preferred \
    secondary alternate privat geschäftlich";

/// How well a heading matches its field. The best one wins if several columns match.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    /// "Which email can we use?" It counts only if the values fit.
    Loose,
    /// "Work email"
    Variant,
    /// "Email"
    Plain,
    /// "Candidate email"
    Explicit,
}

/// The field of a heading. One that is about another person, such as "Recruiter email", has none.
pub(super) fn field_of(heading: &str) -> Option<(ColumnField, Rank)> {
    if heading.len() > HEADING_BYTES_MAX || heading.contains('@') && !heading.contains('(') {
        return None;
    }
    exact_field(heading).or_else(|| {
        let field = loose_field(heading).filter(|_| !is_third_party(heading))?;
        Some((field, Rank::Loose))
    })
}

/// Whether a heading is about somebody other than the listed person.
pub(super) fn is_third_party(heading: &str) -> bool {
    let heading = &heading[..heading.floor_char_boundary(HEADING_BYTES_MAX)];
    // A remark, as in "Email (for our recruiter to reach you)", says nothing about the owner.
    let remark = heading.split_once('(').filter(|(_, remark)| words(remark).len() > 3);
    let words = words(remark.map_or(heading, |(start, _)| start));
    let names_actor = |pair: &[String]| {
        pair[0].ends_with("ed") && pair[0] != "contacted" && pair[1] == "by"
            || pair == ["reports", "to"]
            || pair == ["referred", "you"]
    };
    words.iter().any(|word| lists(THIRD_PARTIES, word)) || words.windows(2).any(names_actor)
}

/// Whether a heading says who edited a record, which may be the listed person.
pub(super) fn is_editor(heading: &str) -> bool {
    words(heading)
        .iter()
        .any(|word| lists("created creator modified updated submitted submitter", word))
}

/// Whether a heading only says whose column it is.
pub(super) fn is_role(heading: &str) -> bool {
    lists(SUBJECTS, &heading.to_lowercase()) || is_third_party(heading)
}

/// Whether a heading only qualifies the one above it, as "Work" does below "Email".
pub(super) fn is_qualifier(heading: &str) -> bool {
    let heading = heading.to_lowercase();
    lists(VARIANTS, &heading) || ["response", "open-ended response"].contains(&heading.as_str())
}

/// Whether a heading names one of a person's own addresses, as "Home email" and "Email 2" do.
pub(super) fn is_own_variant(heading: &str) -> bool {
    let is_variant = |word: &String| lists(VARIANTS, word) || word.parse::<u8>().is_ok();
    words(heading).iter().any(|word| word != "contact" && is_variant(word))
}

/// The field that a part of a heading names: "Q2: Name", "Name (as in your passport)".
fn loose_field(heading: &str) -> Option<ColumnField> {
    let start = heading.split_once(['(', '[', '/', '\n']).map(|(start, _)| start);
    let grouped = heading.rsplit_once(": ").or_else(|| heading.rsplit_once(" - "));
    let part = grouped.map(|(group, own)| if is_qualifier(own) { group } else { own });
    let named = start.into_iter().chain(part).find_map(exact_field).map(|(field, _)| field);
    named.filter(|field| *field <= ColumnField::Phone).or_else(|| {
        let text = format!(" {} ", words(heading).join(" "));
        let has = |phrases: &str| phrases.split(',').any(|one| text.contains(&format!(" {one} ")));
        PHRASES.iter().find(|(_, phrases)| has(phrases)).map(|(field, _)| *field)
    })
}

/// The field of a heading that has no unknown words.
fn exact_field(heading: &str) -> Option<(ColumnField, Rank)> {
    let mut words = words(heading);
    if let Some(field) = lookup(&words) {
        return Some((field, Rank::Plain));
    }
    words.retain(|word| !lists(FILLERS, word));
    let count = words.len();
    words.retain(|word| !lists(SUBJECTS, word));
    let rank = if words.len() < count { Rank::Explicit } else { Rank::Plain };
    if words.is_empty() && count > 0 {
        return Some((ColumnField::Name, Rank::Variant));
    }
    if let Some(field) = lookup(&words) {
        return Some((field, rank));
    }
    words.retain(|word| !lists(VARIANTS, word) && !word.starts_with(|c: char| c.is_ascii_digit()));
    lookup(&words).map(|field| (field, Rank::Variant))
}

fn lookup(words: &[String]) -> Option<ColumnField> {
    let joined = words.concat();
    HEADINGS.iter().find(|(_, headings)| lists(headings, &joined)).map(|(field, _)| *field)
}

fn lists(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

/// Splits at punctuation, before a number and within camel case.
fn words(heading: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut before = ' ';
    for c in heading.chars() {
        if before.is_lowercase() && c.is_uppercase() || before.is_alphabetic() && c.is_numeric() {
            spaced.push(' ');
        }
        spaced.extend(c.to_lowercase());
        before = c;
    }
    let words = spaced.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    words.map(str::to_owned).collect()
}
