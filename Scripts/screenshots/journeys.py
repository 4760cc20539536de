"""The pictures of journey analysis, from a month of generated bot sessions."""

import random
from collections.abc import Callable

from playwright.sync_api import Page, expect

from support.api import Api, Json
from support.journeys import BOT, DAY, FLOW, QUEUE, START, calculate, event, node, population, send, tile
from support.stack import Stack

PATH = "/journeys/order-status"
JOURNEY = {
    "name": "Where is my order?",
    "owner": "Ada Okafor",
    "periodDays": 30,
    "lastDay": str(START.date()),
    "nodes": [
        {"id": "menu", "name": "Order menu", **node(FLOW, flow="orders")},
        {"id": "bot", "name": "Tracking bot", **node(BOT, language="en")},
        {"id": "solved", "name": "Parcel found", "outcome": "selfService", **node("botSessionEnd", outcome="solved")},
        {"id": "queue", "name": "Asked for an agent", **node(QUEUE)},
        {"id": "agent", "outcome": "escalation", **node("userStartEvent")},
        {"id": "again", "name": "Came back", **node(FLOW, flow="orders")},
    ],
    "connectors": [
        {"from": "menu", "to": "bot", "withinSeconds": 300},
        {"from": "bot", "to": "solved"},
        {"from": "bot", "to": "queue", "withinSeconds": 3600},
        {"from": "queue", "to": "agent"},
        {"from": "solved", "to": "again", "withinSeconds": 259_200},
    ],
    "alerts": [{"node": "bot", "metric": "percent", "condition": "anomaly", "threshold": 3}],
}


def generate(api: Api, customers: list[str]) -> None:
    rng = random.Random(45)
    events: list[Json] = []
    for customer in customers:
        at, fate = -rng.randrange(30) * DAY, rng.random()
        events.append(event(FLOW, customer, at, flow="orders"))
        for low, high, step in [
            (0, 0.84, event(BOT, customer, at + 1, language="en")),
            (0, 0.5, event("botSessionEnd", customer, at + 3, outcome="solved")),
            (0, 0.06, event(FLOW, customer, at + 300, flow="orders")),
            (0.5, 0.76, event(QUEUE, customer, at + 4)),
            (0.5, 0.72, event("userStartEvent", customer, at + 6)),
        ]:
            if low <= fate < high:
                events.append(step)
    send(api, events)


def capture(stack: Stack, page: Page, save: Callable[[Page, str], None]) -> None:
    """`page` is in the session of an administrator."""
    generate(stack.admin, population(stack, 640))
    stack.admin.put(PATH, JOURNEY)
    calculate(stack.admin, PATH)
    page.set_viewport_size({"width": 1280, "height": 980})
    page.goto(PATH)
    expect(tile(page, "Order menu")).to_contain_text("640")
    save(page, "journey.png")
    page.set_viewport_size({"width": 1600, "height": 860})
    page.goto(f"{PATH}/edit")
    tile(page, "Tracking bot").click()
    save(page, "journey-editor.png")
