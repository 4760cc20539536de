"""A flow as the visitor and then the agent see it."""

from playwright.sync_api import expect

from support.browser import assert_accessible
from support.desktop_page import DesktopPage
from support.flow_runs import CONCEALED, publish_flow, step
from support.widget_page import WidgetPage

PIN = "secret 4711"


def test_a_visitor_chooses_and_answers_in_private_and_the_agent_reads_the_transcript(centre, people):
    queue = centre.queue()
    flow = publish_flow(
        centre,
        step("menu", "menu", text="Topic?", options=[{"label": "Orders"}, {"label": "Billing"}], invalid="agent"),
        step("pin", "ask", text="Your PIN?", sensitive=True, valid=f"answer == '{PIN}'", saveAs="pin", invalid="agent"),
        step("rate", "survey", name="ease", text="Was that easy?"),
        step("agent", "transfer", queue=queue),
    )
    widget = WidgetPage(people.visitor(centre.deployment(queue, flow=flow))).start()
    widget.send("Hello")
    expect(widget.status).to_have_text("Chatting with our automated assistant")
    widget.log.get_by_role("button", name="Billing").click()

    private = widget.panel.get_by_role("textbox", name="Private answer")
    expect(private).to_be_visible()
    widget.page.reload()
    widget.open()
    private.fill(PIN)
    expect(widget.composer).to_be_hidden()
    assert PIN not in widget.page.evaluate("JSON.stringify([localStorage, sessionStorage])")
    assert_accessible(widget.page)
    private.press("Enter")
    widget.log.get_by_role("button", name="4", exact=True).click()

    transcript = ["Hello", "Topic?", "Billing", "Your PIN?", CONCEALED, "Was that easy?", "4"]
    widget.expect_messages(transcript)
    desktop = DesktopPage(people.signed_in(centre.agent("Ann Lee", queue))).go_on_queue()
    desktop.accept_offer()
    desktop.expect_messages(transcript)
