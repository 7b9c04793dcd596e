## The default email templates. Each variable becomes a placeholder in the template editor.

template-application-confirmation-subject = Complete su candidatura: { $position }
template-application-confirmation-text =
    Hola:

    Para enviar su candidatura, abra este enlace y añada su CV.
template-application-receipt-subject = Hemos recibido su candidatura: { $position }
template-application-receipt-text =
    Hola, { $name }:

    Gracias por su interés. Hemos recibido su candidatura y le escribiremos en cuanto la hayamos revisado.
template-booking-link-subject = Elija la fecha de su entrevista con { $organisation }: { $interview }
template-booking-link-text =
    Hola, { $name }:

    Nos complace proponerle una entrevista. Por favor, elija el día y la hora que mejor le vengan.
template-invitation-subject = Entrevista con { $organisation }: { $interview }
template-invitation-text =
    Hola, { $name }:

    Le enviamos la invitación a su entrevista. Será un placer conversar con usted.
template-update-subject = Cambios en su entrevista con { $organisation }: { $interview }
template-update-text =
    Hola, { $name }:

    Ha habido cambios en su entrevista. Estos datos sustituyen a los de cualquier invitación anterior.
template-reminder-subject = Recordatorio de su entrevista con { $organisation }: { $interview }
template-reminder-text =
    Hola, { $name }:

    Le recordamos que se acerca su entrevista.
template-cancellation-subject = Cancelación de su entrevista con { $organisation }: { $interview }
template-cancellation-text =
    Hola, { $name }:

    Esta entrevista se ha cancelado. Si tiene alguna pregunta, puede responder a este correo.
template-next-round-subject = Su siguiente ronda con { $organisation }: { $position }
template-next-round-text =
    Hola, { $name }:

    Nos complace comunicarle que su candidatura al puesto de { $position } pasa a la siguiente ronda. Nos pondremos en contacto con usted para acordar una fecha.

    Un cordial saludo,
    { $sender }
    { $organisation }
template-on-hold-subject = Seguimos valorando su candidatura en { $organisation }: { $position }
template-on-hold-text =
    Hola, { $name }:

    Seguimos valorando su candidatura al puesto de { $position }. Le escribiremos en cuanto hayamos tomado una decisión. Gracias por su paciencia.

    Un cordial saludo,
    { $sender }
    { $organisation }
template-offer-subject = Una oferta de { $organisation }: { $position }
template-offer-text =
    Hola, { $name }:

    ¡Enhorabuena! Nos gustaría ofrecerle el puesto de { $position }.

    Esperamos que se incorpore a nuestro equipo. Responda a este correo con su decisión o con cualquier pregunta.

    Un cordial saludo,
    { $sender }
    { $organisation }
template-rejection-subject = Su candidatura en { $organisation }: { $position }
template-rejection-text =
    Hola, { $name }:

    Gracias por su interés en el puesto de { $position }.

    Tras valorar detenidamente su candidatura, lamentamos comunicarle que en esta ocasión no continuará en el proceso de selección. Le agradecemos el tiempo que nos ha dedicado y le deseamos mucho éxito en su búsqueda.

    Un cordial saludo,
    { $sender }
    { $organisation }
template-account-invitation-subject = Únase a { $organisation } en Greenroom
template-account-invitation-text =
    Hola, { $name }:

    { $sender } le envía una invitación a Greenroom, la herramienta que { $organisation } utiliza para sus entrevistas. Elija una contraseña para empezar.
template-password-reset-subject = Restablezca su contraseña de Greenroom
template-password-reset-text =
    Hola, { $name }:

    Hemos recibido una solicitud para restablecer la contraseña de su cuenta de Greenroom.

## Where staff start when they use no template, and when they close a position

template-blank-subject = { $position } en { $organisation }
template-blank-text =
    Hola, { $name }:

    { "" }

    Un cordial saludo,
    { $sender }
    { $organisation }
template-closing-subject = Su candidatura: { $position }
template-closing-text =
    Hola, { $name }:

    Gracias por su interés en el puesto de { $position }. Hemos cerrado el proceso de selección, por lo que lamentablemente no continuaremos con su candidatura ni se celebrarán más entrevistas.

    Le agradecemos el tiempo que nos ha dedicado y le animamos a presentarse a futuras ofertas.

    Un cordial saludo,
    { $sender }
    { $organisation }

## The editor's preview

sample-position = Recepcionista
sample-round = Primera entrevista
