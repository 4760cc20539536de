import { useState } from "react";
import { api, ownDivisions, randomId, useLoad, useSession } from "../../../../shared/api";
import type { Topic, TopicProgram } from "../../../../shared/api/generated";
import { mayEdit, readLists, suggestId } from "../../../../shared/editing";
import { Field, Select } from "../../../../shared/ui";
import { programKind } from "../kinds";
import type { NewTopic } from "./readyMade";
import { t } from "./texts";

interface Known {
  topics: Topic[];
  "topic-programs": TopicProgram[];
}

const readKnown = (signal: AbortSignal) => readLists<Known>(["topics", "topic-programs"], signal);
const isSameText = (one: string, other: string) => one.toLowerCase() === other.toLowerCase();

export const missingPhrases = (own: Topic, { phrases }: NewTopic) =>
  phrases.filter((phrase) => !own.phrases.some((each) => isSameText(each, phrase)));

/** Adds topics, and puts them in the chosen program. A topic of the same name and division gets the phrases instead. */
export function useAdoption() {
  const session = useSession();
  const known = useLoad(readKnown, []);
  const programs = known.data?.["topic-programs"].filter((each) => mayEdit(programKind, each, session)) ?? [];
  const [programId = programs.find(({ isDefault }) => isDefault)?.id ?? "", setProgram] = useState<string>();
  const divisions = ownDivisions(session);
  const division = divisions && (programs.find(({ id }) => id === programId)?.division ?? divisions[0]);
  const namesake = ({ name }: NewTopic, topics = known.data?.topics) =>
    topics?.find((each) => isSameText(each.name, name) && (each.division ?? undefined) === division);

  const store = async (topic: NewTopic, topics: Topic[]) => {
    const own = namesake(topic, topics);
    if (own) {
      const path = { id: own.id };
      const { data, etag } = await api.getVersioned("/topics/{id}", { path });
      await api.put("/topics/{id}", {
        path,
        body: { ...data, phrases: [...data.phrases, ...missingPhrases(data, topic)] },
        ifMatch: etag,
      });
      return own.id;
    }
    // IDs are shared with divisions that the user cannot see.
    const plain = suggestId(division ? `${division} ${topic.name}` : topic.name);
    const id = plain && !topics.some((each) => each.id === plain) ? plain : `topic-${randomId().slice(0, 8)}`;
    await api.put("/topics/{id}", { path: { id }, body: { ...topic, division }, createOnly: true });
    return id;
  };
  const adopt = async (added: readonly NewTopic[]) => {
    // An earlier attempt may have stored some of them.
    const { topics } = await readKnown(new AbortController().signal);
    const ids: string[] = [];
    for (const topic of added) ids.push(await store(topic, topics));
    if (!programId) return;
    const path = { id: programId };
    const { data, etag } = await api.getVersioned("/topic-programs/{id}", { path });
    await api.put("/topic-programs/{id}", {
      path,
      body: { ...data, topics: [...new Set([...(data.topics ?? []), ...ids])] },
      ifMatch: etag,
    });
  };

  const programField = programs.length > 0 && (
    <Field label={t("intoProgram")}>
      <Select value={programId} onChange={({ target }) => setProgram(target.value)}>
        <option value="">{t("noProgram")}</option>
        {programs.map(({ id, name }) => (
          <option key={id} value={id}>
            {name}
          </option>
        ))}
      </Select>
    </Field>
  );
  return { known, namesake, adopt, programField };
}
