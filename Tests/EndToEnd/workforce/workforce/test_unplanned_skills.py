"""A planning group whose contacts need a skill that it does not name."""

import pytest

from support.report_api import wait_for_roll_ups, wait_for_totals
from support.report_work import arrive
from support.waiting import until

pytestmark = pytest.mark.moves_clock


def test_a_group_is_marked_until_a_skill_that_some_agents_lack_has_its_own(stack, centre, workforce):
    tax, group = centre.skill("Tax"), workforce.group
    workforce.staff(1)
    workforce.staff(1, skills=[{"skill": tax}])
    workforce.work_plan()
    arrive(centre, workforce.queue, "voice", skills=[{"skill": tax}])
    wait_for_totals(centre.user("Sue", ["supervisor"]).api, "queues", offered=1)
    stack.advance(minutes=17)
    wait_for_roll_ups(stack)

    def warnings():
        groups = workforce.admin.get(f"/business-units/{workforce.unit}/overview")["groups"]
        return next(each["warnings"] for each in groups if each["id"] == group)

    [warning] = until(warnings, "the warning")
    assert f"needed the skill {tax}" in warning
    workforce.planning_group("Tax calls", skills=[tax])
    assert warnings() == []
