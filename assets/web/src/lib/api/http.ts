// The API client, typed by route: the OpenAPI document decides which methods, parameters and body
// a path takes, and what it returns. `send` adds CSRF, idempotency keys, retries and errors.
import { createQuerySerializer, defaultPathSerializer } from 'openapi-fetch';
import type { Method, Options, OptionsArgument, Result, Route } from './routeTypes.ts';
import { send } from './send.ts';

const serialize = createQuerySerializer();

// The path below the API's root. Query parameters that are null, undefined or empty are left out.
export function pathOf(route: string, { path = {}, query = {} }: Options = {}): string {
  const given = Object.entries(query).filter(([, value]) => value !== '');
  const search = serialize(Object.fromEntries(given));
  return defaultPathSerializer(route, { ...path }) + (search && `?${search}`);
}

function method<M extends Method>(name: M) {
  // A caller's declared return type may narrow the result (see `Narrow`), but not contradict it.
  return <R extends Route<M>, T extends Result<M, R> = Result<M, R>>(
    route: R,
    ...given: OptionsArgument<M, R>
  ): Promise<T> => {
    const options = (given[0] ?? {}) as Options;
    const body = options.body ?? (name === 'post' ? {} : undefined);
    return send(name.toUpperCase(), pathOf(route, options), { body, headers: options.headers });
  };
}

export const http = {
  get: method('get'),
  post: method('post'),
  put: method('put'),
  patch: method('patch'),
  delete: method('delete'),
};

// The address of a download, for a link.
export function urlOf<R extends Route<'get'>>(
  route: R,
  ...given: OptionsArgument<'get', R>
): string {
  return `/api/v1${pathOf(route, given[0] as Options)}`;
}

// For a response that is not JSON.
export function textOf<R extends Route<'get'>>(
  route: R,
  ...given: OptionsArgument<'get', R>
): Promise<string> {
  return send('GET', pathOf(route, given[0] as Options), { read: (text) => text });
}
