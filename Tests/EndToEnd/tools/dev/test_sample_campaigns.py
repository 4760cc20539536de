"""The sample's campaigns, on `tandemctl dev --sample --voice`."""

import re

from support.fixtures import own_stack
from support.outbound import Campaign
from support.telephony.tones import Tone
from support.waiting import until

stack = own_stack(sample=True, voice=True)


def test_the_sample_can_reach_nobody(stack):
    assert [one["state"] for one in stack.admin.get("/campaign-statuses")["items"]] == ["off"] * 3
    assert [trunk["enabled"] for trunk in stack.admin.get("/trunks")["items"]] == [False]
    contacts = [one["values"] for one in stack.admin.get("/contact-lists/shop-customers/contacts")["items"]]
    assert len(contacts) == 13
    for contact in contacts:
        assert re.fullmatch(r"\+447700900\d{3}|\+120655501\d\d|\+6125550\d{4}", contact["phone"])
        assert contact["email"].endswith("@example.com")
    assert len(stack.admin.get("/do-not-contact-lists/shop-opt-outs/entries")["items"]) == 3


def test_alex_gets_a_preview_at_any_hour_and_its_call_finds_no_trunk(stack, centre, calls):
    alex = calls.desk_phone(stack.sample_user("alex"), Tone.AGENT, auto_answer=True)
    centre.connect(alex.user)
    alex.go_on_queue()
    campaign = Campaign(stack.sample_user("supervisor").api, "shop-renewals").start()

    conversation = until(lambda: [one["conversation"] for one in campaign.attempts() if "conversation" in one], "one")[
        0
    ]
    path = f"/conversations/{conversation}/campaign"
    until(lambda: centre.conversation(conversation)["state"] == "connected", "the preview to reach alex")
    assert alex.api.get(path)["isPreview"]
    alex.api.post("/phone/calls", {"conversation": conversation})

    until(lambda: alex.api.get(path)["attempt"].get("endedAt"), "the attempt to end")
    attempt = alex.api.get(path)["attempt"]
    assert (attempt["placed"], attempt["detail"]) == (False, "No trunk was available.")
