import { t } from "./texts";

export const maxStickers = 24;
const side = 512;
const type = "image/webp";
/** WhatsApp's limits, which are the lowest. */
const staticBytes = 100 * 1024;
const animatedBytes = 500 * 1024;

/** Fits a picture into a transparent square of 512 pixels, as WebP. Throws an error with a message for the agent. */
export async function makeSticker(file: File): Promise<File> {
  const picture = await createImageBitmap(file).catch(() => {
    throw new Error(t("notAPicture", { name: file.name }));
  });
  const name = `${file.name.replace(/\.[^.]*$/, "")}.webp`;
  const { width, height } = picture;
  const header = await file.slice(0, 1024).text();
  const limit = header.includes("ANIM") ? animatedBytes : staticBytes;
  if (header.includes("WEBPVP8") && width === side && height === side && file.size <= limit) {
    return new File([await file.arrayBuffer()], name, { type });
  }
  const canvas = Object.assign(document.createElement("canvas"), { width: side, height: side });
  const scale = side / Math.max(width, height);
  const [left, top] = [(side - width * scale) / 2, (side - height * scale) / 2];
  canvas.getContext("2d")?.drawImage(picture, left, top, width * scale, height * scale);
  for (const quality of [0.9, 0.7, 0.4, 0.1]) {
    const encoded = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, type, quality));
    if (encoded?.type !== type) throw new Error(t("noEncoder"));
    if (encoded.size <= staticBytes) return new File([encoded], name, { type });
  }
  throw new Error(t("tooDetailed", { name: file.name }));
}

// Stickers are in IndexedDB, so that they cannot use up the local storage that drafts need.

export async function readStickers(user: string): Promise<File[]> {
  return (await withStore<File[] | undefined>("readonly", (store) => store.get(user))) ?? [];
}

export async function saveStickers(user: string, stickers: readonly File[]): Promise<void> {
  await withStore("readwrite", (store) => store.put(stickers.slice(0, maxStickers), user));
}

/** Resolves to undefined if the browser refuses storage. */
function withStore<T>(mode: IDBTransactionMode, use: (store: IDBObjectStore) => IDBRequest<T>): Promise<T | undefined> {
  return new Promise<T>((resolve, reject) => {
    const opening = indexedDB.open("tandem.stickers");
    opening.onerror = reject;
    opening.onupgradeneeded = () => opening.result.createObjectStore("stickers");
    opening.onsuccess = () => {
      const request = use(opening.result.transaction("stickers", mode).objectStore("stickers"));
      request.onsuccess = () => resolve(request.result);
      request.onerror = reject;
      opening.result.close();
    };
  }).catch(() => undefined);
}
