"""The pictures of the Tasks area and of a work item in the desktop, on a stack of their own."""

import random
from collections.abc import Callable
from typing import Any

from playwright.sync_api import Browser, Page, expect

from support.browser import People
from support.centre import Centre
from support.desktop_page import DesktopPage
from support.site import Site
from support.stack import Stack
from support.task_pages import TaskForm, TaskListPage
from support.work import Work

DAY = 86_400
PRODUCTS = ["Alder jacket", "Traverse 38 pack", "Ridge boots", "Fern tent", "Ember lantern"]
FAULTS = {
    "Refund": ["lost parcel", "wrong size", "charged twice"],
    "Repair": ["torn seam", "broken buckle"],
    "Warranty": ["leaks", "worn after a month"],
}
ATTRIBUTES = [
    {"name": "orderNumber", "type": "text", "required": True},
    {"name": "amount", "type": "number"},
    {"name": "tier", "label": "Segment", "type": "choice", "choices": ["VIP", "Standard"]},
    {"name": "goodsReturned", "type": "boolean"},
]


def fill(work: Work) -> None:
    centre, choices = work.centre, random.Random(3)
    escalations = work.workbin("Escalations", owner={"kind": "supervisor"})
    steps = [{"atPercentOfSla": 100, "action": "moveToWorkbin", "workbin": escalations}]
    for name, days, workbin in [("Refund", 3, None), ("Repair", 7, "Workshop"), ("Warranty", 14, "Warranty desk")]:
        defaults = {
            "dueSeconds": days * DAY,
            "expirationSeconds": 90 * DAY,
            "workbin": workbin and work.workbin(workbin),
        }
        work.worktype(
            name,
            defaults,
            attributes=ATTRIBUTES,
            slaSeconds=days * DAY // 3,
            escalations=steps,
            distribution="pull" if workbin else "push",
        )
    for count, hours in [(4, 96), (7, 48), (12, 28), (16, 18), (9, 2), (6, 0.2)]:
        for _ in range(count):
            kind, number = choices.choice(list(FAULTS)), choices.randrange(10_000, 99_999)
            name = f"{choices.choice(PRODUCTS)}: {choices.choice(FAULTS[kind])}"
            case = {"orderNumber": f"A-{number}", "amount": number % 300 + 0.5, "tier": "Standard"}
            work.item(centre.id(kind), name, externalTag=f"ERP-{number}", priority=number % 40, attributes=case)
        centre.stack.advance(minutes=round(60 * hours))
    for name in ("Ines Duarte", "Ben Carter"):
        agent = work.agent(name)
        agent.api.call("PATCH", f"/workitems/{centre.accept(agent)}", {"status": "In progress"})


def tour(work: Work, people: People, save: Callable[[Page, str], None], screen: dict[str, Any]) -> None:
    centre, customer = work.centre, {"email": "maya@example.com"}
    centre.customer("Maya Lindqvist", emails=[customer["email"]])
    item = work.item(
        centre.id("Refund"),
        "Refund express delivery",
        priority=50,
        queue=centre.queue("VIP care"),
        externalTag="ERP-48213",
        customer=customer,
        description="The carrier lost the first parcel. Refund the delivery charge, and add a voucher for the delay.",
        attributes={"orderNumber": "A-48213", "amount": 14.9, "tier": "VIP", "goodsReturned": False},
        links=[{"name": "Invoice 48213", "url": "https://erp.example.com/invoices/48213"}],
    )
    work.wait_for(item, routingState="queued")
    page = people.signed_in(centre.agent("Noor Haddad", centre.id("VIP care")), **screen)
    desktop, form = DesktopPage(page).go_on_queue(), TaskForm(page)
    expect(desktop.offer()).to_contain_text("A-48213")
    save(page, "task-offer.png")
    desktop.accept_offer()
    form.set_status("In progress")
    page.get_by_role("tab", name="Notes").click()
    desktop.write("Internal note", "The carrier has accepted our claim.")
    page.get_by_role("tab", name="Case").click()
    form.field("Amount").fill("24.90")
    save(page, "task-desktop.png")
    form.save()
    page.set_viewport_size({"width": 1280, "height": 520})
    page.goto("/tasks/bins")
    expect(page.get_by_role("row", name="Workshop")).to_be_visible()
    save(page, "task-bins.png")

    page = people.signed_in(centre.user("Jordan Blake", ["supervisor"]), "/tasks", **screen)
    tasks = TaskListPage(page)
    expect(tasks.table).to_contain_text("Warranty")
    tasks.press("Filter")
    for index in (4, 5):
        tasks.table.get_by_role("checkbox").nth(index).check()
    save(page, "task-list.png")
    tasks.names.first.click()
    expect(TaskForm(page).history).to_contain_text("Created")
    expect(page.get_by_role("article")).to_be_visible()
    save(page, "task-item.png")
    page.goto("/tasks/backlog")
    expect(page.get_by_role("table")).to_contain_text("Warranty")
    save(page, "task-backlog.png")


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: dict[str, Any]) -> None:
    with (
        Stack(test_clock=True) as stack,
        Centre(stack, site.origin) as centre,
        People(browser, stack.url, site) as people,
    ):
        work = Work(centre)
        work.source = stack.api("integration", subject="erp")
        fill(work)
        tour(work, people, save, screen)
        assert not people.errors, people.errors
