"""The acceptance check of CE37 that needs a visit to end."""

import pytest

pytestmark = pytest.mark.moves_clock


def test_CE37_check_1_a_returning_cookie_has_its_earlier_journey(shop, engagement, stack):
    cart = engagement.segment(scope="visitor", pattern=[{"event": "addToCart"}])
    visitor = shop.browser().view("/tents")
    visitor.track("addToCart")
    [first] = engagement.visits()
    next_time = visitor.new_tab()
    visitor.page.close()

    stack.advance(minutes=31)
    next_time.view("/returns")
    shop.browser().view("/")

    stranger, second, _ = map(engagement.detail, engagement.visits())
    assert (second["visit"]["number"], second["visit"]["page"]) == (2, "/returns")
    assert [visit["id"] for visit in second["otherVisits"]] == [first["id"]]
    assert [segment["id"] for segment in second["visit"]["segments"]] == [cart]
    assert shop.events(first) == [("pageView", {"path": "/tents", "title": "Tents"}), ("addToCart", {})]
    assert (stranger["visit"]["number"], stranger["otherVisits"]) == (1, [])
