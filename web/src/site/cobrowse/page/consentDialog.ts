import { reasonOf } from "../../widget/api";
import type { CoBrowseHost } from "../../widget/coBrowseHost";
import { button, element, setText } from "../../widget/view/dom";
import { createLayer } from "./layer";
import { texts } from "./texts";

interface Question {
  title: string;
  /** Whether the customer has to type the agent's code. */
  needsKey: boolean;
  /** A failure is shown in the dialog, which then stays open. */
  accept(key: string): Promise<void>;
  decline?(): void;
}

/** Says what will be shared, and asks the customer to agree. */
export class ConsentDialog {
  private readonly dialog = element("dialog", { class: "consent", "aria-labelledby": "title" });
  private readonly key = element("input", { inputmode: "numeric", autocomplete: "off", "aria-describedby": "error" });
  private readonly error = element("p", { id: "error", class: "error", role: "alert" });
  private readonly acceptButton = button("primary", () => void this.accept(), texts.accept);
  private readonly layer: HTMLElement;

  constructor(
    host: CoBrowseHost,
    private readonly question: Question,
  ) {
    const title = element("h2", { id: "title", tabindex: "-1" }, question.title);
    const facts = element("ul", {}, ...texts.facts.map((fact) => element("li", {}, fact)));
    const field = question.needsKey ? [element("label", {}, texts.key, this.key)] : [];
    const declineButton = button("secondary", () => this.decline(), question.needsKey ? texts.cancel : texts.decline);
    const choices = element("div", { class: "choices" }, declineButton, this.acceptButton);
    this.dialog.append(title, facts, ...field, this.error, choices);
    this.dialog.addEventListener("cancel", () => this.decline());
    this.key.addEventListener("keydown", (event) => event.key === "Enter" && void this.accept());
    this.layer = createLayer(host, this.dialog);
    document.body.append(this.layer);
    this.dialog.showModal();
    // No button has the focus, because the customer may be typing a message when the request arrives.
    (question.needsKey ? this.key : title).focus();
  }

  get isOpen(): boolean {
    return this.dialog.open;
  }

  close(): void {
    this.dialog.close();
    this.layer.remove();
  }

  private decline(): void {
    this.close();
    this.question.decline?.();
  }

  private async accept(): Promise<void> {
    if (this.acceptButton.hasAttribute("aria-disabled")) return;
    const key = this.key.value.replace(/[\s-]/g, "");
    setText(this.error, "");
    this.acceptButton.setAttribute("aria-disabled", "true");
    try {
      if (this.question.needsKey && !/^\d{6}$/.test(key)) throw new Error(texts.keyInvalid);
      await this.question.accept(key);
      this.close();
    } catch (error) {
      setText(this.error, reasonOf(error));
      this.key.select();
    }
    this.acceptButton.removeAttribute("aria-disabled");
  }
}
