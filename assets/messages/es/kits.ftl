kit-default-competency = General
# Five lines, for the ratings from 1 to 5.
kit-default-levels =
    No da ningún ejemplo pertinente, o da uno que genera dudas.
    Responde en términos generales y su aportación no queda clara.
    Da un ejemplo pertinente y explica lo que hizo.
    Resuelve bien un caso difícil, con razones y un resultado claro.
    Además, muestra una mejora duradera o ayuda a otras personas a lograrla.
