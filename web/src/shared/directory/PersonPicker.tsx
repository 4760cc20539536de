import { useState } from "react";
import { PickList } from "../ui";
import { colleagueItem, MoreColleagues, NoColleagues } from "./items";
import type { Colleague } from "./presence";
import { t } from "./texts";
import { useDirectory } from "./useDirectory";

interface PersonPickerProps {
  /** The IDs of users to leave out. */
  exclude?: readonly string[];
  onPick: (user: Colleague) => void;
}

/** Picks one of Tandem's own users. The search starts again after each pick. */
export function PersonPicker({ exclude = [], onPick }: PersonPickerProps) {
  const [q, setQuery] = useState("");
  const result = useDirectory({ q, kind: "user" });
  const users = result.data?.colleagues.filter(({ id }) => !exclude.includes(id)) ?? [];
  return (
    <div className="stack directory-picker">
      <PickList
        label={t("search")}
        query={q}
        onQueryChange={setQuery}
        items={users.map((user) => ({ ...colleagueItem(user), user }))}
        onPick={({ user }) => {
          setQuery("");
          onPick(user);
        }}
        empty={<NoColleagues result={result} />}
      />
      <MoreColleagues result={result} />
    </div>
  );
}
