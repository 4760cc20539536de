"""Builders for a capture point, with look-ups in the stand-in CRM and decision tables."""

from functools import cached_property

import httpx

from support.api import Json
from support.crm import Crm
from support.decision_tables import Table
from support.waiting import until
from support.work import Work

TYPES = dict.fromkeys(["account", "level", "language"], "text") | {
    "score": "integer",
    "amount": "number",
    "urgent": "boolean",
    "orderedOn": "date",
}
RULE_TYPES = (
    dict.fromkeys(["level", "language", "workbin", "category", "segment", "unknown"], "string")
    | dict.fromkeys(["score", "amount", "priority", "addPriority", "businessValue", "slaSeconds"], "number")
    | {"queue": "queue", "skill": "skill"}
)
WAIT = {"waitSeconds": 50}


class Capture:
    """One capture point, which exists after `save`. In the CRM, account 42 has the level VIP, and 43 has STD."""

    def __init__(self, work: Work, crm: Crm) -> None:
        self.work, self.centre, self.crm, self.source = work, work.centre, crm, work.source
        self.id = self.centre.id("Portal")
        self.path = f"/capture-points/{self.id}"
        self.vip = crm.add_contact("Ada Lovelace", account="42", level="VIP")
        self.standard = crm.add_contact("Ben Ortiz", account="43", level="STD")
        self.worktype = self.define_worktype()

    def define_worktype(self, **fields: Json) -> str:
        attributes = [{"name": name, "type": kind} for name, kind in TYPES.items()]
        return self.work.worktype(**{"attributes": attributes} | fields)

    @cached_property
    def action(self) -> str:
        return self.crm.find_action(breakerFailures=1000)

    def lookup(self, **fields: Json) -> Json:
        mapping = {"inputs": {"account": "{{attributes.account}}"}, "outputs": {"level": "level"}}
        return {"action": self.action, "timeoutSeconds": 20} | mapping | fields

    def table(self, when: str, then: str, *rows: list[str], name: str = "rules", **fields: Json) -> Json:
        table = Table(self.centre.admin, self.centre.division, name)
        table.publish_schema([{"name": each, "type": kind, "optional": True} for each, kind in RULE_TYPES.items()])
        table.publish(rows, when=when, then=then, **fields)
        return {"table": table.id}

    def document(self, **fields: Json) -> Json:
        return {"name": "Portal", "division": self.centre.division, "worktype": self.worktype} | fields

    def save(self, **fields: Json) -> Json:
        return self.centre.admin.put(self.path, self.document(**fields))

    def post(self, task: Json, **query: Json) -> httpx.Response:
        return self.source.request("POST", f"{self.path}/tasks", task, params=WAIT | query)

    def send(self, name: str = "Check the claim", **fields: Json) -> Json:
        """Returns the captured task."""
        return self.source.call("POST", f"{self.path}/tasks", {"name": name, **fields}, params=WAIT)

    def item(self, name: str = "Check the claim", **fields: Json) -> Json:
        """Returns the work item that a task becomes."""
        task = self.send(name, **fields)
        assert task["state"] == "created", task
        return self.work.read(task["item"])

    def batch(self, content: str | bytes, **query: Json) -> list[Json]:
        return list(self.source.call("POST", f"{self.path}/batch", content=content, params=WAIT | query)["items"])

    def upload(self, content: str | bytes, **options: Json) -> str:
        """Starts an import and returns its path."""
        return f"/capture-imports/{self.source.call('POST', f'{self.path}/imports', content=content, **options)['id']}"

    def counts(self, path: str) -> Json:
        """Waits for the end of an import."""
        until(lambda: "pending" not in self.source.get(path)["counts"], "the import to end")
        return self.source.get(path)["counts"]

    def settled(self, task: Json) -> Json:
        path = f"/captured-tasks/{task['id']}"
        until(lambda: self.source.get(path)["state"] != "pending", "the task's result")
        return self.source.get(path)

    def resolve(self, action: str, task: Json) -> Json:
        assert self.source.post(f"{self.path}/held-tasks", {"action": action, "tasks": [task["id"]]})["count"] == 1
        return self.settled(task)

    def steps(self, item: Json) -> list[Json]:
        [task] = self.source.get(f"/workitems/{item['id']}/capture")["items"]
        return list(task["steps"])
