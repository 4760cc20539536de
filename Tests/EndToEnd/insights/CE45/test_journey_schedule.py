"""Nightly calculation, and the retention of events."""

from support.feed import postgres_client, wait_for_consumers
from support.fixtures import own_stack
from support.journeys import DAY, FLOW, Journey, chain, counts, event, send
from support.waiting import until, until_equal

stack = own_stack(test_clock=True)


def test_a_journey_is_calculated_at_night_and_old_events_are_deleted(stack, centre):
    wait_for_consumers(centre.admin)
    ann = centre.customer("Ann")
    send(centre.integration, [event(FLOW, ann), event(FLOW, ann, -398 * DAY)])
    journey = Journey(centre, chain(FLOW), calculatesDaily=True, timeZone="Europe/Berlin")

    stack.advance(hours=48)

    assert counts(until(lambda: stack.api("admin").get(f"{journey.path}/calculation").get("result"), "a result")) == [1]
    until_equal(lambda: postgres_client(stack, "psql", "-Atc", "SELECT count(*) FROM journey_events"), "1\n")
