"""Reports of an organization whose zone is not UTC."""

import pytest

from support.fixtures import own_stack
from support.waiting import until, until_equal

stack = own_stack()


@pytest.mark.parametrize("zone", ["Europe/Oslo", "America/St_Johns"])
def test_a_rated_chat_opens_with_its_rating(centre, zone):
    centre.admin.put("/organization", {"timeZone": zone})
    chat = centre.chat(askRating=True)
    chat.visitor.api.post("/widget/end")
    until_equal(lambda: chat.visitor.status().get("rating"), "wanted")
    chat.visitor.api.put("/widget/rating", {"score": 4})

    def has_rating():
        response = centre.admin.request("GET", f"/reports/interactions/{chat.id}")
        assert response.status_code in (200, 404), response.text
        return "The visitor rated Ann Lee 4 of 5" in response.text

    until(has_rating, "the rating in the timeline")
