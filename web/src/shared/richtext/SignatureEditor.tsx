import { toast } from "../ui";
import { RichTextEditor } from "./RichTextEditor";
import { t } from "./texts";
import type { EditorProps, PictureStore } from "./types";

/** A logo is stored within the signature's HTML, which the server limits to 60,000 characters. */
const maxLogoCharacters = 50_000;
const maxLogoWidth = 320;
const maxLogoHeight = 120;

const pictures: PictureStore = {
  add: async (file) => {
    const logo = await logoOf(file).catch(() => undefined);
    if (logo && logo.length <= maxLogoCharacters) return logo;
    toast(t(logo ? "logoTooLarge" : "logoUnreadable", { name: file.name }), "danger");
    return undefined;
  },
};

/** A form's field for a mail signature. */
export function SignatureEditor(props: Pick<EditorProps, "label" | "html" | "onChange" | "takesFocus">) {
  return (
    <div className="rich-text-field">
      <RichTextEditor {...props} pictures={pictures} />
    </div>
  );
}

/** Returns a picture at the size of a logo, as a `data:` URL. */
async function logoOf(file: File): Promise<string | undefined> {
  const image = await createImageBitmap(file);
  const scale = Math.min(1, maxLogoWidth / image.width, maxLogoHeight / image.height);
  const [width, height] = [Math.ceil(image.width * scale), Math.ceil(image.height * scale)];
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  const context = canvas.getContext("2d");
  if (!context) return undefined;
  context.imageSmoothingQuality = "high";
  context.drawImage(image, 0, 0, width, height);
  const exact = canvas.toDataURL("image/png");
  if (exact.length <= maxLogoCharacters) return exact;
  // JPEG has no transparency, and mail is read on white.
  Object.assign(context, { globalCompositeOperation: "destination-over", fillStyle: "white" });
  context.fillRect(0, 0, width, height);
  return canvas.toDataURL("image/jpeg", 0.85);
}
