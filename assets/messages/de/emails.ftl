### The parts of emails that cannot be edited. A message whose id ends in "-text" follows the greeting.

## Details. A label's words have room for about 12 letters.

email-position = Stelle
email-round = Runde
email-when = Termin
email-new-time = Neuer Termin
email-previous-time = Bisheriger Termin
email-note-from = Nachricht von { $name }
email-moved-by-candidate = { $name } hat einen neuen Termin gewählt.
email-where = Ort
email-duration = Dauer
email-minutes = { $minutes } Minuten
email-interviewers = Interviewer
email-other-interviewers = Gemeinsam mit
email-candidate = Gespräch mit
email-to-replace = Ersatz für
email-format = Gesprächsart
email-format-video = Videogespräch
email-format-phone = Telefongespräch
email-format-on-site = Vor Ort
email-by-phone = Per Telefon
email-group = Gruppe
email-due = Abgabe bis

## Any email

email-sign-off = Mit freundlichen Grüßen
email-reply = { $name } antworten
email-open-greenroom = Greenroom öffnen
email-new-link = Aus technischen Gründen funktioniert ein Link, den wir Ihnen früher geschickt haben, nicht mehr. Bitte verwenden Sie den Link in dieser E-Mail.
email-new-link-interview = Aus technischen Gründen senden wir Ihnen die Einladung erneut. Falls das Gespräch kürzlich verschoben oder abgesagt wurde, kann diese Änderung verloren gegangen sein. Bitte prüfen Sie den Termin unten, und sagen Sie uns, wenn er falsch ist. Verwenden Sie nur den Link in dieser E-Mail, und löschen Sie andere Kalendereinträge zu diesem Gespräch.
email-new-link-invitation = Falls Sie bereits eine Einladung zu diesem Gespräch haben, wird sie durch diese ersetzt. Bitte verwenden Sie nur diesen Link, und löschen Sie den älteren Kalendereintrag.
email-new-link-booking = Aus technischen Gründen funktionieren frühere Links zu dieser Terminwahl nicht mehr. Bitte verwenden Sie den Link in dieser E-Mail. Falls Sie bereits einen Termin gewählt hatten, liegt er uns nicht vor: Bitte wählen Sie erneut, und löschen Sie den alten Kalendereintrag.
email-new-link-group = Der Server wurde aus einer Sicherung wiederhergestellt. Der Beitrittslink und der QR-Code der Gruppe „{ $group }“ funktionieren daher nicht mehr. Bitte teilen Sie die neuen von der Seite der Gruppe. Die Mitglieder behalten ihre Konten.
email-new-link-subject = Neuer Link: { $title }
email-new-link-application = Ihre Bewerbung bei { $organisation }
email-reminder-subject = Erinnerung: { $title }

## Applying and booking

email-application-continue = Bewerbung fortsetzen
email-application-note = Dieser Link ist { $days } Tage gültig. Falls Ihre Bewerbung bereits läuft, öffnet der Link sie. Falls Sie sich nicht beworben haben, können Sie diese E-Mail ignorieren.
email-view-application = Bewerbung ansehen
email-view-application-note = Über diesen Link können Sie Unterlagen nachreichen oder ersetzen und Ihre Bewerbung zurückziehen. Bitte geben Sie ihn nicht weiter.
email-booking-choose = Termin wählen
email-booking-choose-again = Neuen Termin wählen
email-booking-note = Dieser Link ist nur für Sie bestimmt. Sie können damit auch den Termin verschieben oder um einen Nachteilsausgleich bitten.
email-reschedule = Termin verschieben oder Bewerbung zurückziehen

## Interviews

email-open-interview = Zum Gespräch
email-view-details = Details ansehen
email-personal-link = Sie benötigen kein Konto. Der Link ist nur für Sie bestimmt, bitte geben Sie ihn nicht weiter.
email-preparation = Über den Link sehen Sie vorab, welche Daten gespeichert werden, und können um mehr Zeit oder einen anderen Nachteilsausgleich bitten. Bei weiteren Fragen antworten Sie gern auf diese E-Mail.
email-adjustments = Über den Link können Sie um mehr Zeit oder einen anderen Nachteilsausgleich bitten. Bei weiteren Fragen antworten Sie gern auf diese E-Mail.
email-declining = Falls Sie verhindert sind, sagen Sie Ihre Teilnahme bitte in Greenroom auf der Seite „Heute“ ab. Wenn Sie nur im Kalender ablehnen, erfährt das Recruiting-Team nichts davon.
email-plan-changed = Der Ablauf Ihrer Gespräche hat sich geändert, daher ist dieser Termin nicht mehr nötig. Wir melden uns zum nächsten Schritt bei Ihnen.
email-call-you = { $name } ruft Sie an.
email-call-you-on = { $name } ruft Sie unter { $phone } an.
email-call-please = Bitte rufen Sie { $candidate } an.
email-call-please-on = Bitte rufen Sie { $candidate } unter { $phone } an.
email-call-other = { $name } ruft { $candidate } an.
email-call-other-on = { $name } ruft { $candidate } unter { $phone } an.
email-call-send-number = Bitte antworten Sie auf diese E-Mail und nennen Sie uns Ihre Telefonnummer.
email-call-ask-number = Die Nummer erhalten Sie beim Recruiting-Team.
email-added-text = Sie wurden zu einem Gespräch hinzugefügt.
email-practice-text = Ihre Übung ist geplant.
email-interviewer-text = Sie sind für das Gespräch mit { $candidates } eingeplant.
email-observer-text = Sie sind eingeladen, das Gespräch mit { $candidates } zu beobachten.
email-updated-subject = Geändert: { $title }
email-updated-text = zu Ihrem Gespräch gibt es eine Änderung. Die folgenden Angaben ersetzen alle früheren Einladungen.
email-upcoming-text = Ihr Gespräch findet demnächst statt.
email-cancelled-subject = Entfällt: { $title }
email-cancelled-text = der folgende Gesprächstermin entfällt.
email-notice-subject = Entfällt: Gespräch am { $when }
email-notice-removed-text = Sie sind für das Gespräch am { $when } nicht mehr eingeplant.
email-notice-cancelled-text = Ihr Gespräch am { $when } entfällt.
email-scorecard-subject = Erinnerung: Ihr Bewertungsbogen für { $interview }
email-scorecard-text = Ihr Bewertungsbogen für „{ $interview }“ steht noch aus. Bitte füllen Sie ihn aus, solange Ihre Eindrücke frisch sind.
email-scorecard-button = Bewertungsbogen ausfüllen
email-unconfirmed-subject = Hat das Gespräch stattgefunden? { $interview }
email-unconfirmed-text = der Termin für „{ $interview }“ ist vorbei. Wenn das Gespräch stattgefunden hat, füllen Sie bitte Ihren Bewertungsbogen aus. Wenn nicht, oder wenn Sie nicht dabei waren, genügt ein Klick auf seiner Seite.
email-unconfirmed-button = Gespräch öffnen

## Accounts

email-account-accept = Einladung annehmen
email-account-note = Dieser Link ist ab der Einladung 7 Tage gültig und nur einmal verwendbar.
email-account-needs-password = Sie benötigen zunächst ein Passwort. Öffnen Sie Ihre Einladung zu Greenroom oder bitten Sie einen Admin um eine Einladung.
email-account-first-time = Beim ersten Öffnen legen Sie ein Passwort fest. Bitte leiten Sie diese E-Mail nicht weiter.
email-sign-on-subject = Ihre Anmeldung bei Greenroom
email-sign-on-text = wir haben die Anfrage erhalten, Ihr Passwort zurückzusetzen. Ihr Konto bei { $organisation } verwendet jedoch die Anmeldung Ihrer Organisation. Bitte nutzen Sie Single Sign-on oder Ihr Verzeichnispasswort, das Ihre IT zurücksetzen kann. Wenn Sie diesen Zugang nicht mehr haben, wenden Sie sich an die Greenroom-Admins.
email-sign-on-paused = Falls falsche Passwörter einer anderen Person Ihre Anmeldung pausiert haben, öffnen Sie diesen Link innerhalb einer Stunde und geben Sie Ihr Verzeichnispasswort ein.
email-sign-on-button = Anmelden
email-account-not-invited = wir haben die Anfrage erhalten, Ihr Passwort zurückzusetzen. Ihr Konto bei { $organisation } ist jedoch noch nicht eingerichtet und braucht eine neue Einladung. Wir haben die Admins gebeten, Ihnen eine zu senden.
email-reset-typed-body =
    Guten Tag,

    mit dieser Adresse ist jemand einer Übungsgruppe bei { $organisation } beigetreten, und wir haben die Anfrage erhalten, ein Passwort dafür zurückzusetzen. Die Seite fragt nach Ihrem Namen und setzt entweder Ihr Passwort zurück oder legt ein neues Konto für Sie an. Beides bestätigt Ihre Adresse.
email-reset-button = Neues Passwort festlegen
email-reset-hour = Dieser Link ist eine Stunde gültig und nur einmal verwendbar.
email-reset-week = Dieser Link ist 7 Tage gültig und nur einmal verwendbar.
email-reset-unexpected = Falls Sie ihn nicht angefordert haben, können Sie diese E-Mail ignorieren: Ihr Passwort bleibt unverändert.
email-connect-subject = Bestätigen Sie Ihr Greenroom-Konto
email-connect-text = Sie haben sich über Ihre Organisation angemeldet und haben bereits ein Konto bei { $organisation }. Bestätigen Sie, dass es Ihnen gehört, um beides zu verbinden.
email-connect-button = Konto bestätigen
email-connect-note = Dieser Link ist eine Stunde gültig und nur einmal verwendbar. Geben Sie ihn nicht weiter. Falls Sie ihn nicht angefordert haben, können Sie diese E-Mail ignorieren: Es wurde nichts geändert.
email-method-moved-subject = Ihre Anmeldemethoden wurden geändert
email-method-moved-text = ein Admin bei { $organisation } hat eine Anmeldemethode zwischen Ihrem Konto und einem zweiten Konto verschoben, das Ihnen zu gehören scheint. Falls Sie das nicht erwartet haben, wenden Sie sich sofort an Ihre Organisation: Möglicherweise kann eine andere Person Ihr Konto öffnen.
email-factor-removed-subject = Ihr zweiter Faktor wurde entfernt
email-factor-removed-text = ein Admin bei { $organisation } hat den zweiten Faktor aus Ihrem Konto entfernt und Sie überall abgemeldet. Melden Sie sich an, und richten Sie einen neuen ein. Wenn Sie nicht darum gebeten haben, wenden Sie sich sofort an Ihre Organisation.
email-method-moved-button = Anmeldemethoden prüfen
email-test-subject = Test-E-Mail von Greenroom
email-test-body = Greenroom kann E-Mails versenden. Sie haben diesen Test auf der Seite „Integrationen“ angefordert.
email-test-note = Bewerbende müssen { $base_url } erreichen können, damit ihre Links funktionieren.

## Groups

email-group-subject = Einladung zur Gruppe „{ $group }“
email-group-text = { $coach } ({ $organisation }) lädt Sie ein, in der Gruppe „{ $group }“ für Vorstellungsgespräche zu üben. Ihre Antworten bleiben privat, bis Sie sie abgeben.
email-group-button = Der Gruppe beitreten
email-group-note = Dieser Link ist nur für Sie. Bitte leiten Sie ihn nicht weiter. Falls Sie nicht beitreten möchten, können Sie diese E-Mail ignorieren.
email-address-subject = Bitte bestätigen Sie Ihre E-Mail-Adresse
email-address-body =
    Guten Tag,

    diese Adresse wurde beim Beitritt zu einer Übungsgruppe ({ $organisation }) angegeben. Bestätigen Sie die Adresse, um Erinnerungen zu erhalten und von Kommentaren Ihres Coachs zu erfahren.
email-address-second-account = Zwei Konten haben diese Adresse. Wenn Sie beide angelegt haben, öffnen Sie den Link, um sie zusammenzuführen.
email-address-button = Adresse bestätigen
email-address-note = Dieser Link ist { $days } Tage gültig. Falls Sie nicht beigetreten sind, ignorieren Sie diese E-Mail und leiten Sie sie nicht weiter.
email-your-coach = Ihr Coach
email-assignment-new-subject = Neue Aufgabe: { $title }
email-assignment-new-text = { $sender } bittet Sie, „{ $title }“ zu üben und Ihre Antworten abzugeben.
email-assignment-text = { $sender } erinnert Sie an die Abgabe von „{ $title }“.
email-assignment-rest = { $sender } erinnert Sie daran, den Rest von „{ $title }“ abzugeben. Zu einigen Fragen fehlt noch eine Antwort.
email-assignment-private = Sie haben schon geübt, aber Ihre Antworten bleiben privat, bis Sie sie abgeben.
email-assignment-late = Die Frist ist abgelaufen, die Abgabe ist aber noch möglich.
email-assignment-button = Aufgabe öffnen
email-redo-subject = Bitte überarbeiten: { $title }
email-redo-text = { $sender } bittet Sie, „{ $title }“ zu überarbeiten. Die Aufgabe zählt, sobald Sie erneut abgegeben haben und ein Coach die Abgabe angenommen hat.
email-accepted-subject = Angenommen: { $title }
email-accepted-text = { $sender } hat Ihre Antworten zu „{ $title }“ angenommen.
email-comments-subject = Kommentare: { $title }
email-comments-text = { $sender } hat Ihre Antworten zu „{ $title }“ kommentiert. Die Durchsicht ist noch nicht abgeschlossen.
email-review-subject = Rückmeldung: { $title }
email-review-text = { $sender } hat Ihre Antworten zu „{ $title }“ durchgesehen.
email-review-button = Rückmeldung ansehen

## Screening

email-mention-subject = { $author } bittet um Ihre Einschätzung zu { $candidate }
email-mention-text = { $author } bittet um Ihre Einschätzung zur Bewerbung von { $candidate } auf die Stelle „{ $title }“. Bitte lesen Sie den Kommentar und den Lebenslauf und antworten Sie mit Ja oder Nein.
email-mention-button = Lesen und antworten
email-answered-subject = { $author } hat zu { $candidate } geantwortet
email-answered-text = { $author } hat Ihre Frage zur Bewerbung von { $candidate } auf die Stelle „{ $title }“ beantwortet.
email-answered-button = Antwort lesen
email-applicants-subject = Neue Bewerbungen: { $title }
email-applicants-text =
    { $count ->
        [one] für die Stelle „{ $title }“ wartet eine neue Bewerbung auf Ihre Sichtung.
       *[other] für die Stelle „{ $title }“ warten { $count } neue Bewerbungen auf Ihre Sichtung.
    }
email-applicants-button = Bewerbungen sichten
email-applicants-note = Solange Bewerbungen warten, erhalten Sie höchstens eine solche E-Mail pro Tag.

## Urgent tasks

task-open = Aufgaben öffnen
task-adjustment-subject = { $name } bittet um einen Nachteilsausgleich
task-adjustment-text = bitte lesen Sie die Anfrage und veranlassen Sie das Nötige vor dem Gespräch. Aus Datenschutzgründen enthält diese E-Mail keine Einzelheiten.
task-bounce-subject = Eine E-Mail an { $name } wurde nicht zugestellt
task-bounce-text = die E-Mail ist nicht angekommen. Bitte prüfen Sie die Adresse oder nehmen Sie auf anderem Weg Kontakt auf.
task-changed-subject = Bitte informieren Sie { $name } über eine Änderung am Gespräch
task-changed-text = der E-Mail-Versand war ausgeschaltet. Daher wurden weder diese Person noch die Interviewer informiert.
task-no-time-subject = Für { $name } passt keiner der Termine
task-no-time-text = die Person wartet auf weitere Terminvorschläge von Ihnen.
task-reapplied-subject = { $name } hat sich erneut beworben
task-reapplied-text = die frühere Bewerbung auf diese Stelle war beendet. Die Bewerbung steht jetzt mit ihrem Verlauf wieder unter den neuen.
task-withdrawal-subject = { $name } hat die Bewerbung zurückgezogen
task-withdrawal-text = alle anstehenden Gespräche zu dieser Bewerbung entfallen.
task-message-subject = { $name } hat vor dem Gespräch eine Nachricht gesendet
task-message-text = die Person hat im Chat des Gesprächs geschrieben und wartet möglicherweise auf Antwort. Aus Datenschutzgründen enthält diese E-Mail die Nachricht nicht.
task-message-button = Nachricht lesen
task-declined-subject = { $name } kann an einem Gespräch nicht teilnehmen
task-declined-text = bitte wählen Sie eine Vertretung. In Ihren Aufgaben sehen Sie, wer Zeit hat. Die Person, die sich beworben hat, wurde nicht informiert und behält Termin und Link.
task-replace-button = Vertretung wählen
task-vacancy-subject = Für ein Gespräch wird eine Vertretung benötigt
task-vacancy-text = eine eingeplante Person steht nicht mehr zur Verfügung. In Ihren Aufgaben sehen Sie, welche Gespräche betroffen sind und wer Zeit hat. Die Bewerbenden behalten Termin und Link.
task-unstaffed-subject = Keine Buchung möglich: Es fehlen Interviewer
task-unstaffed-text = bitte fügen Sie dieser Runde Interviewer hinzu. Danach bieten die versendeten Buchungslinks wieder Termine an.
task-calendar-subject = Ihr Kalender kann nicht gelesen werden
task-calendar-text = Bewerbenden werden möglicherweise Termine angeboten, zu denen Sie keine Zeit haben. Nach einem Tag werden keine Termine mit Ihnen mehr angeboten. Bitte prüfen Sie den Link zu Ihrem Kalender.
task-calendar-button = Kalender prüfen
task-hours-subject = Bitte legen Sie Ihre Gesprächszeiten fest
task-hours-text = eine Person wurde eingeladen, einen Gesprächstermin zu wählen. Sie kann erst bei Ihnen buchen, wenn Ihre wöchentlichen Zeiten festgelegt sind.
task-hours-button = Zeiten festlegen

## The daily reminder to practise. It names no employer, job, question or answer.

email-practice-subject = Ihre Übung für heute
email-practice-today = Ihre Übung für heute steht bereit.
email-practice-days = Ihr Gespräch ist in { $days } Tagen. Ihre Übung für heute steht bereit.
email-practice-tomorrow = Ihr Gespräch ist morgen. Mit einer kurzen Übung bleiben Ihre Antworten frisch.
email-practice-last = Dies ist die letzte Erinnerung. Viel Erfolg!
email-practice-idle = Sie haben in den letzten { $days } Tagen nicht geübt. Wenn Sie auch heute nicht üben, ist dies die letzte Erinnerung.
email-practice-button = Heutige Übung öffnen
email-practice-stop = Erinnerungen abbestellen
email-practice-note = Sie haben diese tägliche Erinnerung eingeschaltet.

email-offer-to-send-subject = Angebot an { $name } senden
email-offer-to-send-text = die Entscheidung für ein Angebot ist gefallen. Bitte senden Sie das Schreiben. Es bleibt in Ihren Aufgaben, bis Sie die Antwort eintragen.
email-offer-accepted-subject = { $name } hat das Angebot angenommen
email-offer-accepted-text = Wenn die Stelle damit besetzt ist, schließen Sie sie. Dabei können Sie auch den anderen Personen absagen.
email-offer-declined-subject = { $name } hat das Angebot abgelehnt
email-offer-declined-text = Sie können nun einer anderen Person ein Angebot machen, auch wenn sie zurückgestellt oder abgelehnt wurde.
email-offer-reopened-subject = Das Angebot an { $name } ist wieder offen
email-offer-reopened-text = die eingetragene Antwort wurde zurückgenommen. Auf das Angebot gibt es noch keine Antwort.
email-offer-retracted-subject = Das Angebot an { $name } gilt nicht mehr
email-offer-retracted-text = die Entscheidung wurde geändert. Bitte senden Sie das Angebot nicht. Falls es schon verschickt ist, sorgen Sie dafür, dass die Person davon erfährt: Eine neue Entscheidung löst keine E-Mail aus.
email-offer-decided-by = Entschieden von
email-offer-button = Angebot öffnen
email-offer-answer-by = Antwort bis
