//! Colleagues and vacancies on a panel, as tasks and changes of staff show them.

use greenroom_domain::accounts::person::Person;
use greenroom_domain::hiring::staffing::VacancyReason;
use greenroom_domain::id::PersonId;
use greenroom_store::query::hiring::staffing::vacancies::Vacancy;
use serde::Serialize;
use utoipa::ToSchema;

/// A member of staff.
#[derive(Serialize, ToSchema)]
pub(crate) struct Colleague {
    id: PersonId,
    display_name: String,
}

impl From<&Person> for Colleague {
    fn from(person: &Person) -> Colleague {
        Colleague { id: person.id, display_name: person.display_name.clone() }
    }
}

/// An interviewer who has to be replaced.
#[derive(Serialize, ToSchema)]
pub(crate) struct VacancyResponse {
    /// Null if they were erased.
    #[schema(required)]
    person: Option<Colleague>,
    reason: VacancyReason,
}

impl From<&Vacancy> for VacancyResponse {
    fn from(vacancy: &Vacancy) -> VacancyResponse {
        let person = vacancy.person.as_ref().map(Colleague::from);
        VacancyResponse { person, reason: vacancy.reason }
    }
}
