import { useState } from "react";
import { Banner, Button, ConfirmDialog, Dialog, Field, Input, Section, toast } from "../../shared/ui";
import { tones } from "./samples";

export function Feedback() {
  const [open, setOpen] = useState<"dialog" | "confirmation">();
  const close = () => setOpen(undefined);
  return (
    <>
      <Section title="Banners" description="For a condition that lasts.">
        {tones.map((tone) => (
          <Banner key={tone} tone={tone}>
            A banner in the {tone} tone.
          </Banner>
        ))}
      </Section>
      <Section title="Toasts and dialogs" description="A toast reports an outcome. A dialog asks for a decision.">
        <div className="row">
          <Button onClick={() => toast("Changes saved")}>Show toast</Button>
          <Button onClick={() => setOpen("dialog")}>Open dialog</Button>
          <Button onClick={() => setOpen("confirmation")}>Ask for confirmation</Button>
        </div>
      </Section>
      {open === "dialog" && (
        <Dialog
          title="Rename the queue"
          description="Agents see the new name at once."
          onClose={close}
          footer={
            <Button variant="primary" onClick={close}>
              Done
            </Button>
          }
        >
          <Field label="Name">
            <Input defaultValue="Support" />
          </Field>
        </Dialog>
      )}
      {open === "confirmation" && (
        <ConfirmDialog
          title="Delete this response?"
          description="This cannot be undone."
          confirmLabel="Delete"
          danger
          onConfirm={() => toast("Response deleted")}
          onClose={close}
        />
      )}
    </>
  );
}
