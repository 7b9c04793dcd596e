// A mode is one id or several joined by "+", at most one of each kind.

/** The labels of a mix for people. */
export function mixLabel(mix: string, plain: (name: string) => string): string {
  return mix.split('+').map(plain).join(', ');
}
