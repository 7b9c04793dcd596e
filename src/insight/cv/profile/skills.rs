//! Finds skills and tools of many occupations by whole words: "go" does not match "google".
//!
//! Entries are separated by `|` and aliases by `=`, with the display name first. A prefix marks
//! names that are also everyday words. These always match in a list of skills or next to a tool.
//! Elsewhere:
//!
//! - `!` needs a capital that is not due to the start of a sentence, or all capitals.
//! - `!!` is a noun that can start a phrase ("Spring cleaning"), so a capital at the start of a
//!   list item does not count either.
//! - `!!!` is a personal name or a job title, so a capital never counts.

use std::collections::HashMap;

use greenroom_domain::limit;

use crate::text::dates::date_at;
use crate::text::lexicon::WordList;
use crate::text::{Document, Punctuation};

/// Tools. An ambiguous word next to one of them counts as a skill too.
const TOOLS: &[&str] = &[
    // Software.
    "Python|Java|JavaScript=js|TypeScript=ts|!!Rust|!Go=golang|C++=cpp|C#=csharp|!!Ruby|PHP|\
     Kotlin|!Scala|!!Swift|Objective-C|Perl|Haskell|!Elixir|Erlang|Clojure|Lua|MATLAB|Fortran|\
     COBOL|Visual Basic=vba|!Bash=shell scripting|PowerShell|SQL|HTML|CSS=css3|!Sass|GraphQL|\
     !REST=rest api",
    "!React=reactjs=react.js|!Angular=angularjs|!Vue=vue.js=vuejs|!Svelte|Next.js=nextjs|\
     Node.js=!node=nodejs|Django|!!Flask|FastAPI|!Rails=ruby on rails|Laravel|\
     !!Spring=spring boot|.NET=dotnet=asp.net|jQuery|!Tailwind|WordPress|Drupal|Shopify|Magento",
    "PostgreSQL=postgres|MySQL|MariaDB|SQLite|Oracle Database=oracle db|SQL Server=mssql|MongoDB|\
     Redis|!!!Cassandra|DynamoDB|Elasticsearch=elastic search|Neo4j|!Snowflake|BigQuery|Redshift|\
     Databricks|Kafka=apache kafka|RabbitMQ|Hadoop|!!Spark=apache spark|!Airflow|dbt|ClickHouse",
    "AWS=amazon web services|Azure|Google Cloud=gcp|Kubernetes=k8s|Docker|Terraform|Ansible|\
     !!!Chef|!!Puppet|!!!Jenkins|GitHub Actions|GitLab|Git|\
     CI/CD=continuous integration=continuous delivery|Linux|Unix|Windows Server|Active Directory|\
     VMware|Prometheus|Grafana|Datadog|Splunk|Nginx|!!Helm|Istio|OpenShift|Serverless|\
     Microservices=microservice",
    "Machine learning=!ml|Deep learning|Natural language processing=nlp|Computer vision|\
     TensorFlow|PyTorch|scikit-learn=sklearn|pandas|NumPy|R=!r|Statistics|A/B testing=ab testing|\
     !Tableau|Power BI=powerbi|!Looker|Data modelling=data modeling|\
     Data warehousing=data warehouse|ETL|Data analysis|Data visualisation=data visualization|\
     Forecasting",
    "System design|API design|Unit testing|Test automation|Selenium|!Cypress|!!!Playwright|\
     Debugging|Code review|Performance tuning|Load testing|Penetration testing=pen testing|\
     Cryptography|Network security|Incident response|Firewalls=firewall|OAuth|Embedded systems|\
     FPGA|!PLC|SCADA|Robotics|Blockchain|iOS|Android|!Flutter|!!Unity|Game design",
    // Office.
    "!Excel=microsoft excel=ms excel|!Word=microsoft word=ms word|PowerPoint|!Outlook|\
     !!Access=ms access|SharePoint|Google Sheets|Jira|!Confluence|!Slack|Trello|!Asana|!Notion|\
     Salesforce|HubSpot|SAP=sap r/3|Oracle ERP|Dynamics 365|NetSuite|!Workday|ServiceNow|Zendesk|\
     QuickBooks|DATEV|!!Sage|Xero|Photoshop|!!!Illustrator=adobe illustrator|InDesign|Figma|\
     !!Sketch|AutoCAD|SolidWorks|CATIA|Revit|SketchUp|!Blender|Premiere Pro|Final Cut|\
     After Effects",
];

/// All other skills. These lists were written for this project.
const SKILLS: &[&str] = &[
    // Ways of working.
    "Agile|Scrum|Kanban|!Lean|Six Sigma|PRINCE2|PMP|Project management|\
     Programme management=program management|Product management|Change management|\
     Risk management|Stakeholder management|\
     Budgeting=budget planning|Procurement|Negotiation=negotiating|Contract management|\
     Vendor management=supplier management|Business analysis|Requirements analysis|\
     Roadmaps=roadmap|\
     OKR=okrs|Strategy|Process improvement|Quality assurance=qa|Quality management|ISO 9001|\
     Root cause analysis|Auditing=internal audit|Compliance|GDPR=data protection",
    "Leadership|People management|Mentoring|Coaching|Recruiting=recruitment|Onboarding|Training|\
     Performance reviews|Conflict resolution|Public speaking|Presentations|Technical writing|\
     Copywriting|Editing|Translation|Facilitation|Workshops|Interviewing|Scheduling=rota planning|\
     Team building|Succession planning|Payroll|Employment law=labour law|HR administration|\
     Touch typing|Minute taking|Data entry|Filing",
    // Trade, finance, law.
    "Sales|Account management|Key account management|Cold calling|Lead generation|CRM|\
     Customer service|Customer success|Retail|Merchandising|Visual merchandising|Point of sale=pos|\
     Cash handling=!till|Stock control=inventory management=stocktaking|Pricing|Marketing|SEO|SEM|\
     Google Analytics|Google Ads=adwords|Social media|Email marketing|Content marketing|Branding|\
     Market research|Event management=event planning|Public relations|Fundraising",
    "Accounting|Bookkeeping|Financial analysis|Financial modelling=financial modeling|IFRS|GAAP|\
     Tax=tax returns|Month-end closing=month end closing|Accounts payable|Accounts receivable|\
     Credit control|Cash flow|Treasury|Controlling|Cost accounting|Valuation|Underwriting|\
     Claims handling|Anti-money laundering=aml|Contract law|Litigation|Legal research|Conveyancing",
    // Health, care, teaching.
    "Patient care|Wound care|Medication administration|Triage|Intensive care=icu|Midwifery|\
     Phlebotomy=blood draws|Vital signs|First aid|CPR|Basic life support=bls|Advanced life \
     support=acls|Palliative care|Dementia care|Paediatrics=pediatrics|Infection control|\
     Patient records=electronic health records=ehr|Radiography|Ultrasound|Physiotherapy|\
     Occupational therapy|Counselling=counseling|Social work|Safeguarding|Care planning=care plans|\
     Pharmacology|Dispensing|Laboratory work=lab work|PCR|Clinical trials",
    "Teaching|Lesson planning|Classroom management|Curriculum design=curriculum development|\
     Special needs education|Early years|Tutoring|E-learning=elearning|Moodle|Assessment design|\
     Childcare|Youth work|Library management|Cataloguing=cataloging|Sign language|Research|\
     Academic writing|Grant writing",
    // Crafts, food, transport, building, land.
    "Cooking|Baking|Pastry|Menu planning|Food safety=haccp|Barista|Waiting tables|Bartending|\
     Wine service|Catering|Housekeeping|Front desk=reception|Revenue management|Butchery",
    "Carpentry|Joinery|Plumbing|Electrical installation=wiring|Welding|MIG welding|TIG welding|\
     Bricklaying|Plastering|Roofing|Painting|Tiling|Scaffolding|Surveying|Site management|\
     Health and safety=occupational safety|CNC=cnc machining|Milling|Turning|Lathe|Soldering|\
     3D printing|Hydraulics|Pneumatics|HVAC|Machine maintenance=preventive maintenance|\
     Vehicle repair|Upholstery|Sewing|Tailoring|Glazing",
    "Forklift=forklift licence=fork lift|HGV=class 1 licence|Truck driving|Bus driving|Dispatching|\
     Route planning|Warehouse management=wms|Order picking|Logistics|Supply chain=supply chain \
     management|Customs=customs clearance|Freight forwarding|Import and export|Fleet management|\
     Dangerous goods=adr|Crane operation|Air traffic control|Flight planning",
    "Gardening|Landscaping|Forestry|Chainsaw|Farming|Animal care|Dairy farming|Beekeeping|\
     Irrigation|Veterinary nursing|Cleaning|Security=site security|Firefighting|Life guarding",
    // Spoken languages.
    "English|German|French|Spanish|Italian|Portuguese|Dutch|Polish|Russian|Ukrainian|Turkish|\
     Arabic|Hebrew|Hindi|Mandarin=chinese|Japanese|Korean|Vietnamese|Swedish|Norwegian|Danish|\
     Finnish|Greek|Czech|Hungarian|Romanian",
];

/// Generic activities. In a CV they count only in a list, not in "a training set" or "Retail Sales
/// Associate".
const VAGUE: WordList = WordList::of(
    "training research teaching strategy sales retail security cleaning turning milling painting \
    filing editing translation scheduling surveying cooking interviewing onboarding workshops \
    presentations controlling compliance pricing marketing valuation tax coaching recruiting \
    auditing farming english german french spanish italian portuguese dutch polish russian \
    turkish greek chinese",
);

/// All names and aliases by their first word.
#[derive(Debug)]
pub(crate) struct SkillIndex {
    names: Vec<&'static str>,
    /// The number of leading names that are tools.
    tools: usize,
    by_first: HashMap<String, Vec<SkillAlias>>,
}

#[derive(Debug)]
struct SkillAlias {
    /// The words after the first one.
    rest: Vec<String>,
    skill: usize,
    /// The ambiguity level: the number of `!` in the list.
    everyday: usize,
    /// It must be written in capitals.
    shouted: bool,
    /// Symbols that must follow, such as the `++` of "C++".
    signs: &'static str,
}

/// A skill found in a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct SkillMatch {
    /// The index of its name.
    pub(crate) skill: usize,
    /// First token.
    pub(crate) first: usize,
    /// One past its last token.
    pub(crate) end: usize,
}

impl SkillIndex {
    /// Builds the index from the lists.
    pub(crate) fn new() -> SkillIndex {
        let entries = |list: &'static [&str]| list.iter().flat_map(|line| line.split('|'));
        let tools = entries(TOOLS).count();
        let mut skills = SkillIndex { names: Vec::new(), tools, by_first: HashMap::new() };
        for entry in entries(TOOLS).chain(entries(SKILLS)) {
            let mut names = entry.split('=').map(str::trim);
            let shown = names.clone().next().unwrap_or_default().trim_start_matches('!');
            let skill = skills.names.len();
            skills.names.push(shown);
            names.by_ref().for_each(|name| skills.add(name, skill));
        }
        skills
    }

    /// A skill's display name.
    pub(crate) fn name(&self, skill: usize) -> &'static str {
        self.names.get(skill).copied().unwrap_or_default()
    }

    /// Whether the skill with this name is a tool, such as a language or a program.
    pub(crate) fn is_tool(&self, name: &str) -> bool {
        self.names[..self.tools].contains(&name)
    }

    fn add(&mut self, name: &'static str, skill: usize) {
        let all = name.len();
        let name = name.trim_start_matches('!');
        let everyday = all - name.len();
        let bare = name.trim_end_matches(['+', '#']);
        let signs = &name[bare.len()..];
        let mut words = bare
            .split(|c: char| !c.is_alphanumeric())
            .filter(|word| !word.is_empty())
            .map(str::to_lowercase);
        let Some(first) = words.next() else { return };
        // A one-letter name is ambiguous without a capital.
        let everyday = everyday.max(usize::from(first.len() == 1));
        let shouted = bare.len() > 1 && !bare.chars().any(char::is_lowercase);
        let alias = SkillAlias { rest: words.collect(), skill, everyday, shouted, signs };
        self.by_first.entry(first).or_default().push(alias);
    }

    /// The skills in a text, in order, with the longest match at each position.
    pub(crate) fn find(&self, document: &Document, text: &str) -> Vec<SkillMatch> {
        let chars: Vec<char> = text.chars().collect();
        // Each match, with whether it is unambiguous.
        let mut hits: Vec<(SkillMatch, bool)> = Vec::new();
        let mut at = 0;
        while at < document.tokens.len() && hits.len() < limit::SKILLS_FOUND_MAX {
            let all = self.by_first.get(document.fold_at(at)).into_iter().flatten();
            let best = all
                .filter(|alias| fits(document, &chars, at, alias))
                .max_by_key(|alias| (alias.rest.len(), alias.signs.len()));
            match best {
                Some(alias) => {
                    let hit = SkillMatch {
                        skill: alias.skill,
                        first: at,
                        end: at + 1 + alias.rest.len(),
                    };
                    hits.push((hit, is_skill_in_context(document, &chars, &hit, alias)));
                    at = hit.end;
                }
                None => at += 1,
            }
        }
        // "python, flask and react"
        let forth = (1..hits.len()).map(|at| (at - 1, at));
        for (one, other) in forth.clone().chain(forth.rev().map(|(one, other)| (other, one))) {
            let (neighbour, is_certain) = hits[one];
            let (low, high) = (hits[one.min(other)].0, hits[one.max(other)].0);
            hits[other].1 |=
                is_certain && neighbour.skill < self.tools && listed(document, &low, &high);
        }
        hits.into_iter().filter(|(_, is_meant)| *is_meant).map(|(hit, _)| hit).collect()
    }
}

/// Whether an alias matches here and is not part of a longer name.
fn fits(document: &Document, chars: &[char], at: usize, alias: &SkillAlias) -> bool {
    let end = at + 1 + alias.rest.len();
    if end > document.tokens.len() {
        return false;
    }
    let same = alias.rest.iter().enumerate().all(|(n, word)| document.fold_at(at + 1 + n) == word);
    let is_separated =
        document.tokens[at..end - 1].iter().any(|token| token.after >= Punctuation::Comma);
    let end_offset = document.tokens[end - 1].to as usize;
    let signed =
        alias.signs.chars().enumerate().all(|(n, sign)| chars.get(end_offset + n) == Some(&sign));
    // "C" is not in "C++", nor "R" in "R&D".
    let single = document.fold_at(at).len() == 1 && alias.rest.is_empty();
    let cut = single
        && alias.signs.is_empty()
        && matches!(chars.get(end_offset), Some('+' | '#' | '&' | '.' | '\''));
    same && !is_separated
        && signed
        && !cut
        && (alias.everyday == 0 || !continues_as_phrase(document, end))
}

/// Whether the next words make it an everyday word: "Go-to-market", "Access to care", "Word of
/// mouth", "Spring 2019".
fn continues_as_phrase(document: &Document, end: usize) -> bool {
    const AFTER: WordList = WordList::of("to of at on off up by live getter ahead");
    let open = document.tokens[end - 1].after < Punctuation::Comma;
    open && AFTER.has(document.fold_at(end)) || date_at(document, end - 1).is_some()
}

/// Whether a match is a skill in this context rather than an everyday word.
fn is_skill_in_context(
    document: &Document,
    chars: &[char],
    hit: &SkillMatch,
    alias: &SkillAlias,
) -> bool {
    const SKILL_CONTEXT: WordList =
        WordList::of("and or in for with experience knowledge skills programming development");
    let (first, last) = (&document.tokens[hit.first], &document.tokens[hit.end - 1]);
    let before = hit.first.checked_sub(1).map_or(Punctuation::Line, |at| document.tokens[at].after);
    let item = before >= Punctuation::Comma && last.after >= Punctuation::Comma;
    if item && is_skill(document, hit) {
        return true;
    }
    if is_namesake(document, hit) {
        return false;
    }
    if alias.everyday == 0 {
        return true;
    }
    if alias.shouted {
        return chars[first.from as usize..last.to as usize].iter().all(|c| c.is_uppercase());
    }
    let opens = before >= if alias.everyday == 1 { Punctuation::Stop } else { Punctuation::Sign };
    let next = document.tokens.get(hit.end);
    // "Swift, friendly and careful" is not a list of tools.
    let continues =
        opens && last.after == Punctuation::Comma && next.is_some_and(|next| !next.capital);
    let alone = last.after == Punctuation::Joint
        || last.after >= Punctuation::Comma && !continues
        || next.is_none_or(|next| next.number || SKILL_CONTEXT.has(document.fold(next)));
    alias.everyday < 3 && first.capital && (!opens || alone)
}

/// Whether the context shows a namesake: an animal, an island or a company.
fn is_namesake(document: &Document, hit: &SkillMatch) -> bool {
    const NEAR: usize = 6;
    const ZOO: WordList =
        WordList::of("zoo zookeeper animals reptile reptiles enclosure enclosures snakes");
    const NAMESAKE_PREFIXES: WordList = WordList::of("red giant ball monty west east central");
    const NAMESAKE_SUFFIXES: WordList =
        WordList::of("house cafe café coffee hotel restaurant bar island indonesia");
    let sentence = document.sentence_at(hit.first);
    let mut near =
        sentence.start.max(hit.first.saturating_sub(NEAR))..sentence.end.min(hit.end + NEAR);
    let before =
        hit.first.checked_sub(1).filter(|at| document.tokens[*at].after == Punctuation::Space);
    match document.fold_at(hit.first) {
        "python" | "pandas" | "java" => {
            before.is_some_and(|at| NAMESAKE_PREFIXES.has(document.fold_at(at)))
                || hit.end < sentence.end && NAMESAKE_SUFFIXES.has(document.fold_at(hit.end))
                || near.any(|at| ZOO.has(document.fold_at(at)))
        }
        "access" => matches!(document.fold_at(hit.end), "control" | "protocol"),
        _ => false,
    }
}

/// Whether a heading such as "Skills" starts this line or is the line above.
fn is_skill(document: &Document, hit: &SkillMatch) -> bool {
    const SKILLS: WordList = WordList::of("skills tools software programs technologies");
    const WORDS_MAX: usize = 50;
    let mut lines = 0;
    for token in document.tokens[hit.first.saturating_sub(WORDS_MAX)..hit.first].iter().rev() {
        lines += usize::from(token.after >= Punctuation::Line);
        if lines > 1 || token.after >= Punctuation::Break && SKILLS.has(document.fold(token)) {
            return lines < 2;
        }
    }
    false
}

/// Whether two matches are adjacent in a list.
fn listed(document: &Document, one: &SkillMatch, next: &SkillMatch) -> bool {
    let joined = matches!(document.fold_at(one.end), "and" | "or") && one.end + 1 == next.first;
    let mark = document.tokens[one.end - 1].after;
    joined || one.end == next.first && mark >= Punctuation::Joint && mark != Punctuation::Stop
}

/// Whether a match is a generic activity outside a list.
pub(super) fn is_vague(document: &Document, hit: &SkillMatch) -> bool {
    let before = hit.first.checked_sub(1).map_or(Punctuation::Line, |at| document.tokens[at].after);
    let listed =
        before >= Punctuation::Sign && document.tokens[hit.end - 1].after >= Punctuation::Sign;
    hit.end == hit.first + 1 && VAGUE.has(document.fold_at(hit.first)) && !listed
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::lexicon::Lexicon;

    fn found(text: &str) -> Vec<&'static str> {
        let skills = SkillIndex::new();
        let document = Document::read(&Lexicon::new(), text);
        skills.find(&document, text).iter().map(|hit| skills.name(hit.skill)).collect()
    }

    #[test]
    fn skills_are_whole_words() {
        assert_eq!(found("I worked at Google on search."), Vec::<&str>::new());
        assert_eq!(
            found("We let go of the excellent wordsmith; nobody could excel."),
            Vec::<&str>::new()
        );
        assert_eq!(found("I wrote the service in Go and Rust."), ["Go", "Rust"]);
        for text in [
            "The rust on the gate had to go.",
            "I coached the rest of the team.",
            "Skills: Go-to-market plans",
            "Better Access to care by Word of mouth in Spring 2019",
        ] {
            assert_eq!(found(text), Vec::<&str>::new(), "{text}");
        }
        assert_eq!(found("SQL, HTML, REST, a REST service"), ["SQL", "HTML", "REST", "REST"]);
    }

    #[test]
    fn aliases_resolve_to_one_name() {
        assert_eq!(
            found("k8s, postgres and CI/CD with Node.js"),
            ["Kubernetes", "PostgreSQL", "CI/CD", "Node.js"]
        );
        assert_eq!(found("C++, C# and .NET"), ["C++", "C#", ".NET"]);
        assert_eq!(found("Forklift licence since 2014, HACCP"), ["Forklift", "Food safety"]);
        assert_eq!(found("R, Excel, Word"), ["R", "Excel", "Word"]);
        assert_eq!(found("head of R&D"), Vec::<&str>::new());
    }

    #[test]
    fn ambiguous_words_count_as_tools_only_next_to_other_tools() {
        for text in [
            "The outlook from my shop is nice, and I sketch each cut in spring.",
            "I build puppets and a puppet theatre, and open it till nine.",
            "Tulips, ruby roses, sage and flutter of petals",
            "Skills: Spring planting, Swift service, rust removal, access control",
            "Summer '15 to Spring '18: Ski Instructor",
            "Chef, Cafe Sole, 2019 - 2021\nIllustrator, Penguin Street Books",
            "I excel at what I access in SQL-free rooms, and react to it.",
            "I waited at Java House, and before that in Bandung, West Java.",
            "Fed the red pandas and cleaned the python enclosure",
            "Role-Based Access Control for the Harbour Group Plc",
        ] {
            assert!(found(text).iter().all(|name| *name == "SQL"), "{text}: {:?}", found(text));
        }
        assert_eq!(found("I wrote it in python, flask and react."), ["Python", "Flask", "React"]);
        assert_eq!(found("IT skills: excel, sage, outlook"), ["Excel", "Sage", "Outlook"]);
        assert_eq!(
            found("The central service in Java fed our Python pipelines."),
            ["Java", "Python"]
        );
        assert_eq!(found("Tools\nword\nsketch, Figma"), ["Word", "Sketch", "Figma"]);
        assert_eq!(found("Ansible, Chef, Puppet"), ["Ansible", "Chef", "Puppet"]);
        assert_eq!(found("- Rust experience\n- Access databases with SQL"), ["Rust", "SQL"]);
        assert_eq!(found("We moved our Spring services to Sage 50."), ["Spring", "Sage"]);
    }

    #[test]
    fn the_list_is_long_enough_and_has_no_name_twice() {
        let skills = SkillIndex::new();
        assert!(skills.names.len() >= 400, "{}", skills.names.len());
        let mut names: Vec<String> = skills.names.iter().map(|name| name.to_lowercase()).collect();
        names.sort();
        let all = names.len();
        names.dedup();
        assert_eq!(names.len(), all);
    }
}
