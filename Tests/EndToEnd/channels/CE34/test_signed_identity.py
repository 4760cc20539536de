"""CE34, messaging: a site vouches for its signed-in customer."""

import jwt
import pytest
from playwright.sync_api import expect

from support.api import Api, refused
from support.browser import PHONE
from support.signed_identity import SECRET, SIGNING, identify, sign
from support.waiting import until
from support.widget_page import WidgetPage

pytestmark = pytest.mark.moves_clock


def signed_in(people, deployment, identity, **options):
    widget = WidgetPage(people.visitor(deployment, **options))
    assert identify(widget, identity) is None
    return widget.open()


def resume(centre, deployment, identity, **fields):
    site = Api(centre.url, origin=centre.origin)
    return site.request("POST", f"/widget/deployments/{deployment}/identity", {"identity": identity, **fields})


def serving(centre, queue):
    agent = centre.agent("Ann Lee", queue)
    centre.connect(agent)
    agent.go_on_queue()
    return agent


@pytest.mark.main_path
def test_CE34_check_19_the_thread_of_a_signed_in_customer_follows_them_across_devices(stack, centre, people):
    queue = centre.queue(afterContactWork="none")
    deployment = centre.deployment(queue, mode="messaging", askName=True, askEmail=True, **SIGNING)
    maya = centre.customer("Maya Lin", emails=[centre.email("maya")])
    until(lambda: centre.admin.get("/customers", email=centre.email("maya"))["items"], "the address to be known")
    agent = serving(centre, queue)
    laptop = signed_in(people, deployment, sign(centre, "maya"))

    laptop.send("Where is my tent?")
    conversation = centre.accept(agent)
    stored = centre.conversation(conversation)
    assert stored["customerId"] == maya and not stored.get("customerUnverified")

    phone = signed_in(people, deployment, sign(centre, "maya"), viewport=PHONE)
    phone.expect_messages(["Where is my tent?"])
    agent.api.post(f"/conversations/{conversation}/messages", {"text": "It arrives on Friday."})
    laptop.expect_messages(["It arrives on Friday."], "agent")
    phone.send("Thank you")
    thread = ["Where is my tent?", "It arrives on Friday.", "Thank you"]
    for device in (laptop, phone):
        device.expect_messages(thread)

    impostor = centre.visitor(deployment, email=centre.email("maya"))
    assert centre.conversation(impostor.say("It is me"))["customerUnverified"]
    assert impostor.texts() == ["It is me"]

    agent.api.post(f"/conversations/{conversation}/end")
    for device in (laptop, phone):
        device.page.close()
    stack.advance(hours=80)
    signed_in(people, deployment, sign(centre, "maya")).expect_messages(thread)


def test_a_shared_computer_shows_nothing_of_the_previous_user(centre, people):
    deployment = centre.deployment(centre.queue(), **SIGNING)
    widget = signed_in(people, deployment, sign(centre, "maya"))
    widget.send("Maya's question")
    widget.composer.fill("Maya's draft")
    tab = WidgetPage(widget.page.context.new_page())
    tab.page.goto(widget.page.url)

    # A page on which the site names no user, as after its own session has ended.
    expect(tab.open().composer).to_have_value("")
    tab.expect_messages([])
    identify(tab, sign(centre, "maya"))
    tab.expect_messages(["Maya's question"])
    expect(tab.composer).to_have_value("Maya's draft")

    identify(tab, sign(centre, "tom"))
    for each in (tab, widget):
        each.expect_messages([])
        expect(each.composer).to_have_value("")
    tab.send("Tom's question")
    widget.expect_messages([])

    identify(tab, None)
    tab.expect_messages([])
    assert tab.page.evaluate("localStorage.length") == 0
    identify(tab, sign(centre, "maya"))
    tab.expect_messages(["Maya's question"])
    tab.page.evaluate("TandemChat.reset()")
    tab.open().expect_messages([])
    assert tab.page.evaluate("localStorage.length") == 0


def test_an_expired_identity_is_renewed_by_the_site_or_hides_the_thread(stack, centre, people):
    deployment = centre.deployment(centre.queue(), mode="messaging", **SIGNING)
    widget = signed_in(people, deployment, sign(centre, "maya", seconds=600))
    widget.send("First")

    widget.page.evaluate("(identity) => { window.identity = identity; }", sign(centre, "maya", seconds=1500))
    stack.advance(minutes=11)
    widget.send("Second")
    widget.expect_messages(["First", "Second"])

    widget.composer.fill("Unsent")
    stack.advance(minutes=15)
    widget.page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
    expect(widget.notice).to_contain_text("Sign in again")
    widget.expect_messages([])
    assert "expired" in widget.page.evaluate("new Promise((done) => TandemChat.subscribe(done))")["identityError"]
    assert "signature" in identify(widget, sign(centre, "maya", secret="x" * 32))
    widget.expect_messages([])

    assert identify(widget, sign(centre, "maya")) is None
    widget.expect_messages(["First", "Second"])
    expect(widget.composer).to_have_value("Unsent")


def test_a_guest_who_signs_in_keeps_the_chat_and_is_verified(centre, people):
    queue = centre.queue()
    deployment = centre.deployment(queue, **SIGNING)
    widget = WidgetPage(people.visitor(deployment)).start()
    widget.send("Before the sign-in")
    [conversation] = centre.conversations(queue, 1)
    saved = "JSON.parse(localStorage[Object.keys(localStorage).find((key) => key.endsWith(':session'))]).token"
    guest = Api(centre.url, widget.page.evaluate(saved), centre.origin)

    identify(widget, sign(centre, "maya"))
    widget.send("After it")

    widget.expect_messages(["Before the sign-in", "After it"])
    assert centre.admin.get(f"/conversations/{conversation}/customer")["emails"] == [centre.email("maya")]
    assert not centre.conversation(conversation).get("customerUnverified")
    refused(guest.request("GET", "/widget/messages"), 410)
    other = centre.visitor(deployment, email=centre.email("eve"))
    other.say("Another person's chat")
    assert "session" not in resume(centre, deployment, sign(centre, "tom"), guest=other.token).json()


def test_a_forged_or_expired_identity_is_refused_with_the_reason(centre):
    deployment = centre.deployment(centre.queue(), **SIGNING)
    cases = {
        "signature": sign(centre, "maya", secret="x" * 32),
        "HS256": jwt.encode({"sub": "maya"}, None, "none"),
        "not a JSON Web Token": "maya",
        "expired": sign(centre, "maya", seconds=-1),
        "claim exp": sign(centre, "maya", exp=None),
        "24 hours": sign(centre, "maya", seconds=2 * 86_400),
        "claim sub": sign(centre, "maya", sub=None),
        "aud": sign(centre, "maya", aud="another-deployment"),
    }
    site = Api(centre.url, origin=centre.origin)
    for reason, identity in cases.items():
        start = site.request("POST", f"/widget/deployments/{deployment}/sessions", {"identity": identity})
        for response in (resume(centre, deployment, identity), start):
            refused(response, 401, "identity-expired" if reason == "expired" else "invalid-identity")
            assert reason in response.json()["detail"]


def test_the_secret_is_write_only_and_can_be_rotated(centre):
    deployment = centre.deployment(centre.queue(), **SIGNING)
    path, new = f"/web-deployments/{deployment}", "the-next-secret-of-the-shop-in-2-steps"

    def accepted_after(**changes):
        centre.admin.put(path, centre.admin.get(path) | changes)
        return [key for key in (SECRET, new) if resume(centre, deployment, sign(centre, "maya", key)).is_success]

    assert "identitySecret" not in centre.admin.get(path)
    assert accepted_after(title="Help") == [SECRET]
    assert accepted_after(secondIdentitySecret=new) == [SECRET, new]
    assert accepted_after(identitySecret="x" * 32) == [new]
    assert accepted_after(signedIdentity=False) == []
    assert accepted_after(signedIdentity=True) == []


@pytest.mark.parametrize("mode", ["chat", "messaging"])
def test_a_customer_is_found_by_id_or_address_and_two_devices_share_one_conversation(centre, mode):
    deployment = centre.deployment(centre.queue(), mode=mode, **SIGNING)
    by_id = centre.customer("Maya", externalIds=[centre.id("crm-1")])
    by_address = centre.customer("Tom", emails=[centre.email("tom")])
    until(lambda: centre.admin.get("/customers", email=centre.email("tom"))["items"], "the address to be known")

    for user, crm, customer in [("maya", "crm-1", by_id), ("tom", "crm-2", by_address)]:
        identity = sign(centre, user, external_id=centre.id(crm))
        first, second = (centre.visitor(deployment, identity=identity, email="typed@example.com") for _ in range(2))
        conversation = first.say("One")
        assert second.say("Two") == conversation
        assert centre.conversation(conversation)["customerId"] == customer
