import addIcon from "icons/plus-lg.svg";
import removeIcon from "icons/x.svg";
import { useEffect, useRef, useState } from "react";
import { useAction, useLoad, useSession } from "../../../../../shared/api";
import { Banner, Button } from "../../../../../shared/ui";
import { makeSticker, maxStickers, readStickers, saveStickers } from "./stickers";
import { t } from "./texts";

/** The agent's own stickers, the last used first. */
export function StickerPicker({ onPick }: { onPick: (sticker: File) => void }) {
  const { user } = useSession();
  const { data: stickers, reload } = useLoad(() => readStickers(user.id), [user.id]);
  const chooser = useRef<HTMLInputElement>(null);
  const without = ({ name, size }: File) => stickers?.filter((each) => each.name !== name || each.size !== size) ?? [];
  const pick = (sticker: File) => {
    saveStickers(user.id, [sticker, ...without(sticker)]);
    onPick(sticker);
  };
  const add = useAction(async (file: File) => pick(await makeSticker(file)));
  return (
    <>
      <Button icon={addIcon} busy={add.busy} onClick={() => chooser.current?.click()}>
        {t("newSticker")}
      </Button>
      {add.error instanceof Error && <Banner tone="danger">{add.error.message}</Banner>}
      {stickers?.length === 0 && <p className="muted">{t("noStickers", { count: maxStickers })}</p>}
      <ul className="sticker-grid">
        {stickers?.map((sticker) => (
          <li key={`${sticker.name} ${sticker.size}`}>
            <button type="button" onClick={() => pick(sticker)}>
              <Picture file={sticker} />
            </button>
            <Button
              size="small"
              icon={removeIcon}
              aria-label={t("removeSticker", { name: sticker.name })}
              data-square
              onClick={() => saveStickers(user.id, without(sticker)).then(reload)}
            />
          </li>
        ))}
      </ul>
      <input
        ref={chooser}
        type="file"
        hidden
        accept="image/*"
        onChange={({ target }) => {
          if (target.files?.[0]) add.run(target.files[0]);
          target.value = "";
        }}
      />
    </>
  );
}

function Picture({ file }: { file: File }) {
  const [address, setAddress] = useState<string>();
  useEffect(() => {
    const created = URL.createObjectURL(file);
    setAddress(created);
    return () => URL.revokeObjectURL(created);
  }, [file]);
  return <img src={address} alt={file.name} />;
}
