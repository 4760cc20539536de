"""A chat between a visitor in a browser and an agent who uses the API."""

from dataclasses import dataclass

import pytest
from playwright.sync_api import expect

from support.sockets import EventSocket
from support.users import User
from support.widget_page import WidgetPage


@dataclass
class WidgetChat:
    id: str
    widget: WidgetPage
    agent: User
    socket: EventSocket

    def reply(self, text, **fields):
        self.agent.api.post(f"/conversations/{self.id}/messages", {"text": text, **fields})


@pytest.fixture
def start_chat(centre, people):
    """Returns a function that connects a visitor who has written "Hello". `fields` are the deployment's."""

    def start(agent_name="Ann Lee", via=None, init_script="", page_options=None, **fields):
        queue = centre.queue()
        agent = centre.agent(agent_name, queue)
        socket = centre.connect(agent)
        agent.go_on_queue()
        page = people.visitor(centre.deployment(queue, **fields), via=via, **page_options or {})
        if init_script:
            page.add_init_script(init_script)
            page.reload()
        widget = WidgetPage(page).start()
        widget.send("Hello")
        conversation = centre.accept(agent)
        assert socket.watch(conversation) == [conversation]
        expect(widget.status).to_contain_text("Chatting with")
        return WidgetChat(conversation, widget, agent, socket)

    return start
