// Shows a page when the server cannot be reached, and handles clicks on notifications. It stores nothing.

const offlinePage = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Offline · Tandem</title>
<body style="font-family: system-ui, sans-serif; margin: 30vh 1.5rem 0; text-align: center">
<main>
<h1 style="font-size: 1.25rem">Tandem cannot be reached</h1>
<p>Check your connection. Your drafts are still on this device.</p>
<p><a href="">Try again</a></p>
</main>
<script>addEventListener("online", () => location.reload())</script>`;

self.addEventListener("install", () => self.skipWaiting());

self.addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.destination !== "document" || new URL(request.url).pathname.startsWith("/api/")) return;
  const offline = () => new Response(offlinePage, { status: 503, headers: { "Content-Type": "text/html" } });
  event.respondWith(fetch(request).catch(offline));
});

self.addEventListener("notificationclick", (event) => {
  event.notification.close();
  event.waitUntil(showApp(event.notification.tag));
});

async function showApp(tag) {
  const [page] = await self.clients.matchAll({ includeUncontrolled: true });
  if (!page) return self.clients.openWindow("/");
  page.postMessage({ clickedNotification: tag });
  return page.focus();
}
