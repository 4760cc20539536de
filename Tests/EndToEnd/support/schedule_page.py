"""The page of a schedule, as its planner uses it."""

import re
from datetime import date

from playwright.sync_api import Locator, Page, expect


class SchedulePage:
    def __init__(self, page: Page) -> None:
        self.page = page
        self.dialog = page.get_by_role("dialog")
        self.summary = page.locator(".schedule-summary")

    def button(self, name: str) -> Locator:
        return self.page.get_by_role("button", name=name, exact=True)

    def cell(self, agent: str, day: date | None = None) -> Locator:
        """Returns an agent's day, by the agent's name. The week view needs `day`."""
        weekday = f"{day:%a}" if day else ""
        return self.page.get_by_role("button", name=re.compile(f"^{agent}, {weekday}"))

    def expect_day(self, agent: str, text: str, day: date | None = None) -> None:
        """`text` has a hyphen between two times."""
        expected = re.escape(text.replace("-", "\N{EN DASH}"))
        expect(self.cell(agent, day)).to_have_accessible_name(re.compile(f"^[^:]+: {expected}$"))

    def expect_saved(self) -> None:
        expect(self.page.get_by_text("Saved", exact=True)).to_be_visible()

    def hold(self, part: Locator, *, hours: float = 0, onto: Locator | None = None) -> None:
        """Drags a part of a shift along the timeline or onto another cell, and keeps the button down."""
        part.hover()
        box, target = part.bounding_box(), (onto or part).bounding_box()
        assert box
        assert target
        x = box["x"] + box["width"] / 2
        if hours:
            x += hours * self.page.locator(".schedule-hours span").first.evaluate(
                "e => e.getBoundingClientRect().width"
            )
        elif not target["x"] <= x <= target["x"] + target["width"]:
            x = target["x"] + target["width"] / 2
        self.page.mouse.down()
        self.page.mouse.move(x, target["y"] + target["height"] / 2, steps=3)

    def drag(self, part: Locator, *, hours: float = 0, onto: Locator | None = None) -> None:
        self.hold(part, hours=hours, onto=onto)
        self.page.mouse.up()

    def bar(self, agent: str, day: date | None = None) -> Locator:
        return self.cell(agent, day).locator(".schedule-shift")

    def choose(self, item: str) -> None:
        """Chooses from the header's menu."""
        self.button("More").click()
        self.page.get_by_role("menuitem", name=item).click()

    def confirm(self, name: str) -> None:
        self.dialog.get_by_role("button", name=name, exact=True).click()
        expect(self.dialog).to_have_count(0)
