import { type MouseEvent, useEffect, useState } from "react";
import { basePath, bearerToken, request, useLoad } from "../../api";
import { toastError } from "../../ui";

// Images and links cannot send the token of an embedded desktop, so it reads stored files by requests.

export async function readStoredFile(address: string, signal?: AbortSignal): Promise<Blob> {
  return (await request<Blob>("GET", address.slice(basePath.length), { signal })).data;
}

/** Returns the `src` for a stored image. After a failure it is the plain address, so that the image reports an error. */
export function useImageSource(address: string): string | undefined {
  const needsToken = !!bearerToken.get();
  const { data, error } = useLoad(
    async (signal) => (needsToken ? readStoredFile(address, signal) : undefined),
    [address],
  );
  const [source, setSource] = useState<string>();
  useEffect(() => {
    if (!data) return;
    const url = URL.createObjectURL(data);
    setSource(url);
    return () => URL.revokeObjectURL(url);
  }, [data]);
  return needsToken && !error ? source : address;
}

/** Handles a click on the link to a stored file. */
export function downloadWithToken(event: MouseEvent<HTMLAnchorElement>): void {
  if (!bearerToken.get()) return;
  event.preventDefault();
  const { pathname, download } = event.currentTarget;
  readStoredFile(pathname).then((file) => {
    const href = URL.createObjectURL(file);
    Object.assign(document.createElement("a"), { href, download }).click();
    URL.revokeObjectURL(href);
  }, toastError);
}
