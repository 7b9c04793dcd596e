## Calendar files and the calendar feed.

calendar-interview = Entrevista
calendar-file-name = entrevista
calendar-title-candidate = Entrevista con { $with }: { $title }
calendar-title-staff = Entrevista con { $with }: { $title }
calendar-title-practice = Práctica: { $title }
calendar-join-personal = Acceda con su enlace personal, sin necesidad de cuenta. Por favor, no lo comparta:
calendar-join = Acceda a la entrevista aquí:
calendar-details-personal = Consulte los detalles con su enlace personal. Por favor, no lo comparta:
calendar-details = Consulte los detalles aquí:
calendar-feed = Entrevistas
calendar-feed-incomplete = Entrevistas (lista incompleta)
calendar-feed-omitted = Este calendario está incompleto. Otras entrevistas en Greenroom: { $omitted }.
calendar-practice-title = Práctica diaria
calendar-practice-text = Abra la práctica de hoy:
calendar-practice-file-name = practica
