import { BareForm, type Editor } from "../../../shared/editing";
import { Confusions } from "./Confusions";
import type { Draft } from "./model";
import { Proposals } from "./Proposals";

export function Improve({ editor }: { editor: Editor<Draft> }) {
  return (
    <div className="bots-pane">
      <BareForm editor={editor}>
        <Confusions editor={editor} />
        {!editor.isNew && <Proposals editor={editor} />}
      </BareForm>
    </div>
  );
}
