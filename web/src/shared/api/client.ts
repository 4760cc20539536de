import type { Routes } from "./generated";
import { type RequestOptions, type RequestParts, request, type Versioned } from "./request";

type Method = keyof Routes;
type Part<Route, Name extends string> = Route extends Record<Name, infer Value> ? Value : never;

/** The body of a route's successful response, such as `ResponseOf<"get", "/agents/{id}">`. */
export type ResponseOf<M extends Method, P extends keyof Routes[M]> = Part<Routes[M][P], "response">;

/** The options may be left out if the route needs no parameter and no body. */
type Arguments<Route> =
  Partial<Part<Route, "request">> extends Part<Route, "request">
    ? [options?: Part<Route, "request"> & RequestOptions]
    : [options: Part<Route, "request"> & RequestOptions];

function versioned<M extends Method>(method: M) {
  return <P extends keyof Routes[M] & string>(
    path: P,
    ...options: Arguments<Routes[M][P]>
  ): Promise<Versioned<ResponseOf<M, P>>> =>
    request(method.toUpperCase(), path, options[0] as (RequestParts & RequestOptions) | undefined);
}

function plain<M extends Method>(method: M) {
  const send = versioned(method);
  return async <P extends keyof Routes[M] & string>(
    path: P,
    ...options: Arguments<Routes[M][P]>
  ): Promise<ResponseOf<M, P>> => (await send(path, ...options)).data;
}

/** The typed client: `api.post("/offers/{id}/accept", { path: { id } })`. A wrong path or field fails tsc. */
export const api = {
  get: plain("get"),
  /** Like `get`, with the ETag to pass as `ifMatch` when writing. */
  getVersioned: versioned("get"),
  post: plain("post"),
  put: plain("put"),
  patch: plain("patch"),
  delete: plain("delete"),
};
