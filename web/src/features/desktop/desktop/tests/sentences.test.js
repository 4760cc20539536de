import assert from "node:assert/strict";
import test from "node:test";
import { forSeeds } from "../../../../shared/testing/seeded";
import { fillPlaceholders, firstPlaceholder, placeholderValues } from "../model/placeholders";
import { explainReceipt } from "../model/receipt";

const names = { queues: { sales: "Sales", billing: "Billing" }, skills: { de: "German", tents: "Tents" } };

test("placeholders without a value stay, and values are not expanded again", () => {
  const conversation = { queue: "sales", attributes: { visitorName: "Zoe {{agent.name}} Park", order: "$& 17" } };
  const values = placeholderValues({ conversation, names, customer: { name: "Someone Else" } }, "Ann Lee");
  const template =
    "{{ customer.firstName }}/{{customer.name}}/{{attributes.order}}/{{attributes.constructor}}/{{queue.name}}";
  assert.equal(
    fillPlaceholders(template, values),
    "Zoe/Zoe {{agent.name}} Park/$& 17/{{attributes.constructor}}/Sales",
  );
});

test("the record's name and a flow's findings fill a placeholder only after a proof", () => {
  const attributes = { tier: "Gold", order: "17", withheldAttributes: "tier" };
  const filled = (identity) => {
    const data = { conversation: { queue: "sales", attributes, ...identity }, names, customer: { name: "Berg, Anna" } };
    const template = "{{customer.firstName|there}}/{{attributes.tier|-}}/{{attributes.order}}";
    return fillPlaceholders(template, placeholderValues(data, "Ann Lee"));
  };
  assert.equal(filled({ customerBasis: "senderAddress" }), "there/-/17");
  assert.equal(filled({ customerBasis: "account", customerProved: true }), "Anna/-/17");
  assert.equal(filled({ customerBasis: "agent", customerProved: true }), "Anna/Gold/17");
});

test("a fallback replaces only a missing value", () => {
  const values = placeholderValues({ conversation: { queue: "sales" }, names }, "Ann Lee");
  assert.equal(fillPlaceholders("Hi {{customer.firstName|there}}, {{agent.firstName|we}}", values), "Hi there, Ann");
});

test("a text changes only at its placeholders, and an unfilled one is always found", () => {
  const pieces = ["word ", "}", "\n", "😀", "$1", "{{known}}", "{{unknown}}"];
  forSeeds(500, (below) => {
    const parts = Array.from({ length: below(12) }, () => pieces[below(pieces.length)]);
    const filled = fillPlaceholders(parts.join(""), new Map([["known", "value"]]));
    assert.equal(filled, parts.map((part) => (part === "{{known}}" ? "value" : part)).join(""));
    const found = firstPlaceholder(filled);
    assert.equal(
      found && filled.slice(found.start, found.end),
      parts.find((part) => part === "{{unknown}}"),
    );
  });
});

const at = (seconds) => new Date(seconds * 1000).toISOString();
const explain = (fields) =>
  explainReceipt(
    {
      ...{ agent: "ann", queue: "sales", role: "owner", soughtFor: "interaction", stage: "queue", skills: [] },
      ...{ evaluation: "allSkills", priority: 0, waitingSince: at(600), offeredAt: at(600), candidates: [] },
      ...fields,
    },
    names,
  );
const rivals = (mine, theirs) => ({
  candidates: [
    { agent: "ann", idleSince: at(300), ...mine },
    { agent: "bob", idleSince: at(500), ...theirs },
  ],
});

test("the receipt names the criterion that decided between agents", () => {
  assert.match(explain(rivals())[1], /idle the longest: 5 minutes/);
  assert.match(explain(rivals({ proficiency: 4.5 }, { proficiency: 3 }))[1], /skill level .*: 4.5, against 3/);
  assert.match(explain(rivals({ proficiency: 3 }, { proficiency: 3 }))[1], /idle the longest/);
  assert.match(explain(rivals({ load: 0 }, { load: 0.5 }))[1], /0% of your capacity in use, against 50%/);
  assert.match(explain(rivals({}, { idleSince: at(300) }))[1], /tie-break/);
  assert.match(explain(rivals({}, { assigned: 2 }))[1], /fewest conversations: 0, against 2/);
  assert.match(explain({ ...rivals({ score: 90 }, { score: 40 }), stage: "preferred" })[1], /highest score/);
});

test("the receipt of a long wait tells the ring, the skills, the position and the other queues", () => {
  const receipt = {
    ...rivals(),
    ...{ soughtFor: "agent", ring: 2, position: 3, waiting: 7, priority: 5, waitingSince: at(555) },
    skills: [{ skill: "tents", minimumProficiency: 2, maximumProficiency: 4 }],
    droppedSkills: ["de"],
    beaten: [{ queue: "billing" }],
  };
  assert.deepEqual(explain(receipt), [
    "It waited in Sales until the search was widened to ring 2, which includes you.",
    "It needs the skill Tents (level 2 to 4), which you have.",
    "Because of the wait, it no longer needed German.",
    "You became free, and it ranked highest among the waiting work that you can take.",
    "It was number 3 in the queue after 45 seconds. Those ahead of it could not go to you.",
    "Its priority is 5.",
    "It ranked above the work waiting for you in Billing.",
  ]);
});

test("the receipt says what part the scores played", () => {
  const entry = { version: 7, class: "voice:de+tents", score: 42 };
  const band = { highestOccupancy: 0.45 };
  const told = (prediction, more) => explain({ ...rivals({ occupancy: 0.4 }), prediction, ...more }).slice(1, -1);
  assert.deepEqual(told({ arm: "predictive", ...entry, ...band }), [
    "Predictive routing chose you: you had the highest score among the free agents whom it considered.",
    "You had been busy for 40% of the last half-hour. It considered agents who were busy for up to 45%.",
    "Your score for “Call: German and Tents” was 42, in version 7 of the scores.",
  ]);
  assert.match(told({ arm: "random", ...entry, ...band, isMean: true }).join(" "), /at random.*got the average: 42/);
  assert.match(told({ arm: "control", ...entry }).join(" "), /idle the longest.*off in this hour/);
  assert.match(told({ arm: "predictive", ...entry }, { soughtFor: "agent" }).join(" "), /became free.*no choice/);
  assert.match(told({ arm: "fallback", version: 7, reason: "expired" }).join(" "), /idle the longest.*had expired\.$/);
});

test("work that was meant for one agent claims no competition", () => {
  assert.deepEqual(explain({ soughtFor: "forced" }), ["A supervisor gave this work directly to you."]);
  assert.doesNotMatch(explain({ ...rivals(), stage: "lastAgent" }).join(" "), /idle/);
});
