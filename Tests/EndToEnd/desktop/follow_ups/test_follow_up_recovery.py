"""Snoozes and failed replies through the loss of a node, and through a restore."""

from support.backups import back_up, restore
from support.centre import Centre
from support.channels import ChannelAgent
from support.fixtures import own_stack
from support.follow_ups import snooze, snoozed_of, standing
from support.mail_replies import ZOE, orders_mailbox, serve
from support.providers.mail import Mail
from support.shards import leader_of
from support.stack import Stack
from support.waiting import until_equal

stack = own_stack(nodes=3, test_clock=True)
mailbox = orders_mailbox()


def test_a_snooze_survives_sign_out_and_the_loss_of_its_node(stack, centre, mailbox):
    ann = serve(mailbox)
    snooze(ann, hours=16)
    ann.user.go_off_queue()
    ann.user.api.delete("/session")

    with stack.without(leader_of(stack, ann.conversation)):
        assert standing(centre, ann.conversation) == ("snoozed", None, None)
    stack.advance(hours=15)
    assert snoozed_of(ann.user) == [ann.conversation]
    bob = ChannelAgent(centre, centre.queue(), name="Bob Ray")
    centre.connect(ann.user)
    ann.user.go_on_queue()
    stack.advance(minutes=30)
    stack.advance(minutes=30)

    assert centre.accept(ann.user) == ann.conversation
    assert [agent for agent, _ in centre.offers_made(ann.conversation)] == [ann.user.id, ann.user.id]
    assert centre.offers(bob.user) == []


def test_a_restore_keeps_a_snooze_and_returns_the_reply_that_it_fails(site, tmp_path):
    with Stack() as old, Centre(old, site.origin) as centre, Stack() as new, Mail(centre) as mail:
        ann = serve(mail)
        snoozed = snooze(ann, days=2)
        mail.send(ZOE, "Another question")
        ann.accept()
        with mail.failing():
            ann.reply("It is on its way.")
            ann.end()
            back_up(old, tmp_path)

            restore(new, tmp_path)

            def read(conversation):
                found = new.admin.get(f"/conversations/{conversation}")
                return found["state"], found.get("followUp", {})

            assert read(snoozed["id"]) == ("snoozed", snoozed["followUp"])
            until_equal(lambda: read(ann.conversation)[1].get("cause"), "replyFailed")
            assert read(ann.conversation)[0] == "waiting"
