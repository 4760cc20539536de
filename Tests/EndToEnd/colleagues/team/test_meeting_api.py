"""The seats, signals and relay servers of video calls."""

import base64
import hmac
from datetime import datetime

import pytest

from support.api import pointers, refused
from support.ports import reserve_port
from support.team import TeamChat, colleagues

pytestmark = pytest.mark.moves_clock


def test_signals_reach_only_their_peer_until_it_confirms_them(centre):
    ann, ben = colleagues(centre, "Ann", "Ben")
    chat, tab = TeamChat(ann, ben), centre.connect(ben)
    for user in (ann, ben):
        user.api.put(chat.seat(user), {})

    for content in ("offer", "candidate"):
        ann.api.post(f"{chat.seat(ann)}/signals", {"to": chat.peer(ben), "content": content})

    tab.expect("teamMeeting")
    assert ann.api.put(chat.seat(ann), {})["signals"] == []
    first, second = ben.api.put(chat.seat(ben), {})["signals"]
    assert (first["from"], first["content"]) == (chat.peer(ann), "offer")
    assert ben.api.put(chat.seat(ben), {"after": first["number"]})["signals"] == [second]
    refused(ben.api.request("POST", f"{chat.seat(ann)}/signals", {"to": chat.peer(ben), "content": "forged"}), 409)
    refused(ann.api.request("PUT", chat.seat(ben), {}), 409)
    assert sorted(ann.api.get(chat.path)["inMeeting"]) == [ann.id, ben.id]
    assert [message["kind"] for message in chat.messages(ben)] == ["meeting"]


def test_a_call_has_six_seats_and_one_for_each_user(centre, stack):
    ann, *others, last = colleagues(centre, *"ABCDEFG")
    chat = TeamChat(ann, *others, last, name="All")
    for user in (ann, *others):
        user.api.put(chat.seat(user), {})

    refused(last.api.request("PUT", chat.seat(last), {}), 409)
    assert len(ann.api.put(chat.seat(ann, "b"), {})["peers"]) == 6
    refused(ann.api.request("PUT", chat.seat(ann), {"resume": True}), 409)
    ann.api.put(chat.seat(ann, "b"), {"resume": True})

    stack.advance(seconds=76)
    assert [peer["user"] for peer in last.api.put(chat.seat(last), {})["peers"]] == [last.id]


def test_turn_credentials_follow_the_rest_api_draft(centre):
    """draft-uberti-behave-turn-rest-00, section 2.2."""
    ann, ben = colleagues(centre, "Ann", "Ben")
    chat, path = TeamChat(ann, ben), f"/relay-servers/{centre.division}"
    relay, secret = {"name": "Relay", "url": f"turn:127.0.0.1:{reserve_port()}?transport=tcp"}, "north-wind"
    assert pointers(centre.admin.request("PUT", path, relay)) == ["/sharedSecret"]
    assert pointers(centre.admin.request("PUT", path, relay | {"url": "turn://relay.example"})) == ["/url"]

    centre.admin.put(path, relay | {"sharedSecret": secret})
    meeting, stored = ann.api.put(chat.seat(ann), {}), centre.admin.get(path)
    centre.admin.delete(path)

    [server] = [each for each in meeting["iceServers"] if each["urls"] == relay["url"]]
    expiry, user = server["username"].split(":")
    now = datetime.fromisoformat(ann.api.get("/session")["now"]).timestamp()
    assert user == ann.id and 11 * 3600 < int(expiry) - now <= 12 * 3600
    assert base64.b64decode(server["credential"]) == hmac.digest(secret.encode(), server["username"].encode(), "sha1")
    assert secret not in str([meeting, stored])
