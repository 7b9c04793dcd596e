// Posts a form and reports its progress, which `fetch` cannot. A slow line does not time out.
import { pathOf } from './http.ts';
import type { Options, OptionsOf, Result, Route } from './routeTypes.ts';
import { send } from './send.ts';

// Longer than the server may take once it has the file.
const STALL_MS = 45_000;

export function upload<R extends Route<'post'>>(
  route: R,
  options: OptionsOf<'post', R> & { body: FormData },
  onprogress?: (share: number) => void,
): Promise<Result<'post', R>> {
  return send('POST', pathOf(route, options as Options), {
    body: options.body,
    carry: (url, init) => post(url, init, onprogress),
  });
}

async function post(
  url: string,
  { headers, body }: RequestInit,
  onprogress?: (share: number) => void,
): Promise<Response> {
  const request = new XMLHttpRequest();
  const abortLater = (): number => window.setTimeout(() => request.abort(), STALL_MS);
  let timer = abortLater();
  request.upload.onprogress = ({ loaded, total }): void => {
    clearTimeout(timer);
    timer = abortLater();
    if (total > 0) onprogress?.(loaded / total);
  };
  request.open('POST', url);
  for (const [name, value] of new Headers(headers)) request.setRequestHeader(name, value);
  await new Promise((resolve) => {
    request.onloadend = resolve;
    request.send(body as FormData);
  });
  clearTimeout(timer);

  const { status, responseText } = request;
  if (status === 0) throw new Error('the upload got no response');
  return new Response(responseText || null, { status });
}
