export { reloader, sharedLoad } from "./reloader";
export { SavedValues } from "./SavedValues";
export { Store, useStore } from "./store";
export { useDebounced } from "./useDebounced";
export { useFields } from "./useFields";
export { useLatest } from "./useLatest";
