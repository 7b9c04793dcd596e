## Headings of a group's spreadsheet

completion-file-name = entregas
completion-of-assignment = { $title }: { $heading }
completion-membership = Situación en el grupo
completion-unconfirmed = Correo sin confirmar
completion-invited-at = Invitación ({ $zone })
completion-joined-at = Alta ({ $zone })
completion-left-at = Baja ({ $zone })
completion-complete = Ejercicios completos
completion-complete-reviewed = De ellas, revisadas
completion-assignments = Ejercicios en total
completion-assignment = Ejercicio
completion-status = Estado
completion-answered = Preguntas respondidas
completion-questions = Preguntas en total
completion-due-at = Plazo ({ $zone })
completion-extended-to = Prórroga hasta ({ $zone })
completion-handed-in-at = Primera entrega ({ $zone })
completion-completed-at = Completado ({ $zone })
completion-late = Con retraso
completion-reviewed-at = Última revisión ({ $zone })
completion-rounds = Prácticas entregadas
completion-notes = Observaciones

## Membership

completion-member = Miembro
completion-invited = Con invitación, sin unirse
completion-invited-twin = Invitación sin usar; vea la otra fila con esta dirección
completion-left = Dejó el grupo
completion-removed = Se le quitó del grupo

## Status

completion-not-started = Sin empezar
completion-started = Empezado
completion-not-handed-in = Sin entregar
completion-handed-in = Entregado
completion-to-review = Entregado, por revisar
completion-never-reviewed = Entregado, retirado antes de la revisión
completion-partly-handed-in = Entregado en parte
completion-reviewed = Revisado
completion-partly-reviewed = Entregado en parte, revisado
completion-partly-accepted = Entregado en parte, aceptado
completion-taken-back = Retirado

## Notes

completion-answers-deleted = Las respuestas se eliminaron.
completion-answers-taken-back = Las respuestas se retiraron.
completion-answers-left = El acceso a las respuestas terminó con la baja.
completion-answers-missing = Respuestas eliminadas o retiradas: { $count }.
completion-changed = Modificado desde la última revisión.
completion-completed-late = Completado fuera de plazo.
completion-joined-late = Se unió después del plazo.
completion-excused = Con exención.
completion-redo = Se pidió repetirlo, por lo que no computa.

## The sheets for credit

credit-sheet = Cómputo
credit-details-sheet = Detalles
credit-surname = Apellidos
credit-student-number = Número de estudiante
credit-section = Sección
credit-total = Total
credit-out-of = De un máximo de
credit-not-joined = No se ha unido.
credit-left = Dejó el grupo.
credit-removed = Se le quitó del grupo.
credit-to-review = Por revisar: { $titles }.
credit-redo = Repetir: { $titles }.
credit-excused = Exención: { $titles }.
credit-joined-late = Se unió después del plazo: { $titles }.
credit-unreviewed = Entregado, retirado antes de la revisión: { $titles }.
credit-extended = Plazo ampliado: { $titles }.
credit-status-earned = Computa
credit-status-excused = Exención
credit-status-not-open = Aún sin abrir
credit-status-redo = Repetir
