"""The behaviour that WhatsApp, Facebook and Instagram have in common."""

import pytest

from support.api import pointers, refused
from support.channels import ChannelAgent
from support.providers.facebook import Facebook
from support.providers.instagram import Instagram
from support.providers.whatsapp import WhatsApp
from support.waiting import until, until_equal


@pytest.fixture(params=[WhatsApp, Facebook, Instagram])
def provider(request, centre):
    with request.param(centre) as provider:
        yield provider.connect(centre.queue())


def test_the_callback_url_is_verified_only_with_the_token(provider):
    def verify(token, mode="subscribe"):
        query = {"hub.mode": mode, "hub.verify_token": token, "hub.challenge": "1158201444"}
        return provider.outside.request("GET", f"{provider.path}/webhook", params=query)

    response = verify("verify me")
    assert (response.text, response.headers["content-type"]) == ("1158201444", "text/plain; charset=utf-8")
    refused(verify("another"), 401)
    refused(verify(""), 401)
    refused(verify("verify me", mode="other"), 400)


def test_bad_webhooks_and_settings_are_refused(centre, provider):
    refused(provider.call_webhook(b"{}", {}), 401)
    refused(provider.call_webhook(b"{", {"X-Hub-Signature-256": f"sha256={provider.sign(b'{')}"}), 400)

    settings = provider.settings() | {"name": "New", "routing": {"queue": centre.queue()}, "division": centre.division}
    [id_field] = [name for name, value in settings.items() if value == provider.object_id]
    for field, value in {id_field: "my page", "appSecret": None}.items():
        response = centre.admin.request("PUT", f"/{provider.kind}/{centre.id('New')}", settings | {field: value})
        assert pointers(response) == [f"/{field}"]


def test_one_callback_url_serves_only_the_accounts_of_its_app(centre, provider):
    kind = type(provider)
    others = [kind(centre, "Sister", app=provider), Facebook(centre, "Page", app=provider), kind(centre, "Foreign")]
    for other in others:
        provider.enter_context(other).connect(centre.queue(other.name))
    foreign = others[-1]
    foreign.app, foreign.secret = provider, provider.secret

    for other in others:
        other.write(other.new_customer(), f"To {other.name}")

    assert [account.status()["received"] for account in (provider, *others)] == [0, 1, 1, 0]
    [conversation] = centre.conversations(centre.id("Sister"), 1)
    until_equal(lambda: centre.transcript(conversation), [("customer", "To Sister")])


def test_the_connection_test_names_what_would_stop_webhooks(centre, provider):
    def failure():
        result = centre.admin.post(f"{provider.path}/test")
        return "" if result["succeeded"] else result["detail"]

    provider.is_subscribed = False
    assert "no app is subscribed" in failure()
    provider.secret = "the secret was reset at Meta"
    assert "app secret" in failure()


def test_a_rate_limit_and_an_expired_token_only_delay_a_reply(centre, provider):
    agent, customer = ChannelAgent(centre, centre.queue()), provider.new_customer()
    provider.write(customer, "Hello")
    agent.accept()
    provider.throttled = 1
    agent.expect_delivery(agent.reply("One"), "sent")

    expired, provider.token = provider.token, "EAArenewed"
    agent.reply("Two")
    until(lambda: "Meta error 190" in str(provider.status()["faults"]), "the fault")
    assert expired not in str(provider.status())
    provider.connect(centre.queue())

    until_equal(lambda: provider.texts(customer), ["One", "Two"])
