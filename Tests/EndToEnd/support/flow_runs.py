"""Published flows, and customers who talk to them in a chat or on a call."""

import uuid

from support.api import Json
from support.centre import Centre
from support.waiting import until

CONCEALED = "••••••"
PLEASE_REPEAT = (
    "Your message was hidden, because it may answer an earlier confidential question. "
    "If it was about something else, please send it again."
)


def step(id: str, type: str, **fields: Json) -> Json:
    return {"id": id, "type": type, **fields}


def publish(centre: Centre, kind: str, /, name: str, **fields: Json) -> str:
    id = centre.create(kind, name, **{"division": centre.division, **fields})
    centre.admin.post(f"/{kind}/{id}/publish", {})
    return id


def publish_flow(centre: Centre, *steps: Json, name: str = "Welcome", **fields: Json) -> str:
    return publish(centre, "flows", name, steps=steps, **fields)


def level_table(centre: Centre, **routes: tuple[str, int]) -> str:
    """Publishes a table from the input `level` to the outputs `queue` and `priority`."""
    types = {"level": "string", "queue": "queue", "priority": "integer"}
    schema = publish(centre, "rules-schemas", "Levels", attributes=[{"name": n, "type": t} for n, t in types.items()])
    rows = [{"when": [level], "then": [queue, str(priority)]} for level, (queue, priority) in routes.items()]
    columns = {"inputs": [{"attribute": "level"}], "outputs": [{"attribute": "queue"}, {"attribute": "priority"}]}
    return publish(centre, "decision-tables", "Levels", schema=schema, rows=rows, **columns)


def crm_flow(centre: Centre, find: str, gold: str, standard: str) -> str:
    """Finds the customer by number, address or account, greets them by name, and routes by their level."""
    table = level_table(centre, Gold=(gold, 9), Standard=(standard, 0))
    search = {"action": find, "saveAs": "crm", "failure": "anonymous"}
    claimed = {"phone": "{{customer.phone}}", "email": "{{customer.email}}"}
    found, several = {"when": "crm.count == 1", "next": "greet"}, {"when": "crm.count > 1", "next": "ambiguous"}
    record = {"crmId": "{{crm.id}}", "customerName": "{{crm.name}}", "tier": "{{crm.level}}"}
    others = {"noMatch": "anonymous", "failure": "anonymous"}
    return publish_flow(
        centre,
        step("search", "dataAction", inputs=claimed, tellWithoutProof=True, **search),
        step("found", "branch", cases=[found, several]),
        step("account", "ask", text="Your account number?", answer="digits", saveAs="account", invalid="anonymous"),
        step("searchAgain", "dataAction", inputs={"account": "{{account}}"}, **search),
        step("foundNow", "branch", cases=[found], next="anonymous"),
        step("greet", "say", text="Hello {{crm.name}}."),
        step("record", "set", attributes=record),
        step("route", "decisionTable", table=table, inputs={"level": "{{crm.level}}"}, saveAs="route", **others),
        step("agent", "transfer", queue="{{route.queue}}", priority="{{route.priority}}", skills=["{{crm.skills}}"]),
        step("ambiguous", "set", attributes={"crmMatches": "{{crm.matches}}"}),
        step("anonymous", "say", text="Hello."),
        step("anyAgent", "transfer", queue=standard),
    )


def preferring_flow(centre: Centre, find: str, queue: str) -> str:
    """Transfers to a queue, and prefers the agents that the action `find` returns for the customer."""
    inputs = {"phone": "{{customer.phone}}", "email": "{{customer.email}}"}
    return publish_flow(
        centre,
        step("find", "dataAction", action=find, inputs=inputs, saveAs="crm", failure="agent"),
        step("agent", "transfer", queue=queue, preferredAgents=["{{crm.agents}}"]),
    )


def new_phone() -> str:
    """Returns a number that no other test uses."""
    return f"+49301{uuid.uuid4().int % 10**8:08}"


class Customer:
    """Follows the newest run on a conversation."""

    def __init__(self, centre: Centre, conversation: str) -> None:
        self.centre, self.conversation = centre, conversation
        self.run_id = centre.admin.get("/flow-runs", conversation=conversation)["items"][0]["id"]
        self._answered = 0

    def run(self) -> Json:
        return self.centre.admin.get(f"/flow-runs/{self.run_id}")

    def question(self) -> int:
        """Waits for a question that has no answer yet, and returns its message's number."""

        def unanswered() -> int | None:
            run = self.run()
            assert run["state"] == "running", run
            number: int = run.get("question", {}).get("message", 0)
            return number if number > self._answered else None

        return until(unanswered, "the flow's next question")

    def answer(self, *texts: str) -> None:
        for text in texts:
            self._answered = self.question()
            self.send(text)

    def send(self, text: str) -> None:
        self.centre.integration.post(f"/flow-runs/{self.run_id}/input", {"id": uuid.uuid4().hex, "text": text})

    def ended(self, state: str = "transferred") -> Json:
        """Waits for the run's end, which must be `state`, and returns the conversation."""
        run = until(lambda: (run := self.run())["state"] != "running" and run, "the run to end")
        assert run["state"] == state, run
        return self.centre.conversation(self.conversation)

    def heard(self) -> list[str]:
        return [text for sender, text in self.centre.transcript(self.conversation) if sender == "system"]

    def exits(self) -> dict[str, str | None]:
        return {visit["step"]: visit.get("exit") for visit in self.run()["path"]}


class Caller(Customer):
    """A call that an integration creates. `contact` may have a `phone`."""

    def __init__(self, centre: Centre, flow: str, fallback: str, contact: Json = None, **fields: Json) -> None:
        body = {"mediaType": "voice", "queue": fallback, **fields}
        if contact:
            body["customer"] = {"phone": contact["phone"]}
        super().__init__(centre, centre.integration.post(f"/flows/{flow}/runs", body)["conversation"])


class Chatter(Customer):
    """A visitor who has written "Hi". `contact` may have an `email`, and `fields` belong to the deployment."""

    def __init__(self, centre: Centre, flow: str, fallback: str, contact: Json = None, **fields: Json) -> None:
        details = {"email": contact["email"]} if contact else {}
        self.visitor = centre.visitor(centre.deployment(fallback, flow=flow, **fields), **details)
        super().__init__(centre, self.visitor.say("Hi"))

    def send(self, text: str) -> None:
        self.visitor.say(text)


def callback_numbers(centre: Centre, queue: str) -> list[str]:
    """Waits for a queue's first callback, and returns the numbers of all."""

    def read() -> list[str]:
        items = centre.admin.get("/conversations", queue=queue)["items"]
        return [each["callback"]["number"] for each in items if "callback" in each]

    return until(read, "a callback")
