// Words a refused request by its fields, its key or its route. Only `errors.ts` loads it.
import type { FieldProblem, Problem } from '../api/types.ts';
import { errorText as text, t } from '#messages';
import { explainCode, type Explanation } from './errors.ts';
import { wordError } from './errorWording.ts';
import { lookUp } from './names.ts';

export function explainRequest(problem: Problem, request: string): Explanation {
  const { code, errors = [] } = problem;
  const general = explainCode(problem);
  if (code === 'input.unknown_field') return general;
  const fields = errors.map((one) => ({ ...one, detail: wordError(one) }));
  if (fields.length > 0) {
    const sentences = fields.map((one) => (code === 'input.invalid' ? labelled(one) : one.detail));
    return { message: [...new Set(sentences)].join(' '), fields };
  }
  const message = problem.key ? wordError(problem) : forRequest(code, request);
  return { message: message ?? general.message, fields };
}

function labelled({ field, detail }: FieldProblem): string {
  const label = lookUp(text.fieldLabels, field.replace(/^.*\.|\[\d+\]/g, ''));
  return label ? t.labelled({ label, value: detail }) : detail;
}

function forRequest(code: string, request: string): string | undefined {
  const segments = request.replace(/\?.*/, '').split('/');
  const matches = (pattern: string): boolean => {
    const wanted = pattern.split('/');
    return (
      wanted.length === segments.length &&
      wanted.every((segment, n) => segment === '*' || segment === segments[n])
    );
  };
  return Object.entries(lookUp<Record<string, string>>(text.byRequest, code) ?? {}).find(
    ([pattern]) => matches(pattern),
  )?.[1];
}
