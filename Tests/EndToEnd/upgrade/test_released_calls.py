"""The calls, social posts, SMPP, single sign-on and roll-ups that each release stored, in today's programs."""

import json
import time
from types import SimpleNamespace

import pytest

from support.api import Api
from support.centre import Centre
from support.channels import ChannelAgent
from support.feed import postgres_client
from support.identity_provider import IdentityProvider
from support.instance import Instance
from support.listening import Listening
from support.ports import FIXED_PORT_SECONDS, reserve_fixed_port, reserve_port
from support.providers.mastodon import Mastodon
from support.providers.smpp import Smsc
from support.recordings import recordings
from support.released import RELEASES, ReleaseStack, differences
from support.report_api import wait_for_roll_ups
from support.scripted_ari import ScriptedAri
from support.social_network import Post
from support.telephony.tones import Tone
from support.users import User
from support.waiting import until, until_equal

pytestmark = pytest.mark.timeout(FIXED_PORT_SECONDS + 600)


@pytest.fixture(params=["5f47f1c", "f35ec9e"])
def release(request):
    return RELEASES / f"{request.param}-calls"


def assert_reports_match_their_roll_ups(stack):
    wait_for_roll_ups(stack)
    assert int(postgres_client(stack, "psql", "-Atc", "SELECT count(*) FROM report_queue_quarters")) >= 3
    for report in stack.state["reports"]:
        result = stack.admin.post("/reports/query", report["query"])
        assert differences(report["result"], result, {"asOf", "columns"}) == []
        assert differences(report["result"]["columns"], result["columns"], {"description"}, lists_grow=True) == []
        assert stack.admin.post("/reports/roll-ups/check", report["query"])["matches"]


def assert_the_provider_signs_in_the_same_user(stack):
    stored = stack.state["signOn"]
    now = int(time.time()) + stack.clock_offset
    with IdentityProvider(reserve_fixed_port(stored["port"])) as provider:
        # With another address, only the stored link leads to the user.
        provider.claims = stored["claims"] | {"email": "renamed@shop.example", "iat": now, "exp": now + 600}
        api = Api(stack.url)
        api.request("GET", f"/sso/{stored['provider']}/start", follow_redirects=True)
        assert api.get("/session")["user"]["id"] == stored["user"]


def assert_the_long_text_is_completed_and_answered(centre, smsc):
    stored = centre.stack.state["sms"]
    smsc.number = stored["number"]
    parts = smsc.segments(stored["text"])
    # A backup has no parts of incomplete messages.
    for part in parts if centre.stack.is_restored else parts[1:]:
        smsc.deliver(stored["customer"], **part)
    agent = ChannelAgent(centre, stored["queue"], name="Dan")
    assert centre.transcript(agent.accept()) == [("customer", stored["text"])]
    agent.reply("We will replace it.")
    until_equal(lambda: smsc.texts(stored["customer"]), ["We will replace it."])


def assert_the_post_is_answered_and_polling_continues(centre, network):
    stored = centre.stack.state["social"]
    listening = Listening(centre)
    assert differences(stored["listed"], listening.posts(), set()) == []
    agent = ChannelAgent(centre, stored["queue"], name="Eve")
    assert agent.accept() == stored["conversation"]
    agent.expect_delivery(agent.reply("Sorry!"), "sent")
    assert [network.posts[sent.id].parent for sent in network.sent()] == [stored["posts"][-1]["id"]]

    network.post(network.new_customer(), "Does brandX sell cups?", age=-centre.stack.clock_offset)
    until_equal(listening.texts, [post["text"] for post in stored["listed"]] + ["Does brandX sell cups?"])
    centre.conversations(stored["queue"], 3)


def assert_the_calls_continue(stack):
    """A stand-in presents the channels and bridges that Asterisk had."""
    live = stack.state["liveCall"]
    path = f"/conversations/{live['conversation']}"
    asterisk = json.loads((stack.directory / "asterisk.json").read_text())
    with ScriptedAri(stack.directory / "voice") as ari:
        ari.channels = asterisk["channels"]
        ari.bridges = asterisk["bridges"]
        [parties] = ari.bridged()
        [caller] = [channel for channel in parties if not channel.startswith("call-")]
        voice = {"directory": str(stack.directory / "voice"), "ariPort": ari.port, "rtpenginePort": reserve_port()}
        with stack.clock(), Instance(stack, voice=voice) as apps:
            agent = User(apps.url, live["agent"], "Cleo").api
            [call] = until(lambda: agent.get("/phone")["calls"], "the call in progress")
            assert (call["conversation"], call["recording"], ari.bridged()) == (live["conversation"], "on", [parties])
            agent.post(f"{path}/hold")
            until(lambda: caller in ari.music, "music on hold")
            ari.hang_up(caller)
            until_equal(lambda: (ari.channels, stack.admin.get(path).get("endReason")), ({}, "completed"))

            for stored in live, stack.state["unstoredCall"]:
                assert recordings(stack.admin, stored["conversation"], 1)[0].tones() == [{Tone.CALLER}, {Tone.AGENT}]
            until_equal(
                lambda: [each["result"] for each in stack.admin.get("/call-details")["items"]], ["answered"] * 3
            )
    assert list(stack.directory.glob("voice/unreadable/*")) == []


@pytest.fixture
def providers(release):
    """They start before the installation, whose accounts would otherwise back off."""
    state = json.loads((release / "state.json").read_text())
    no_centre = SimpleNamespace(id=str, url="")
    with (
        Smsc(no_centre, fixed_port=reserve_fixed_port(state["sms"]["port"])) as smsc,
        Mastodon(no_centre, fixed_port=reserve_fixed_port(state["social"]["port"])) as network,
    ):
        network.posts = {network.new_id(post["author"]): Post(**post) for post in state["social"]["posts"]}
        network.accounts.add(state["social"]["customer"])
        yield smsc, network


@pytest.mark.parametrize("restored", [False, True], ids=["upgraded", "restored"])
def test_the_installation_gives_its_answers_and_its_channels_continue(release, providers, restored):
    smsc, network = providers
    with ReleaseStack(release, restored) as stack, Centre(stack, stack.url) as centre:
        centre.division = stack.state["division"]

        until_equal(stack.changed_answers, [])
        assert_reports_match_their_roll_ups(stack)
        assert_the_long_text_is_completed_and_answered(centre, smsc)
        assert_the_post_is_answered_and_polling_continues(centre, network)
        assert_the_provider_signs_in_the_same_user(stack)
        if not restored:
            assert_the_calls_continue(stack)
