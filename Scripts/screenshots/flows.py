"""The pictures of the flow editor and the flow reports, from real runs of the sample's order tracking."""

from collections.abc import Callable

from playwright.sync_api import Page, expect

from support.api import Api, Json
from support.flow_editor_page import FlowEditorPage
from support.stack import Stack
from support.waiting import until

FLOW = "shop-tracking"
ORDER = "FW-23881"
# The answers of each customer. A customer who has no more answers leaves.
CUSTOMERS = [
    [ORDER, "That is all", "5"],
    [],
    [ORDER, "Talk to a person"],
    ["23881", "Another order", ORDER, "That is all", "4"],
    [ORDER, "That is all", "5"],
    ["My jacket"],
    [ORDER, "That is all", "3"],
]


def talk(stack: Stack, api: Api, answers: list[str]) -> None:
    run = api.post(f"/flows/{FLOW}/runs", {"mediaType": "chat", "queue": "shop-support"})
    path, answered = f"/flow-runs/{run['id']}", 0

    def settled() -> Json:
        current = api.get(path)
        return (current["state"] != "running" or current.get("question", {}).get("message", 0) > answered) and current

    for number, text in enumerate(answers):
        answered = until(settled, "a question")["question"]["message"]
        stack.advance(seconds=9)
        api.post(f"{path}/input", {"id": str(number), "text": text})
    if until(settled, "a question or the end")["state"] != "completed":
        api.post(f"/conversations/{run['conversation']}/abandon", {})
    until(lambda: api.get(path)["state"] != "running", "the end of the run")


def capture_editor(page: Page, save: Callable[[Page, str], None]) -> None:
    editor = FlowEditorPage(page)
    page.goto("/automation/flows")
    editor.button("New flow").click()
    editor.field("Name").fill("Returns")
    editor.field("Queue").select_option("shop-support")
    page.get_by_role("radio", name="Self-service menu").check()
    save(page, "flow-starters.png")

    page.goto(f"/automation/flows/{FLOW}?step=get-order")
    expect(editor.step("get-order")).to_contain_text("Look up an order")
    expect(editor.button("Add to Inputs")).to_have_count(0)
    save(page, "flow-editor.png")
    editor.tab("Simulate")
    editor.reply(ORDER)
    expect(editor.button("That is all")).to_be_enabled()
    save(page, "flow-simulator.png")

    editor.step("not-found").click()
    editor.field("Message").fill("I could not find {{number}}.")
    editor.publish(2)
    expect(page.get_by_text("Published version 2")).to_be_visible()
    page.reload()
    editor.field("Message").fill("I could not find {{number}}. It is in your confirmation email.")
    editor.insert("Outcome", after="status")
    editor.field("Name").fill("Order found")
    editor.tab("Versions")
    expect(editor.step("outcome")).to_contain_text("Added")
    expect(page.get_by_role("tab", name="Problems")).to_have_text("Problems")
    editor.expect_saved()
    save(page, "flow-versions.png")


def play_days(stack: Stack) -> None:
    """Moves the clock by two days, which ends the sessions of the sample's users."""
    for day, count in enumerate((4, 7, 6)):
        if day > 0:
            stack.advance(hours=24)
        for answers in CUSTOMERS[:count]:
            talk(stack, stack.api("admin", "integration"), answers)


def capture_report(page: Page, save: Callable[[Page, str], None]) -> None:
    report = FlowEditorPage(page)
    page.goto(f"/automation/flow-reports/{FLOW}")
    expect(report.step("get-order")).to_contain_text("Look up an order")
    expect(page.get_by_role("list", name="Runs")).to_be_visible()
    save(page, "flow-report.png")
    report.tab("Outcomes")
    save(page, "flow-outcomes.png")
