"""A case system without a screen: an OAuth client, and a receiver that records the callbacks."""

import uuid

import httpx

from support.accounts import ApiClient
from support.api import Api, Json
from support.centre import Centre
from support.receiver import Receiver
from support.waiting import until, until_equal


def cancel_open_requests(admin: Api, path: str) -> None:
    def cancel() -> bool:
        requests = admin.get(f"{path}/requests", state="open")["items"]
        for request in requests:
            admin.request("POST", f"{path}/requests/{request['externalId']}/cancel")
        return not requests

    until(cancel, "all requests to end")


class CaseSystem:
    """Maps the queues Cases and Escalations, and the members of Cases, ann and bob, who need no connection."""

    def __init__(self, centre: Centre, receiver: Receiver) -> None:
        self.centre, self.receiver = centre, receiver
        self.code = centre.wrap_up_code("Resolved")
        self.queues = {name: centre.queue(name, wrapUpCodes=[self.code]) for name in ("Cases", "Escalations")}
        self.agents = {
            name: centre.create("agents", f"Caseworker {name}", division=centre.division, managedBy="cases")
            for name in ("ann", "bob")
        }
        for agent in self.agents.values():
            centre.admin.put(f"/queues/{self.queues['Cases']}/members/{agent}", {})
        self.client = ApiClient(centre, "Cases", roles=["integration"])
        self.api = self.client.api()
        self.path = f"/case-systems/{centre.id('Cases')}"
        self.document = {
            "name": "Cases",
            "division": centre.division,
            "client": self.client.id,
            "callbackUrl": receiver.url,
            "secret": receiver.secret,
            "queues": [{"external": name, "queue": id} for name, id in self.queues.items()],
            "agents": [{"external": name, "agent": id} for name, id in self.agents.items()],
        }
        self.configure()

    def configure(self, **fields: Json) -> None:
        self.centre.admin.put(self.path, self.document | fields)

    def remove(self) -> None:
        """Deletes the case system, so that no callback is retried after its receiver has gone."""
        cancel_open_requests(self.centre.admin, self.path)
        self.centre.admin.delete(self.path)

    def set_presence(self, presence: str, agent: str = "ann") -> Json:
        return self.api.put(f"{self.path}/presence", {"agent": agent, "presence": presence})

    def routing_status(self, agent: str = "ann") -> str:
        return str(self.centre.admin.get(f"/agents/{self.agents[agent]}")["routingStatus"])

    def submit(self, id: str, **fields: Json) -> httpx.Response:
        return self.api.request(
            "POST", f"{self.path}/requests", {"externalId": id, "kind": "case", "queue": "Cases"} | fields
        )

    def create(self, id: str, **fields: Json) -> Json:
        response = self.submit(id, **fields)
        assert response.is_success, response.text
        return response.json()

    def read(self, id: str) -> Json:
        return self.api.get(f"{self.path}/requests/{id}")

    def act(self, id: str, action: str, agent: str = "ann", **fields: Json) -> Json:
        return self.api.post(f"{self.path}/requests/{id}/{action}", {"agent": agent, **fields})

    def events(self, subject: str) -> list[Json]:
        """Returns the callbacks about a subject in the order of their arrival, without repetitions."""
        events = {each.event["id"]: each.event for each in list(self.receiver.requests)}
        return [event for event in events.values() if event["subject"] == subject]

    def reported(self, id: str, **fields: Json) -> Json:
        """Waits until the last callback about a request has these fields, and returns the callback's data."""

        def last() -> Json:
            events = self.events(f"request/{id}")
            return events and fields.items() <= events[-1]["data"]["request"].items() and events[-1]["data"]

        return until(last, f"a callback about {id} with {fields}")

    def wait_until_delivered(self) -> None:
        until_equal(lambda: self.api.get(f"{self.path}/health")["pendingCallbacks"], 0)

    def example(self, method: str, template: str, prepares: bool) -> Json:
        """Returns a valid call of a route. `prepares` brings a new request into the state that the route needs."""
        id, last = "example", template.rpartition("/")[2]
        bodies = {
            "presence": {"agent": "ann", "presence": "Available"},
            "requests": {"externalId": id, "kind": "chat", "queue": "Escalations"},
            "{externalId}": {"priority": 1},
            "transfer": {"agent": "ann", "queue": "Escalations"},
            "wrap-up": {"agent": "ann", "code": self.code},
        }
        if last == "{externalId}":
            id = self.create(uuid.uuid4().hex, queue="Escalations")["externalId"]
        elif prepares and "{externalId}" in template:
            cancel_open_requests(self.centre.admin, self.path)
            self.set_presence("Available")
            id = self.create(uuid.uuid4().hex, kind="chat")["externalId"]
            until_equal(lambda: self.read(id)["state"], "alerting")
            for action in {"reject": [], "wrap-up": ["accept", "close"]}.get(last, ["accept"]):
                self.act(id, action)
        body = None if method == "GET" else bodies.get(last, {"agent": "ann"})
        return {"method": method, "path": template.format(id=self.centre.id("Cases"), externalId=id), "body": body}
