import { ApiError } from "./api";

const ownScript = document.currentScript as HTMLScriptElement;

/** Loads a bundle from beside widget.js, and calls the factory that it puts into `window[key]`. */
export function loadScript<Result>(name: string, key: symbol, host: object): Promise<Result> {
  return new Promise((resolve, reject) => {
    const element = document.createElement("script");
    element.src = new URL(name, ownScript.src).href;
    element.nonce = ownScript.nonce;
    element.onload = () => resolve(Reflect.get(window, key)(host));
    element.onerror = () => {
      element.remove();
      reject(new ApiError(0));
    };
    document.head.append(element);
  });
}
