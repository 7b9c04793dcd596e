### The parts of emails that cannot be edited. A message whose id ends in "-text" follows the greeting.

## Details. A label's words have room for about 12 letters.

email-position = Puesto
email-round = Ronda
email-when = Fecha
email-new-time = Nueva fecha
email-previous-time = Fecha anterior
email-note-from = Nota de { $name }
email-moved-by-candidate = { $name } ha elegido una nueva fecha.
email-where = Lugar
email-duration = Duración
email-minutes = { $minutes } minutos
email-interviewers = A cargo de
email-other-interviewers = Junto con
email-candidate = Candidatura
email-to-replace = Sustituir a
email-format = Modalidad
email-format-video = Videollamada
email-format-phone = Por teléfono
email-format-on-site = Presencial
email-by-phone = Por teléfono
email-group = Grupo
email-due = Fecha límite

## Any email

email-sign-off = Un cordial saludo,
email-reply = Responder a { $name }
email-open-greenroom = Abrir Greenroom
email-new-link = Por motivos técnicos, un enlace que le enviamos anteriormente ha dejado de funcionar. Por favor, utilice el de este mensaje.
email-new-link-interview = Por motivos técnicos, le enviamos de nuevo su invitación. Si la entrevista se cambió o se canceló hace poco, ese cambio puede haberse perdido. Por favor, compruebe la fecha y la hora, y avísenos si no son correctas. Utilice solo el enlace de este mensaje y elimine cualquier otra entrada de esta entrevista en su calendario.
email-new-link-invitation = Si ya tiene una invitación a esta entrevista, esta la sustituye. Por favor, utilice solo este enlace y elimine la entrada más antigua de su calendario.
email-new-link-booking = Por motivos técnicos, cualquier enlace anterior para elegir esta hora ha dejado de funcionar. Por favor, utilice el de este mensaje. Si ya había elegido una hora, no nos consta: elíjala de nuevo y elimine la entrada antigua de su calendario.
email-new-link-group = El servidor se ha restaurado a partir de una copia de seguridad, por lo que el enlace de acceso y el código QR del grupo «{ $group }» han dejado de funcionar. Por favor, comparta los nuevos desde la página del grupo. Los miembros conservan sus cuentas.
email-new-link-subject = Enlace nuevo: { $title }
email-new-link-application = Su candidatura en { $organisation }
email-reminder-subject = Recordatorio: { $title }

## Applying and booking

email-application-continue = Continuar con la candidatura
email-application-note = Este enlace es válido durante { $days } días. Si ya tiene una candidatura en curso, el enlace la abre. Si no ha solicitado este puesto, puede ignorar este correo.
email-view-application = Ver su candidatura
email-view-application-note = Con este enlace puede añadir o sustituir un archivo, o retirar su candidatura. No lo comparta.
email-booking-choose = Elegir fecha y hora
email-booking-choose-again = Elegir otra fecha
email-booking-note = Este enlace es personal. También le permite cambiar la fecha o solicitar una adaptación.
email-reschedule = Cambiar la fecha o retirar la candidatura

## Interviews

email-open-interview = Acceder a la entrevista
email-view-details = Ver los detalles
email-personal-link = No necesita una cuenta. El enlace es personal; por favor, no lo comparta.
email-preparation = Abra el enlace con antelación para saber qué datos se conservan o para solicitar más tiempo u otra adaptación. Para cualquier otra consulta, responda a este correo.
email-adjustments = Abra el enlace para solicitar más tiempo u otra adaptación. Para cualquier otra consulta, responda a este correo.
email-declining = Si no puede asistir, indíquelo en la página «Hoy» de Greenroom. Si solo rechaza la invitación en su calendario, el equipo de selección no lo sabrá.
email-plan-changed = El plan de sus entrevistas ha cambiado y esta ya no es necesaria. Nos pondremos en contacto con usted para indicarle el siguiente paso.
email-call-you = Recibirá una llamada de { $name }.
email-call-you-on = Recibirá una llamada de { $name } en el { $phone }.
email-call-please = Llame a { $candidate }.
email-call-please-on = Llame a { $candidate } al { $phone }.
email-call-other = { $name } llamará a { $candidate }.
email-call-other-on = { $name } llamará a { $candidate } al { $phone }.
email-call-send-number = Por favor, responda a este correo con su número de teléfono.
email-call-ask-number = Pida el número al equipo de selección.
email-added-text = Está prevista su participación en una entrevista.
email-practice-text = Su práctica está programada.
email-interviewer-text = Tiene programada una entrevista con { $candidates }.
email-observer-text = Le invitamos a observar la entrevista con { $candidates }.
email-updated-subject = Modificada: { $title }
email-updated-text = Ha habido cambios en su entrevista. Estos datos sustituyen a los de cualquier invitación anterior.
email-upcoming-text = Se acerca su entrevista.
email-cancelled-subject = Cancelada: { $title }
email-cancelled-text = Esta entrevista se ha cancelado.
email-notice-subject = Cancelada: entrevista del { $when }
email-notice-removed-text = Ya no participa en la entrevista del { $when }.
email-notice-cancelled-text = Se ha cancelado la entrevista del { $when }.
email-scorecard-subject = Recordatorio: su ficha de evaluación de { $interview }
email-scorecard-text = Su ficha de evaluación de «{ $interview }» está pendiente. Por favor, complétela mientras tenga reciente la entrevista.
email-scorecard-button = Completar la ficha de evaluación
email-unconfirmed-subject = ¿Tuvo lugar la entrevista? { $interview }
email-unconfirmed-text = La hora de «{ $interview }» ya ha pasado. Si tuvo lugar, complete su ficha de evaluación. Si no, o si usted no asistió, basta un clic en su página.
email-unconfirmed-button = Abrir la entrevista

## Accounts

email-account-accept = Aceptar la invitación
email-account-note = Este enlace es de un solo uso y caduca a los 7 días de la invitación.
email-account-needs-password = Primero necesita una contraseña. Abra su invitación a Greenroom o pida a un administrador que le envíe una.
email-account-first-time = La primera vez que acceda tendrá que elegir una contraseña. Por favor, no reenvíe este correo.
email-sign-on-subject = Inicie sesión en Greenroom
email-sign-on-text = Hemos recibido una solicitud para restablecer su contraseña, pero su cuenta en { $organisation } usa el acceso de su organización. Por favor, use el inicio de sesión único o su contraseña del directorio, que su equipo de informática puede restablecer. Si ha perdido ese acceso, consulte a un administrador de Greenroom.
email-sign-on-paused = Si las contraseñas incorrectas de otra persona han pausado su acceso, abra este enlace en el plazo de una hora e introduzca su contraseña del directorio.
email-sign-on-button = Iniciar sesión
email-account-not-invited = Hemos recibido una solicitud para restablecer su contraseña, pero su cuenta en { $organisation } aún no está activada y necesita una nueva invitación. Hemos pedido a los administradores que se la envíen.
email-reset-typed-body =
    Hola:

    Esta dirección se usó para unirse a un grupo de práctica en { $organisation }, y hemos recibido una solicitud para restablecer una contraseña. La página le pide su nombre y restablece su contraseña o le crea una cuenta nueva. En ambos casos se confirma su dirección.
email-reset-button = Elegir una contraseña nueva
email-reset-hour = Este enlace es de un solo uso y caduca en una hora.
email-reset-week = Este enlace es de un solo uso y caduca en 7 días.
email-reset-unexpected = Si no lo esperaba, ignore este correo: su contraseña no ha cambiado.
email-connect-subject = Confirme su cuenta de Greenroom
email-connect-text = Ha iniciado sesión a través de su organización y ya tiene una cuenta en { $organisation }. Confirme que es suya para vincularla.
email-connect-button = Confirmar la cuenta
email-connect-note = Este enlace es de un solo uso y caduca en una hora. No lo comparta. Si no lo ha solicitado, ignore este correo: no ha cambiado nada.
email-method-moved-subject = Sus métodos de inicio de sesión han cambiado
email-method-moved-text = Un administrador de { $organisation } ha trasladado un método de inicio de sesión entre su cuenta y otra que parece ser suya. Si no lo esperaba, contacte ahora con su organización: es posible que otra persona pueda abrir su cuenta.
email-factor-removed-subject = Se ha eliminado su segundo factor
email-factor-removed-text = Un administrador de { $organisation } ha eliminado el segundo factor de su cuenta y ha cerrado todas sus sesiones. Inicie sesión y configure uno nuevo. Si no lo ha pedido, póngase en contacto con su organización de inmediato.
email-method-moved-button = Revisar los métodos
email-test-subject = Correo de prueba de Greenroom
email-test-body = Greenroom puede enviar correos. Ha solicitado esta prueba en la página «Integraciones».
email-test-note = Los candidatos deben poder acceder a { $base_url } para usar sus enlaces.

## Groups

email-group-subject = Únase al grupo «{ $group }»
email-group-text = { $coach }, de { $organisation }, le invita a practicar entrevistas de trabajo en el grupo «{ $group }». Sus respuestas son privadas hasta que las entregue.
email-group-button = Unirse al grupo
email-group-note = Este enlace es solo para usted; por favor, no lo reenvíe. Si no desea unirse, ignore este correo.
email-address-subject = Confirme su dirección de correo
email-address-body =
    Hola:

    Esta dirección se ha utilizado para unirse a un grupo de práctica ({ $organisation }). Confírmela para recibir recordatorios y avisos de nuevos comentarios.
email-address-second-account = Hay dos cuentas con esta dirección. Si usted creó ambas, abra el enlace para unirlas.
email-address-button = Confirmar la dirección
email-address-note = Este enlace es válido durante { $days } días. Si no se ha unido al grupo, ignore este correo y no lo reenvíe.
email-your-coach = Su orientador
email-assignment-new-subject = Nuevo ejercicio: { $title }
email-assignment-new-text = { $sender } le pide que haga el ejercicio «{ $title }» y lo entregue.
email-assignment-text = { $sender } le recuerda que tiene pendiente entregar «{ $title }».
email-assignment-rest = { $sender } le recuerda que tiene pendiente entregar el resto de «{ $title }». Algunas preguntas aún no tienen respuesta.
email-assignment-private = Ya ha practicado, pero sus respuestas siguen siendo privadas hasta que las entregue.
email-assignment-late = El plazo ha vencido, pero todavía puede hacer la entrega.
email-assignment-button = Abrir el ejercicio
email-redo-subject = Ejercicio por repetir: { $title }
email-redo-text = { $sender } le pide que repita «{ $title }». Computará cuando lo entregue de nuevo y un orientador lo acepte.
email-accepted-subject = Ejercicio aceptado: { $title }
email-accepted-text = { $sender } ha aceptado sus respuestas de «{ $title }».
email-comments-subject = Comentarios: { $title }
email-comments-text = { $sender } ha comentado sus respuestas de «{ $title }». La revisión aún no ha terminado.
email-review-subject = Ejercicio revisado: { $title }
email-review-text = { $sender } ha revisado sus respuestas de «{ $title }».
email-review-button = Ver la revisión

## Screening

email-mention-subject = { $author } le pide su opinión sobre { $candidate }
email-mention-text = { $author } le pide su opinión sobre la candidatura de { $candidate } al puesto de { $title }. Lea el comentario y el CV, y responda sí o no.
email-mention-button = Leer y responder
email-answered-subject = { $author } ha respondido sobre { $candidate }
email-answered-text = { $author } ha respondido a su pregunta sobre la candidatura de { $candidate } al puesto de { $title }.
email-answered-button = Leer la respuesta
email-applicants-subject = Nuevas candidaturas: { $title }
email-applicants-text =
    { $count ->
        [one] Tiene una nueva candidatura por revisar para el puesto de { $title }.
       *[other] Tiene { $count } nuevas candidaturas por revisar para el puesto de { $title }.
    }
email-applicants-button = Revisar candidaturas
email-applicants-note = Mientras haya candidaturas pendientes, recibirá como máximo un correo de este tipo al día.

## Urgent tasks

task-open = Abrir mis tareas
task-adjustment-subject = { $name } ha solicitado una adaptación
task-adjustment-text = Por favor, lea la solicitud y prepare lo necesario antes de la entrevista. Por privacidad, este correo no incluye los detalles.
task-bounce-subject = No se ha entregado un correo a { $name }
task-bounce-text = Esta persona no ha recibido el correo. Por favor, compruebe su dirección o contacte con ella por otra vía.
task-changed-subject = Avise a { $name } de un cambio en su entrevista
task-changed-text = El envío de correos estaba desactivado, por lo que no se ha avisado ni a esta persona ni a los entrevistadores.
task-no-time-subject = A { $name } no le viene bien ningún horario
task-no-time-text = Esta persona espera que le proponga otros horarios para la entrevista.
task-reapplied-subject = { $name } ha vuelto a presentar su candidatura
task-reapplied-text = Su candidatura anterior a este puesto había finalizado. Ahora figura entre las nuevas, con su historial.
task-withdrawal-subject = { $name } ha retirado su candidatura
task-withdrawal-text = Las entrevistas que tuviera pendientes para este puesto quedan canceladas.
task-message-subject = { $name } ha enviado un mensaje antes de su entrevista
task-message-text = Esta persona ha escrito en el chat de la entrevista y puede que espere respuesta. Por privacidad, este correo no incluye el mensaje.
task-message-button = Leer el mensaje
task-declined-subject = { $name } no puede asistir a una entrevista
task-declined-text = Por favor, elija a alguien que ocupe su lugar. En sus tareas verá quién está disponible. No se ha avisado a la persona candidata, que conserva su cita y su enlace.
task-replace-button = Elegir sustituto
task-vacancy-subject = Una entrevista necesita otro entrevistador
task-vacancy-text = Uno de los entrevistadores ya no está disponible. En sus tareas verá las entrevistas afectadas y quién está libre. Los candidatos conservan su cita y su enlace.
task-unstaffed-subject = No se puede reservar: no queda ningún entrevistador
task-unstaffed-text = Por favor, añada un entrevistador a esta ronda. Los enlaces de reserva ya enviados volverán a ofrecer horarios.
task-calendar-subject = No se puede leer su calendario
task-calendar-text = Puede que se ofrezcan a los candidatos horarios en los que usted no está disponible. Pasado un día, no se ofrecerá ninguno con usted. Por favor, compruebe el enlace a su calendario.
task-calendar-button = Comprobar el calendario
task-hours-subject = Indique su horario de entrevistas
task-hours-text = Se ha invitado a una persona a elegir la fecha de su entrevista, pero no podrá reservar hasta que usted indique su horario semanal.
task-hours-button = Indicar mi horario

## The daily reminder to practise. It names no employer, job, question or answer.

email-practice-subject = Su práctica de hoy
email-practice-today = Su práctica de hoy está lista.
email-practice-days = Su entrevista es dentro de { $days } días. Su práctica de hoy está lista.
email-practice-tomorrow = Su entrevista es mañana. Una práctica breve hoy le ayudará a tener frescas sus respuestas.
email-practice-last = Este es el último recordatorio. ¡Mucha suerte!
email-practice-idle = No ha practicado en los últimos { $days } días, así que este es el último recordatorio, salvo que practique hoy.
email-practice-button = Abrir la práctica de hoy
email-practice-stop = Dejar de recibir estos recordatorios
email-practice-note = Usted pidió este recordatorio diario.

email-offer-to-send-subject = Envíe la oferta a { $name }
email-offer-to-send-text = Se ha decidido hacer una oferta. Envíe la carta. Seguirá en sus tareas hasta que registre la respuesta.
email-offer-accepted-subject = { $name } ha aceptado la oferta
email-offer-accepted-text = Si con ello queda cubierto el puesto, ciérrelo. Así podrá avisar también a las demás personas.
email-offer-declined-subject = { $name } ha rechazado la oferta
email-offer-declined-text = Ahora puede hacer una oferta a otra persona, aunque esté en espera o haya sido descartada.
email-offer-reopened-subject = La oferta a { $name } vuelve a estar abierta
email-offer-reopened-text = Se ha deshecho la respuesta registrada. La oferta aún no tiene respuesta.
email-offer-retracted-subject = La oferta a { $name } ya no está vigente
email-offer-retracted-text = La decisión ha cambiado, así que no envíe la oferta. Si ya se envió, compruebe que se avisa a la persona: una nueva decisión no envía ningún correo por sí sola.
email-offer-decided-by = Decisión de
email-offer-button = Abrir la oferta
email-offer-answer-by = Fecha límite
