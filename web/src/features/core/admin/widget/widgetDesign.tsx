import { generatedId } from "../../../../shared/editing";
import { type Fields, onlyQueue, type Snapshot } from "../documents";
import { widgetHoursHints, widgetHoursSection } from "../hours/channelSections";
import type { Design } from "../kinds/design";
import { organizationName, profileKind } from "../organization/profile";
import { t as adminText } from "../texts";
import { ownOrigin } from "./sites";
import { t } from "./texts";
import { basicFields, TestPageSwitch, WidgetBasics } from "./WidgetBasics";
import { WidgetSnippet } from "./WidgetSnippet";

/** Gives each new subject an ID that no other has. */
function withSubjectIds(document: Fields): Fields {
  const topics = document.topics as Fields[];
  const taken = new Set(topics.map(({ id }) => id));
  const identified = topics.map((topic) => {
    if (topic.id) return topic;
    let id = generatedId(String(topic.label));
    for (let attempt = 2; taken.has(id); attempt++) id = generatedId(String(topic.label), attempt);
    taken.add(id);
    return { ...topic, id };
  });
  return { ...document, topics: identified };
}

function initial(snapshot: Snapshot): Fields {
  const name = organizationName(snapshot);
  return {
    name: t("defaultName"),
    title: name && [...t("defaultTitle", { name })].slice(0, 100).join(""),
    topics: [{ label: t("defaultSubject"), queue: onlyQueue(snapshot) }],
  };
}

export const widgetDesign: Design = {
  needs: ["queues", profileKind],
  columns: () => [
    {
      header: t("sites"),
      wide: true,
      cell: ({ allowedOrigins }) =>
        (allowedOrigins as string[]).map((origin) => (origin === ownOrigin ? t("testPage") : origin)).join(", "),
    },
  ],
  initial,
  suggest: ({ stored, draft }) => (stored ? draft : { ...draft, allowedOrigins: ["", ownOrigin] }),
  complete: withSubjectIds,
  hints: {
    ...widgetHoursHints,
    name: { title: t("name"), description: t("nameHint") },
    allowedOrigins: { title: t("sites"), description: t("sitesHint"), items: { title: t("site") } },
    topics: {
      title: t("subjects"),
      description: t("subjectsHint"),
      items: {
        title: t("subject"),
        required: ["label"],
        properties: {
          id: { isRare: true, description: t("subjectIdHint") },
          queue: { isAlternative: true, description: undefined },
          serviceLine: { isAlternative: true, description: t("serviceLineHint") },
        },
      },
    },
    askRating: { description: t("ratingHint") },
    flow: { description: t("flowHint") },
    title: { title: t("title"), description: undefined },
    color: { title: t("color") },
    languages: { items: { title: t("language") } },
    articleLanguage: { when: ["knowledgeBase"] },
    coBrowse: { switchable: true },
    fileTypes: { when: ["allowFiles"] },
    identitySecret: { when: ["signedIdentity"] },
    secondIdentitySecret: { when: ["signedIdentity"] },
  },
  sections: [
    { title: t("basics"), fields: basicFields, Content: WidgetBasics },
    widgetHoursSection,
    { title: adminText("general"), fields: ["division"] },
    {
      title: t("behaviour"),
      isRare: true,
      fields: ["mode", "askName", "askEmail", "idleSeconds", "idleMessage", "disconnectSeconds", "mailbox", "coBrowse"],
    },
    { title: t("languages"), isRare: true, fields: ["language", "languages", "translations"] },
    { title: t("articles"), isRare: true, fields: ["knowledgeBase", "articleLanguage"] },
    { title: t("files"), isRare: true, fields: ["allowFiles", "fileTypes"] },
    {
      title: t("customers"),
      isRare: true,
      fields: [
        "signedIdentity",
        "identitySecret",
        "secondIdentitySecret",
        "routeByClaim",
        "greetVerifiedOnly",
        "cookieDomain",
      ],
    },
    { title: t("testPage"), isRare: true, Content: TestPageSwitch },
  ],
  Preface: ({ form: { id, stored } }) => (stored ? <WidgetSnippet id={id} origins={stored.allowedOrigins} /> : null),
};
