import { useEffect } from "react";
import { useSoftphone } from "../../../shared/phone";
import { currentPath, navigate } from "../../../shared/router";
import { notify, toast } from "../../../shared/ui";
import { t as channelText } from "./channel/texts";
import { isOfCampaign, titleOf } from "./model/identity";
import { openAtPause } from "./navigation";
import { conversationPath, desktopPath } from "./paths";
import { useDesktop } from "./state/context";
import type { Desktop } from "./state/Desktop";
import type { Signal } from "./state/signal";
import { t as taskText } from "./task/texts";
import { t } from "./texts";

/** Draws the agent's attention to work that needed no acceptance, to changed work items, and to messages that are not on screen. */
export function Signals() {
  const desktop = useDesktop();
  const softphone = useSoftphone();
  useEffect(() => {
    desktop.onSignal = (signal) => announce(desktop, signal);
    softphone.onDial = async (request) => {
      const conversation = await desktop.openStarted(request);
      if (conversation) openAtPause(desktop, conversation);
    };
  }, [desktop, softphone]);
  return null;
}

function announce(desktop: Desktop, signal: Signal): void {
  if (signal.type === "offerWithdrawn" || signal.type === "parked") {
    toast(signal.type === "parked" ? channelText("addedToPanel") : t("offerWithdrawn"), "neutral");
    return;
  }
  const { alerts } = desktop;
  const path = conversationPath(signal.conversation);
  const open = () => navigate(path);
  if (signal.type === "assigned") {
    alerts.play("offer");
    notify(signal.conversation, t("newWork"), t("assigned"), open);
    toast(t("assigned"), "accent");
    if (currentPath() === desktopPath) openAtPause(desktop, signal.conversation);
    else openIfCampaignCall(desktop, signal.conversation);
    return;
  }
  const data = desktop.conversation(signal.conversation)?.data;
  if (!data) return;
  const text = signal.type === "item" ? taskText(`signal.${signal.change}`, { name: titleOf(data) }) : signal.text;
  if (signal.type === "item") toast(text, signal.change === "changed" ? "accent" : "warning");
  if (document.hasFocus() && currentPath() === path) return;
  alerts.play("message");
  notify(data.id, titleOf(data), text, open);
}

/** A campaign's call starts without a click, so it must be on screen wherever the agent is. */
function openIfCampaignCall(desktop: Desktop, id: string): void {
  const unsubscribe = desktop.conversations.subscribe(() => {
    const data = desktop.conversations.get().get(id);
    if (data && !data.conversation) return;
    unsubscribe();
    if (data?.conversation?.mediaType === "voice" && isOfCampaign(data)) openAtPause(desktop, id);
  });
}
