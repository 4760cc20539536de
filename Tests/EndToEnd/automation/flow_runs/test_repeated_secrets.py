"""After a restore, a provider can repeat a secret that has neither a time nor a hash, behind other messages."""

from support.backups import back_up, roll_back
from support.fixtures import own_stack
from support.flow_runs import CONCEALED
from support.providers.smpp import Smsc
from support.waiting import until_equal

stack = own_stack(test_clock=True)


def test_a_repeat_is_concealed_for_ten_minutes_also_in_a_new_conversation(stack, centre, tmp_path):
    def written(index):
        conversation = centre.conversations(queue, 3)[index]
        return [text for sender, text in centre.transcript(conversation) if sender == "customer"]

    queue = centre.queue(threadingHours={"message": 0})
    with Smsc(centre) as smsc:
        smsc.connect(queue)
        zoe, ben = smsc.new_customer(), smsc.new_customer()
        back_up(stack, tmp_path)
        for count, customer in enumerate((zoe, ben), 1):
            smsc.write(customer, "Hello")
            latest = centre.conversations(queue, count)[-1]
            until_equal(lambda latest=latest: centre.transcript(latest), [("customer", "Hello")])
            # A concealed answer as it is stored below version floor 3.
            stack.api("integration").post(f"/conversations/{latest}/messages", {"from": "customer", "text": CONCEALED})
        stack.api("integration").post(f"/conversations/{latest}/abandon")
        roll_back(stack, tmp_path)

        for count, text in enumerate(("Anyone there?", "73914"), 1):
            for customer in (zoe, ben):
                smsc.write(customer, text)
            until_equal(lambda: (written(0)[2:], written(2)), ([CONCEALED] * count,) * 2)
            stack.advance(seconds=60)
        stack.advance(seconds=600)
        for customer in (zoe, ben):
            smsc.write(customer, "10115")

        until_equal(lambda: (written(0)[4:], written(2)[2:]), (["10115"],) * 2)
