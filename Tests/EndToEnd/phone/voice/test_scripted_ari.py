"""Call logic against a scripted ARI peer. These tests need no Asterisk."""

import pytest

from support.api import refused
from support.calls import PHONE_PASSWORD
from support.centre import Centre
from support.fixtures import own_stack
from support.instance import Instance
from support.ports import reserve_port
from support.scripted_ari import ScriptedAri
from support.waiting import until, until_equal

# On a shared stack, every other test's desktop would get a phone.
stack = own_stack()


@pytest.fixture(scope="module")
def ari(stack):
    with ScriptedAri(stack.directory / "voice") as ari:
        yield ari


@pytest.fixture(scope="module")
def apps(stack, ari):
    voice = {"directory": str(stack.directory / "voice"), "ariPort": ari.port, "rtpenginePort": reserve_port()}
    with Instance(stack, voice=voice) as apps:
        yield apps


@pytest.fixture
def centre(stack, site, apps):
    with Centre(stack, site.origin, apps.url) as centre:
        until(lambda: link(centre)["isUp"], "the connection to the peer")
        yield centre


def link(centre):
    return centre.admin.get("/telephony/health")["asterisk"]


class Hotline:
    """A trunk, a number, its queue, and an agent with a desk phone."""

    def __init__(self, calls, ari):
        self.calls, self.centre, self.ari = calls, calls.centre, ari
        self.queue = calls.queue()
        self.number = calls.number(queue=self.queue)
        self.agent = self.centre.agent("Ann", self.queue)
        self.centre.connect(self.agent)
        self.phone = self.centre.create("desk-phones", "Ann", user=self.agent.id, password=PHONE_PASSWORD)
        peer = {"host": "127.0.0.1", "addresses": ["127.0.0.1"], "authentication": "address", "transport": "udp"}
        self.trunk = self.centre.create("trunks", "Carrier", **peer)
        calls.wait_until_loaded("trunks", self.trunk)

    def call(self):
        return self.ari.call(self.trunk, self.calls.outside_number(), self.number)

    def connect(self):
        """Returns the channels of caller and agent, and the conversation."""
        self.agent.go_on_queue()
        caller, agent = self.call(), self.ari.answer(f"PJSIP/{self.phone}")
        until_equal(self.ari.bridged, [{caller, agent}])
        return caller, agent, *self.centre.conversations(self.queue, 1)

    def wait_until_cleared(self):
        until_equal(lambda: (self.ari.channels, self.ari.bridges), ({}, {}))
        until_equal(lambda: self.centre.admin.get("/telephony/health")["calls"], 0)


@pytest.fixture
def hotline(calls, ari):
    hotline = Hotline(calls, ari)
    yield hotline
    ari.failures.clear()
    for channel in list(ari.channels):
        if channel not in ari.dialled:
            ari.hang_up(channel)
    hotline.wait_until_cleared()


def test_a_caller_waits_with_music_and_is_bridged_with_the_agent(centre, ari, hotline):
    caller = hotline.call()

    until_equal(lambda: ari.music.get(caller), "default")
    [conversation] = centre.conversations(hotline.queue, 1)
    assert (ari.channels[caller]["state"], ari.bridged()) == ("Up", [])
    hotline.agent.go_on_queue()
    agent = ari.answer(f"PJSIP/{hotline.phone}")

    until_equal(ari.bridged, [{caller, agent}])
    assert caller not in ari.music
    assert centre.offers_made(conversation) == [(hotline.agent.id, "connected")]


@pytest.mark.parametrize("party", [0, 1], ids=["caller", "agent"])
def test_a_hang_up_ends_the_conversation_and_leaves_nothing_behind(centre, ari, hotline, party):
    *channels, conversation = hotline.connect()

    ari.hang_up(channels[party])

    hotline.wait_until_cleared()
    assert centre.conversation(conversation)["endReason"] == "completed"


def test_a_call_is_taken_up_again_after_the_event_socket_closes(centre, ari, hotline):
    caller, agent, conversation = hotline.connect()
    leaver = hotline.call()
    until(lambda: leaver in ari.music, "the second caller to wait")
    _, abandoned = centre.conversations(hotline.queue, 2)

    ari.close_events()
    ari.hang_up(leaver)

    until_equal(lambda: centre.conversation(abandoned).get("endReason"), "abandoned")
    assert ari.bridged() == [{caller, agent}]
    hotline.agent.api.post(f"/conversations/{conversation}/hold")
    until(lambda: caller in ari.music, "music on hold")
    assert {caller, agent} not in ari.bridged()


def test_a_phone_that_stopped_ringing_during_an_outage_rings_again_for_its_offer(ari, hotline):
    hotline.agent.go_on_queue()
    caller = hotline.call()
    [lost] = until(lambda: ari.channels.keys() - {caller}, "the phone to ring")

    ari.close_events()
    ari.hang_up(lost)

    agent = ari.answer(f"PJSIP/{hotline.phone}")
    until_equal(ari.bridged, [{caller, agent}])


def test_commands_that_fail_are_repeated(ari, hotline):
    ari.failures = ["POST channels/.*/answer", "POST bridges/[^/]*", "POST .*/addChannel", "DELETE channels/[^/]*"]

    caller, _, _ = hotline.connect()
    ari.hang_up(caller)

    hotline.wait_until_cleared()
    assert ari.failures == []


def test_music_that_fails_to_start_is_started_again(ari, hotline):
    ari.failures = ["POST channels/.*/moh"]

    caller = hotline.call()

    until(lambda: caller in ari.music, "music")
    assert ari.failures == []


@pytest.mark.parametrize(
    ("field", "value", "reason"),
    [
        ("version", "20.5.0", "Asterisk 20.5.0 is too old. Tandem needs 22 or later."),
        ("unloaded_modules", {"res_srtp.so"}, "Asterisk has not loaded these modules: res_srtp.so."),
    ],
    ids=["too old", "missing module"],
)
def test_an_unusable_asterisk_is_named_and_used_once_it_is_repaired(centre, ari, monkeypatch, field, value, reason):
    with monkeypatch.context() as change:
        change.setattr(ari, field, value)
        ari.close_events()

        until_equal(lambda: link(centre), {"isUp": False, "problem": reason})
        problem = refused(centre.agent("Ann").api.request("POST", "/phone/calls", {"to": "1001"}), 503)
        assert "phone system is down" in problem["detail"]

    until_equal(lambda: link(centre), {"isUp": True, "version": ari.version})
