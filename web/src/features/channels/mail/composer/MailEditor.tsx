import { useImperativeHandle, useRef } from "react";
import { useSession } from "../../../../shared/api";
import { pictureSource, type ReplyEditorProps, replyHtml, withHtml } from "../../../../shared/channels";
import { readStoredFile, storedFileAddress, storedFileReference } from "../../../../shared/conversation";
import { type EditorHandle, type PictureStore, type RichText, RichTextEditor } from "../../../../shared/richtext";
import { Signature } from "./Signature";
import { expandComposer } from "./size";

const referenceOf = (source: string) => storedFileReference(source.replace(/^cid:/, ""));

/** The text of the next mail. Its pictures are files of the draft, to which the HTML refers by id. */
export function MailEditor({ attach, handle, settings, ...composer }: ReplyEditorProps) {
  const { conversation, draft, onChange } = composer;
  const historyKey = `${useSession().user.id} ${conversation}`;
  const editor = useRef<EditorHandle>(null);
  useImperativeHandle(handle, () => ({
    reveal: () => {
      expandComposer(conversation);
      return editor.current;
    },
  }));
  const pictures: PictureStore = {
    add: async (file) => {
      const [stored] = await attach([file]);
      return stored && pictureSource(stored.url);
    },
    read: async (source) => readStoredFile(storedFileAddress(conversation, referenceOf(source)) ?? ""),
  };
  const change = ({ html, text, pictures, removedPictures }: RichText) => {
    const kept = draft.attachments.filter(({ url }) => !removedPictures.includes(pictureSource(url)));
    // The server knows each file's exact type.
    const restored = pictures
      .map(({ source, name }) => ({ name, contentType: "image/png", url: referenceOf(source) }))
      .filter(({ url }) => !kept.some((each) => each.url === url));
    onChange({ reply: text, attachments: [...kept, ...restored], options: withHtml(draft.options, html) });
  };
  return (
    <RichTextEditor
      {...settings}
      key={historyKey}
      historyKey={historyKey}
      handle={editor}
      html={replyHtml(draft)}
      onChange={change}
      pictures={pictures}
      onFiles={attach}
      fallback={null}
    >
      <Signature {...composer} />
    </RichTextEditor>
  );
}
