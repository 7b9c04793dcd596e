// Installs the models as the demo's admin, whichever sample person is signed in.
import { errorOf } from '../../api/client.ts';
import { downloadedShare, missingKinds } from '../../admin/setup/download.ts';
import type { Schemas } from '../../lib/api/schemas.ts';
import { demo } from '../../shared/demo.svelte.ts';

const UNAUTHORISED = 401;
let token = '';

// Without cookies, so that the visitor stays signed in as the same person.
function send(path: string, body?: object): Promise<Response> {
  return fetch(`/api/v1${path}`, {
    method: body ? 'POST' : 'GET',
    credentials: 'omit',
    cache: 'no-store',
    headers: {
      'Content-Type': 'application/json',
      ...(token && { Authorization: `Bearer ${token}` }),
    },
    body: body ? JSON.stringify(body) : null,
  });
}

async function read<Value>(response: Response): Promise<Value> {
  if (!response.ok) throw await errorOf(response, response.url);
  return (await response.json()) as Value;
}

async function signIn(): Promise<void> {
  const admin = demo.status?.demo_accounts?.find(({ role }) => role === 'admin');
  token = '';
  const response = await send('/auth/login', { email: admin?.email, password: admin?.password });
  token = (await read<{ access_token: string }>(response)).access_token;
}

async function asAdmin<Value>(path: string, body?: object): Promise<Value> {
  const response = token ? await send(path, body) : null;
  if (response && response.status !== UNAUTHORISED) return read(response);

  await signIn();
  return read(await send(path, body));
}

async function models(): Promise<Schemas['ModelStatus'][]> {
  return (await asAdmin<Schemas['ModelList']>('/admin/models')).items;
}

export async function startInstall(contentSize: string | undefined): Promise<void> {
  for (const kind of missingKinds(await models())) {
    await asAdmin(`/admin/models/${kind}/install`, kind === 'content' ? { size: contentSize } : {});
  }
}

// `share` is null when the downloads have ended. `failure` is why one of them failed.
export async function installProgress(): Promise<{ share: number | null; failure: string }> {
  const all = await models();
  const errors = all.flatMap(({ nodes }) => nodes.flatMap(({ error }) => error ?? []));
  return { share: downloadedShare(all), failure: errors[0] ?? '' };
}
