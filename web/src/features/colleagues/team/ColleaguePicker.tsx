import { type Colleague, PersonPicker } from "../../../shared/directory";
import { useTeam } from "./state/context";

export function ColleaguePicker({ excluded = [], onPick }: { excluded?: string[]; onPick: (user: Colleague) => void }) {
  const { me } = useTeam();
  return (
    <div className="team-picker">
      <PersonPicker exclude={[me, ...excluded]} onPick={onPick} />
    </div>
  );
}
