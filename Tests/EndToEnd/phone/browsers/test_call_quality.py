"""The loss, jitter and round trip of a call's legs, compared with the packets that a firewall drops."""

import csv
import time

from playwright.sync_api import expect

from support.api import pointers
from support.browser import LAPTOP, assert_accessible
from support.phone_page import agent_with_browser_phone
from support.telephony.office import AUDIO_LENGTH, dropping
from support.waiting import until

# Asterisk and baresip report every five seconds, and a round trip needs a report in each direction.
REPORTS_SECONDS = 16


def one_in(count):
    return f"numgen inc mod {count} == 0"


def details(centre, user, count=1, **query):
    def read():
        items = centre.admin.get("/call-details", user=user.id, **query)["items"]
        return len(items) == count and items

    return until(read, "the call's detail")


def wait_for_reports(page, count, incoming_loss):
    """Waits for reports with at least this incoming loss. On a busy machine, the first ones lack it or are too low."""

    def counts(response):
        if not (response.url.endswith("/quality") and response.ok):
            return False
        return response.request.post_data_json["audio"].get("incomingLossPercent", -1) >= incoming_loss

    for _ in range(count):
        page.wait_for_event("response", counts)


def sip_legs(office, calls, centre, queue, number, lost, hang_up):
    """Returns the legs of a call between the test carrier, which sends no RTCP, and a desk phone."""
    ann = calls.agent("Ann Lee", queue)
    with dropping(office.centre, input=f"udp length {AUDIO_LENGTH} {lost}"):
        call, _ = calls.connect(number, ann)
        time.sleep(REPORTS_SECONDS)
        hang_up(call, ann.phone)
    [detail] = details(centre, ann)
    trunk, phone = detail["legs"]
    assert (trunk["kind"], trunk["trunk"]) == ("trunk", calls.carrier.trunk)
    assert set(trunk["audio"]) == {"incomingLossPercent", "incomingJitterMs"}
    assert (phone["kind"], phone["user"]) == ("deskPhone", ann.id)
    # Within one computer, a round trip can be too short for RTCP to measure.
    assert set(phone["audio"]) - {"roundTripMs"} == set(trunk["audio"]) | {"outgoingLossPercent", "outgoingJitterMs"}
    assert phone["audio"]["incomingLossPercent"] < 1
    return trunk, phone


def test_a_trunk_that_hangs_up_has_its_loss_which_the_agent_hears_too(office, calls, centre, queue, number):
    """Loss counts up to the last report, so it can be a little below the rate."""
    lost = f"ip saddr {calls.carrier.address} {one_in(10)}"

    trunk, phone = sip_legs(office, calls, centre, queue, number, lost, lambda call, _: call.hang_up())

    assert 7 <= trunk["audio"]["incomingLossPercent"] <= 12 and trunk["quality"] == "poor"
    assert 6 <= phone["audio"]["outgoingLossPercent"] <= 13


def test_a_desk_phone_that_hangs_up_has_the_loss_that_it_reports(office, calls, centre, queue, number):
    lost = f"ip daddr != {calls.carrier.address} udp sport 10000-19999 {one_in(33)}"

    trunk, phone = sip_legs(office, calls, centre, queue, number, lost, lambda _, phone: phone.hang_up())

    assert trunk["audio"]["incomingLossPercent"] < 1
    assert 1.8 <= phone["audio"]["outgoingLossPercent"] <= 4 and phone["quality"] != "good"


def test_a_browser_has_the_loss_of_each_call_and_a_supervisor_finds_the_poor_one(
    office, calls, centre, people, queue, number
):
    ann = agent_with_browser_phone(people, centre.agent("Ann Lee", queue))
    # Encrypted audio is longer than ICE's and RTCP's packets.
    audio = f"udp length > {AUDIO_LENGTH}"

    def take_call(incoming_loss):
        call, _ = ann.take_call(calls, number)
        wait_for_reports(ann.page, 2, incoming_loss)
        call.hang_up()
        expect(ann.call).to_have_count(0)

    with (
        dropping(office.desks, input=f"{audio} {one_in(5)}"),
        dropping(office.centre, input=f"iifname uplink {audio} {one_in(10)}"),
    ):
        take_call(incoming_loss=6)
    [lossy] = details(centre, ann)
    take_call(incoming_loss=0)
    clean, _ = details(centre, ann, count=2)

    measured = lossy["legs"][1]["audio"]
    assert 17 <= measured["outgoingLossPercent"] <= 23 and 3 <= measured["incomingLossPercent"] <= 12
    assert set(measured) == {"incomingLossPercent", "outgoingLossPercent", "outgoingJitterMs", "roundTripMs"}
    assert all(clean["legs"][1]["audio"][f"{direction}LossPercent"] < 1 for direction in ("incoming", "outgoing"))

    page = people.signed_in(centre.user("Sue", ["supervisor"]), "/reports/call-details", viewport=LAPTOP)
    page.get_by_role("combobox", name="Quality").select_option("Poor quality")
    # A busy machine can give the second call enough jitter to be poor too.
    expect(page.get_by_role("row")).to_have_count(2 + (clean["quality"] == "poor"))
    with page.expect_download() as download:
        page.get_by_role("button", name="Download CSV").click()
    *_, row = csv.DictReader(download.value.path().read_text("utf-8-sig").splitlines())
    assert (row["id"], row["quality"], row["deskPhoneLossPercent"]) == (lossy["id"], "poor", "")
    assert float(row["browserLossPercent"]) == measured["outgoingLossPercent"]
    page.get_by_role("button", name="Poor: show the measurements").last.click()
    leg = page.get_by_role("dialog", name="Call quality").get_by_role("row", name="Ann Lee")
    expect(leg).to_contain_text(f"{measured['outgoingLossPercent']:g}%")
    assert_accessible(page)


def test_only_its_user_reports_a_connection_and_only_possible_values(calls, centre, people, queue, number):
    ann, ben = agent_with_browser_phone(people, centre.agent("Ann Lee", queue)), centre.agent("Ben Ito")
    ann.take_call(calls, number)
    phone = ann.user.api.get("/phone")
    path, report = f"/phone/calls/{phone['calls'][0]['id']}/quality", {"connection": phone["connection"], "audio": {}}

    assert ben.api.request("PUT", path, report).status_code == 404
    assert ben.api.request("GET", f"/phone/connections/{phone['connection']}/packets").status_code == 404
    impossible = report | {"audio": {"outgoingLossPercent": 101, "roundTripMs": -1}}
    assert pointers(ann.user.api.request("PUT", path, impossible)) == [
        "/audio/outgoingLossPercent",
        "/audio/roundTripMs",
    ]
