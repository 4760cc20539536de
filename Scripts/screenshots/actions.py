"""The pictures of data actions and integrations."""

from collections.abc import Callable

from playwright.sync_api import Browser, Page, expect

from support.action_flow import ActionFlow
from support.api import Json
from support.browser import People
from support.centre import Centre
from support.crm import Crm
from support.json_server import Reply
from support.site import Site
from support.stack import Stack


def make_calls(stack: Stack, centre: Centre, crm: Crm) -> str:
    """Calls a look-up for some hours, with a short outage. Returns the action's id."""
    crm.add_contact("Maya Lindqvist", account="1001", level="Gold", cardNumber="4111111111111111")
    crm.connect(name="Loyalty club", authentication="oauth")
    action = crm.find_action(
        "Find a club member",
        description="Returns the level of a member of the loyalty club.",
        inputs=[{"name": "account"}],
        rest={"path": "/contacts", "query": [{"name": "account", "value": "{{input.account}}"}]},
        outputs=[
            {"name": "level", "value": "body.contacts[0].level"},
            {"name": "card", "value": "body.contacts[0].cardNumber", "sensitive": True},
        ],
        retries=0,
    )
    flow = ActionFlow(centre, action, account="1001")
    for calls, failures in [(1, 0), (3, 0), (5, 0), (8, 2), (7, 1), (5, 0), (6, 0), (4, 0)]:
        stack.advance(hours=1)
        crm.replies = [Reply({}, 503)] * failures
        for _ in range(calls):
            flow.succeeds()
    return action


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: Json) -> None:
    with (
        Stack(sample=True, test_clock=True) as stack,
        People(browser, stack.url, site) as people,
        Centre(stack, site.origin) as centre,
        Crm(centre) as crm,
    ):
        centre.division, centre.integration = "shop", stack.api("integration")
        action = make_calls(stack, centre, crm)
        page = people.signed_in(stack.sample_user("admin"), f"/automation/actions/{action}", **screen)
        page.get_by_role("region", name="Test").get_by_label("account").fill("1001")
        page.get_by_role("button", name="Run test").click()
        expect(page.get_by_text("Succeeded")).to_be_visible()
        save(page, "data-action-editor.png")
        for path, text, name in [
            (f"actions/{action}?tab=activity", "Error response", "data-action-activity.png"),
            ("actions", "Find a club member", "data-actions.png"),
            ("integrations", "Loyalty club", "integrations.png"),
            ("integrations/~new?template=salesforce", "Token URL", "integration-editor.png"),
        ]:
            page.goto(f"{stack.url}/automation/{path}")
            expect(page.get_by_text(text)).to_be_visible()
            save(page, name)
        assert not people.errors, people.errors
