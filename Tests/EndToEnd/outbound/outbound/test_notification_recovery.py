"""Kills and a restore during a campaign. No contact gets a message twice."""

import collections

import pytest

from support.api import refused
from support.backups import run_backup
from support.centre import Centre
from support.fixtures import own_stack
from support.notifications import Notification, signing_mailbox, wait_for_fault
from support.outbound import Campaign, Outbound
from support.providers.smpp import Smsc
from support.stack import Stack
from support.tandemctl import Tandemctl
from support.waiting import until, until_equal

stack = own_stack(nodes=3)

VICTIMS = ["apps", "n1", "apps", "n2"]
SHARE = 30
# The messages that one instance sends at the same time.
IN_FLIGHT = 8


@pytest.mark.parametrize("column", ["phone", "email"])
def test_each_contact_gets_one_message_or_is_shown_as_unknown_after_kills(stack, centre, outbound, column):
    queue = centre.queue()
    with Smsc(centre) if column == "phone" else signing_mailbox(centre, queue) as provider:
        addresses = [provider.new_customer() for _ in range(SHARE * (len(VICTIMS) + 1))]
        contacts = outbound.contact_list(types={column: column})
        if column == "phone":
            provider.connect(queue)
        # A share takes three seconds, so each kill comes while messages are being sent.
        rate = {"perMinute": 20 * SHARE}
        campaign = outbound.messaging(contacts, provider, "Sale", rate, subject="Sale", alwaysRunning=True).start()

        for index, victim in enumerate([*VICTIMS, None]):
            share = addresses[index * SHARE :][:SHARE]
            outbound.add(contacts, [{column: address} for address in share])
            until(lambda share=share: provider.texts(share[0]) or provider.texts(share[1]), "the share's first message")
            if victim:
                stack.kill(victim)
                stack.wait_until_ready()
        until_equal(lambda: campaign.status()["contacts"]["processed"], len(addresses), 240)

        received = collections.Counter(message.to for message in provider.sent())
    attempts = [attempt for attempt in campaign.attempts() if attempt["placed"]]
    assert set(received.values()) == {1}
    assert sorted(attempt["address"] for attempt in attempts) == sorted(addresses)
    unknown = {attempt["address"] for attempt in attempts if attempt["result"] not in ("sent", "delivered")}
    assert {attempt["result"] for attempt in attempts} <= {"sent", "delivered", "unknown"}
    assert received.keys() | unknown == set(addresses) and len(unknown) <= IN_FLIGHT * VICTIMS.count("apps")
    until_equal(
        lambda: {each["state"] for each in centre.admin.get("/conversations", queue=queue, limit=500)["items"]},
        {"ended"},
    )


def test_a_kill_makes_a_message_in_flight_unknown_and_keeps_one_that_waits(stack, centre, smsc):
    with signing_mailbox(centre, centre.queue()) as mail:
        smsc.connect(centre.queue()).set(hold=True, receipts=False)
        mail.refusals["DATA"] = "451 4.3.0 Try again later"
        in_flight, waiting = Notification(smsc, smsc.new_customer()), Notification(mail, mail.new_customer())
        until(smsc.parts, "the submission")
        wait_for_fault(mail)

        with stack.without("apps"):
            smsc.set(hold=False)
            mail.refusals.clear()

        assert "may have been sent" in in_flight.expect("unknown")["detail"]
        waiting.expect("sent")
        assert (len(smsc.sent()), len(mail.sent())) == (1, 1)


def test_a_restore_leaves_campaigns_off_and_sends_no_message_that_waited(site, tmp_path):
    def backup(stack, *arguments):
        Tandemctl(tmp_path, stack.url, stack.token("admin"))("backup", *arguments, "backup", "--keys", "keys")

    with Stack() as old, Centre(old, site.origin) as centre, Smsc(centre) as smsc, Stack() as new:
        numbers, outbound = [smsc.new_customer() for _ in range(3)], Outbound(centre)
        contacts = outbound.contact_list(numbers[:1])
        campaign = outbound.messaging(contacts, smsc.connect(centre.queue()), "Sale", alwaysRunning=True).start()
        campaign.wait_results(delivered=1)
        with smsc.failing():
            outbound.add(contacts, [{"phone": numbers[1]}])
            single = Notification(smsc, numbers[2])
            until(lambda: single.read()["placed"], "the first try")
            until_equal(lambda: [attempt["placed"] for attempt in campaign.attempts()], [True, True])
            backup(old, "create", "--unencrypted")
        single.expect("delivered")
        campaign.wait_results(delivered=2)
        account = centre.admin.get(path := f"/{smsc.kind}/{smsc.id}")
        centre.admin.put(
            path,
            document := {name: account[name] for name in ("name", "division", "routing")}
            | smsc.settings()
            | {"paused": True},
        )

        backup(new, "restore", "--yes")

        restored, single.api = Campaign(new.admin, campaign.id), new.admin
        assert restored.status()["state"] == "paused"
        # The new installation has another key, and cannot read the old password.
        new.admin.put(path, document | {"paused": False})
        single.expect("unknown")
        restored.wait_results(delivered=1, unknown=1)
        new.admin.post(f"/contact-lists/{contacts}/contacts", {"contacts": [{"phone": (last := smsc.new_customer())}]})
        assert "accept the loss" in refused(new.admin.request("POST", f"/campaigns/{campaign.id}/start"), 409)["detail"]
        run_backup(new, tmp_path, "accept", "--yes")
        restored.start().wait_results(delivered=2, unknown=1)
        assert sorted(message.to for message in smsc.sent()) == sorted([*numbers, last])
