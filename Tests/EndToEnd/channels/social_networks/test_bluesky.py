"""Bluesky's sessions, threads and facets."""

import pytest

from support.providers.bluesky import Bluesky, reference
from support.waiting import until_equal

pytestmark = pytest.mark.parametrize("stand_in", [Bluesky])


def test_a_session_is_refreshed_and_replaced_only_when_revoked(network):
    def counts():
        network.wait_for_poll()
        network.wait_for_poll()
        return len(network.requests("createSession")), len(network.requests("refreshSession"))

    assert counts() == (1, 0)
    for refreshes in (1, 2):
        network.access_tokens.clear()
        assert counts() == (1, refreshes)
    network.refresh_tokens.clear()
    network.access_tokens.clear()
    assert counts() == (2, 3)


def test_a_reply_names_root_and_parent_and_marks_its_link(network, customer, agent):
    root = network.post(network.own, "New kettles", mention=False)
    post = network.post(customer, "Where?", parent=network.post(customer, "Nice", parent=root, mention=False))
    agent.accept()
    agent.send("😀 https://shop.example/é.")

    record = network.requests("createRecord")[0].json["record"]
    assert record["reply"] == {"root": reference(root), "parent": reference(post)}
    link = {"$type": "app.bsky.richtext.facet#link", "uri": "https://shop.example/é"}
    assert record["facets"] == [{"index": {"byteStart": 5, "byteEnd": 28}, "features": [link]}]

    network.posts[post].fields = {"viewer": {"replyDisabled": True}}
    assert "does not allow replies" in agent.failure("Also here")


def test_a_quote_with_a_video_is_described_and_a_like_is_not_a_message(network, customer, agent):
    embed = {"record": {"record": reference("at://did:plc:shop/app.bsky.feed.post/3k")}, "media": {"video": {}}}
    network.post(customer, "Like", fields={"reason": "like"})
    network.post(customer, "", fields={"reason": "quote", "record": {"text": "", "embed": embed}})
    agent.accept()
    until_equal(agent.texts, ["[Quotes https://bsky.app/profile/did:plc:shop/post/3k]\n[Video]"])
