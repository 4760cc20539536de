import { useStore } from "../../../../shared/state";
import { Button, type ButtonProps, commands, Tooltip } from "../../../../shared/ui";

/** A button for a registered command. It keeps its place, disabled, while the command is unavailable. */
export function CommandButton({ command: id, ...button }: ButtonProps & { command: string }) {
  const command = useStore(commands).find((each) => each.id === id);
  if (!command) return <Button {...button} disabled />;
  return (
    <Tooltip text={command.label} shortcut={command.shortcut}>
      <Button {...button} onClick={command.run} />
    </Tooltip>
  );
}
