import menuIcon from "icons/chevron-down.svg";
import addIcon from "icons/plus-lg.svg";
import { useState } from "react";
import { useSession } from "../../../../shared/api";
import type { Topic, TopicInput, TopicProgram } from "../../../../shared/api/generated";
import {
  EditorForm,
  EditorPage,
  type EditorProps,
  KindPage,
  newId,
  PhrasesField,
  SelectField,
  useEditor,
} from "../../../../shared/editing";
import { navigate } from "../../../../shared/router";
import {
  Badge,
  Banner,
  Button,
  type Column,
  Icon,
  LinkButton,
  Menu,
  MenuItem,
  numberColumn,
  Section,
} from "../../../../shared/ui";
import { programKind, topicKind } from "../kinds";
import { ProposalsDialog } from "./ProposalsDialog";
import { ReadyMadeDialog } from "./ReadyMadeDialog";
import { ReanalysisDialog } from "./ReanalysisDialog";
import { t } from "./texts";

type Draft = Omit<TopicInput, "id"> & { id?: string };
type References = { "topic-programs"?: TopicProgram[] };

const blank: Draft = { name: "", phrases: [], strictness: "medium" };
const strictnesses = (["exact", "high", "medium", "low"] as const).map((id) => [id, t(`strictness.${id}`)] as const);
const speakers = (["anyone", "customer", "agent"] as const).map((id) => [id, t(`speaker.${id}`)] as const);
const dialogs = { readyMade: ReadyMadeDialog, propose: ProposalsDialog, reanalyse: ReanalysisDialog };

const programsWith = (id: string, references: References) =>
  references["topic-programs"]?.filter(({ topics }) => topics?.includes(id)) ?? [];

const columns = (references: References): Column<Topic>[] => [
  { header: t("speaker"), cell: ({ speaker }) => t(`speaker.${speaker ?? "anyone"}`), secondary: true },
  { header: t("strictness"), cell: ({ strictness }) => t(`strictness.${strictness ?? "medium"}`), secondary: true },
  {
    header: t("programs"),
    cell: ({ id }) =>
      programsWith(id, references)
        .map(({ name }) => name)
        .join(", ") || <Badge tone="warning">{t("unused")}</Badge>,
  },
  { ...numberColumn(t("phrases"), ({ phrases }: Topic) => phrases.length), secondary: true },
];

export function TopicsPage() {
  const [open, setOpen] = useState<keyof typeof dialogs>();
  // The list loads again when it gets a new key.
  const [round, setRound] = useState(0);
  const OpenDialog = open && dialogs[open];
  const close = () => {
    setOpen(undefined);
    if (open !== "reanalyse") setRound(round + 1);
  };
  const actions = topicKind.canManage(useSession()) && (
    <>
      <Button onClick={() => setOpen("reanalyse")}>{t("reanalyse")}</Button>
      <Menu
        label={t("more")}
        trigger={(attributes) => (
          <Button variant="primary" icon={addIcon} {...attributes}>
            {t("more")} <Icon icon={menuIcon} size={10} />
          </Button>
        )}
      >
        <MenuItem onSelect={() => navigate(`${topicKind.path}/${newId}`)}>{topicKind.newTitle}</MenuItem>
        <MenuItem onSelect={() => setOpen("readyMade")}>{t("readyMade")}</MenuItem>
        <MenuItem onSelect={() => setOpen("propose")}>{t("propose")}</MenuItem>
      </Menu>
    </>
  );
  return (
    <>
      <KindPage
        key={round}
        kind={topicKind}
        needs={["topic-programs"]}
        columns={columns}
        blank={blank}
        actions={actions}
        Editor={TopicEditor}
      />
      {OpenDialog && <OpenDialog onClose={close} />}
    </>
  );
}

function TopicEditor({ initial, references }: EditorProps<Draft, References>) {
  const editor = useEditor(topicKind, initial);
  const isUnused = !editor.isNew && !programsWith(editor.id, references).some(({ published }) => published);
  return (
    <EditorPage editor={editor}>
      {isUnused && (
        <Banner
          tone="warning"
          flush
          action={
            <LinkButton size="small" to={programKind.path}>
              {t("toPrograms")}
            </LinkButton>
          }
        >
          {t("unusedHint")}
        </Banner>
      )}
      <div className="editing-narrow">
        <EditorForm editor={editor}>
          <Section title={t("matching")}>
            <div className="editing-row">
              <SelectField at="/speaker" label={t("speaker")} options={speakers} />
              <SelectField
                at="/strictness"
                label={t("strictness")}
                hint={t(`strictness.${editor.document.strictness ?? "medium"}.hint`)}
                options={strictnesses}
              />
            </div>
            <PhrasesField at="/phrases" label={t("phrases")} hint={t("phrasesAbout")} noun={t("phrase")} />
          </Section>
        </EditorForm>
      </div>
    </EditorPage>
  );
}
