"""A conversation on the module's `provider`."""

import pytest

from support.channels import ChannelAgent


@pytest.fixture
def customer(provider):
    return provider.new_customer()


@pytest.fixture
def agent(centre, provider, customer):
    agent = ChannelAgent(centre, centre.queue())
    provider.write(customer, "Hello")
    agent.accept()
    return agent


@pytest.fixture
def texts(agent):
    """Returns a function that reads the texts after the first message."""
    return lambda: [message["text"] for message in agent.messages()[1:]]


@pytest.fixture
def offer_tents(centre, agent):
    """Returns a function that posts a message with a card and a quick reply."""
    buttons = [{"label": "Order", "payload": "sku-" + "7" * 80}, {"label": "Details", "url": "https://shop.example/t"}]
    message = {
        "from": "system",
        "text": "Our tents",
        "quickReplies": [{"label": "No, thanks", "payload": "no"}],
        "cards": [{"title": "Ridgeway", "text": "Sleeps two", "buttons": buttons}],
    }
    return lambda: centre.integration.post(f"{agent.path}/messages", message)
