"""The staff's screens in the pseudo-language, whose texts have accents and are a third longer."""

import pytest
from playwright.sync_api import expect

from support.app_language import PSEUDO, text_defects, translated
from support.browser import LAPTOP, PHONE
from support.fixtures import own_stack
from support.providers.mail import Mail

# On a shared stack, the pages would also list the names that other tests have made.
stack = own_stack()

DATA = [
    *["Ann Lee", "Ada Byron", "Support", "Back office", "Shop", "Help", "Solved", "Account", "Parcel lost", "My order"],
    *["Claim", "Check the claim", "Open", "Sue Park", "Tandem"],
]
PAGES = [
    *["/desktop", "/search", "/team", "/directory", "/alerts", "/account", "/customers", "/customers/callbacks"],
    *["/tasks", "/tasks/bins", "/activity", "/activity/schedule", "/activity/time-off", "/activity/trades"],
    *["/activity/coaching", "/activity/learning", "/activity/scorecard", "/calls", "/calls/settings"],
]
SUPERVISORS_PAGES = [
    *["/live", "/live/waiting", "/live/agents", "/tasks/backlog", "/reports/queues", "/reports/resolution"],
    *["/reports/exports", "/quality", "/quality/evaluations", "/workforce/schedules", "/outbound"],
]
ADMINISTRATORS_PAGES = [
    *["/admin", "/admin/organization", "/admin/users", "/admin/skills", "/admin/retention"],
    *["/admin/queues/~new", "/admin/macros/~new", "/admin/webhooks/~new", "/admin/number-plans/~new"],
    *["/admin/wrap-up-codes/~new", "/automation/flows"],
]
widths = pytest.mark.parametrize("viewport", [LAPTOP, PHONE], ids=["laptop", "phone"])


class Walk:
    """Collects the defects of each screen that a test visits."""

    def __init__(self, page):
        self.page = page
        self.defects = set()

    def look(self, shown):
        expect(shown.first).to_be_visible()
        expect(self.page.locator(".ui-skeleton, .ui-spinner")).to_have_count(0)
        self.defects |= text_defects(self.page, DATA)

    def button(self, name):
        return self.page.get_by_role("button", name=translated(name), exact=True)

    def look_inside(self, control, role):
        control.first.click()
        self.look(self.page.get_by_role(role))
        self.page.keyboard.press("Escape")
        expect(self.page.get_by_role(role)).to_have_count(0)

    def accept(self):
        self.look(self.button("Accept"))
        self.button("Accept").click()
        self.look(self.page.locator("[data-phase=active]"))


def on_queue(people, agent, viewport):
    walk = Walk(people.signed_in(agent, locale=PSEUDO, viewport=viewport))
    switch = walk.page.get_by_role("switch", name=translated("On queue"))
    switch.click()
    expect(switch).to_be_checked()
    return walk


def test_a_planted_fixed_text_and_a_clipped_one_are_found(people):
    page = people.anonymous(locale=PSEUDO)
    page.goto("/sign-in")
    walk = Walk(page)
    walk.look(walk.button("Sign in"))
    assert walk.defects == set()

    walk.button("Sign in").evaluate("""(button) => {
        Object.assign(button.style, { width: "30px", overflow: "hidden", whiteSpace: "nowrap" });
        button.after("Remember me");
        button.title = "Submit";
    }""")

    assert text_defects(page, []) == {"fixed: Remember me", "fixed: Submit", f"clipped: {translated('Sign in')}"}


@widths
def test_the_pages_have_no_fixed_or_clipped_text(centre, people, work, viewport):
    work.item(work.worktype())
    walk = Walk(people.signed_in(centre.agent("Ann Lee", work.queue), "about:blank", locale=PSEUDO, viewport=viewport))

    for path in PAGES:
        walk.page.goto(path)
        walk.look(walk.page.get_by_role("main").get_by_role("heading"))
    walk.look_inside(walk.page.locator(".shell-rail button:has(.ui-avatar)").last, "menu")

    assert not walk.defects, "\n".join(sorted(walk.defects))


@pytest.mark.parametrize("paths", [SUPERVISORS_PAGES, ADMINISTRATORS_PAGES], ids=["supervisor", "administrator"])
def test_the_other_roles_pages_have_no_fixed_or_clipped_text(centre, people, paths):
    centre.agent("Ann Lee", centre.queue())
    walk = Walk(people.signed_in(centre.user("Sue Park", ["admin"]), "about:blank", locale=PSEUDO, viewport=LAPTOP))

    for path in paths:
        walk.page.goto(path)
        walk.look(walk.page.get_by_role("main").get_by_role("heading"))

    assert not walk.defects, "\n".join(sorted(walk.defects))


@widths
def test_a_chat_has_no_fixed_or_clipped_text_from_offer_to_wrap_up(centre, people, viewport):
    queue = centre.queue(wrapUpCodes=[centre.wrap_up_code("Solved")])
    walk = on_queue(people, centre.agent("Ann Lee", queue), viewport)
    page = walk.page
    centre.customer("Ada Byron", emails=[address := centre.email("ada")])
    centre.visitor(centre.deployment(queue, askEmail=True), email=address, page="https://shop.example/1").say(
        "Parcel lost"
    )

    walk.accept()
    walk.look_inside(walk.button("More"), "menu")
    walk.look_inside(walk.button("Transfer"), "dialog")
    walk.button("End").click()
    walk.look(walk.button("End conversation"))
    walk.button("End conversation").click()
    walk.look(page.locator("form.wrap-up"))

    assert not walk.defects, "\n".join(sorted(walk.defects))


@widths
def test_an_email_has_no_fixed_or_clipped_text(centre, people, viewport):
    queue = centre.queue()
    walk = on_queue(people, centre.agent("Ann Lee", queue), viewport)
    with Mail(centre) as mail:
        mail.connect(queue)
        mail.write(centre.email("ada"), "Parcel lost")

        walk.accept()
        walk.look(walk.page.locator(".mail-card"))

    assert not walk.defects, "\n".join(sorted(walk.defects))


@widths
def test_a_task_has_no_fixed_or_clipped_text(centre, people, work, viewport):
    walk = on_queue(people, centre.agent("Ann Lee", work.queue), viewport)
    work.item(work.worktype())

    walk.accept()
    walk.look_inside(walk.button("More"), "menu")

    assert not walk.defects, "\n".join(sorted(walk.defects))
