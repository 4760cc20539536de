"""A share ends by itself."""

import pytest

from support.api import refused
from support.history import basic_agent, note

pytestmark = pytest.mark.moves_clock


def test_a_share_lasts_thirty_days_from_the_latest_mention(stack, centre):
    path = f"/conversations/{centre.abandoned()}"
    sue, sam = centre.user("Sue", ["supervisor"]), basic_agent(centre, "Sam")
    sue.api.post(f"{path}/notes", note("@Sam"))

    stack.advance(hours=29 * 24)
    sam.api.get(f"{path}/messages")
    stack.advance(hours=2 * 24)
    refused(sam.api.request("GET", f"{path}/messages"), 404)

    sue.api.post(f"{path}/notes", note("@Sam again"))
    sam.api.get(f"{path}/messages")
