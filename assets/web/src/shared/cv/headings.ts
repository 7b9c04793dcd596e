// Recognises the headings of a CV. The patterns are for folded text.
import { fold } from '../../lib/search.ts';

const TITLES = new RegExp(
  `^(${`hoja de vida|(tabellarischer )?lebenslauf|curricul[ou]m?( vitae)?|(resumen|sintesis) curricular|
  zyciorys|zivotopis|oz ?gecmis|(szakmai )?oneletrajz|(daftar )?riwayat hidup|so yeu ly lich|резюме|
  βιογραφικο( σημειωμα)?|(ال)?سيرة (ال)?ذاتية|קורות חיים`.replace(/\n */g, '')})( de| von| di)?$`,
);
const SECTIONS = new Set(
  `summary profile experience employment history education skills projects languages certifications
  publications awards highlights accomplishments achievements qualifications training licences
  licenses interests references
  profil berufserfahrung erfahrung werdegang ausbildung schulbildung studium weiterbildung praktika
  kenntnisse fahigkeiten sprachen sprachkenntnisse projekte zertifikate interessen daten angaben
  experiences parcours formation formations diplomes competences langues projets loisirs dinteret
  perfil experiencia formacion educacion estudios habilidades competencias conocimientos idiomas
  proyectos certificaciones cursos intereses referencias datos`.split(/\s+/),
);
const QUALIFIERS =
  /^(work|key|core|career|centres|und|et|y|(laboral|profess?ion|tech?ni[cqs]|academi|beruflich|person)\w*)$/;

// Whether a line only says that the document is a CV.
export function isDocumentTitle(line: string): boolean {
  return TITLES.test(fold(line));
}

export function isSectionHeading(line: string): boolean {
  const words = fold(line.replace(/:$/, '')).split(' ');
  return (
    words.some((word) => SECTIONS.has(word)) &&
    words.every((word) => SECTIONS.has(word) || QUALIFIERS.test(word))
  );
}
