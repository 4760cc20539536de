"""Steps for tests of snoozed and reopened conversations."""

from datetime import datetime, timedelta

from support.api import Json
from support.centre import Centre
from support.channels import ChannelAgent
from support.users import User


def later(user: User, **span: float) -> str:
    """Returns a time after the installation's present, which a test clock may have moved."""
    return (datetime.fromisoformat(user.api.get("/session")["now"]) + timedelta(**span)).isoformat()


def snooze(agent: ChannelAgent, **span: float) -> Json:
    """Snoozes the agent's conversation, and returns it once it has left the agent."""
    agent.user.api.post(f"{agent.path}/snooze", {"until": later(agent.user, **span)})
    agent.centre.wait_for_state(agent.conversation, "snoozed")
    return agent.centre.conversation(agent.conversation)


def snoozed_of(user: User) -> list[str]:
    return [item["id"] for item in user.api.get(f"/agents/{user.id}/snoozed")["items"]]


def standing(centre: Centre, conversation: str) -> tuple[str, str | None, str | None]:
    """Returns a conversation's state, its owner and why it has returned."""
    found = centre.conversation(conversation)
    return found["state"], found.get("owner"), found.get("followUp", {}).get("cause")
