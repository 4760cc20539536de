import { reasonOf } from "../api";
import type { Chat } from "../chat";
import { button, element, icon, setText } from "../view/dom";
import { texts } from "./texts";

const maxCommentLength = 1000;

/** Asks for one to five stars after a conversation, and then for a comment. The stars count even without one. */
export class Rating {
  readonly element: HTMLElement;
  private readonly question = element("p", { id: "rating-question", "aria-live": "polite" });
  private readonly stars = texts.scores.map((label, index) => {
    const star = button("icon-button", () => void this.send(index + 1, false), icon("star"));
    star.setAttribute("aria-label", label);
    star.title = label;
    return star;
  });
  private readonly scale = element("div", { role: "group", "aria-labelledby": this.question.id }, ...this.stars);
  private readonly comment = element("input", {
    maxlength: String(maxCommentLength),
    dir: "auto",
    placeholder: texts.comment,
    "aria-label": texts.comment,
  });
  private readonly form = element(
    "form",
    { class: "field inline" },
    this.comment,
    element("button", { class: "secondary" }, texts.sendComment),
  );
  private readonly error = element("p", { class: "error", role: "alert" });
  /** The score that was chosen on this page. */
  private score = 0;
  private isComplete = false;
  /** Ratings are sent in order, so that the last one stays. */
  private sending: Promise<unknown> = Promise.resolve();

  constructor(private readonly chat: Chat) {
    this.element = element("div", { class: "rating" }, this.question, this.scale, this.error, this.form);
    this.form.addEventListener("submit", (event) => {
      event.preventDefault();
      void this.send(this.score, true);
    });
  }

  render(): void {
    const { rating } = this.chat.status;
    if (!rating) {
      this.score = 0;
      this.isComplete = false;
      this.comment.value = "";
      setText(this.error, "");
    }
    const isDone = this.isComplete || (rating === "given" && !this.score);
    this.element.hidden = !rating;
    setText(this.question, isDone ? texts.ratingThanks : texts.ratingQuestion);
    this.scale.hidden = isDone;
    this.form.hidden = isDone || !this.score;
    this.stars.forEach((star, index) => {
      star.setAttribute("aria-pressed", String(index + 1 === this.score));
      star.classList.toggle("filled", index < this.score);
    });
  }

  private async send(score: number, isComplete: boolean): Promise<void> {
    const { session } = this.chat;
    const comment = isComplete ? this.comment.value : undefined;
    this.score = score;
    setText(this.error, "");
    this.render();
    this.sending = this.sending.catch(() => undefined).then(() => session?.rate(score, comment));
    try {
      await this.sending;
      this.isComplete = isComplete;
    } catch (error) {
      setText(this.error, reasonOf(error));
    }
    this.render();
  }
}
