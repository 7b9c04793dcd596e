// Prints and compares JavaScript values. Each function is sent to QuickJS as text, so it must use
// nothing from outside itself.

/** A value on one line, much as Node prints it. */
export function inspect(root: unknown): string {
  const ITEMS_MAX = 100;
  const DEPTH_MAX = 8;
  const show = (value: unknown, parents: unknown[]): string => {
    if (typeof value === 'string') return JSON.stringify(value);
    if (typeof value === 'bigint') return `${value}n`;
    if (typeof value === 'function') return `[Function ${value.name || '(anonymous)'}]`;
    if (typeof value !== 'object' || value === null) return String(value);
    if (value instanceof Error || value instanceof RegExp) return String(value);
    if (value instanceof Date) return value.toJSON() ?? String(value);
    if (parents.includes(value)) return '[Circular]';
    if (parents.length >= DEPTH_MAX) return '…';
    const inner = (item: unknown) => show(item, [...parents, value]);
    const list = <T>(items: T[], format: (item: T) => string) => {
      const more = items.length > ITEMS_MAX ? [`… +${items.length - ITEMS_MAX}`] : [];
      return [...Array.from(items.slice(0, ITEMS_MAX), format), ...more].join(', ');
    };
    const braces = (text: string) => (text ? `{ ${text} }` : '{}');
    if (Array.isArray(value)) return `[${list(value, inner)}]`;
    if (value instanceof Set) return `Set ${braces(list([...value], inner))}`;
    if (value instanceof Map) {
      return `Map ${braces(list([...value], (entry) => entry.map(inner).join(' => ')))}`;
    }
    const type = value.constructor?.name ?? 'Object';
    if (ArrayBuffer.isView(value)) return `${type} [${list(Object.values(value), inner)}]`;
    const fields = list(Object.entries(value), ([key, item]) => `${key}: ${inner(item)}`);
    return (type === 'Object' ? '' : `${type} `) + braces(fields);
  };
  return show(root, []);
}

/** Deep equality that allows for rounding, and ignores the order of keys and of sets. */
export function isSame(actual: unknown, expected: unknown): boolean {
  const same = (a: unknown, b: unknown): boolean => {
    if (a === b || Object.is(a, b)) return true;
    if (typeof a === 'number' && typeof b === 'number') {
      return Number.isFinite(b) && !Number.isInteger(b) && Math.abs(a - b) <= 1e-9;
    }
    if (typeof a !== 'object' || typeof b !== 'object' || !a || !b) return false;
    const tag = (value: object) => Object.prototype.toString.call(value);
    if (tag(a) !== tag(b)) return false;
    if (a instanceof Date) return Number(a) === Number(b);
    if ((a instanceof Set && b instanceof Set) || (a instanceof Map && b instanceof Map)) {
      const items: unknown[] = [...a];
      return a.size === b.size && [...b].every((one) => items.some((item) => same(item, one)));
    }
    if (Array.isArray(a) && Array.isArray(b) && a.length !== b.length) return false;
    const keys = Object.keys(b);
    const isEqualAt = (key: string) => key in a && same(Reflect.get(a, key), Reflect.get(b, key));
    return keys.length === Object.keys(a).length && keys.every(isEqualAt);
  };
  return same(actual, expected);
}

/** `structuredClone` for arrays, maps, sets, dates and plain objects. */
export function clone(root: unknown): unknown {
  const copies = new Map<object, object>();
  const copy = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if (value instanceof Date) return new Date(value);
    if (copies.has(value)) return copies.get(value);
    const keep = <T extends object>(made: T) => (copies.set(value, made), made);
    if (value instanceof Map) {
      const map = keep(new Map());
      for (const [key, item] of value) map.set(copy(key), copy(item));
    } else if (value instanceof Set) {
      const set = keep(new Set());
      for (const item of value) set.add(copy(item));
    } else {
      const object = keep(Array.isArray(value) ? new Array(value.length) : {});
      for (const [key, item] of Object.entries(value)) Reflect.set(object, key, copy(item));
    }
    return copies.get(value);
  };
  return copy(root);
}
