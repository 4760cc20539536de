"""Campaigns as agents meet them: previews, scripts, wrap-up rules, recording, priorities and blending."""

import pytest

from support.dialer import NOT_FOUND
from support.recordings import recordings
from support.scripts import create_script, page, start_chat, text
from support.telephony.carrier import RING
from support.telephony.tones import Tone
from support.waiting import until, until_equal

pytestmark = pytest.mark.voice


def test_an_entry_that_is_added_during_a_preview_stops_its_call(dialer, outbound):
    ann = dialer.agent("Ann")
    listed, free = dialer.numbers(2)
    campaign = dialer.campaign([listed, free], "preview", doNotContactLists=[outbound.do_not_contact("Internal")])
    campaign.start()
    preview = dialer.preview(ann)
    assert (preview.number, preview.view["isBlocked"]) == (listed, False)

    outbound.do_not_contact("Internal", listed)

    assert ann.api.get(f"{preview.path}/campaign")["isBlocked"]
    preview.dial()
    campaign.wait_results(doNotContact=1)
    assert 'do-not-contact list "Internal"' in until(lambda: ann.api.get("/phone").get("notice"), "a notice")["text"]
    dialer.preview(ann).dial()
    campaign.wait_complete()
    assert dialer.dialled() == [free]


def test_a_skipped_preview_is_no_attempt_and_an_agent_can_opt_a_contact_out(dialer, outbound):
    ann = dialer.agent("Ann")
    skipped, leaving = dialer.numbers(2, 200)
    opt_outs = outbound.do_not_contact("Opt-outs")
    campaign = dialer.campaign([skipped, leaving], "preview", optOutList=opt_outs).start()

    dialer.preview(ann).skip()

    campaign.wait_results(declined=1)
    [contact] = campaign.contacts(state="waiting")
    assert (contact["contact"]["values"]["phone"], contact["reason"], contact["attempts"]) == (skipped, "declined", 0)
    preview = dialer.preview(ann).dial()
    call = dialer.call_to(leaving)
    assert ann.api.post(f"{preview.path}/campaign/actions", {"action": "doNotContact"})["isBlocked"]
    dialer.talk(call)
    campaign.wait_results(declined=1, live=1)
    assert (dialer.dialled(), outbound.entries(opt_outs)) == ([leaving], [leaving])


def test_an_open_preview_of_a_stopped_campaign_is_not_dialled_and_keeps_its_contact(dialer):
    ann = dialer.agent("Ann")
    [number] = dialer.numbers(1)
    campaign = dialer.campaign([number], "preview").start()
    preview = dialer.preview(ann)

    campaign.stop()
    preview.dial()

    campaign.wait_results(withdrawn=1)
    assert dialer.dialled() == []
    campaign.start()
    dialer.preview(ann).dial()
    campaign.wait_results(withdrawn=1, busy=1)


def test_a_progressive_campaign_previews_marked_contacts_and_follows_its_rules_before_an_attempt(dialer, outbound):
    ann = dialer.agent("Ann")
    marked, gold, disputed, plain = dialer.numbers(4)
    levels = [{"phone": gold, "level": "gold"}, {"phone": disputed, "level": "disputed"}]
    contacts = outbound.contact_list(
        [{"phone": marked, "exact": "yes"}, *levels, plain], types={"exact": "previewOnly"}
    )
    rules = outbound.rule_set(
        ("beforeAttempt", 'level == "gold"', "preview"), ("beforeAttempt", 'level == "disputed"', "skip")
    )
    campaign = dialer.campaign(contacts, "progressive", ruleSet=rules).start()

    for number in (marked, gold):
        preview = dialer.preview(ann)
        assert preview.number == number and number not in dialer.dialled()
        preview.dial()
        dialer.call_to(number)

    campaign.wait_complete()
    modes = {one["address"]: one["mode"] for one in campaign.attempts() if one["placed"]}
    assert modes == {marked: "preview", gold: "preview", plain: "progressive"}
    assert (sorted(dialer.dialled()), campaign.reasons()[disputed]) == ([marked, gold, plain], "rule")


def test_rules_after_an_attempt_escalate_from_agentless_to_preview(dialer, outbound):
    ann = dialer.agent("Ann")
    [busy], [bad] = dialer.numbers(1), dialer.numbers(1, NOT_FOUND)
    escalated = outbound.contact_list(name="Escalated", types={"phone": "phone", "name": "text"})
    rules = outbound.rule_set(
        ("afterAttempt", 'attempt.result == "badNumber"', "uncallable"),
        ("afterAttempt", 'attempt.result == "busy" && attempt.count == 1', "retry", {"minutes": 0}),
        ("afterAttempt", "attempt.count == 2", "addToList", {"list": escalated}),
        ("afterAttempt", "attempt.count == 2", "finish"),
    )
    dialer.campaign(escalated, "preview", name="Follow-up", alwaysRunning=True).start()
    automatic = dialer.campaign([{"phone": busy, "name": "Ben Okri"}, bad], ruleSet=rules, limits={"perContact": 5})

    automatic.start().wait_complete()

    assert sorted(dialer.dialled()) == [busy, busy, bad]
    assert [one["contact"]["callable"] for one in automatic.contacts()] == [True, False]
    values = dialer.preview(ann).view["values"]
    assert values == [{"label": "phone", "value": busy}, {"label": "name", "value": "Ben Okri"}]


def test_wrap_up_codes_retry_opt_out_and_make_uncallable(dialer, outbound, calls, centre):
    later, stop, moved, sold = codes = [centre.wrap_up_code(name) for name in ("Later", "Stop", "Moved", "Sold")]
    dialer.queue = calls.queue(wrapUpCodes=codes, afterContactWork={"kind": "mandatory"})
    ann = dialer.agent("Ann")
    actions = {later: "retry", stop: "doNotContact", moved: "uncallable"}
    rules = [("afterWrapUp", f'attempt.wrapUpCode == "{code}"', actions[code], {"minutes": 0}) for code in actions]
    leaving, gone, buyer = dialer.numbers(3, 200)
    opt_outs = outbound.do_not_contact("Opt-outs")
    settings = {"ruleSet": outbound.rule_set(*rules), "optOutList": opt_outs, "limits": {"perContact": 3}}
    campaign = dialer.campaign([leaving, gone, buyer], "progressive", **settings).start()

    handled = [(leaving, stop), (gone, moved), (buyer, later), (buyer, sold)]
    for _, code in handled:
        call, conversation = dialer.carrier.wait_call(), until(lambda: ann.call().get("conversation"), "a call")
        dialer.talk(call)
        until_equal(lambda id=conversation: centre.offers_made(id), [(ann.id, "wrapUp")])
        if code == later:
            # The retry must reopen the campaign.
            campaign.wait_complete()
        [segment] = centre.conversation(conversation)["segments"]
        ann.api.post(f"/segments/{segment['id']}/wrap-up", {"code": code})

    until_equal(lambda: [(one["address"], one.get("wrapUpCode")) for one in campaign.attempts()], handled)
    assert campaign.wait_complete()["today"]["wrapUpCodes"] == dict.fromkeys(codes, 1)
    assert outbound.entries(opt_outs) == [leaving]
    assert [one["contact"]["callable"] for one in campaign.contacts()] == [True, False, True]
    until(lambda: all(one.get("talkSeconds") and "wrapUpSeconds" in one for one in campaign.attempts()), "handle times")


def test_a_call_shows_the_caller_id_and_the_campaigns_script_and_is_recorded(dialer, calls, centre):
    calls.prompt("This call may be recorded.")
    dialer.queue = calls.queue(calls={"recordsOutbound": True})
    create_script(centre, page("start", text("How can I help?")), name="Inbound", queues=[dialer.queue])
    script = create_script(centre, page("start", text("{{attributes.campaignName}}: ask for {{attributes.name}}.")))
    ann = dialer.agent("Ann")
    [number] = dialer.numbers(1, 200)
    dialing = {"callerId": "+494011112222", "callerName": "Acme Ltd"}
    campaign = dialer.campaign([{"phone": number, "name": "Ben Okri"}], "progressive", dialing, script=script).start()

    call = dialer.call_to(number)

    assert call.caller == "+494011112222" and '"Acme Ltd"' in call.headers["from"]
    call.wait_hears({Tone.AGENT})
    ann.phone.wait_hears({Tone.CALLER})
    assert Tone.PROMPT in call.heard_tones()
    conversation = ann.call()["conversation"]
    blocks = ann.api.get(f"/conversations/{conversation}/guidance")["script"]["blocks"]
    assert [block["text"] for block in blocks] == ["Renewals: ask for Ben Okri."]
    call.hang_up()
    [recording] = recordings(centre.admin, conversation, 1)
    assert recording.tones() == [{Tone.CALLER}, {Tone.AGENT}]
    campaign.wait_results(live=1)
    assert [(one["conversation"], one["agent"]) for one in campaign.attempts()] == [(conversation, ann.id)]


def test_the_higher_priority_goes_first_and_equal_ones_take_turns(dialer):
    ann = dialer.agent("Ann", on_queue=False)
    first, second, urgent = (dialer.numbers(2) for _ in range(3))
    campaigns = [
        dialer.campaign(numbers, "progressive", {"priority": priority}, name).start()
        for name, numbers, priority in [("First", first, 2), ("Second", second, 2), ("Urgent", urgent, 4)]
    ]
    until(lambda: all(one.status()["contacts"]["states"] for one in campaigns), "the campaigns to read their lists")

    ann.go_on_queue()

    for campaign in campaigns:
        campaign.wait_complete()
    assert dialer.dialled() == [*urgent, first[0], second[0], first[1], second[1]]
    assert dialer.peak == 1


@pytest.mark.parametrize("mode", ["progressive", "preview"])
def test_an_agent_whose_chat_forbids_a_call_gets_none(dialer, calls, centre, mode):
    chats = centre.queue("Chats")
    utilization = {"media": {"chat": {"maximum": 1, "mayBeInterruptedBy": []}}}
    ann = calls.agent("Ann", dialer.queue, chats, auto_answer=True, utilization=utilization)
    chat = start_chat(centre, chats)
    centre.accept(ann.user)
    campaign = dialer.campaign(dialer.numbers(1), mode, {"previewSeconds": 1}).start()

    until_equal(lambda: [campaign.status().get(field) for field in ("agents", "idleAgents")], [1, 0])
    dialer.wait_round()
    assert campaign.attempts() == []

    ann.api.post(f"/conversations/{chat}/end")
    campaign.wait_results(busy=1)


def test_a_reserved_agent_takes_an_inbound_call_during_a_campaign(dialer, calls):
    for name in ("Ann", "Bob"):
        dialer.agent(name)
    hotline = calls.number(queue=dialer.queue)
    first, second = dialer.numbers(2, RING)
    campaign = dialer.campaign([first, second], "progressive", {"reservedAgents": 1}).start()
    outgoing = dialer.call_to(first)

    incoming = calls.call(hotline)

    incoming.wait_hears({Tone.AGENT})
    dialer.talk(outgoing.answer())
    campaign.wait_results(live=1)
    until_equal(lambda: campaign.status()["idleAgents"], 1)
    dialer.wait_round()
    assert len(campaign.attempts()) == 1
    incoming.hang_up()
    dialer.call_to(second)


def test_an_answered_call_passes_over_more_than_a_hundred_agents_without_a_phone(dialer, centre):
    others = [centre.create("agents", f"Chat {number}", division=centre.division) for number in range(105)]
    centre.admin.put(f"/queues/{dialer.queue}/members", {"items": [{"agent": agent} for agent in others]})
    for agent in others:
        centre.admin.put(f"/agents/{agent}/presence", {"presence": "available", "onQueue": True})
    # Ann has been idle for the shortest time, so the queue alone would choose her last.
    ann = dialer.agent("Ann")

    dialer.campaign(dialer.numbers(1, 200), "progressive").start()

    [conversation] = centre.conversations(dialer.queue, 1)
    assert until(lambda: centre.offers_made(conversation), "an offer")[0][0] == ann.id


def test_a_large_queue_is_followed_as_its_agents_join_and_become_free(dialer, centre):
    ids = [centre.id(f"Absent {number}") for number in range(101)]
    entries = [{"kind": "agents", "id": id, "document": {"name": id, "division": centre.division}} for id in ids]
    assert centre.admin.post("/configuration/apply", {"entries": entries})["applied"]
    centre.admin.put(f"/queues/{dialer.queue}/members", {"items": [{"agent": id} for id in ids]})
    numbers = dialer.numbers(2, 200)
    campaign = dialer.campaign(numbers, "progressive").start()
    dialer.wait_round()

    dialer.agent("Ann")
    first = dialer.call_to(numbers[0])
    first.wait_connected().wait_hears({Tone.AGENT})
    dialer.wait_round()
    assert dialer.dialled() == numbers[:1]
    first.hang_up()

    dialer.talk(dialer.call_to(numbers[1]))
    campaign.wait_results(live=2)
