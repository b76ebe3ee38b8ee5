/**
 * Builds API requests whose route, inputs and response the compiler checks against the OpenAPI document. It has no imports
 * at run time, so the console and `nyxctl` can share it.
 */
import type { Routes } from '../generated/routes.ts';

/** A method and a path below `/api/v1/`, such as `GET resources/{id}`. */
export type Route = keyof Routes;
export type AnswerOf<R extends Route> = Routes[R]['answer'];
/** The `path` parameters, `query` and `body` of a route, as far as it has them. */
export type InputsOf<R extends Route> = Omit<Routes[R], 'answer'>;

type Parameters = Readonly<Record<string, string | number | boolean | undefined>>;

export interface ApiRequest<Answer = unknown> {
  readonly method: string;
  /** The path with its query string. */
  readonly target: string;
  /** Sent as JSON, unless it is `undefined`. */
  readonly body: unknown;
  /** Only carries the type of the response. */
  readonly answer?: Answer;
}

/** Adds the parameters that have a value to the query string. */
export function withQuery<Answer>(request: ApiRequest<Answer>, query: Parameters): ApiRequest<Answer> {
  const given = Object.entries(query).filter(([, value]) => value !== undefined);
  const search = new URLSearchParams(given.map(([name, value]): [string, string] => [name, String(value)]));
  const { target } = request;
  return given.length === 0 ? request : { ...request, target: `${target}${target.includes('?') ? '&' : '?'}${search}` };
}

export function to<R extends Route>(
  route: R,
  ...inputs: object extends InputsOf<R> ? [InputsOf<R>?] : [InputsOf<R>]
): ApiRequest<AnswerOf<R>>;
export function to(route: Route, inputs: { path?: Parameters; query?: Parameters; body?: unknown } = {}): ApiRequest {
  const { path = {}, query = {}, body } = inputs;
  const [method = '', pattern = ''] = route.split(' ');
  const filled = pattern.replaceAll(/\{(\w+)\}/g, (_, name: string) => encodeURIComponent(path[name] ?? ''));
  return withQuery({ method, target: `/api/v1/${filled}`, body }, query);
}
