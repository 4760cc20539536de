import eraserIcon from "icons/eraser.svg";
import { canRedact, RedactDialog, redactLabel } from "../../../../shared/conversation";
import type { MessageAction } from "./messageAction";

export const redact: MessageAction = {
  label: redactLabel,
  icon: eraserIcon,
  danger: true,
  applies: canRedact,
  Dialog: ({ data, message, ...rest }) => (
    <RedactDialog
      {...rest}
      conversation={data.id}
      message={message}
      isSpoken={!!message && data.spoken?.includes(message)}
    />
  ),
};
