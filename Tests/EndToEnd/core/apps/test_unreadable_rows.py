"""A stored row that cannot be read is named in the log, and its customer is still served."""

from support.feed import postgres_client
from support.flow_runs import Chatter, publish_flow, step
from support.providers.mastodon import Mastodon
from support.waiting import until


def wait_until_logged(stack, record):
    def is_logged():
        lines = (stack.directory / "apps.log").read_text().splitlines()
        return any(record in line and "a stored record cannot be read" in line for line in lines)

    until(is_logged, f"a log entry about {record}")


def test_a_flow_with_a_damaged_state_sends_its_customer_to_the_queue(stack, centre):
    queue = centre.queue()
    flow = publish_flow(
        centre, step("order", "ask", text="Which order?", saveAs="order", invalid="end"), step("end", "end")
    )
    customer = Chatter(centre, flow, queue)
    customer.question()

    postgres_client(stack, "psql", "-c", f"UPDATE flow_run_states SET sealed = 'AAAA' WHERE id = '{customer.run_id}'")
    customer.send("1001")

    centre.wait_for_state(customer.conversation, "waiting")
    wait_until_logged(stack, f"flow-runs/{customer.run_id}")


def test_an_account_with_an_undecodable_cursor_loses_and_doubles_no_post(stack, centre):
    queue = centre.queue()
    with Mastodon(centre) as network:
        network.connect(queue).post(network.new_customer(), "First")
        [first] = centre.conversations(queue, 1)
        network.wait_for_poll()
        # Another value of the same account decrypts, but is no cursor.
        own = f"account = '{network.kind}/{network.id}'"
        other = f"SELECT value FROM channel_state WHERE {own} AND name = 'domain'"
        postgres_client(
            stack, "psql", "-c", f"UPDATE channel_state SET value = ({other}) WHERE {own} AND name = 'mentions'"
        )

        wait_until_logged(stack, f"{network.kind}/{network.id}/state")
        network.post(network.new_customer(), "Second")
        centre.conversations(queue, 2)
        assert centre.transcript(first) == [("customer", "First")]
