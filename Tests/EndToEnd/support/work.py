"""Builders for the worktypes, workbins and work items of one test's division."""

import json
from functools import cached_property

from support.api import Json
from support.centre import Centre
from support.users import User
from support.waiting import until_equal


class Work:
    """Builders return ids and pass other fields to the API. `source` is the API as a source system."""

    def __init__(self, centre: Centre) -> None:
        self.centre = centre
        self.source = centre.integration

    @cached_property
    def queue(self) -> str:
        """The default queue of the worktypes and agents."""
        return self.centre.queue("Back office")

    def worktype(self, name: str = "Claim", defaults: Json = None, **fields: Json) -> str:
        defaults = {"queue": self.queue} | (defaults or {})
        return self.centre.create(
            "worktypes", name, **{"division": self.centre.division, "defaults": defaults} | fields
        )

    def workbin(self, name: str = "Team bin", **fields: Json) -> str:
        return self.centre.create("workbins", name, **{"division": self.centre.division} | fields)

    def agent(self, name: str = "Ann Lee", on_queue: bool = True, **fields: Json) -> User:
        """Creates a member of the queue who is connected and available."""
        agent = self.centre.agent(name, self.queue, **fields)
        self.centre.connect(agent)
        if on_queue:
            agent.go_on_queue()
        else:
            agent.go_off_queue()
        return agent

    def item(self, worktype: str, name: str = "Check the claim", **fields: Json) -> str:
        return str(self.source.post("/workitems", {"worktype": worktype, "name": name, **fields})["id"])

    def many(self, count: int, **fields: Json) -> None:
        """Creates up to 1,000 items in one request."""
        lines = "".join(json.dumps({"name": f"Item {index}", **fields}) + "\n" for index in range(count))
        headers = {"Content-Type": "application/x-ndjson"}
        self.source.request("POST", "/workitems/batch", content=lines, headers=headers).raise_for_status()

    def connected(self, worktype: str, agent: User, **fields: Json) -> str:
        """Creates an item and lets the agent, who must be the only one on queue, accept it."""
        item = self.item(worktype, **fields)
        assert self.centre.accept(agent) == item
        self.wait_for(item, assignee=agent.id)
        return item

    def read(self, item: str) -> Json:
        return self.source.get(f"/workitems/{item}")

    def history(self, item: str) -> list[Json]:
        """Returns the last 100 entries, oldest first."""
        return list(reversed(self.source.get(f"/workitems/{item}/history", limit=100)["items"]))

    def listed(self, **query: str) -> list[Json]:
        """Returns the first 500 items of the division's task list."""
        return list(self.source.get("/workitems", division=self.centre.division, limit=500, **query)["items"])

    def wait_for(self, item: str, **fields: Json) -> None:
        """Waits until the item has these values. None stands for a field that is absent."""

        def read() -> Json:
            current = self.read(item)
            return {name: current.get(name) for name in fields}

        until_equal(read, fields)
