"""A thousand messages each way on each kind of transport, while nodes and the applications are killed."""

import itertools
import threading
from concurrent.futures import ThreadPoolExecutor

import httpx
import pytest

from support.fixtures import own_stack
from support.providers.mail import Mail
from support.providers.open_messaging import OpenMessaging
from support.providers.smpp import Smsc
from support.waiting import until, until_equal

pytestmark = pytest.mark.timeout(900)
stack = own_stack(nodes=3)

CUSTOMERS, ROUNDS = 10, 100
VICTIMS = ["apps", "n1", "apps", "n2", "apps", "n3"]


def repeat_until_acknowledged(call, *arguments, **options):
    """Behaves like a provider, which delivers again after a temporary error or a lost connection."""

    def attempt():
        try:
            response = call(*arguments, **options)
        except (OSError, httpx.TransportError, AssertionError):
            return False
        return not isinstance(response, httpx.Response) or response.is_success

    until(attempt, "an acknowledgement", 180)


@pytest.mark.parametrize("transport", [Mail, Smsc, OpenMessaging])
def test_no_message_is_lost_or_shown_twice(stack, centre, transport):
    queue = centre.queue()
    # Each kill releases a share of the rounds, and strikes when half of that share has been written, or has been sent.
    share = CUSTOMERS * ROUNDS // len(VICTIMS)
    permits, progress = threading.Semaphore(0), []

    def converse(index, customer, conversation):
        for round in range(ROUNDS):
            assert permits.acquire(timeout=400)
            repeat_until_acknowledged(provider.write, customer, f"In {round}", id=1 + index * ROUNDS + round)
            reply, key = {"from": "system", "text": f"Out {round}"}, {"Idempotency-Key": f"round-{round}"}
            path = f"/conversations/{conversation}/messages"
            repeat_until_acknowledged(centre.admin.request, "POST", path, reply, headers=key)
            progress.append(round)

    def check(customer, conversation):
        def shown():
            return [text for sender, text in centre.transcript(conversation) if sender == "customer"]

        def sent_without_repetitions():
            return [text for text, _ in itertools.groupby(provider.texts(customer))]

        until_equal(sent_without_repetitions, [f"Out {round}" for round in range(ROUNDS)], 240)
        until_equal(shown, ["Hello", *(f"In {round}" for round in range(ROUNDS))], 120)

    with transport(centre) as provider, ThreadPoolExecutor(CUSTOMERS) as pool:
        provider.connect(queue)
        threads = []
        for count in range(1, CUSTOMERS + 1):
            provider.write(customer := provider.new_customer(), "Hello", id=10_000 + count)
            threads.append((customer, centre.conversations(queue, count)[-1]))
        writers = [pool.submit(converse, index, *thread) for index, thread in enumerate(threads)]
        for index, victim in enumerate(VICTIMS):
            permits.release(share)
            done = provider.sent if index in (2, 3) else progress.copy
            until(lambda done=done, goal=(index + 0.5) * share: len(done()) >= goal, "traffic", 240)
            stack.kill(victim)
            stack.wait_until_ready()
        permits.release(share)
        for writer in writers:
            writer.result()

        until_equal(lambda: [provider.status()[name] for name in ("unrouted", "unsent", "failed")], [0, 0, 0], 240)
        for thread in threads:
            check(*thread)
        centre.conversations(queue, CUSTOMERS)
        # A thread's message in flight is sent again if the applications die before they have recorded its success.
        repeated = len(provider.sent()) - CUSTOMERS * ROUNDS
        print(f"{transport.__name__}: {repeated} outgoing messages were repeated")
        assert repeated <= CUSTOMERS * VICTIMS.count("apps")
