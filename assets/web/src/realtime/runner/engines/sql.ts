// Runs SQL in an empty SQLite database. Each query of the tests gives the rows that the code's
// last query must return; their other statements change the data first.
import type { Database, SqlJs, Statement, Value } from 'sql.js';
import { runnerText as t } from '../outputText.ts';
import { MEMORY_LIMIT_MB, OUTPUT_LIMIT_BYTES } from '../limits.ts';
import type { Engine } from '../protocol.ts';
import { isClose } from '../rounding.ts';
import { adviceFor } from './advice.ts';
import { Checks } from './checks.ts';
import { cellText, isNumeric, tableText, type Table } from './table.ts';

/** The database file is kept outside SQLite's memory, so it needs a limit of its own. */
const PAGES_MAX = (MEMORY_LIMIT_MB * 2 ** 20) / 4 / 4096;
const SETUP = `PRAGMA max_page_count = ${PAGES_MAX}; PRAGMA temp_store = MEMORY;
  PRAGMA journal_mode = MEMORY; PRAGMA foreign_keys = ON;`;

/** The spaces and comments before a statement. */
const LEADING = /^(?:[\s;]|--.*|\/\*[^]*?\*\/)*/;

/** A failed statement, with the line on which it begins. */
class StatementError extends Error {
  line = 0;
}

export function sqlEngine(sqlite: SqlJs): Engine {
  return (job, write) => {
    const { code, tests } = job;
    const checks = new Checks(write);
    const db = new sqlite.Database();
    db.run(SETUP);
    // The extensions of sql.js, which kits may use, make this the natural logarithm.
    db.create_function('log', (value) => (value > 0 ? Math.log10(value) : null));
    let describe = t.sql.error;
    try {
      let lastQuery = '';
      eachQuery(db, code, (table, sql) => {
        checks.write((lastQuery ? '\n' : '') + tableText(table));
        lastQuery = sql;
      });
      if (!tests) return { status: 'ok' };
      if (!lastQuery) {
        checks.write(`${t.sql.noQuery}\n`);
        return { status: 'error' };
      }
      describe = t.sql.testError;
      checks.beginTests();
      eachQuery(db, tests, (expected, sql) => compare(checks, query(db, lastQuery), expected, sql));
      return checks.outcome('ok', tests);
    } catch (error) {
      if (!(error instanceof StatementError)) throw error;
      if (/^out of memory|disk is full/.test(error.message)) return { status: 'out_of_memory' };
      checks.write(`${describe(error.line, error.message)}\n${adviceFor(job, error.message)}`);
      return { status: 'error' };
    }
  };
}

/** Runs every statement, and passes on the result of each one that has columns. */
function eachQuery(db: Database, source: string, use: (table: Table, sql: string) => void): void {
  let offset = 0;
  try {
    for (const statement of db.iterateStatements(source)) {
      const sql = statement.getSQL();
      const table = read(statement);
      if (table.columns.length > 0) use(table, sql);
      offset = source.indexOf(sql, offset) + sql.length;
    }
  } catch (cause) {
    const error = new StatementError(cause instanceof Error ? cause.message : String(cause));
    const start = offset + (LEADING.exec(source.slice(offset))?.[0].length ?? 0);
    error.line = source.slice(0, start).split('\n').length;
    throw error;
  }
}

function query(db: Database, sql: string): Table {
  const statement = db.prepare(sql);
  const table = read(statement);
  statement.free();
  return table;
}

/** Stops once the rows exceed the output limit, because a query may be endless. */
function read(statement: Statement): Table {
  const rows: Value[][] = [];
  for (let length = 0; length <= OUTPUT_LIMIT_BYTES && statement.step();) {
    const row = statement.get(null, { useBigInt: true });
    rows.push(row);
    length += row.map(cellText).join().length + 1;
  }
  return { columns: statement.getColumnNames(), rows };
}

/** Compares the rows in order. The names of the columns do not matter. */
function compare(checks: Checks, actual: Table, expected: Table, sql: string): void {
  const name = LEADING.exec(sql)?.[0].match(/--.*/g)?.at(-1)?.slice(2).trim() ?? '';
  const columns = expected.columns.map((column, at) => actual.columns[at] ?? column);
  const wanted = tableText({ columns, rows: expected.rows });
  const detail = `${t.sql.expected}\n${wanted}${t.sql.actual}\n${tableText(actual)}`;
  const [found, cells] = [actual.rows.flat(), expected.rows.flat()];
  const hasShape = actual.rows.length === expected.rows.length && found.length === cells.length;
  checks.record(hasShape && cells.every((cell, at) => isSame(found[at], cell)), name, detail);
}

function isSame(actual: Value = null, expected: Value): boolean {
  const hasReal = typeof actual === 'number' || typeof expected === 'number';
  return hasReal && isNumeric(actual) && isNumeric(expected)
    ? isClose(Number(actual), Number(expected))
    : typeof actual === typeof expected && String(actual) === String(expected);
}
