import { SavedValues, Store } from "../../../../shared/state";
import { playNotes } from "../../../../shared/ui";

/** The notes of each sound, in hertz. */
const melodies = { offer: [659, 880, 1109], message: [784] };

/** The sounds of offers and messages, which the agent can turn off. */
export class Alerts {
  readonly isMuted: Store<boolean>;
  private readonly saved: SavedValues<boolean>;

  constructor(me: string) {
    this.saved = new SavedValues(me, "setting");
    this.isMuted = new Store(this.saved.readAll().has("muted"));
    if (this.isMuted.get()) this.saved.write("muted", true);
  }

  setMuted(isMuted: boolean): void {
    this.isMuted.set(isMuted);
    if (isMuted) this.saved.write("muted", true);
    else this.saved.delete("muted");
    this.play("message");
  }

  play(melody: keyof typeof melodies): void {
    if (!this.isMuted.get()) playNotes(melodies[melody]);
  }
}
