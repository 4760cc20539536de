import { safeUrl } from "../../../shared/text/links";
import { reasonOf } from "../api";
import type { Attachment } from "../protocol";
import type { Session } from "../session";
import { t } from "../translation";
import { button, element, icon, outsideLink, setText } from "../view/dom";

/** A blob URL has the site's origin, so only types that cannot hold a script keep their content type. */
const imageTypes = ["image/png", "image/jpeg", "image/gif", "image/webp"];

/** Shows the attachments of one session, and holds their blob URLs until `release`. */
export class Attachments {
  private readonly urls = new Map<string, Promise<string>>();
  private readonly loaders = new WeakMap<Element, () => void>();
  /** Images are downloaded when they scroll into view, not on every page that has the widget. */
  private readonly observer = new IntersectionObserver((entries) => {
    for (const { target } of entries.filter((entry) => entry.isIntersecting)) {
      this.observer.unobserve(target);
      this.loaders.get(target)?.();
    }
  });

  constructor(readonly session: Session | undefined) {}

  view({ name, contentType, file, url }: Attachment): HTMLElement {
    const label = [icon("file"), element("span", {}, name)];
    if (!file) {
      const href = safeUrl(url ?? "");
      const link = href ? outsideLink(href, ...label) : element("span", {}, ...label);
      link.className = "file";
      return element("div", { class: "attachment" }, link);
    }

    const isImage = imageTypes.includes(contentType);
    const load = (): Promise<string> => this.url(file, isImage ? contentType : "application/octet-stream");
    const error = element("p", { class: "field-error", "aria-live": "polite" });
    const save = async (): Promise<void> => {
      setText(error, "");
      try {
        element("a", { href: await load(), download: name }).click();
      } catch (failure) {
        setText(error, t("The file could not be loaded. {reason}", { reason: reasonOf(failure) }));
      }
    };
    const download = button("file", () => void save(), ...label);
    download.setAttribute("aria-label", t("Download {name}", { name }));
    const view = element("div", { class: "attachment" }, download, error);
    if (contentType.startsWith("image/")) {
      // Of another format the server makes a JPEG, and the button stays for the original. So it does after a failure.
      const show = async (): Promise<void> => {
        const image = await this.image(isImage ? load() : this.url(`${file}.2048.jpg`, "image/jpeg"), name);
        if (isImage) download.replaceWith(image);
        else download.before(image);
      };
      this.loaders.set(view, () => void show().catch(() => undefined));
      this.observer.observe(view);
    }
    return view;
  }

  release(): void {
    this.observer.disconnect();
    for (const url of this.urls.values()) url.then(URL.revokeObjectURL, () => undefined);
  }

  /** Returns a link with the image, once the browser has read that. */
  private async image(url: Promise<string>, name: string): Promise<HTMLElement> {
    const src = await url;
    const image = element("img", { src, alt: name });
    await image.decode();
    return element("a", { class: "image", href: src, target: "_blank" }, image);
  }

  private url(file: string, type: string): Promise<string> {
    const url = this.urls.get(file) ?? this.download(file, type);
    this.urls.set(file, url);
    url.catch(() => this.urls.delete(file));
    return url;
  }

  private async download(file: string, type: string): Promise<string> {
    if (!this.session) throw new Error(t("Your earlier conversation has expired. You can start a new one."));
    return URL.createObjectURL(new Blob([await this.session.download(file)], { type }));
  }
}
