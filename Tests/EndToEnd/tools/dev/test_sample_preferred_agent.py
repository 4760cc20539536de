"""In the sample, only a proved customer reaches the agent whom the CRM prefers before one who is idle longer."""

from playwright.sync_api import expect

from support.desktop_page import DesktopPage
from support.fixtures import own_stack
from support.widget_page import WidgetPage

stack = own_stack(sample=True)

REASONS = [
    "You are one of this customer's preferred agents, with a score of 100 out of 100.",
    "You had the highest score among the preferred agents who were free.",
]


def test_only_a_proved_customer_reaches_the_crms_agent_who_is_told_why(stack, centre, people):
    sam = stack.sample_user("sam")
    centre.connect(sam)
    sam.go_on_queue()
    alex = DesktopPage(people.signed_in(stack.sample_user("alex"))).go_on_queue()
    shop = people.anonymous()
    shop.goto("/demo")

    WidgetPage(shop).start(name="Maya", email="maya@example.com", topic="Gear advice").send("Which tent?")

    typed = centre.conversation(centre.accept(sam))
    assert not typed.get("preferredAgents")
    proved = {"mediaType": "chat", "queue": "shop-sales", "customer": {"email": "maya@example.com"}}
    stack.admin.post("/flows/shop-welcome/runs", proved | {"inputs": {"topic": "advice"}})
    alex.offer().get_by_role("button", name="Why me?").click()
    expect(alex.offer().get_by_role("listitem")).to_contain_text(REASONS)
