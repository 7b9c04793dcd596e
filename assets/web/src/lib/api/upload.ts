// Posts a form and reports its progress, which `fetch` cannot. A slow line does not time out.
import { ApiError, cookie, errorOf } from '../../api/client.ts';
import { pathOf } from './http.ts';
import type { Options, OptionsOf, Result, Route } from './routeTypes.ts';

// Longer than the server may take once it has the file.
const STALL_MS = 45_000;

export async function upload<R extends Route<'post'>>(
  route: R,
  options: OptionsOf<'post', R> & { body: FormData },
  onprogress?: (share: number) => void,
): Promise<Result<'post', R>> {
  const path = pathOf(route, options as Options);
  const request = new XMLHttpRequest();
  const abortLater = (): number => window.setTimeout(() => request.abort(), STALL_MS);
  let timer = abortLater();
  request.upload.onprogress = ({ loaded, total }): void => {
    clearTimeout(timer);
    timer = abortLater();
    if (total > 0) onprogress?.(loaded / total);
  };
  request.open('POST', `/api/v1${path}`);
  request.setRequestHeader('X-CSRF-Token', cookie('csrf') ?? '');
  await new Promise((resolve) => {
    request.onloadend = resolve;
    request.send(options.body);
  });
  clearTimeout(timer);
  const { status, responseText } = request;
  if (status === 0) throw new ApiError({ status, code: 'offline', detail: '' });
  if (status < 300) return JSON.parse(responseText) as Result<'post', R>;
  throw await errorOf(new Response(responseText, { status }), `POST ${path}`);
}
