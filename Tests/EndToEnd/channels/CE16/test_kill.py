from support.channels import ChannelAgent
from support.fixtures import own_stack
from support.inbox import Inbox, raw_mail
from support.waiting import until_equal

stack = own_stack()


def test_CE16_check_15_an_accepted_mail_survives_a_kill(stack, centre):
    inbox = Inbox(centre)
    inbox.deliver(first := raw_mail("First", Message_ID="<1@test>"))
    stack.process("apps").suspend()
    stack.kill("n1")
    stack.kill("apps")
    stack.wait_until_ready()

    agent = ChannelAgent(centre, inbox.queue)
    assert centre.transcript(agent.accept()) == [("customer", "First")]

    # A sender that has missed the 250 repeats the mail.
    inbox.deliver(first, raw_mail("Second", In_Reply_To="<1@test>"))
    until_equal(inbox.threads, [["First", "Second"]])
    assert [name for name, _ in centre.offers_made(agent.conversation)] == [agent.user.id]
