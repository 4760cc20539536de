import closeIcon from "icons/x-lg.svg";
import { useEffect, useLayoutEffect, useRef, useState } from "react";
import { errorMessage } from "../api";
import { Store, useStore } from "../state";
import type { Tone } from "./Badge";
import { toneIcons } from "./Banner";
import { Button } from "./Button";
import { Icon } from "./Icon";
import { t } from "./texts";
import "./Toast.css";

interface Toast {
  id: number;
  text: string;
  tone: Tone;
}

const maxToasts = 3;
const toasts = new Store<Toast[]>([]);
let nextId = 0;

/** Shows a message for a few seconds. It replaces an equal message that is still visible. */
export function toast(text: string, tone: Tone = "success"): void {
  const others = toasts.get().filter((each) => each.text !== text);
  toasts.set([...others, { id: nextId++, text, tone }].slice(-maxToasts));
}

/** Shows why an action failed: `save().catch(toastError)`. */
export function toastError(error: unknown): void {
  toast(errorMessage(error), "danger");
}

function dismiss(id: number): void {
  toasts.set(toasts.get().filter((each) => each.id !== id));
}

/** The place where toasts appear. The app mounts it once. */
export function Toasts() {
  const visible = useStore(toasts);
  const ref = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element) return;
    element.popover = "manual";
    // Entering the top layer again puts a new toast in front of an open dialog.
    if (visible.length > 0 && document.querySelector("dialog[open]")) element.hidePopover();
    element.showPopover();
  }, [visible]);
  return (
    <section ref={ref} className="ui-toasts" aria-label={t("notifications")} aria-live="polite">
      {visible.map((each) => (
        <ToastView key={each.id} {...each} />
      ))}
    </section>
  );
}

function ToastView({ id, text, tone }: Toast) {
  const [isHeld, setHeld] = useState(false);
  useEffect(() => {
    if (isHeld) return;
    const timer = setTimeout(() => dismiss(id), tone === "danger" ? 10_000 : 5000);
    return () => clearTimeout(timer);
  }, [id, tone, isHeld]);
  return (
    <div
      className="ui-toast ui-floating"
      data-tone={tone}
      onPointerEnter={() => setHeld(true)}
      onPointerLeave={() => setHeld(false)}
    >
      <Icon icon={toneIcons[tone]} />
      <p>{text}</p>
      <Button
        variant="ghost"
        size="small"
        icon={closeIcon}
        aria-label={t("dismiss")}
        data-square
        onClick={() => dismiss(id)}
      />
    </div>
  );
}
