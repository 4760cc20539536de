"""`routing.subscriber` in the cluster. The checks of CE19 cover it through a social account."""

from support.api import pointers
from support.channels import ChannelAgent
from support.waiting import until


def request(queue, subscriber, media="social"):
    return {"mediaType": media, "queue": queue, "routing": {"subscriber": subscriber.id}}


def offer(centre, agent):
    return until(lambda: centre.offers(agent), f"an offer to {agent.name}")[0]


def test_a_denied_offer_is_parked_and_a_transfer_ends_the_subscription(centre):
    queue = centre.queue(declineAction="notResponding")
    ben, ann = (ChannelAgent(centre, queue, name=name).user for name in ("Ben", "Ann"))
    id = centre.integration.post("/conversations", request(queue, ann))["id"]

    assert offer(centre, ann)["subscribed"]
    ann.api.post(f"/offers/{offer(centre, ann)['offerId']}/decline")
    centre.wait_for_state(id, "parked")
    assert centre.conversation(id)["owner"] == ann.id
    assert ann.api.get(f"/agents/{ann.id}")["routingStatus"] != "notResponding"

    ann.api.post(f"/conversations/{id}/transfer", {"agent": ben.id})
    centre.accept(ben)
    ben.api.post(f"/conversations/{id}/transfer", {"agent": ann.id})
    assert "subscribed" not in offer(centre, ann)


def test_a_subscriber_who_leaves_gives_the_offer_back(centre):
    queue = centre.queue()
    ben, ann = (ChannelAgent(centre, queue, name=name).user for name in ("Ben", "Ann"))
    id = centre.integration.post("/conversations", request(queue, ann))["id"]
    offer(centre, ann)

    ann.go_off_queue()

    ben.api.post(f"/offers/{offer(centre, ben)['offerId']}/decline")
    centre.wait_for_state(id, "waiting")


def test_a_live_customer_cannot_have_a_subscriber(centre):
    chat = request(centre.queue(), centre.agent("Ann"), "chat")
    assert pointers(centre.integration.request("POST", "/conversations", chat)) == ["/routing/subscriber"]
