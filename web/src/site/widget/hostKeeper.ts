/**
 * Keeps the widget's element in the page when a framework replaces the root, the body or the body's content.
 * Calls `onReturn` after putting it back, and returns a function that stops this.
 */
export function keepInPage(host: HTMLElement, onReturn: () => void): () => void {
  const observer = new MutationObserver(() => {
    if (place()) onReturn();
  });
  function place(): boolean {
    observer.disconnect();
    // A page that a framework restores from a snapshot has an empty copy of the element.
    for (const copy of Array.from(document.getElementsByTagName(host.localName))) if (copy !== host) copy.remove();
    const wasMissing = !host.isConnected;
    if (wasMissing) document.body?.append(host);
    for (const parent of [document, document.documentElement, document.body, host.parentNode]) {
      if (parent) observer.observe(parent, { childList: true });
    }
    return wasMissing && host.isConnected;
  }
  place();
  return () => observer.disconnect();
}
