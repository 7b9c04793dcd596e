// The licences of the packages in the code runner's workers, which Vite's own list does not cover.
import { readdirSync, readFileSync } from 'node:fs';

export interface Licence {
  name: string;
  version: string;
  identifier: string;
  text: string;
  /** Only for what is not an npm package. */
  purl?: string;
}

/** What a package's own licence file leaves out. */
const NOTICES: Record<string, (version: string) => string> = {
  pyodide: (version) => `Pyodide is subject to the terms of the Mozilla Public License, v. 2.0:
https://mozilla.org/MPL/2.0/
Its source code is at https://github.com/pyodide/pyodide/tree/${version}
Greenroom bundles it into one script and removes the address of its package server.`,
  'sql.js': () => 'sql.js contains SQLite, which is in the public domain.',
};

/** One entry for each package that any of these modules belongs to. */
export function runtimeLicences(moduleIds: string[]): Licence[] {
  const folders = moduleIds.map((id) => /^\/.*\/node_modules\/(@[^/]+\/)?[^/]+/.exec(id)?.[0]);
  return [...new Set(folders)].flatMap((folder) => {
    if (!folder) return [];
    return folder.endsWith('/pyodide') ? [licenceOf(folder), cpython(folder)] : [licenceOf(folder)];
  });
}

/** The interpreter inside Pyodide, which vulnerability scanners know by its own name. */
function cpython(folder: string): Licence {
  const version = JSON.parse(readFileSync(`${folder}/pyodide-lock.json`, 'utf8')).info.python;
  const text = `Copyright (c) 2001 Python Software Foundation; All Rights Reserved
Pyodide has patched CPython and its standard library to run as WebAssembly.
The licences of earlier versions, and of the libraries that CPython includes, are at
https://docs.python.org/3/license.html

${readFileSync(new URL('psf-licence.txt', import.meta.url), 'utf8')}`;
  const purl = `pkg:generic/cpython@${version}`;
  return { name: 'cpython', version, identifier: 'PSF-2.0', text, purl };
}

function licenceOf(folder: string): Licence {
  const read = (file: string) => readFileSync(`${folder}/${file}`, 'utf8');
  const { name, version, license } = JSON.parse(read('package.json'));
  const files = readdirSync(folder).filter((file) => /^licen[cs]e/i.test(file));
  const text = [...files.map(read), NOTICES[name]?.(version) ?? ''].join('\n').trim();
  if (!text) throw new Error(`${name} has no licence file; add its notice to runtimeLicences.ts`);
  return { name, version, identifier: license, text };
}
