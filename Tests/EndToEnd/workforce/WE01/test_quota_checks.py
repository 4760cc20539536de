"""The acceptance check of random assignment."""

import pytest

from support.waiting import until

pytestmark = pytest.mark.moves_clock


def test_WE01_check_8_five_a_week_of_40_interactions_are_assigned_and_not_the_first_five(stack, quality):
    eve = quality.evaluator()
    policy = quality.policy(evaluation={"form": quality.form(), "evaluators": [eve.id], "count": 5, "per": "week"})
    interactions = [each["id"] for each in quality.chats(*["Hello"] * 40)]
    assert quality.evaluations() == []

    stack.advance(hours=7 * 24)

    evaluations = until(lambda: quality.evaluations(eve), "the draw")
    drawn = {each["interaction"] for each in evaluations}
    assert len(evaluations) == len(drawn) == 5 and drawn < set(interactions)
    # A fair draw gives the first five once in 658,008 times.
    assert drawn != set(interactions[:5])
    assert {(each["agent"], each["evaluator"], each["policy"]) for each in evaluations} == {
        (quality.agent.id, eve.id, policy)
    }
    assert quality.admin.api.post(f"/quality-policies/{policy}/draw") == {"assigned": 0}
