"""CE11's checks of who is dialled, and how often."""

from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from support.dialer import AT_ONCE, zone_at
from support.report_api import figures
from support.telephony.carrier import RING
from support.waiting import until_equal

pytestmark = pytest.mark.voice


def test_CE11_check_2_a_number_on_either_list_is_blocked(dialer, outbound, centre):
    first, second, free = dialer.numbers(3)
    lists = [outbound.do_not_contact("Internal", first), outbound.do_not_contact("National", second)]
    ignored = [outbound.do_not_contact("Ignored", free)]
    campaign = dialer.campaign([first, second, free], doNotContactLists=lists, ignoredDoNotContactLists=ignored)

    status = campaign.start().wait_complete()

    assert dialer.dialled() == [free]
    assert status["contacts"]["blocked"] == 2
    assert {one["address"]: one["detail"] for one in campaign.attempts(result="doNotContact")} == {
        first: 'The contact is on the do-not-contact list "Internal".',
        second: 'The contact is on the do-not-contact list "National".',
    }
    until_equal(lambda: figures(centre.admin, "campaignCalls", "blocked", groupBy=["campaign"]).get(campaign.id), 2)


def test_CE11_check_3_an_expired_entry_is_ignored(dialer, outbound):
    expired, current = dialer.numbers(2)
    for number, hours in [(expired, -1), (current, 1)]:
        expiry = datetime.now(UTC) + timedelta(hours=hours)
        entries = outbound.do_not_contact("Internal", number, expires_at=expiry.isoformat())
    campaign = dialer.campaign([expired, current], doNotContactLists=[entries])

    campaign.start().wait_complete()

    assert dialer.dialled() == [expired]
    assert campaign.results() == {"busy": 1, "doNotContact": 1}


def test_CE11_check_4_no_call_outside_the_contacts_callable_times(dialer, outbound):
    early, late, midday = dialer.numbers(3)
    zones = {early: zone_at(7), late: zone_at(17), midday: zone_at(12)}
    contacts = [{"phone": number, "zone": zone} for number, zone in zones.items()]
    contact_list = outbound.contact_list(contacts, types={"zone": "timeZone"})
    campaign = dialer.campaign(contact_list, callableTimes=outbound.callable_times("09:00", "17:00"))

    campaign.start().wait_results(busy=1)

    assert dialer.dialled() == [midday]
    waiting = {one["contact"]["values"]["phone"]: one for one in campaign.contacts(state="waiting")}
    assert set(waiting) == {early, late}
    for number, contact in waiting.items():
        due = datetime.fromisoformat(contact["dueAt"]).astimezone(ZoneInfo(zones[number]))
        assert (contact["reason"], contact["attempts"], f"{due:%H:%M}") == ("outsideHours", 0, "09:00")


def test_CE11_check_5_numbers_that_never_answer_are_dialled_twice(dialer):
    numbers = dialer.numbers(3, RING)
    campaign = dialer.campaign(numbers, dialing=AT_ONCE | {"ringSeconds": 1}, limits={"perContact": 2})

    campaign.start().wait_complete()

    assert sorted(dialer.dialled()) == sorted(2 * numbers)
    assert campaign.results() == {"noAnswer": 6}
    assert campaign.reasons() == dict.fromkeys(numbers, "attemptLimit")
