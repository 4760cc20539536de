"""A provider's part in the calls that agents dial, and how they learn of a refusal."""

import itertools

import pytest
from playwright.sync_api import expect

from support.action_flow import open_alerts
from support.api import refused
from support.dncscrub import REGISTERED, WIRELESS, DNCScrub
from support.do_not_contact_provider import DoNotContactProvider
from support.phone_page import PhoneControls, browser_that_plays
from support.telephony.tones import Tone
from support.waiting import until, until_equal

pytestmark = pytest.mark.voice
browser = browser_that_plays(Tone.AGENT)
# Number plans are global, so each test routes an exchange of its own.
EXCHANGES = itertools.count(620)


@pytest.fixture
def numbers(calls, dialer):
    prefix = f"+1503{next(EXCHANGES)}"
    calls.route(dialer.carrier, name="America", pattern=rf"\{prefix}\d+")
    return [f"{prefix}1001", f"{prefix}1002"]


@pytest.fixture
def service(outbound):
    with DNCScrub(outbound) as service:
        service.connect()
        yield service


def test_a_registered_number_cannot_be_dialled_consulted_or_transferred_to(dialer, calls, service, numbers):
    registered, mobile = numbers
    service.results = {registered: REGISTERED, mobile: WIRELESS}
    ann = dialer.agent("Ann", auto_answer=False)

    assert ann.phone.dial(registered).wait_ended() == 403
    assert "National (USA)" in ann.api.get("/phone")["notice"]["text"]
    assert (
        "blocked by the provider" in refused(ann.api.request("POST", "/phone/calls", {"to": registered}), 422)["detail"]
    )
    calls.connect(calls.number(queue=dialer.queue), ann)
    [call] = ann.api.get("/phone")["calls"]
    for action in ("consult", "transfer"):
        response = ann.api.request(
            "POST", f"/phone/calls/{call['id']}/commands", {"action": action, "number": registered}
        )
        assert "blocked by the provider" in refused(response, 422)["detail"]
    ann.command("consult", number=mobile)

    until_equal(dialer.dialled, [mobile])
    assert service.asked() == [registered, mobile]


def test_a_silent_provider_stops_calls_but_no_callback_or_emergency_call(dialer, calls, centre, service, numbers):
    number, requested = numbers
    queue = calls.queue("Callbacks", callback={"enabled": True, "dialMode": "preview"})
    ann, bob = calls.agent("Ann", queue, auto_answer=True), dialer.agent("Bob")
    location = {"numbers": ["112"], "trunks": [dialer.carrier.trunk], "users": [bob.id], "alertedUsers": [ann.id]}
    centre.create("emergency-locations", "Office", address="Markt 1", callerId=calls.outside_number(), **location)
    service.fault = "slow"

    assert "could not be checked" in refused(ann.api.request("POST", "/phone/calls", {"to": number}), 422)["detail"]
    until_equal(lambda: [one["title"] for one in open_alerts(centre)], ["Agents cannot call outside numbers"])
    callback = centre.integration.post("/callbacks", {"queue": queue, "number": requested})["id"]
    ann.accept_callback()
    ann.api.post("/phone/calls", {"conversation": callback})
    bob.phone.dial("112")

    until_equal(lambda: sorted(dialer.dialled()), [requested, "112"])
    assert service.asked() == [number]
    service.fault = None
    dialer.agent("Cy").api.post("/phone/calls", {"to": number})
    until_equal(lambda: open_alerts(centre), [])


def test_the_agent_reads_a_refusal_in_their_language(dialer, outbound, people, service, numbers):
    listed, registered = numbers
    service.results[registered] = REGISTERED
    outbound.do_not_contact("Intern", listed)
    ann = dialer.agent("Ann")
    page = people.signed_in(ann.user, locale="de-DE")
    page.get_by_role("button", name="Telefon:").click()
    panel = page.get_by_role("dialog", name="Telefon", exact=True)

    panel.get_by_role("textbox").fill(listed)
    panel.get_by_role("textbox").press("Enter")
    expect(panel).to_contain_text("steht auf der Sperrliste")
    ann.phone.dial(registered).wait_ended()

    expect(panel).to_contain_text("ist beim Anbieter von")
    assert dialer.dialled() == []


def test_an_emergency_number_can_be_dialled_while_another_is_checked(dialer, calls, centre, people, service, numbers):
    ann = dialer.agent("Ann")
    location = {"numbers": ["112"], "trunks": [dialer.carrier.trunk], "users": [ann.id], "alertedUsers": [ann.id]}
    centre.create("emergency-locations", "Office", address="Markt 1", callerId=calls.outside_number(), **location)
    page = people.signed_in(ann.user)
    phone, held = PhoneControls(page), []
    # The first request never gets a response.
    page.route(
        "**/phone/calls", lambda route: route.continue_() if '"112"' in route.request.post_data else held.append(route)
    )
    phone.dial(numbers[0])
    until(lambda: phone.number.is_visible() and held, "the first request")

    phone.dial("112")

    until_equal(lambda: phone.phone_button.is_visible() and dialer.dialled(), ["112"])


def test_a_provider_with_tandems_protocol_is_asked_by_default(dialer, outbound, numbers):
    with DoNotContactProvider(outbound) as provider:
        provider.blocked[numbers[0]] = {}
        ann = dialer.agent("Ann", auto_answer=False)

        response = ann.api.request("POST", "/phone/calls", {"to": numbers[0]})

        assert "blocked by the provider" in refused(response, 422)["detail"]
