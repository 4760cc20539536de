import fileIcon from "icons/file-earmark-text.svg";
import attachIcon from "icons/paperclip.svg";
import { type ClipboardEvent, type KeyboardEvent, useEffect, useLayoutEffect, useRef, useState } from "react";
import { isImage, useImageSource } from "../../../../shared/conversation";
import { useStore } from "../../../../shared/state";
import {
  askForAttention,
  Banner,
  Button,
  Checkbox,
  Icon,
  IconButton,
  mayTakeFocus,
  Spinner,
} from "../../../../shared/ui";
import { Chip } from "../Chip";
import { useTeam } from "../state/context";
import { draftKey, emptyDraft } from "../state/Drafts";
import { t } from "../texts";
import { fileAddress } from "./Message";

const maxLength = 10_000;
const isTouchScreen = () => matchMedia("(pointer: coarse)").matches;

export function Composer({ chat, title, conversation }: { chat: string; title: string; conversation?: string }) {
  const { drafts, outbox } = useTeam();
  const key = draftKey(chat, conversation);
  const { text, files, uploads, problem } = useStore(drafts.all).get(key) ?? emptyDraft;
  const [isLinked, setLinked] = useState(true);
  const field = useRef<HTMLTextAreaElement>(null);
  const chooser = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (mayTakeFocus()) field.current?.focus();
  }, []);
  useLayoutEffect(() => {
    if (!field.current) return;
    field.current.style.height = "";
    if (text) field.current.style.height = `${field.current.scrollHeight}px`;
  }, [text]);

  const canSend = (text.trim() !== "" || files.length > 0) && uploads.length === 0;
  const send = () => {
    if (!canSend) return;
    if (text.length > maxLength) return drafts.update(key, { problem: t("tooLong", { count: maxLength }) });
    outbox.add({ chat, text: text.trim(), files, conversation: isLinked ? conversation : undefined });
    drafts.update(key, { ...emptyDraft, problem: undefined });
    field.current?.focus();
    askForAttention();
  };
  const sendOnEnter = (event: KeyboardEvent) => {
    if (event.key !== "Enter" || event.shiftKey || isTouchScreen()) return;
    event.preventDefault();
    send();
  };
  const pasteFiles = (event: ClipboardEvent) => {
    const { files: pasted, types } = event.clipboardData;
    // A spreadsheet copies its cells both as text and as a picture.
    if (pasted.length === 0 || types.includes("text/plain")) return;
    event.preventDefault();
    drafts.attach(key, chat, [...pasted]);
  };
  const dismiss = (
    <Button size="small" variant="ghost" onClick={() => drafts.update(key, { problem: undefined })}>
      {t("dismiss")}
    </Button>
  );
  return (
    <div className="team-composer">
      {problem && (
        <Banner tone="danger" action={dismiss}>
          {problem}
        </Banner>
      )}
      <textarea
        ref={field}
        rows={1}
        dir="auto"
        aria-label={t("messageTo", { name: title })}
        placeholder={t("messageTo", { name: title })}
        maxLength={10 * maxLength}
        value={text}
        onChange={({ target }) => drafts.update(key, { text: target.value })}
        onKeyDown={sendOnEnter}
        onPaste={pasteFiles}
      />
      {files.length + uploads.length > 0 && (
        <ul className="team-chips" aria-label={t("attachedFiles")}>
          {files.map(({ id, name, contentType }) => (
            <Chip key={id} name={name} onRemove={() => drafts.detach(key, id)}>
              {isImage(contentType) ? <Thumbnail address={fileAddress(chat, id)} /> : <Icon icon={fileIcon} />}
            </Chip>
          ))}
          {uploads.map(({ id, name }) => (
            <Chip key={id} name={name} onRemove={() => drafts.detach(key, id)}>
              <Spinner />
            </Chip>
          ))}
        </ul>
      )}
      <div className="team-composer-tools row">
        <input
          ref={chooser}
          type="file"
          multiple
          hidden
          onChange={({ target }) => {
            drafts.attach(key, chat, [...(target.files ?? [])]);
            target.value = "";
          }}
        />
        <IconButton size="small" icon={attachIcon} label={t("attach")} onClick={() => chooser.current?.click()} />
        {conversation && <Checkbox label={t("linkConversation")} checked={isLinked} onChange={setLinked} />}
        <Button size="small" variant="primary" disabled={!canSend} onClick={send}>
          {t("send")}
        </Button>
      </div>
    </div>
  );
}

function Thumbnail({ address }: { address: string }) {
  return <img src={useImageSource(address)} alt="" />;
}
