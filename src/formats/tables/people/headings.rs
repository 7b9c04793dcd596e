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
        "company organisation organization employer job jobtitle jobname title position role \
         department team city location country status stage note notes comment comments tags \
         recruiter owner manager hiringmanager referrer referredby firma stelle ort entreprise \
         poste ville empresa puesto",
    ),
];

/// Words that say whose name or address it is. Alone, they head a column of names.
const SUBJECTS: &str = "candidate applicant bewerber bewerberin kandidat kandidatin kandidaat \
    candidat candidato kandydat";

/// Words that add nothing to a heading.
const FILLERS: &str = "s your what is the of du del des required optional legal value";

/// Words that name one of several addresses or numbers.
const VARIANTS: &str = "primary personal private work home business other contact preferred \
    secondary alternate privat geschäftlich";

/// How well a heading matches its field. The best one wins if several columns match.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    /// "Work email"
    Variant,
    /// "Email"
    Plain,
    /// "Candidate email"
    Explicit,
}

/// The field of a heading. Unknown words prevent a match, so "Recruiter email" has none.
pub(super) fn field_of(heading: &str) -> Option<(ColumnField, Rank)> {
    // The longest heading is far shorter; this keeps long cells cheap.
    if heading.len() > 100 {
        return None;
    }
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
