"""The pictures of decision tables and rules schemas, on a stack of their own."""

from collections.abc import Callable
from typing import Any

from playwright.sync_api import Browser, Page, expect

from support.api import Api, Json
from support.browser import People
from support.centre import Centre
from support.site import Site
from support.stack import Stack
from support.table_page import TablePage
from support.waiting import until_equal

ATTRIBUTES: list[Json] = [
    {"name": "tier", "type": "enum", "values": ["Gold", "Silver", "Standard"], "default": "Standard"},
    {"name": "topic", "type": "enum", "values": ["Order", "Return", "Invoice", "Advice"]},
    {"name": "amount", "type": "number", "minimum": 0, "default": 0, "description": "The order's value in euros"},
    {"name": "queue", "type": "queue"},
    {"name": "priority", "type": "integer", "minimum": 0, "maximum": 9},
]
RULES = [
    "Gold||>= 500|vip|9|Key accounts",
    "Gold|not(Invoice)||vip|7|",
    "|Return|> 200|returns|6|Needs approval",
    "|Return||returns||",
    "Gold, Silver|Invoice||billing|5|",
    "|Invoice||billing||",
    "Silver|Order, Advice|100..500|sales|4|Spring offer",
    "|Advice||sales|2|",
]
PATH = "/decision-tables/chat-routing"


def publish_tables(api: Api) -> None:
    api.put("/rules-schemas/shop", {"name": "Shop requests", "attributes": ATTRIBUTES})
    api.post("/rules-schemas/shop/publish")
    table = {
        "name": "Chat routing",
        "schema": "shop",
        "inputs": [{"attribute": name} for name in ("tier", "topic", "amount")],
        "outputs": [{"attribute": "queue", "default": "support"}, {"attribute": "priority", "default": 1}],
        "testCases": [
            {"name": "Large return", "inputs": {"topic": "Return", "amount": 320}, "expected": [{"priority": 6}]},
            {"name": "Gold invoice", "inputs": {"tier": "Gold", "topic": "Invoice"}, "expected": [{"priority": 5}]},
        ],
    }
    earlier = [rule.replace(">= 500", ">= 800") for rule in RULES if "Spring" not in rule]
    for rules, note in [(earlier, "First rules"), (RULES, "Spring offer")]:
        lines = [rule.split("|") for rule in rules]
        api.put(PATH, table | {"rows": [{"when": line[:3], "then": line[3:5], "note": line[5]} for line in lines]})
        api.post(f"{PATH}/publish", {"note": note})
    api.post(f"{PATH}/copy", {"id": "holiday-routing", "name": "Holiday routing"})
    for n in range(120):
        inputs = {"tier": ATTRIBUTES[0]["values"][n % 3], "topic": ATTRIBUTES[1]["values"][n % 4], "amount": 6 * n}
        api.post(f"{PATH}/evaluate", {"inputs": inputs})
    until_equal(lambda: api.get(f"{PATH}/usage")["versions"][0]["evaluations"], 120)


def tour(page: Page, save: Callable[[Page, str], None]) -> None:
    editor = TablePage(page)
    expect(page.get_by_role("link", name="Holiday routing")).to_be_visible()
    save(page, "decision-tables.png")
    page.get_by_role("link", name="Chat routing").click()
    editor.click("Large return")
    expect(editor.row(3).get_by_role("img", name="Matched")).to_be_visible()
    expect(editor.panel.get_by_text("Passes")).to_have_count(2)
    save(page, "decision-table.png")
    editor.show("Versions")
    editor.panel.get_by_role("button", name="Version 2").click()
    expect(editor.dialog.get_by_role("table")).to_be_visible()
    save(page, "decision-table-versions.png")
    page.goto("/automation/schemas/shop")
    page.get_by_role("button", name="Default and limits").nth(2).click()
    page.get_by_role("heading", name="Attributes").click()
    save(page, "rules-schema.png")


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: dict[str, Any]) -> None:
    with Stack() as stack, People(browser, stack.url, site) as people, Centre(stack, site.origin) as centre:
        for name in ("VIP", "Returns", "Billing", "Sales", "Support"):
            centre.admin.put(f"/queues/{name.lower()}", {"name": name, "mediaTypes": ["chat"]})
        publish_tables(stack.api("admin", subject="rita"))
        tour(people.signed_in(centre.user("Rita Shah", ["admin"]), "/automation/tables", **screen), save)
        assert not people.errors, people.errors
