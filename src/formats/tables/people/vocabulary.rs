//! The words of headings in lists of people. Case, accents and punctuation do not matter.

use super::headings::ColumnField;
use crate::tables::words::WordList;

/// Whole headings without their spaces. Those of `Other` are never taken for a name, whatever their
/// cells look like.
pub(super) static HEADINGS: [(ColumnField, WordList); 9] = [
    (
        ColumnField::Name,
        WordList::new(
            "name fullname displayname firstlastname firstandlastname namesurname \
             nameandsurname vollständigername vorundnachname anzeigename nom nomcomplet \
             nometprénom prénometnom nomprénom prénomnom nombre nombrecompleto nombreyapellidos \
             nome nomecompleto nomeecognome naam volledigenaam navn namn nimi név imięinazwisko \
             jménoapříjmení jméno jmeno nume adsoyad adısoyadı фио имя 姓名 氏名 名前 이름 \
             namevorname vornamename vornamenachname nachnamevorname apellidosynombre \
             apellidosynombres nombresyapellidos nombreyapellido cognomeenome nominativo \
             nazwiskoiimię meno isim isimsoyisim піб ім’я ονοματεπώνυμο όνομα الاسم اسم \
             الاسمالكامل نام שם שםמלא नाम nama namalengkap họvàtên họtên 名字 성명 \
             surnamegiven surnamegivenname surnamegivennames surnamefirstname surnameforename \
             surnameforenames surnamename lastfirst lastnamefirstname lastfirstmiddle \
             familynamegivenname familiennamevorname apellidosnombre apellidosnombres \
             apellidonombre apellidoynombre sortablename",
        ),
    ),
    (
        ColumnField::FirstName,
        WordList::new(
            "firstname first namefirst fname given givenname givennames forename forenames vorname \
             prénom prenom prénoms nombres primeironome voornaam fornavn förnamn etunimi \
             keresztnév imię imie křestníjméno prenume adı 名 vornamen rufname utónév \
             الاسمالأول שםפרטי firstmiddle",
        ),
    ),
    (
        ColumnField::MiddleName,
        WordList::new(
            "middlename middle namemiddle additionalname weiterevornamen zweitervorname \
             deuxièmeprénom segundonombre tussenvoegsel mellomnavn namenszusatz отчество \
             побатькові",
        ),
    ),
    (
        ColumnField::LastName,
        WordList::new(
            "lastname last namelast lname surname familyname nachname familienname zuname \
             nomdefamille apellido apellidos primerapellido segundoapellido apellidopaterno \
             apellidomaterno cognome sobrenome apelido achternaam etternavn efternavn efternamn \
             sukunimi vezetéknév nazwisko příjmení prijmeni priezvisko soyad soyadı фамилия 姓 \
             nomd’usage soyisim прізвище επώνυμο اسمالعائلة الاسمالأخير نامخانوادگی שםמשפחה \
             姓氏 성",
        ),
    ),
    (
        ColumnField::Email,
        WordList::new(
            "email emails mail emailaddress emailaddresses mailaddress emailid mailid \
             emailadresse mailadresse adresseemail adressemail adressedemessagerie \
             adresseélectronique courriel correo correoelectrónico correoelectronico \
             direccióndecorreoelectrónico indirizzoemail postaelettronica endereçodeemail \
             emailadres mailadres epost epostadress epostadresse sähköposti adresemail emailcím \
             eposta почта элпочта электроннаяпочта 邮箱 电子邮件 メール メールアドレス 이메일 \
             mél epostaadresi пошта البريدالإلكتروني ایمیل אימייל דוא״ל ईमेल 电子邮箱 電子郵件 \
             adressecourriel direccióncorreo direccióncorreoelectrónico direcciónemail",
        ),
    ),
    (
        ColumnField::Phone,
        WordList::new(
            "phone phonenumber phonenumbers phoneno telephone telephonenumber tel mobile \
             mobilephone mobilenumber mobileno cell cellphone contactnumber telefon \
             telefonnummer handy handynummer mobil mobiltelefon téléphone numérodetéléphone tél \
             portable teléfono telefono móvil celular cellulare telefone telemóvel telefoon \
             telefoonnummer mobiel puhelin numertelefonu телефон 电话 手机 電話番号 tlf tfno \
             gsm natel тел",
        ),
    ),
    (
        ColumnField::Source,
        WordList::new(
            "source sources sourcename applicationsource leadsource origin channel quelle \
             herkunft kanal origine provenance fuente origen fonte origem bron kilde källa \
             lähde źródło zdroj kaynak источник 来源",
        ),
    ),
    (ColumnField::Id, WordList::new("id userid uid useruid uuid sub user")),
    (
        ColumnField::Other,
        WordList::new(
            "company organisation organization employer job jobtitle jobname businessname title \
             position role department team city location country status stage note notes \
             comment comments tags recruiter owner manager hiringmanager referrer referredby \
             firma stelle ort entreprise poste ville empresa puesto anrede titel civilité \
             ciudad section group class gruppe klasse groupe classe grupo sección",
        ),
    ),
];

/// Whole headings of student numbers.
pub(super) static STUDENT_NUMBERS: WordList = WordList::new(
    "studentnumber studentno studentnr studentnum studentid studentidnumber studentref sid \
     idnumber sisuserid sisid orgdefinedid matriculationnumber matricnumber matricno \
     registrationnumber regno enrolmentnumber enrollmentnumber enrolmentno rollnumber rollno \
     candidatenumber universityid campusid learnerid learnernumber pupilnumber admissionnumber \
     matrikelnummer matrikelnr matrikel matrnr matnr mtknr mtknummer schülernummer schülernr \
     studierendennummer studentennummer idnummer teilnehmernummer studentnummer \
     numéroétudiant numérodétudiant numérodelétudiant nétudiant noétudiant ndétudiant \
     nodétudiant numétudiant codeétudiant idétudiant identifiantétudiant numéroapogée \
     codeapogée matricule numérodematricule numérodidentification ine nip \
     matrícula númerodematrícula nodematrícula ndematrícula nomatrícula nmatrícula \
     númerodeestudiante nodeestudiante ndeestudiante noestudiante númerodealumno nodealumno \
     códigodeestudiante códigodealumno idestudiante iddeestudiante iddelestudiante númerodeid \
     expediente noexpediente nodeexpediente númerodeexpediente nia niu legajo carné matricola \
     studentsisid perm permnumber emplid bannerid uin codenip",
);

/// Headings of student numbers that may also only count the rows.
pub(super) static GENERAL_NUMBERS: WordList =
    WordList::new("id number no nr num nummer numéro número n student userid uid código");

/// Whole headings of the parts of a class.
pub(super) static SECTIONS: WordList = WordList::new(
    "section sections sec sect classsection coursesection group groups class cohort seminar \
     seminargroup tutorial tutorialgroup labgroup studentgroup gruppe gruppen kurs kursgruppe \
     klasse seminargruppe übungsgruppe sektion groupe groupes groupetd groupedetd td classe \
     grupo grupos sección clase comisión paralelo sectionname groupname tp groupetp groupedetp",
);

/// Headings of full names that start with the surname.
pub(super) static SURNAMES_FIRST: WordList = WordList::new(
    "surnamegiven surnamegivenname surnamefirstname surnameforename surnamename lastfirst \
     lastnamefirstname familynamegivenname namevorname nachnamevorname familiennamevorname \
     nomprénom nometprénom apellidonombre apellidoynombre cognomeenome",
);

/// The same with two surnames.
pub(super) static TWO_SURNAMES_FIRST: WordList =
    WordList::new("apellidosynombre apellidosynombres apellidosnombre apellidosnombres");

/// Names of the account with which a teacher previews a course in Canvas.
pub(super) static TEST_STUDENTS: WordList = WordList::new("teststudent studenttest");

/// Headings of the surname at birth. Beside it, a registry fills in another only where it differs.
pub(super) static BIRTH_NAMES: WordList = WordList::new(
    "nompatronymique nomdenaissance patronyme geburtsname birthname maidenname apellidodesoltera",
);

/// First words of the rows in a list that are no people.
pub(super) static TOTALS: WordList =
    WordList::new("total totals count points summe gesamt anzahl insgesamt effectif");

/// Words that say whose name or address it is. Alone, they head a column of names.
pub(super) static SUBJECTS: WordList = WordList::new(
    "candidate applicant bewerber bewerberin kandidat kandidatin kandidaat candidat candidato \
     kandydat candidates applicants candidata bewerbers kandidaten kandydata sollicitant \
     interviewee bewerbende bewerbenden postulante solicitante aspirante aday кандидат \
     кандидата المرشح المتقدم 応募者 候補者 候选人 应聘者 지원자 \
     student students pupil pupils learner learners participant participants attendee trainee \
     apprentice mentee advisee tutee coachee jobseeker schüler schülers schülerin \
     studentin studenten studierende studierender studierenden teilnehmer teilnehmers \
     teilnehmerin teilnehmende teilnehmenden lernende azubi auszubildende auszubildender élève \
     élèves étudiant étudiante étudiants apprenant apprenante apprenti stagiaire participante \
     bénéficiaire alumno alumna alumnos alumnado estudiante estudiantes aprendiz leerling studente \
     studentessa aluno aluna uczeń ucznia",
);

/// Words that add nothing to a heading.
pub(super) static FILLERS: WordList = WordList::new(
    "s your what is the of du del des required optional legal value please enter provide ihr \
     ihre dein deine votre tu su uw je seu de der l la do da お ご 您的",
);

/// Words that give a column to another person.
pub(super) static THIRD_PARTIES: WordList = WordList::new(
    "recruiter recruiters sourcer coordinator owner manager managers supervisor interviewer \
     interviewers reviewer approver assignee assigned referrer referer referring referee \
     reference references recommender nominator submitter sender creator credited agency agent \
     vendor consultant headhunter hr hiring assistant \
     partner mentor advisor adviser teacher sponsor buddy cc \
     recruiterin ansprechpartner ansprechpartnerin vorgesetzter vorgesetzten referenz \
     vermittler agentur betreuer empfohlen personalberater führungskraft \
     recruteur référent parrain agence reclutador referente agencia \
     recrutador gestor responsável selezionatore responsabile leidinggevende \
     rekruter rekrutera employer sachbearbeiter sachbearbeiterin bearbeiter ansprechperson \
     gestionnaire conseiller entrevistador рекрутер рекрутера менеджер менеджера 担当者 \
     紹介者 推荐人 面试官 负责人 담당자 \
     coach coaches jobcoach counselor counsellor caseworker keyworker instructor lecturer \
     professor trainer assessor observer advisors advisers teachers mentors lehrer lehrers \
     lehrerin lehrkraft klassenlehrer klassenlehrerin klassenleitung dozent dozentin ausbilder \
     ausbilderin berater beraterin betreuerin betreuers mentorin tutorin fallmanager enseignant \
     enseignante professeur formateur formatrice conseillère référente encadrant maître profesor \
     profesora docente orientador orientadora asesor asesora consejero consejera mentora",
);

/// Third parties who may have the listed person's last name. In Spanish and French, “tutor” and
/// “responsable” are guardians too.
pub(super) static RELATIVES: WordList = WordList::new(
    "parent parents parental guardian guardians carer carers caregiver father fathers mother \
     mothers mom mum dad spouse kin emergency household eltern elternteil elternteils mutter vater \
     vaters vormund erziehungsberechtigte erziehungsberechtigter erziehungsberechtigten \
     sorgeberechtigte sorgeberechtigter sorgeberechtigten vertreter notfall notfallkontakt père \
     mère tuteur tutrice responsable responsables représentant urgence padre padres madre tutor \
     tutors tutora tutores apoderado acudiente representante progenitor emergencia \
     ouder ouders verzorger voogd genitore genitori encarregado vårdnadshavare förälder foresatt \
     foresatte forælder huoltaja huoltajan rodzic rodzica opiekuna",
);

/// Words that mean relatives only in the heading of an address: a "Family name" is one's own.
pub(super) static FAMILIES: WordList = WordList::new("family familie famille familia familiar");

/// Words for an address that may be a person's own, or their family's.
pub(super) static HOUSEHOLDS: WordList = WordList::new("home contact kontakt contacto");

/// Words that name one of a person's addresses, but not one of their names: "School email".
pub(super) static EMAIL_VARIANTS: WordList = WordList::new(
    "school university uni college campus institutional institution official academic login \
     account user member schule schul schulische hochschule kontakt scolaire universitaire \
     institutionnel institutionnelle académique institucional escolar universitario contacto",
);

/// Words that name one of several addresses or numbers.
pub(super) static VARIANTS: WordList = WordList::new(
    "primary personal private work home business other contact preferred secondary alternate \
     privat geschäftlich dienstlich personnel personnelle professionnel professionnelle",
);

/// What follows a role in “Bewerber/in”, “Candidat(e)” and “Candidato/a”.
pub(super) static GENDER_ENDINGS: WordList = WordList::new("in innen r e a as se ka");

/// Parts of words for a phone number. They count only above such numbers.
pub(super) static PHONE_STEMS: WordList = WordList::new(
    "telef téléph mobil móvil portable celular handy rufnummer festnetz puhelin телефон τηλέφων \
     هاتف جوال تلفن טלפון 电话 電話 手机 手機 携帯 전화 휴대폰 연락처",
);

/// Parts of words for an email address. They count only above addresses.
pub(super) static EMAIL_STEMS: WordList = WordList::new("eposta почт بريد メール 邮箱 邮件 이메일");
