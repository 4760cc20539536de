"""The clients of the part `edit` of bench-route."""
import json, time

from cluster import Failed

# Queues with one agent each, how many wait in each, and after how many seconds a change has failed.
EDIT_QUEUES, EDIT_LINE, EDIT_LIMIT = 6, 50, 10


def edit_centre(path):
    """Agent i alone serves queue i: the one who has the skill never comes."""
    numbers = range(EDIT_QUEUES)
    lines = ["skills:", "  - {id: rare, name: Rare}", "queues:"]
    lines += [f"  - {{id: q{one}, name: Queue {one}, mediaTypes: [voice], afterContactWork: {{kind: none}}}}" for one in numbers]
    lines += ["agents:", "  - {id: expert, name: Expert, skills: [{skill: rare, proficiency: 5.0}]}"] + [f"  - {{id: a{one}, name: Agent {one}}}" for one in numbers]
    lines += ["members:"] + [f"  - {{queue: q{one}, agents: [a{one}, expert]}}" for one in numbers]
    path.write_text("\n".join(lines) + "\n")


class Desk:
    """A queue, its line and its agent, whose stream comes from another node than the one that is asked."""

    def __init__(self, nodes, number):
        self.tokens, self.queue, self.agent = nodes.tokens, f"q{number}", f"agent:a{number}"
        self.server, self.desktop = (nodes.connect(nodes.servers[(number + step) % len(nodes.servers)], EDIT_LIMIT) for step in (0, 1))
        for _ in range(EDIT_LINE - 1):
            self.create()
        self.sign_in(f"a{number}")

    def sign_in(self, agent):
        self.desktop.request("GET", f"/api/v1/events?topics={self.agent}", headers={"Authorization": f"Bearer {self.tokens[self.agent]}"})
        self.events = self.desktop.getresponse()
        self.send("PUT", f"/agents/{agent}/presence", {"presence": "available", "onQueue": True}, self.agent)

    def send(self, method, path, body=None, who="integration"):
        headers = {"Authorization": f"Bearer {self.tokens[who]}", "Content-Type": "application/json"}
        self.server.request(method, "/api/v1" + path, body and json.dumps(body).encode(), headers)
        answer = self.server.getresponse()
        data = answer.read()
        if answer.status >= 300:
            raise Failed(f"{method} {path} was answered {answer.status}: {data[:500]}")
        return json.loads(data or "{}")

    def create(self):
        return self.send("POST", "/conversations", {"mediaType": "voice", "direction": "inbound", "queue": self.queue, "skills": [{"skill": "rare"}]})["id"]

    def await_position(self, path, position):
        end = time.monotonic() + EDIT_LIMIT
        while self.send("GET", path).get("position") != position:
            if time.monotonic() > end:
                raise Failed(f"{path} did not come to position {position} in {EDIT_LIMIT} s")

    def await_offer(self, conversation):
        end = time.monotonic() + EDIT_LIMIT
        while time.monotonic() < end and (line := self.events.readline()):
            event = json.loads(line[5:]) if line.startswith(b"data:") else {}
            if event.get("type") == "com.tandem.offer.alerting.v1" and event["data"]["conversation"] == conversation:
                return event["data"]
        raise Failed(f"{conversation} was not offered to {self.agent} in {EDIT_LIMIT} s")

    def edit(self):
        """Milliseconds until a new priority has its effect, and until new skills have."""
        conversation = self.create()
        path = f"/conversations/{conversation}"
        self.await_position(path, EDIT_LINE)
        began = time.monotonic()
        self.send("PATCH", path, {"priority": 1000})
        self.await_position(path, 1)
        first = time.monotonic()
        self.send("PATCH", path, {"skills": []})
        offer = self.await_offer(conversation)["offerId"]
        rang = time.monotonic()
        self.send("POST", f"/offers/{offer}/accept", who=self.agent)
        self.send("POST", f"{path}/end")
        return (first - began) * 1000, (rang - first) * 1000

    def close(self):
        for part in (self.events, self.desktop, self.server):
            part.close()
