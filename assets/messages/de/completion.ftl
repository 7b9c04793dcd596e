## Headings of a group's spreadsheet

completion-file-name = Abgaben
completion-of-assignment = { $title }: { $heading }
completion-membership = Mitgliedschaft
completion-unconfirmed = E-Mail nicht bestätigt
completion-invited-at = Eingeladen ({ $zone })
completion-joined-at = Beigetreten ({ $zone })
completion-left-at = Ausgetreten oder entfernt ({ $zone })
completion-complete = Vollständige Aufgaben
completion-complete-reviewed = Davon geprüft
completion-assignments = Aufgaben insgesamt
completion-assignment = Aufgabe
completion-status = Status
completion-answered = Beantwortete Fragen
completion-questions = Fragen insgesamt
completion-due-at = Frist ({ $zone })
completion-extended-to = Verlängert bis ({ $zone })
completion-handed-in-at = Erste Abgabe ({ $zone })
completion-completed-at = Vollständig seit ({ $zone })
completion-late = Verspätet
completion-reviewed-at = Zuletzt geprüft ({ $zone })
completion-rounds = Abgegebene Übungen
completion-notes = Hinweise

## Membership

completion-member = Mitglied
completion-invited = Eingeladen, nicht beigetreten
completion-invited-twin = Einladung nicht genutzt; siehe die andere Zeile mit dieser Adresse
completion-left = Ausgetreten
completion-removed = Entfernt

## Status

completion-not-started = Nicht begonnen
completion-started = Begonnen
completion-not-handed-in = Nicht abgegeben
completion-handed-in = Abgegeben
completion-to-review = Abgegeben, zu prüfen
completion-never-reviewed = Abgegeben, vor der Prüfung entfernt
completion-partly-handed-in = Teilweise abgegeben
completion-reviewed = Geprüft
completion-partly-reviewed = Teilweise abgegeben, geprüft
completion-partly-accepted = Teilweise abgegeben, angenommen
completion-taken-back = Zurückgezogen

## Notes

completion-answers-deleted = Die Antworten wurden gelöscht.
completion-answers-taken-back = Die Antworten wurden zurückgezogen.
completion-answers-left = Der Zugriff auf die Antworten endete mit der Mitgliedschaft.
completion-answers-missing = Gelöschte oder zurückgezogene Antworten: { $count }.
completion-changed = Seit der letzten Prüfung geändert.
completion-completed-late = Erst nach der Frist vollständig.
completion-joined-late = Nach der Frist beigetreten.
completion-excused = Befreit.
completion-redo = Soll überarbeitet werden und zählt daher nicht.

## The sheets for credit

credit-sheet = Anrechnung
credit-details-sheet = Details
credit-surname = Nachname
credit-student-number = Matrikelnummer
credit-section = Kursgruppe
credit-total = Summe
credit-out-of = Von
credit-not-joined = Nicht beigetreten.
credit-left = Aus der Gruppe ausgetreten.
credit-removed = Aus der Gruppe entfernt.
credit-to-review = Zu prüfen: { $titles }.
credit-redo = Überarbeiten: { $titles }.
credit-excused = Befreit: { $titles }.
credit-joined-late = Nach der Frist beigetreten: { $titles }.
credit-unreviewed = Abgegeben, vor der Prüfung entfernt: { $titles }.
credit-extended = Frist verlängert: { $titles }.
credit-status-earned = Angerechnet
credit-status-excused = Befreit
credit-status-not-open = Noch nicht freigegeben
credit-status-redo = Überarbeiten
