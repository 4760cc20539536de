"""Gamification profiles, coaching appointments and learning modules in the test's division."""

from datetime import date, datetime, timedelta
from functools import cached_property

from support.api import Api, Json
from support.centre import Centre
from support.users import User
from support.zone import ZONE


def today() -> date:
    return datetime.now(ZONE).date()


def inbox(user: User) -> list[tuple[str, str]]:
    """Returns title and link of the user's open alerts."""
    return [(alert["title"], alert["link"]) for alert in user.api.get("/alerts", state="open")["items"]]


def store(api: Api, name: str, content: bytes) -> str:
    """Uploads a file for a module or an appointment, and returns its id."""
    return str(api.call("POST", "/development-files", content=content, params={"name": name})["id"])


class Performance:
    def __init__(self, centre: Centre) -> None:
        self.centre = centre

    @cached_property
    def supervisor(self) -> User:
        return self.centre.user("Sue Park", ["supervisor"])

    def profile(self, *agents: User, objectives: Json, name: str = "Team", **fields: Json) -> str:
        """`objectives` has the bands of each metric."""
        return self.centre.create(
            "gamification-profiles",
            name,
            division=self.centre.division,
            members={"include": {"agents": [agent.id for agent in agents]}},
            objectives=[{"metric": metric, "bands": bands} for metric, bands in objectives.items()],
            **fields,
        )

    def appointment(self, agent: User, **fields: Json) -> str:
        """Returns the path of a new appointment with the supervisor, by default for tomorrow and without a time."""
        plan = {"title": "Openings", "agent": agent.id, "date": str(today() + timedelta(1))}
        return f"/coaching-appointments/{self.supervisor.api.post('/coaching-appointments', plan | fields)['id']}"

    def module(self, name: str = "Refunds", **fields: Json) -> str:
        """Publishes a module, by default with one text."""
        defaults = {"division": self.centre.division, "published": True, "content": [{"text": "Be kind."}]}
        self.supervisor.api.put(f"/learning-modules/{self.centre.id(name)}", {"name": name, **defaults, **fields})
        return self.centre.id(name)

    def assign(self, module: str, *agents: User) -> list[str]:
        """Returns the path of each agent's new assignment."""
        body = {"module": module, "agents": [agent.id for agent in agents]}
        ids = {item["agent"]: item["id"] for item in self.supervisor.api.post("/learning-assignments", body)["items"]}
        return [f"/learning-assignments/{ids[agent.id]}" for agent in agents]

    def assignees(self, module: str) -> set[str]:
        return {item["agent"] for item in self.supervisor.api.get("/learning-assignments", module=module)["items"]}
