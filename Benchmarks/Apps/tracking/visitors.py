"""Many tracked visitors, and one whose events are followed into the cluster."""

import asyncio
import itertools
import json
import time
import uuid
from collections import Counter, deque
from dataclasses import dataclass

from figures import setting
from raw_http import RawClient
from support.engagement import Engagement, event, view
from support.ports import new_client_address
from support.waiting import until

EVENTS_PER_REQUEST = setting("EVENTS_PER_REQUEST", 2)
EVENTS_PER_VISIT = setting("EVENTS_PER_VISIT", 20)
# Each visitor sends an event a second, and each address ten, so neither meets its rate limit.
VISITORS_PER_ADDRESS = 10
# Beyond this, a request counts as refused without being sent.
MOST_IN_FLIGHT = 900
POLL_SECONDS = 0.2
LAG_LIMIT_SECONDS = 600

PATH = [view("/"), event("search", query="tent"), view("/tents"), event("click", label="Ridge 2")]
PATH += [view("/tents/ridge-2"), event("addToCart", item="Ridge 2"), view("/cart"), view("/returns"), event("idle")]
EVENTS = [json.dumps(each) for each in PATH]


@dataclass
class Visitor:
    client: RawClient
    secret: str
    sent: int


class Visitors:
    """The visitors take turns. One who has finished a visit is replaced by a new one, who needs a new record."""

    def __init__(self, engagement: Engagement, events_per_second: int) -> None:
        centre = engagement.centre
        engagement.track(eventsPerSecond=2 * events_per_second)
        trigger = {"segments": [engagement.segment()], "outcome": engagement.scored_outcome(), "scoreDrop": 0.2}
        engagement.action_map("Help", "chat", trigger=trigger)
        engagement.action_map("Sale")
        self._path = f"/widget/sites/{engagement.site}/events"
        self._present: deque[Visitor] = deque()
        for number in range(events_per_second):
            if number % VISITORS_PER_ADDRESS == 0:
                client = RawClient(centre.url, {"Origin": centre.origin}, new_client_address())
            self._present.append(Visitor(client, uuid.uuid4().hex, number % EVENTS_PER_VISIT))
        self._requests = itertools.count()
        self._in_flight = 0
        # The number of events by the status of their response. Those that were not sent have 0.
        self.statuses: Counter[int] = Counter()
        self.milliseconds: list[float] = []

    async def send(self) -> None:
        visitor = self._present[0]
        self._present.rotate(-1)
        if self._in_flight >= MOST_IN_FLIGHT:
            self.statuses[0] += EVENTS_PER_REQUEST
            return
        if visitor.sent >= EVENTS_PER_VISIT:
            visitor.secret, visitor.sent = uuid.uuid4().hex, 0
        events = ",".join(EVENTS[(visitor.sent + each) % len(EVENTS)] for each in range(EVENTS_PER_REQUEST))
        visitor.sent += EVENTS_PER_REQUEST
        fields = f'"visitor":"{visitor.secret}","requestId":"{next(self._requests)}","consent":true,"canChat":true'
        self._in_flight += 1
        start = time.perf_counter()
        status, _ = await visitor.client.request("POST", self._path, f'{{{fields},"events":[{events}]}}')
        self.milliseconds.append(1000 * (time.perf_counter() - start))
        self._in_flight -= 1
        self.statuses[status] += EVENTS_PER_REQUEST


class Probe:
    """A known visitor of a second site. The events of all sites reach the cluster in one order."""

    def __init__(self, engagement: Engagement) -> None:
        centre = engagement.centre
        engagement.track("Probe")
        self._visitor = engagement.visitor()
        self._visitor.identify(centre.email("probe"))
        customer = until(lambda: engagement.visits()[0].get("customer"), "the probe's customer")
        self._journey = f"/customers/{customer}/journey?limit=1"
        self._browser = RawClient(centre.url, {"Origin": centre.origin}, new_client_address())
        self._node = RawClient(centre.stack.node_urls["n1"], {"Authorization": f"Bearer {centre.stack.token('admin')}"})

    async def lag_seconds(self) -> float:
        """Returns the time from an event's acknowledgement until the customer's journey has it."""
        page = f"/{uuid.uuid4().hex[:8]}"
        async with asyncio.timeout(LAG_LIMIT_SECONDS):
            await self._send(json.dumps(self._visitor.body(view(page))))
            start = time.monotonic()
            while page.encode() not in await self._node.call("GET", self._journey):
                await asyncio.sleep(POLL_SECONDS)
        return time.monotonic() - start

    async def _send(self, body: str) -> None:
        """Repeats the request while a busy server refuses tracked events in favour of open conversations."""
        while True:
            status, content = await self._browser.request("POST", f"{self._visitor.path}/events", body)
            if status == 200:
                return
            if status != 503:
                raise RuntimeError(f"The probe's event failed: {content.decode()}")
            await asyncio.sleep(POLL_SECONDS)
