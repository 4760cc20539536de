"""A call that follows its caller's erasure stays, however late the applications erase."""

import pytest

from support.erasure import lagging_erasure
from support.waiting import until_equal

pytestmark = pytest.mark.voice


def test_only_the_later_voicemail_and_call_keep_the_number(stack, calls, centre, colleagues):
    def origins():
        return [each.get("origin") for each in bob.api.get("/phone/history")["items"]]

    colleagues.voicemail_policy()
    bob, phone = colleagues.user("Bob", None), calls.outside_number()
    customer = centre.customer("Zoe", phones=[phone])
    colleagues.leave_message(calls.call(bob.number, phone))
    bob.recordings(1)
    until_equal(origins, [phone])

    with lagging_erasure(stack, f"/customers/{customer}"):
        colleagues.leave_message(calls.call(bob.number, phone))
        later, _ = bob.recordings(2)
        until_equal(origins, [phone, phone])

    assert [each["id"] for each in bob.recordings(1)] == [later["id"]]
    assert origins() == [phone, None]
