"""Announcements without repetition: one agent, and one queue's view of it.

The main model lets a free agent announce itself at any time. Here it does so only after a change, a request,
a reported loss or a failover. There is no sweep, so progress cannot depend on one.

I5 is strengthened: every run also ends with a correct view. Other queues appear only through their effects.
"""

from collections.abc import Iterator
from typing import NamedTuple

IN_FLIGHT_LIMIT = 2


class State(NamedTuple):
    """The agent, the queue and the messages between them."""

    free: bool = False
    # The agent's shard knows, or will learn from a heartbeat, that it must repeat.
    must_repeat: bool = False
    # The clock of the agent's new leader is behind the last sequence that the queue has seen.
    clock_behind: bool = False
    # Whether the floor is raised. Below it nothing is numbered, and the agent always repeats.
    numbered: bool = False
    # Each snapshot: whether the agent is free, and whether its sequence is too low.
    snapshots: tuple[tuple[bool, bool], ...] = ()
    request: bool = False
    bid: bool = False
    seems_free: bool = False
    spoken_for: bool = False
    unconfirmed: bool = False
    ticket: str = "none"


Step = tuple[str, bool, State]


class Announce:
    """The model. `without` names one rule to leave out, which must break I5."""

    rings = owners = 0

    def __init__(self, without: str = "") -> None:
        self.without = without

    def initial(self) -> State:
        """Start below the version floor."""
        return State(must_repeat=True)

    def check(self, _state: State) -> None:
        """Check nothing: safety does not depend on soft messages, as the main model shows."""

    def good(self, state: State) -> bool:
        """Return whether the view is correct and no ticket waits beside a free agent."""
        is_served = state.ticket == "none" or (state.ticket == "waiting" and not state.free)
        return is_served and self.is_quiet(state) and state.seems_free == state.free and not state.spoken_for

    def is_quiet(self, state: State) -> bool:
        """Return whether no message is in flight."""
        return not (state.snapshots or state.request or state.bid) and state.ticket in ("none", "waiting")

    def succ(self, state: State) -> list[Step]:
        """Return each step, and whether progress may rely on it."""
        steps = [*self.events(state), *self.faults(state), *self.timers(state), *self.deliveries(state)]
        return [step for step in steps if len(step[2].snapshots) <= IN_FLIGHT_LIMIT]

    def announce(self, state: State) -> State:
        """Send a snapshot."""
        return state._replace(snapshots=(*state.snapshots, (state.free, state.clock_behind)))

    def doubt(self, state: State, rule: str) -> State:
        """Make the queue ask until it gets a newer snapshot."""
        return state if rule == self.without else state._replace(unconfirmed=True)

    def repeat(self, state: State, rule: str) -> State:
        """Make the agent announce once more."""
        return state if rule == self.without else state._replace(must_repeat=True)

    def drop(self, state: State) -> State:
        """Remove the agent from the candidates."""
        return self.doubt(state._replace(seems_free=False), "drop") if state.seems_free else state

    def events(self, state: State) -> Iterator[Step]:
        """Yield what may or may not happen without any fault."""
        yield "the agent's capacity changes", False, self.announce(state._replace(free=not state.free))
        yield "another queue sends spokenFor", False, self.doubt(state._replace(spoken_for=True), "spokenFor")
        yield "the floor is raised", False, state._replace(numbered=True)
        if state.ticket == "none":
            yield "a ticket arrives, or its exclusion ends", False, state._replace(ticket="waiting")
        if state.ticket == "waiting" and state.seems_free:
            yield "the queue pushes", False, self.drop(state._replace(ticket="pushed"))
        if state.ticket == "pushed":
            yield "the agent postpones the push, or it times out", False, state._replace(ticket="refused")

    def faults(self, state: State) -> Iterator[Step]:
        """Yield losses and failovers."""
        for index in range(len(state.snapshots)):
            rest = state._replace(snapshots=state.snapshots[:index] + state.snapshots[index + 1 :])
            yield "a snapshot is lost", False, self.repeat(rest, "gap") if state.numbered else rest
        yield "the request is lost", False, state._replace(request=False)
        yield "the bid is lost or expires", False, state._replace(bid=False)
        empty = state._replace(seems_free=False, spoken_for=False, unconfirmed=False)
        yield "the queue fails over, or adds the member again", False, self.doubt(empty, "queue leader")
        for behind in (False, True):
            moved = state._replace(snapshots=(), must_repeat=not state.numbered, clock_behind=behind)
            yield "the agent fails over", False, self.repeat(moved, "agent leader")

    def timers(self, state: State) -> Iterator[Step]:
        """Yield the timers. They may fire at any time, but are slower than messages in the end."""
        is_sure = self.is_quiet(state) and not state.clock_behind
        if state.clock_behind:
            yield "the clock catches up", True, state._replace(clock_behind=False)
        if state.must_repeat:
            yield "the agent repeats", is_sure, self.announce(state._replace(must_repeat=not state.numbered))
        has_work = state.ticket == "waiting" and state.seems_free and self.without != "waiting"
        if state.numbered and (state.unconfirmed or has_work):
            yield "the queue asks", is_sure, state._replace(request=True)

    def deliveries(self, state: State) -> Iterator[Step]:
        """Yield the arrival of each message."""
        taken = self.announce(state._replace(free=False, ticket="none", bid=False))
        if state.snapshots:
            free, is_stale = state.snapshots[0]
            rest = state._replace(snapshots=state.snapshots[1:])
            bid = state.bid or (free and state.ticket == "waiting")
            recorded = rest._replace(seems_free=free, spoken_for=False, unconfirmed=False, bid=bid)
            yield "a snapshot arrives", True, self.doubt(rest, "stale") if is_stale else recorded
        if state.request:
            yield "the request arrives", True, self.announce(state._replace(request=False))
        if state.bid:
            is_granted = state.free and state.ticket == "waiting"
            yield "the bid arrives", True, self.drop(taken) if is_granted else state._replace(bid=False)
        if state.ticket == "pushed":
            yield "the push arrives", True, taken if state.free else state._replace(ticket="refused")
        if state.ticket == "refused":
            yield "the refusal arrives", True, self.drop(state._replace(ticket="waiting"))
