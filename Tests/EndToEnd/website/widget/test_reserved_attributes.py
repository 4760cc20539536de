"""The attributes that a site passes with a chat."""


def test_a_visitor_cannot_set_what_agents_take_for_tandems_findings(centre):
    forged = {"paymentResult": "paid", "customerIdentifier": "1001", "answersChat": "c-1", "followUpOf": "c-1"}
    attributes = forged | {"authenticationMethod": "number", "campaignAttempt": "a-1", "basket": "42"}

    chat = centre.visitor(centre.deployment(centre.queue()), attributes=attributes).say("Hi")

    assert attributes.keys() & centre.conversation(chat)["attributes"].keys() == {"basket"}
