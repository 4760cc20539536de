"""An agent at the desktop, with a queue and a deployment. Visitors and colleagues use the API unless a test says so."""

import pytest

from support.desktop_page import DesktopPage


class Desk:
    def __init__(self, centre, people, page_options=None, agent_fields=None, **queue_fields):
        self.centre = centre
        self.people = people
        self.queue = centre.queue("Support", **queue_fields)
        self.deployment = centre.deployment(self.queue, askName=True, askEmail=True, routeByClaim=True)
        self.agent = centre.agent("Ann Lee", self.queue, **agent_fields or {})
        self.page = people.signed_in(self.agent, **page_options or {})
        self.ui = DesktopPage(self.page).go_on_queue()

    def ring(self, text="Hello", **details):
        """Lets a visitor write. Returns the visitor and the conversation's id."""
        visitor = self.centre.visitor(self.deployment, **{"name": "Zoe Park", **details})
        visitor.socket = visitor.connect()
        return visitor, visitor.say(text)

    def chat(self, text="Hello", **details):
        """Lets a visitor write, and accepts the offer."""
        visitor, conversation = self.ring(text, **details)
        self.ui.accept_offer(text)
        return visitor, conversation

    def colleague(self, name="Bob Stone", queue="Billing"):
        """Returns the desktop of a second agent, who is on queue in another queue."""
        return DesktopPage(self.people.signed_in(self.centre.agent(name, self.centre.queue(queue)))).go_on_queue()

    def gold_customer(self):
        """Creates Zoe Park with a treatment and an order, and returns her email."""
        email = self.centre.email("zoe")
        customer = self.centre.customer("Zoe Park", segment="gold", emails=[email], attributes={"city": "Leeds"})
        order = {"type": "order.placed", "attributes": {"orderNumber": "FW-1042"}}
        self.centre.integration.post(f"/customers/{customer}/journey", order)
        self.centre.create(
            "treatments",
            "Gold",
            order=1,
            queues=[self.queue],
            conditions=[{"fact": "segment", "isOneOf": ["gold"]}],
            agentMessage="Returns are free for this customer.",
        )
        return email


@pytest.fixture
def open_desk(centre, people):
    """Builds a `Desk`; keyword arguments are the queue's fields."""
    return lambda **fields: Desk(centre, people, **fields)


@pytest.fixture
def desk(open_desk):
    return open_desk()
