"""The demo shop's button Call us, on the sample."""

from playwright.sync_api import expect

from support.browser import assert_accessible
from support.fixtures import own_stack
from support.phone_page import agent_with_browser_phone
from support.telephony.tones import Tone
from support.telephony.webrtc import PageAudio

stack = own_stack(sample=True, voice=True)


def test_a_visitor_calls_the_shop_chooses_an_agent_and_talks(stack, people):
    alex = agent_with_browser_phone(people, stack.sample_user("alex"))
    shop = people.anonymous()
    shop.goto("/demo")
    panel, audio = shop.get_by_role("region", name="Call"), PageAudio(shop)

    def talk():
        shop.get_by_role("button", name="Call us").click()
        panel.get_by_role("button", name="2").click()
        alex.accept_offer()
        alex.expect_talk(audio, Tone.AGENT)

    talk()
    assert_accessible(shop)
    alex.control("Hang up")
    expect(panel).to_contain_text("The call has ended.")
    alex.wrap_up("Question answered")

    talk()
    panel.get_by_role("button", name="Hang up").click()
    expect(alex.call).to_have_count(0)
