"""The README's walk-through, on the installation that `make run VOICE=1` starts."""

import re
import subprocess

import pytest
from playwright.sync_api import expect

from support.fixtures import own_stack
from support.mail_page import MailPage
from support.phone_page import agent_with_browser_phone, browser_that_plays
from support.processes import ROOT
from support.telephony.tones import Tone
from support.telephony.webrtc import PageAudio
from support.widget_page import WidgetPage

stack = own_stack(nodes=3, sample=True, voice=True)
browser = browser_that_plays(Tone.AGENT)


@pytest.mark.main_path
def test_a_chat_a_call_and_a_mail_reach_the_samples_agent(stack, people):
    alex = agent_with_browser_phone(people, stack.sample_user("alex"))
    shop = people.anonymous()
    shop.goto("/demo")

    widget = WidgetPage(shop).start(name="Maya", email="maya@example.com", topic="Orders and delivery")
    widget.send("Where is my tent?")
    alex.accept_offer()
    alex.expect_messages(["Where is my tent?"], "customer")
    expect(alex.conversation.get_by_role("heading", level=2)).to_have_text("Maya Lindqvist")
    expect(alex.conversation).to_contain_text("Unverified")
    alex.send("It arrives tomorrow.")
    expect(widget.texts("agent").last).to_have_text("It arrives tomorrow.")
    alex.end()
    alex.wrap_up("Question answered")

    shop = people.anonymous()
    shop.goto("/demo")
    audio = PageAudio(shop)
    shop.get_by_role("button", name="Call us").click()
    shop.get_by_role("region", name="Call").get_by_role("button", name="2").click()
    alex.accept_offer()
    alex.expect_talk(audio, Tone.AGENT)
    alex.control("Hang up")
    alex.wrap_up("Question answered")

    [command] = re.findall(r"(?m)^swaks .*", (ROOT / "README.md").read_text())
    subprocess.run(["sh", "-c", command.replace("2525", str(stack.smtp_port))], check=True)
    alex.accept_offer()
    expect(alex.conversation).to_contain_text("When will it arrive?")
    MailPage(alex).send("It arrives on Friday.")

    [path] = re.findall(r"<http://127.0.0.1:8080(/demo/mail)>", (ROOT / "README.md").read_text())
    alex.page.goto(path)
    reply = alex.page.locator("section", has_text="Re: My tent")
    expect(reply).to_contain_text("kim@example.org")
    expect(reply).to_contain_text("It arrives on Friday.")
