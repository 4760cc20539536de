export { api, type ResponseOf } from "./client";
export { serverNow, useServerNow } from "./clock";
export { ApiError, errorMessage, hasStatus } from "./error";
export { type CloudEvent, connectionState, events, type ServerEvent } from "./events";
export { basePath, type RequestOptions, randomId, request, type Versioned } from "./request";
export { beginSession, refreshSession, signOut, useSession } from "./session";
export { sessionState } from "./sessionState";
export { type Action, useAction } from "./useAction";
export { type Loaded, useLoad } from "./useLoad";
