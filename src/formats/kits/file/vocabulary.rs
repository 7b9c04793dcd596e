//! The words of other people's question sheets. Case, accents and punctuation do not matter.

use super::mapping::KitColumnField;
use crate::tables::words::WordList;

/// Parts of headings. The first match counts, because “Nachfragen” also contains “Frage”.
pub(super) static HEADING_STEMS: [(KitColumnField, WordList); 6] = [
    (
        KitColumnField::Probes,
        WordList::new(
            "followup probing nachfrage rückfrage folgefrage zusatzfrage vertiefung relance \
             suivi approfondi repregunta seguimiento profundiza sondeo doorvra vervolgvra \
             pomocnicze dodatkowe pogłębiające уточняющ 深掘 追加質問 追问",
        ),
    ),
    (
        KitColumnField::RedFlags,
        WordList::new("redflag warnsignal warnzeichen alerte alerta alarma"),
    ),
    (
        KitColumnField::LooksFor,
        WordList::new(
            "lookfor listenfor keypoint expected erwart kernpunkt achten attendu pointsclés \
             esperad puntosclave 評価ポイント 要点",
        ),
    ),
    (
        KitColumnField::Minutes,
        WordList::new(
            "minut duration time dauer zeit durée temps duración tiempo durata duração tempo \
             duur tijd czas süre dakika минут время المدة الوقت 時間 时间 时长 시간",
        ),
    ),
    (
        KitColumnField::Competency,
        WordList::new(
            "competen kompeten kriteri critère criterio fähigkeit habilidad yetkinlik компетенц \
             الكفاءة 評価項目 能力 维度 역량",
        ),
    ),
    (
        KitColumnField::Question,
        WordList::new(
            "question frage pregunta pergunta domand vraag vragen pytani otázk fråga spørsmål \
             spørgsmål kysymy kérdés soru вопрос питання سؤال أسئلة 質問 问题 問題 题目 질문",
        ),
    ),
];

/// What follows a number of minutes.
pub(super) static MINUTE_UNITS: WordList = WordList::new(
    "min mins mn minute minutes minuten minuto minutos minuti minut minuty dk dakika мин минут \
     دقيقة دقائق 分 分間 分钟 分鐘 분",
);

/// The labels of a row that adds up the others.
pub(super) static TOTALS: WordList = WordList::new(
    "total subtotal sum summe gesamt insgesamt gesamtdauer totale totaal suma razem toplam \
     итого المجموع 合計 合计 总计 합계",
);

/// Parts of a title above a list of questions.
pub(super) static TITLE_STEMS: WordList =
    WordList::new("interviewguide leitfaden fragen entretien entrevista preguntas");

/// Headings of a column that groups the questions. It is the competency if no other column is.
pub(super) static TOPICS: WordList = WordList::new(
    "skill skills topic theme category thema themenbereich bereich kategorie catégorie domaine \
     tema categoría área",
);

/// Words that show questions to be English.
pub(super) static ENGLISH: WordList = WordList::new("you your the how what why who when");
