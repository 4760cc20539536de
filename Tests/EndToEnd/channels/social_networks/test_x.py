"""X's text formats and protected accounts."""

import pytest

from support.providers.x import X

pytestmark = pytest.mark.parametrize("stand_in", [X])


def test_a_protected_post_is_never_answered_publicly(network, customer, agent):
    network.protected.add(customer)
    network.post(customer, "For my followers")
    agent.accept()
    assert "no such public post" in agent.refusal("Hello", visibility="public")
    agent.send("Hello")
    assert [(sent.to, sent.is_public) for sent in network.sent()] == [(customer, False)]


def test_a_long_post_is_complete_and_replies_are_weighed(network, customer, agent):
    urls = [{"url": "https://t.co/a1", "expanded_url": "https://shop.example/kettle"}]
    network.post(
        customer, "Long…", fields={"note_tweet": {"text": "Long story https://t.co/a1", "entities": {"urls": urls}}}
    )
    agent.accept()
    assert agent.texts() == ["Long story https://shop.example/kettle"]

    assert "282 characters" in agent.refusal("語" * 141)
    agent.send("語" * 140)
    assert "duplicate" in agent.failure("語" * 140)
