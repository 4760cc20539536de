import { useState } from "react";
import { api, randomId, useLoad } from "../../../../shared/api";
import { Page, WhenLoaded } from "../../../../shared/ui";
import { contactLists } from "../kinds";
import { t as shared } from "../texts";
import { ContactImport } from "./ContactImport";
import { FileChoice } from "./FileChoice";

/** Adds the contacts of a file to a list that exists. */
export function UploadPage({ id }: { id: string }) {
  const loaded = useLoad((signal) => api.get("/contact-lists/{id}", { path: { id }, signal }), [id]);
  const [chosen, setChosen] = useState<{ file: File; key: string }>();
  const choice = <FileChoice file={chosen?.file} onChoose={(file) => setChosen({ file, key: randomId() })} />;
  return (
    <Page title={shared("upload")} parent={{ label: loaded.data?.name ?? id, to: `${contactLists.path}/${id}` }}>
      <div className="contacts-import stack">
        <WhenLoaded result={loaded}>
          {(list) =>
            chosen ? (
              <ContactImport key={chosen.key} list={list} file={chosen.file}>
                {choice}
              </ContactImport>
            ) : (
              choice
            )
          }
        </WhenLoaded>
      </div>
    </Page>
  );
}
