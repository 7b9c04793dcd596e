## Calendar files and the calendar feed.

calendar-interview = Vorstellungsgespräch
calendar-file-name = vorstellungsgespraech
calendar-title-candidate = Vorstellungsgespräch bei { $with }: { $title }
calendar-title-staff = Gespräch mit { $with }: { $title }
calendar-title-practice = Übung: { $title }
calendar-join-personal = Sie nehmen über Ihren persönlichen Link teil und benötigen kein Konto. Bitte geben Sie den Link nicht weiter:
calendar-join = Hier nehmen Sie am Gespräch teil:
calendar-details-personal = Alle Angaben finden Sie unter Ihrem persönlichen Link. Bitte geben Sie ihn nicht weiter:
calendar-details = Alle Angaben finden Sie hier:
calendar-feed = Vorstellungsgespräche
calendar-feed-incomplete = Vorstellungsgespräche (unvollständig)
calendar-feed-omitted = Dieser Kalender ist unvollständig. Weitere Termine in Greenroom: { $omitted }.
calendar-practice-title = Tägliche Übung
calendar-practice-text = Hier geht es zur heutigen Übung:
calendar-practice-file-name = uebung
