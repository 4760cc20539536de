import { useState } from "react";
import { Dialog } from "../../ui";
import { t } from "../texts";
import { useImageSource } from "./withToken";

interface ImageContentProps {
  name: string;
  address: string;
  /** Whether the address is that of a JPEG copy of the named file. */
  isCopy?: boolean;
  onError: () => void;
}

/** A thumbnail that opens the full image. */
export function ImageContent({ name, address, isCopy, onError }: ImageContentProps) {
  const [isOpen, setOpen] = useState(false);
  const source = useImageSource(address);
  const download = (
    <a href={source} download={isCopy ? `${name.replace(/\.\w+$/, "")}.jpg` : name}>
      {t("download")}
    </a>
  );
  return (
    <>
      <button type="button" className="message-image" onClick={() => setOpen(true)}>
        <img src={source} alt={name} onError={onError} />
      </button>
      {isOpen && (
        <Dialog title={name} size="large" footer={download} onClose={() => setOpen(false)} closeOnOutsideClick>
          <img className="message-image-full" src={source} alt={name} />
        </Dialog>
      )}
    </>
  );
}
