"""New and upgraded installations mask cards unless someone chooses otherwise, and masking needs no database."""

from playwright.sync_api import expect

from support.api import pointers, refused
from support.browser import assert_accessible
from support.cards import Card
from support.centre import Centre
from support.fixtures import own_stack
from support.instance import Instance
from support.postgres import Postgres
from support.released import ReleaseNodes
from support.waiting import until, until_equal
from support.zone import ZONE

stack = own_stack()


def stored(api, text):
    api.put("/queues/cards", {"name": "Cards", "division": "main"})
    id = api.post("/conversations", {"mediaType": "chat", "queue": "cards"})["id"]
    return api.post(f"/conversations/{id}/messages", {"text": text, "from": "customer"})["text"]


def test_an_upgraded_cluster_masks_until_it_opts_out():
    card = Card()
    with ReleaseNodes(stored=True) as nodes:
        admin = nodes.api()
        assert admin.get("/card-masking") == {"enabled": True} and stored(admin, card.text) == card.masked
        refused(admin.request("PUT", "/organization", {"cardNumbers": "keep"}), 422)
        refused(admin.request("POST", "/conversations/c-1/redactions", {"message": 1}), 422, "version-floor-too-low")
        until(lambda: admin.get("/cluster/version-floor")["highestPossible"] >= 3, "all nodes to announce")
        nodes.control("version-floor", "raise", "3", "--yes")
        until_equal(nodes.formats, {25})
        assert admin.get("/card-masking") == {"enabled": True} and stored(admin, card.text) == card.masked

        assert pointers(admin.request("PUT", "/organization", {"cardNumbers": "hide"})) == ["/cardNumbers"]
        admin.put("/organization", {"cardNumbers": "keep"})
        admin.put("/organization", {"country": "DE"})
        until_equal(lambda: stored(admin, card.text), card.text)


def test_cards_are_masked_while_the_database_is_down(stack, site):
    card = Card()
    with (
        Postgres() as postgres,
        Instance(stack, database={"url": postgres.url}) as apps,
        Centre(stack, site.origin, apps.url) as centre,
    ):
        chat = centre.chat()
        with postgres.stopped():
            chat.visitor.say(f"{card.text} cvv 737")
            chat.reply(card.digits)
            assert chat.visitor.texts() == ["Hello", f"{card.masked} cvv •••", card.masked]
        apps.wait_until_ready()
        assert card.traces(stack) == []


def test_an_administrator_switches_masking_off_and_on(stack, centre, people):
    card, chat = Card(), centre.chat()
    stack.admin.put("/organization", {"country": "DE"})
    page = people.signed_in(centre.user("Ada", ["admin"]), "/admin/sensitive-text")
    switch = page.get_by_role("switch", name="Mask card numbers")
    expect(switch).to_be_checked()
    assert_accessible(page)

    switch.click()
    page.get_by_role("button", name="Stop masking").click()
    expect(switch).not_to_be_checked()
    assert stack.admin.get("/organization") == {"country": "DE", "timeZone": ZONE.key, "cardNumbers": "keep"}
    until_equal(lambda: (stored(stack.admin, card.text), chat.add_note(card.text)["text"]), (card.text, card.text))

    switch.click()
    expect(switch).to_be_checked()
    until_equal(lambda: (stored(stack.admin, card.text), chat.add_note(card.text)["text"]), (card.masked, card.masked))
