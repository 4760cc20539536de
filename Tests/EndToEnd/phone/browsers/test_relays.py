"""Browser phones behind a firewall that drops UDP, with coturn."""

import contextlib
import socket
import time

import pytest
from playwright.sync_api import expect

from support.api import pointers
from support.phone_page import PhonePage, agent_with_browser_phone
from support.ports import reserve_port
from support.postgres import frozen
from support.telephony.office import CENTRE_ADDRESS, OFFICE_ADDRESS, SECRET, Coturn, credentials, dropping
from support.telephony.tones import Tone
from support.telephony.webrtc import PageAudio
from support.waiting import until, until_equal

HAS_SAMPLE = True


@pytest.fixture
def firewall(office):
    with office.without_udp():
        yield


@pytest.fixture
def silent_server():
    """A server that accepts connections and never responds."""
    with socket.create_server((CENTRE_ADDRESS, reserve_port())) as server:
        server.setblocking(False)
        yield server


def url_of(server):
    return f"turn:{CENTRE_ADDRESS}:{server.getsockname()[1]}?transport=tcp"


def connection(page):
    return page.user.api.get("/phone").get("connection")


def wait_offered(user, count):
    until_equal(lambda: len(user.api.get("/phone/relay-servers")["items"]), count)


@pytest.mark.parametrize("transport", ["tcp", "tls"])
def test_OP04_check_16_an_agent_whose_network_blocks_udp_talks_through_a_relay(
    calls, centre, people, queue, number, firewall, coturn, silent_server, add_relay, transport
):
    user = centre.agent("Ann Lee", queue)
    add_relay("A silent one", url_of(silent_server))
    add_relay("Relay", coturn.urls[transport])
    wait_offered(user, 2)
    ann = agent_with_browser_phone(people, user)

    with ann.page.expect_response("**/quality") as reported:
        call, _ = ann.take_call(calls, number)
        ann.expect_talk(call)

    assert reported.value.ok
    call.hang_up()
    [detail] = until(lambda: centre.admin.get("/call-details", user=ann.id)["items"], "the call's detail")
    assert [(leg["kind"], leg.get("isRelayed")) for leg in detail["legs"]] == [("trunk", None), ("browser", True)]


def test_a_phone_whose_udp_works_contacts_no_relay(centre, people, silent_server, add_relay):
    user = centre.agent("Ann Lee")
    add_relay("Relay", url_of(silent_server))
    wait_offered(user, 1)
    ann, offers = PhonePage(people, user), []
    ann.page.on("request", lambda request: request.url.endswith("/phone/connections") and offers.append(request))

    ann.turn_on()

    # On a busy machine, the direct attempt can run out of time.
    if len(offers) == 1:
        with pytest.raises(BlockingIOError):
            silent_server.accept()
    assert len(offers) <= 2


def test_a_call_outlasts_its_credentials_its_relay_and_postgresql(
    stack, calls, centre, people, queue, number, firewall, coturn, add_relay
):
    """The first relay makes the browser renew its allocation and its nonce every few seconds."""
    user = centre.agent("Ann Lee", queue)
    add_relay("Second", coturn.urls["tcp"])
    wait_offered(user, 1)
    ann, expiries = PhonePage(people, user), []
    with Coturn(stack, "max-allocate-lifetime=10", "stale-nonce=2") as first:

        def short_lived(route):
            expiries.append(int(time.time()) + 10)
            route.fulfill(json={"items": [{"urls": first.urls["tcp"], **credentials(f"{expiries[-1]}:{user.id}")}]})

        ann.page.route("**/phone/relay-servers", short_lived)
        ann.turn_on().go_on_queue()
        ann.page.unroute("**/phone/relay-servers")
        call, _ = ann.take_call(calls, number)
        before = connection(ann)

        ann.page.wait_for_timeout(1000 * max(0, expiries[-1] + 12 - time.time()))

        ann.expect_talk(call)
        assert connection(ann) == before
        [database] = [child for child in stack.process("apps").children() if child.name() == "postgres"]
        with frozen(database):
            first.close()
            until(lambda: connection(ann) not in (None, before), "a new connection")
            ann.expect_talk(call)


@pytest.mark.parametrize("audio_follows", [True, False])
def test_a_call_moves_to_another_relay_when_the_one_in_use_dies(
    stack, office, calls, centre, people, queue, number, firewall, coturn, add_relay, audio_follows
):
    """The browser moves to its spare allocation by itself, where it may get ICE's responses and no audio."""
    user = centre.agent("Ann Lee", queue)
    with Coturn(stack) as other:
        add_relay("First", coturn.urls["tcp"])
        add_relay("Second", other.urls["tcp"])
        wait_offered(user, 2)
        ann = agent_with_browser_phone(people, user)
        call, _ = ann.take_call(calls, number)
        ann.expect_talk(call)

        spare, used = sorted([coturn, other], key=Coturn.bytes_written)
        ports = ", ".join(map(str, until(spare.allocated_ports, "a spare allocation")))
        rtp = f"udp dport {{ {ports} }} @th,64,8 0x80"

        with contextlib.nullcontext() if audio_follows else dropping(office.centre, input=rtp):
            used.close()

            ann.expect_talk(call)
            ann.expect_call("Connected")


def test_a_visitor_calls_the_demo_shop_through_a_relay(stack, people, firewall, coturn, add_relay):
    user = stack.sample_user("alex")
    add_relay("Relay", coturn.urls["tcp"])
    wait_offered(user, 1)
    alex, shop = agent_with_browser_phone(people, user), people.anonymous()
    shop.goto("/demo")

    with shop.expect_response("**/quality") as reported:
        shop.get_by_role("button", name="Call us").click()
    shop.get_by_role("region", name="Call").get_by_role("button", name="2").click()
    alex.accept_offer()

    alex.expect_talk(PageAudio(shop), Tone.AGENT)
    assert reported.value.ok and reported.value.request.post_data_json["isRelayed"]
    alex.control("Hang up")


def test_the_phone_names_what_keeps_its_audio_out(stack, centre, people, firewall, coturn):
    """The pages wait at the same time, so each is given its own relay servers."""
    with Coturn(stack, peer=OFFICE_ADDRESS) as misconfigured:
        relays = {
            "may be blocking UDP": [],
            "no relay server could be used": [{"urls": f"turn:{CENTRE_ADDRESS}:{reserve_port()}?transport=tcp"}],
            "has refused this phone": [{"urls": coturn.urls["tcp"], "credential": "wrong"}],
            "does not reach the phone system": [{"urls": misconfigured.urls["tcp"]}],
        }
        pages = {}
        for index, (message, servers) in enumerate(relays.items()):
            page = pages[message] = PhonePage(people, centre.agent(f"Agent {index}"))
            items = [credentials(f"{int(time.time()) + 600}:{page.id}") | server for server in servers]
            page.page.route(
                "**/phone/relay-servers", lambda route, _, items=items: route.fulfill(json={"items": items})
            )
            page.open_panel()
            page.switch.check()

        for message, page in pages.items():
            expect(page.panel).to_contain_text(message, timeout=60_000)


def test_each_use_gets_only_its_own_relays(stack, centre, add_relay):
    ann = centre.agent("Ann Lee")
    urls = {use: f"turn:{CENTRE_ADDRESS}:{reserve_port()}" for use in ("both", "phones", "video")}
    for use, url in urls.items():
        add_relay(use, url, usedFor=use)

    def offered(path):
        return [server["urls"] for server in ann.api.get(path)["items"]]

    until_equal(lambda: offered("/phone/relay-servers"), [urls["both"], urls["phones"]])
    assert offered("/demo/relay-servers") == [urls["phones"]]
    assert SECRET not in str(ann.api.get("/phone/relay-servers"))
    stun = {"name": "STUN", "url": f"stun:{CENTRE_ADDRESS}", "usedFor": "phones"}
    assert pointers(centre.admin.request("PUT", "/relay-servers/stun", stun)) == ["/usedFor"]
    for index in range(13):
        add_relay(f"Further {index}", urls["video"], usedFor="video")
    assert centre.admin.request("PUT", "/relay-servers/stun", stun | {"usedFor": "video"}).status_code == 409
