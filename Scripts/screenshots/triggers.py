"""The pictures of triggers and of the task reports."""

from collections.abc import Callable

from playwright.sync_api import Browser, Page, expect

from support.api import Json
from support.browser import People
from support.centre import Centre
from support.receiver import Receiver, Reply
from support.site import Site
from support.stack import Stack
from support.waiting import until

# The tasks that are created and completed in each hour.
HOURS = [(6, 1), (9, 3), (7, 5), (3, 6), (4, 8), (2, 7)]


def play_day(stack: Stack) -> None:
    until(lambda: len(stack.admin.get("/workitems")["items"]) > 20, "the sample's tasks")
    for hour, (created, completed) in enumerate(HOURS):
        stack.advance(hours=1)
        for number in range(created):
            order, amount = f"FW-72{hour}{number}", 39 + 25 * number
            task = {"worktype": "refund", "name": f"Refund for order {order}", "externalTag": f"RET-9{hour}{number}"}
            attributes = {"order": order, "amount": amount}
            stack.admin.post("/workitems", task | {"businessValue": amount, "attributes": attributes})
        for item in stack.admin.get("/workitems", worktype="refund", sort="createdAt", limit=completed)["items"]:
            stack.admin.post(f"/workitems/{item['id']}/complete", {})
        until(lambda: not stack.admin.get("/trigger-runs", state="pending")["items"], "the runs")


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: Json) -> None:
    with (
        Stack(sample=True, test_clock=True) as stack,
        Centre(stack, site.origin) as centre,
        Receiver(centre) as receiver,
        People(browser, stack.url, site) as people,
    ):
        trigger = {"name": "Pay refunds", "division": "shop", "events": ["completed"], "worktypes": ["refund"]}
        call = {"url": receiver.url, "secret": receiver.secret, "attributes": ["order", "amount"], "retryHours": 0}
        stack.admin.put("/triggers/pay-refunds", trigger | call | {"condition": 'item.status == "Refunded"'})
        receiver.respond = lambda _: Reply(503 if len(receiver.requests) % 9 == 0 else 200)
        play_day(stack)
        page = people.signed_in(stack.sample_user("admin"), "/automation/triggers?tab=runs", **screen)
        expect(page.get_by_role("table")).to_be_visible()
        save(page, "triggers-runs.png")

        page.goto("/automation/flows/shop-late-task?panel=simulate")
        expect(page.get_by_role("log")).to_contain_text("The run ended.")
        save(page, "triggers-flow.png")

        page.goto("/reports/backlog")
        expect(page.get_by_role("slider")).to_have_count(2)
        save(page, "reports-backlog.png")

        page.set_viewport_size({"width": 1280, "height": 1400})
        page.goto("/automation/triggers/pay-refunds")
        page.get_by_label("Condition").fill("item.attributes.amount > 20")
        page.get_by_label("URL", exact=True).fill("https://payments.fernway.example/refunds")
        page.get_by_label("Retry for").fill("72")
        page.get_by_role("button", name="Preview").click()
        expect(page.get_by_text("The trigger would run.")).to_be_visible()
        save(page, "triggers-editor.png")
        assert not people.errors, people.errors
