"""Replays the steps of one conversation, and finds the ids that they need in what the tabs receive."""

import asyncio
import contextlib
import json
import re
import time
from collections.abc import Callable, Iterator

from centre.recording import TOKEN, Action, Step, ids_of_conversation
from centre.settings import PAUSE_SECONDS
from centre.tab import Tab
from support.api import Json

FIRST_MESSAGE = re.compile(r'"id":"([^"]+):1"')
# The frames after which a page reads messages that are not pushed.
HINT = re.compile(r'"type":"(messages|ready|reset|watching|com\.tandem\.conversation\.messagePosted\.v1)"')


def objects_with(text: str, *keys: str) -> list[Json]:
    """Returns the JSON objects that have all keys, at any depth, so that responses and frames are treated alike."""
    found = []

    def check(value: Json) -> Json:
        if all(key in value for key in keys):
            found.append(value)
        return value

    if f'"{keys[0]}"' in text:
        json.loads(text, object_hook=check)
    return found


def learn_widget_ids(widget: Tab, text: str) -> None:
    if token := TOKEN.search(text):
        widget.ids["token"] = token[0]
        widget.credentials["Authorization"] = f"Bearer {token[0]}"
    if message := FIRST_MESSAGE.search(text):
        widget.ids["conversation"] = message[1]


def _learn_desktop_ids(desktop: Tab, text: str) -> None:
    for conversation in objects_with(text, "segments", "id"):
        if conversation["id"] == desktop.ids["conversation"]:
            desktop.ids |= ids_of_conversation(conversation)


@contextlib.contextmanager
def _listening(tab: Tab, listener: Callable[[str], None]) -> Iterator[None]:
    tab.listeners.append(listener)
    try:
        yield
    finally:
        tab.listeners.remove(listener)


async def converse(steps: list[Step], desktop: Tab, widget: Tab | None, delays: list[float]) -> None:
    """Continues from the offer, and appends the milliseconds that each chat message takes to `delays`."""
    with _listening(desktop, lambda text: _learn_desktop_ids(desktop, text)):
        await desktop.play(steps[0].desktop)
        for step in steps[1:]:
            await asyncio.sleep(PAUSE_SECONDS)
            if widget and step.text:
                parts = [(desktop, step.desktop), (widget, step.widget)]
                (sender, sending), (receiver, receiving) = parts if step.is_by_agent else reversed(parts)
                async with asyncio.TaskGroup() as both:
                    both.create_task(_receive(step, receiver, receiving, delays))
                    both.create_task(sender.play(sending))
                continue
            await desktop.play(step.desktop)
            if widget:
                await widget.play(step.widget)


async def _receive(step: Step, tab: Tab, actions: list[Action], delays: list[float]) -> None:
    """Waits for the text, or for a hint and then reads it. The other actions, such as read marks, follow."""
    reads = [action for action in actions if action.method == "GET" and "/messages" in action.path]
    # A server under load sends a hint in place of a push.
    path = "/widget/messages" if step.is_by_agent else "/conversations/<<conversation>>/messages"
    read = Action("GET", path, "", 0) if step.is_pushed else reads[0]
    start = time.perf_counter()
    has_text, has_news = asyncio.Event(), asyncio.Event()

    def check(text: str) -> None:
        if step.text in text:
            has_text.set()
        if has_text.is_set() or (HINT.search(text) and '"text":' not in text):
            has_news.set()

    with _listening(tab, check):
        while not has_text.is_set():
            await has_news.wait()
            has_news.clear()
            if not (step.is_pushed and has_text.is_set()):
                await tab.play([read])
    delays.append((time.perf_counter() - start) * 1000)
    await tab.play([action for action in actions if action is not read])
