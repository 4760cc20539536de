"""The simulated people of a centre. Unfinished work is counted, so that an overloaded build still has results."""

import asyncio
import contextlib
import functools
import itertools
from collections import Counter, defaultdict
from collections.abc import AsyncIterator

from centre.conversation import converse, learn_widget_ids, objects_with
from centre.installation import Installation
from centre.recording import Ids, Recording, Routine, Step, ids_of_offer
from centre.tab import FAILURES_SHOWN, GaveUp, Network, Refused, Tab
from figures import progress

# For one sign-in or conversation.
LIMIT_SECONDS = 180
ANY_MAIL = "email"
# Desktops share HTTP connections, as behind a proxy, so that 5,000 fit within a limit of 20,000 open files.
DESKTOPS_PER_NETWORK = 10


class Floor:
    def __init__(self, installation: Installation, recording: Recording, tasks: asyncio.TaskGroup) -> None:
        self.installation = installation
        self.tally: Counter[str] = Counter()
        self.delays: list[float] = []
        self._recording = recording
        self._tasks = tasks
        url = installation.stack.url
        networks = itertools.cycle([Network(url, url) for _ in installation.agents[::DESKTOPS_PER_NETWORK]])
        self.desktops = [self._tab(next(networks), {"user": user.id}) for user in installation.agents]
        self.supervisors = [self._tab(Network(url, url), {"user": user.id}) for user in installation.supervisors]
        # By conversation, or under ANY_MAIL: the sender of a mail does not learn its conversation.
        self._offers: dict[str, asyncio.Queue[tuple[Tab, Ids]]] = defaultdict(asyncio.Queue)
        self._offered: set[str] = set()
        # The recorded agent has one conversation at a time, so a second offer rings until the first is done.
        self._turns: dict[Tab, asyncio.Lock] = defaultdict(asyncio.Lock)
        for desktop in self.desktops:
            desktop.listeners.append(functools.partial(self._note_offers, desktop))

    async def start_shift(self, desktop: Tab) -> None:
        await self._sign_in(desktop, self._recording.desktop, "polls")

    async def end_shift(self, desktop: Tab) -> None:
        desktop.close()
        async with self._attempt("A sign-out"):
            await desktop.play(self._recording.sign_out)

    async def change_shift(self, desktop: Tab) -> None:
        await self.end_shift(desktop)
        await self.start_shift(desktop)

    async def open_live(self, supervisor: Tab) -> None:
        await self._sign_in(supervisor, self._recording.live, "live")

    async def chat(self, number: int) -> None:
        deployments = self.installation.deployments
        network = Network(self.installation.stack.url, self._recording.origin)
        widget = self._tab(network, {"deployment": deployments[number % len(deployments)]})
        widget.listeners.append(functools.partial(learn_widget_ids, widget))
        with contextlib.closing(widget):
            async with self._attempt("A chat"):
                await widget.play(self._recording.chat[0].widget)
                await self._serve(widget.ids["conversation"], self._recording.chat, widget)

    async def mail(self, number: int) -> None:
        async with self._attempt("A mail"):
            try:
                await asyncio.to_thread(self.installation.send_mail, number)
            except OSError as error:
                raise GaveUp(f"SMTP: {error}") from error
            await self._serve(ANY_MAIL, self._recording.mail, None)

    def _tab(self, network: Network, ids: Ids) -> Tab:
        return Tab(network, ids, self.tally, self._tasks)

    async def _sign_in(self, tab: Tab, routine: Routine, counter: str) -> None:
        tab.credentials.clear()
        async with self._attempt("A sign-in"):
            for action in routine.start:
                if action.path.endswith("/presence"):
                    await tab.is_ready.wait()
                # When the page gives up, the person tries again.
                while True:
                    with contextlib.suppress(Refused):
                        await tab.play([action])
                        break
            tab.start_polling(routine.idle, counter)

    def _note_offers(self, desktop: Tab, text: str) -> None:
        for offer in objects_with(text, "offerId", "conversation", "queue", "mediaType"):
            if offer["conversation"] not in self._offered:
                self._offered.add(offer["conversation"])
                key = ANY_MAIL if offer["mediaType"] == "email" else offer["conversation"]
                self._offers[key].put_nowait((desktop, ids_of_offer(offer)))

    async def _serve(self, key: str, steps: list[Step], widget: Tab | None) -> None:
        desktop, ids = await self._offers[key].get()
        async with self._turns[desktop]:
            desktop.ids = {"user": desktop.ids["user"]} | ids
            await converse(steps, desktop, widget, self.delays)

    @contextlib.asynccontextmanager
    async def _attempt(self, what: str) -> AsyncIterator[None]:
        try:
            async with asyncio.timeout(LIMIT_SECONDS):
                yield
        except* (GaveUp, TimeoutError) as errors:
            self.tally["unfinished"] += 1
            if self.tally["unfinished"] <= FAILURES_SHOWN:
                progress(f"{what} did not finish: {errors.exceptions[0]!r}")


@contextlib.asynccontextmanager
async def opened(installation: Installation, recording: Recording) -> AsyncIterator[Floor]:
    async with asyncio.TaskGroup() as tasks:
        floor = Floor(installation, recording, tasks)
        yield floor
        for tab in floor.desktops + floor.supervisors:
            tab.close()
