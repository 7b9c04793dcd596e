kit-default-competency = Allgemein
# Five lines, for the ratings from 1 to 5.
kit-default-levels =
    Nennt kein passendes Beispiel oder eines, das Bedenken weckt.
    Antwortet allgemein, der eigene Anteil bleibt unklar.
    Nennt ein passendes Beispiel und erklärt das eigene Vorgehen.
    Löst einen schwierigen Fall gut, mit Begründung und klarem Ergebnis.
    Zeigt zudem eine dauerhafte Verbesserung oder hilft anderen, dasselbe zu erreichen.
