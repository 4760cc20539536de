// Draws PDF pages with PDF.js, which `web/build` copies beside the app. A file's scripts, forms and links are not used.

interface Viewport {
  width: number;
  height: number;
}

interface PdfPage {
  getViewport(options: { scale: number }): Viewport;
  render(options: { canvasContext: CanvasRenderingContext2D | null; viewport: Viewport }): { promise: Promise<void> };
  getTextContent(): Promise<{ items: { str?: string }[] }>;
}

export interface Pdf {
  numPages: number;
  getPage(number: number): Promise<PdfPage>;
}

interface Library {
  GlobalWorkerOptions: { workerSrc: string };
  getDocument(options: { data: Uint8Array; isEvalSupported: false; maxImageSize: number }): {
    promise: Promise<Pdf>;
    destroy(): Promise<void>;
  };
}

const maxCanvasSide = 2400;
const maxImagePixels = 50_000_000;

async function library(): Promise<Library> {
  const page = window as { pdfjsLib?: Library };
  if (!page.pdfjsLib) {
    await new Promise((onload, onerror) =>
      document.head.append(Object.assign(document.createElement("script"), { src: "/assets/pdf.js", onload, onerror })),
    );
  }
  if (!page.pdfjsLib) throw new Error("PDF.js did not load");
  page.pdfjsLib.GlobalWorkerOptions.workerSrc = "/assets/pdf.worker.js";
  return page.pdfjsLib;
}

/** Reads a file in a worker, which ends when `signal` is aborted. */
export async function openPdf(file: Blob, signal: AbortSignal): Promise<Pdf> {
  const [{ getDocument }, content] = await Promise.all([library(), file.arrayBuffer()]);
  if (signal.aborted) throw signal.reason;
  // Debian's PDF.js 2.14 has no fix for CVE-2024-4367: it compiles a font's `FontMatrix` into a function. It does so
  // only with `isEvalSupported`, and the page's policy forbids that too. `test_pdf_preview.py` checks each defence.
  const task = getDocument({ data: new Uint8Array(content), isEvalSupported: false, maxImageSize: maxImagePixels });
  signal.addEventListener("abort", () => task.destroy());
  return task.promise;
}

/** Returns a page as a picture, and its text for screen readers. */
export async function drawPage(pdf: Pdf, number: number) {
  const page = await pdf.getPage(number);
  const { width, height } = page.getViewport({ scale: 1 });
  const viewport = page.getViewport({ scale: maxCanvasSide / Math.max(width, height) });
  const canvas = Object.assign(document.createElement("canvas"), { width: viewport.width, height: viewport.height });
  await page.render({ canvasContext: canvas.getContext("2d"), viewport }).promise;
  const { items } = await page.getTextContent();
  return { canvas, text: items.map(({ str }) => str).join(" ") };
}
