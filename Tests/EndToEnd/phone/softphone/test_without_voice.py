"""A centre that carries no calls has no phone."""

from playwright.sync_api import expect

from support.phone_page import PhonePage


def test_an_agent_of_a_voice_queue_sees_neither_phone_nor_warning(centre, people):
    user = centre.agent("Ann Lee", centre.queue(mediaTypes=["voice"]))
    ann = PhonePage(people, user)
    with ann.page.expect_response("**/api/v1/phone") as response:
        ann.page.reload()
    ann.go_on_queue()

    assert response.value.json()["isAvailable"] is False
    expect(ann.phone_button).to_have_count(0)
    expect(ann.page.get_by_text("You have no phone")).to_have_count(0)
