// What the runner adds to a program's output. It is English, like the interpreters' own errors:
// the sandbox cannot load the catalogue, and all participants read the same stored output.
export const runnerText = {
  expected: (expected: string, actual: string) => `expected ${expected}, got ${actual}`,
  test: (number: number) => `Test ${number}`,
  tooDeep: 'The recursion went deeper than the browser allows. Check the base case, or use a loop.',
  exited: 'The code called process.exit() during the tests.',
  neverSettled: 'The code waits for a promise that never settles.',
  sql: {
    error: (line: number, message: string) => `Error on line ${line}: ${message}`,
    testError: (line: number, message: string) => `Error on line ${line} of the tests: ${message}`,
    rows: (count: number) => (count === 1 ? '(1 row)' : `(${count} rows)`),
    bytes: (count: number) => `(${count} bytes)`,
    noQuery: 'The tests check the last query. End the code with a SELECT.',
    expected: 'Expected:',
    actual: 'Got:',
  },
};

/** What cannot work in the pad, and what to do instead. */
export const adviceText = {
  inputEnded: 'The code reads more input than it was given. Type it under Input, then run again.',
  noNetwork: 'Code in the pad has no network access. Put sample data in the code.',
  noTestFramework: 'Test frameworks are not installed. Use assert, or check(actual, expected).',
  pythonPackages: 'Only the standard library of Python is installed. Put other code in the pad.',
  noThreads:
    'Threads and processes cannot be started here. Use asyncio, or ThreadPoolExecutor, which ' +
    'runs its tasks one after another.',
  recursionLimit: 'Check the base case, or raise the limit with sys.setrecursionlimit(100_000).',
  narrowSizes: 'Lengths and indices have 32 bits here. Keep them below 2**31.',
  filesFull: 'A run can write 32 MB of files. Use less data.',
  nodeModules:
    'The pad has parts of assert, crypto, events, fs, perf_hooks, process, readline, timers, url ' +
    'and util, and no other modules. Put other code in the pad.',
  missingMember: (module: string, name: string, members: string[]) =>
    `${module}.${name} is not available in the pad, where ${module} has only ` +
    `${members.join(', ')}. Write a small replacement in the code.`,
  noFiles: 'The pad has no files. Put the data in the code, or read input with readFileSync(0).',
  noPage: 'The pad has no web page or browser APIs. Use plain objects, and print with console.log.',
  noBuffer: 'Buffer and Blob are not available. Use Uint8Array, TextEncoder, btoa and atob.',
  noNamespaces: 'A namespace can hold only types here. Use a plain object for values.',
  noDecorators: 'Decorators are not available. Wrap the function or class with a call.',
  sqlite:
    'The pad runs SQLite, which lacks some syntax and functions of other databases. Use date(), ' +
    'strftime() and julianday() for dates, and CAST, LIKE, LIMIT or WITH RECURSIVE.',
};
