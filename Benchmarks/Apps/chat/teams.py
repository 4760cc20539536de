"""Sets up the conversations. Each team is one agent with a full load of chats."""

import asyncio
from dataclasses import dataclass

from chat.client import Client
from chat.parties import Conversation, Desktop, Run, Transcript, Widget, follow
from support.centre import Centre
from support.users import COOKIE
from support.waiting import TIMEOUT_SECONDS

# The default utilization for chat.
CHATS_PER_AGENT = 4
ON_QUEUE = {"presence": "available", "onQueue": True}


@dataclass
class Team:
    """An agent with a queue and a deployment of their own, so that the benchmark knows who gets each chat."""

    agent: str
    queue: str
    deployment: str
    cookie: str


def create_team(centre: Centre, number: int) -> Team:
    queue = centre.queue(f"Queue {number}", autoAnswer=True)
    agent = centre.agent(f"Agent {number}", queue)
    return Team(agent.id, queue, centre.deployment(queue, f"Shop {number}"), agent.cookie)


async def _wait_until_connected(client: Client, agent: str) -> None:
    async with asyncio.timeout(TIMEOUT_SECONDS):
        while True:
            assigned = (await client.call("GET", f"/agents/{agent}"))["inHand"]
            if [work["state"] for work in assigned] == ["connected"] * CHATS_PER_AGENT:
                return
            await asyncio.sleep(0.05)


async def connect_through_apps(run: Run, centre: Centre, team: Team) -> list[Conversation]:
    desktop = Desktop(run, run.client(centre.url, {"Origin": centre.url, "Cookie": f"{COOKIE}={team.cookie}"}))
    await desktop.open()
    await desktop.client.call("PUT", f"/agents/{team.agent}/presence", ON_QUEUE)
    widgets = {}
    for _ in range(CHATS_PER_AGENT):
        widget = Widget(run, centre.url, centre.origin)
        await widget.open(team.deployment)
        widgets[await widget.send()] = widget
    await _wait_until_connected(desktop.client, team.agent)
    threads = await desktop.watch(list(widgets))
    return [Conversation(widget, threads[id]) for id, widget in widgets.items()]


async def connect_to_cluster(run: Run, centre: Centre, team: Team, node: str) -> list[Conversation]:
    """Connects an agent and an integration, which stands for the customers, directly to a node."""
    agent = run.client(node, {"Authorization": f"Bearer {centre.stack.token('agent', subject=team.agent)}"})
    customers = run.client(node, {"Authorization": f"Bearer {centre.stack.token('integration')}"})
    await follow(run, agent, [f"agent:{team.agent}"], {})
    await agent.call("PUT", f"/agents/{team.agent}/presence", ON_QUEUE)
    chat = {"mediaType": "chat", "queue": team.queue}
    ids = [(await customers.call("POST", "/conversations", chat))["id"] for _ in range(CHATS_PER_AGENT)]
    await _wait_until_connected(agent, team.agent)
    agent_ends = {id: Transcript(run, agent, id, "cluster", "to_agent") for id in ids}
    customer_ends = {id: Transcript(run, customers, id, "cluster", "to_customer") for id in ids}
    await follow(run, agent, [], agent_ends)
    await follow(run, customers, [], customer_ends)
    return [Conversation(customer_ends[id], agent_ends[id]) for id in ids]
