import type { Card } from "../../shared/api/generated";
import { DeliveryStatus, MessageCards, QuickReplies, Section } from "../../shared/ui";

const replies = ["Track my order", "Return an item", "Talk to a person"].map((label) => ({ label, payload: label }));
const cards: Card[] = ["Trail jacket", "Day pack", "Camp stove"].map((title) => ({
  title,
  text: "In stock. Ships tomorrow.",
  imageUrl: "https://shop.example/photo.png",
  buttons: [
    { label: "Choose", payload: title },
    { label: "Details", url: "https://shop.example/" },
  ],
}));

export function Messages() {
  return (
    <>
      <Section title="Quick replies">
        <QuickReplies replies={replies} chosen={["Return an item"]} />
      </Section>
      <Section title="Delivery states">
        <div className="row">
          {(["pending", "sent", "delivered", "read"] as const).map((state) => (
            <DeliveryStatus key={state} state={state} />
          ))}
          <DeliveryStatus state="failed" reason="The mailbox is full." />
        </div>
      </Section>
      <Section title="Card">
        <MessageCards cards={cards.slice(0, 1)} chosen={[]} />
      </Section>
      <Section title="Carousel">
        <MessageCards cards={cards} chosen={["Day pack"]} />
      </Section>
    </>
  );
}
