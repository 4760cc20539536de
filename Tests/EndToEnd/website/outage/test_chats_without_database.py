"""Open chats continue while PostgreSQL is unavailable, each message once and with every guard in place."""

import contextlib
import shutil
from concurrent.futures import ThreadPoolExecutor

import pytest

from support.api import Api, count_until_limited, is_ready, refused
from support.disks import small_file_system
from support.flow_runs import CONCEALED, Chatter, publish_flow, step
from support.sockets import EventSocket
from support.visitor import message
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock


@contextlib.contextmanager
def read_only(postgres):
    postgres.set_read_only("on")
    try:
        yield
    finally:
        postgres.set_read_only("off")


@contextlib.contextmanager
def full(postgres):
    """Fills the disk under the table of messages. A full disk under the log would stop the server instead."""
    with small_file_system() as disk:
        space = disk / "tables"
        space.mkdir()
        shutil.chown(space, "postgres")
        postgres.execute(
            f"CREATE TABLESPACE small LOCATION '{space}'",
            "INSERT INTO inbound_messages (channel, thread, outside_id) VALUES ('filler', '', repeat('x', 1000))",
            # No page has room for another row after this.
            "ALTER TABLE inbound_messages SET TABLESPACE small, SET (fillfactor = 10)",
        )
        try:
            (disk / "filler").write_bytes(bytes(shutil.disk_usage(disk).free))
            yield
            assert "No space left on device" in postgres.logged()
        finally:
            (disk / "filler").unlink()
            postgres.execute("ALTER TABLE inbound_messages SET TABLESPACE pg_default", "DROP TABLESPACE small")
            postgres.execute("CHECKPOINT")


OUTAGES = {
    "stopped": lambda postgres: postgres.stopped(),
    "frozen": lambda postgres: postgres.frozen(),
    "read-only": read_only,
    "full": full,
}


def attempt(api, body):
    return api.request("POST", "/widget/messages", body)


def send(api, body):
    """Sends a message that must succeed at the first attempt, and returns its id."""
    response = attempt(api, body)
    assert response.status_code == 201, response.text
    return response.json()["id"]


def rows(postgres, conversation):
    return postgres.execute(
        f"SELECT number FROM inbound_messages WHERE conversation = '{conversation}' ORDER BY 1"
    ).split()


@pytest.mark.parametrize("outage", OUTAGES)
def test_a_chat_continues_and_repetitions_have_no_effect(centre, apps, postgres, outage):
    chat = centre.chat()
    visitor, socket = chat.visitor.api, chat.visitor.connect()
    before, during = message("Before"), message("During")
    visitor.post("/widget/messages", before)

    with OUTAGES[outage](postgres):
        assert send(visitor, before) == f"{chat.id}:2"
        assert send(visitor, during) == send(visitor, during) == f"{chat.id}:3"
        chat.reply("Still here")
        socket.expect("messages")
        chat.agent_socket.expect("degraded")
        assert chat.visitor.texts() == ["Hello", "Before", "During", "Still here"]
        status = until(lambda: (status := chat.visitor.status()).get("degraded") and status, "the visitor's notice")
        assert (status["state"], status["agentName"]) == ("connected", "Ann Lee")

    chat.agent_socket.expect("recovered")
    until_equal(lambda: rows(postgres, chat.id), ["1", "2", "3"])
    assert send(visitor, during) == f"{chat.id}:3"
    chat.visitor.say("After")
    assert chat.visitor.texts() == ["Hello", "Before", "During", "Still here", "After"]


@pytest.mark.parametrize(("mode", "outage"), [("chat", "frozen"), ("messaging", "stopped"), ("chat", "read-only")])
def test_both_sides_move_to_an_instance_that_starts_in_the_outage(centre, postgres, start_instance, mode, outage):
    chat = centre.chat(mode=mode)
    first = message("On the first")

    with OUTAGES[outage](postgres):
        sent = send(chat.visitor.api, first)
        late = start_instance()
        visitor, agent = Api(late.url, chat.visitor.token, centre.origin), Api(late.url)
        agent.http.cookies = chat.agent.api.http.cookies
        with EventSocket(agent, "/session/events") as tab:
            tab.expect("degraded")
        assert not is_ready(late.url)
        assert send(visitor, first) == sent
        send(visitor, message("On the second"))
        agent.post(f"{chat.path}/messages", {"text": "Welcome"})
        texts = [item["text"] for item in visitor.get("/widget/messages")["items"]]
        assert texts == ["Hello", "On the first", "On the second", "Welcome"]
        stranger = Api(late.url, chat.visitor.token, "https://other.example")
        refused(attempt(stranger, message("No")), 403, "origin-not-allowed")

    late.wait_until_ready()
    until_equal(lambda: rows(postgres, chat.id), ["1", "2", "3"])
    assert chat.agent.sign_in(late.url).get(f"{chat.path}/notes")["items"] == []


def test_a_repetition_has_no_effect_when_the_instance_died_before_it_wrote_the_row(
    centre, apps, postgres, start_instance
):
    chat = centre.chat()
    body = message("Once")
    with postgres.stopped():
        late = start_instance()
        sent = send(Api(late.url, chat.visitor.token, centre.origin), body)
        late.kill()
    apps.wait_until_ready()

    with ThreadPoolExecutor() as pool:
        assert set(pool.map(lambda _: send(chat.visitor.api, body), range(6))) == {sent}
    assert chat.visitor.texts() == ["Hello", "Once"]


def test_a_restarted_instance_writes_the_rows_that_it_owes(centre, postgres, start_instance, tmp_path):
    chat = centre.chat()
    with postgres.stopped():
        late = start_instance(health={"stateDirectory": str(tmp_path)})
        for text in ("One", "Two"):
            send(Api(late.url, chat.visitor.token, centre.origin), message(text))
        late.kill()
    journal = tmp_path / "missing-rows-web"
    assert chat.id not in journal.read_text()
    with journal.open("a") as file:
        file.write("\na torn line")

    late.launch()

    until_equal(lambda: rows(postgres, chat.id), ["1", "2", "3"])
    until(lambda: not journal.exists(), "the file to be deleted")


def test_an_instance_exits_when_the_database_returns_with_a_newer_schema(centre, postgres, start_instance):
    postgres.execute("INSERT INTO migrations VALUES ('future', 1)")
    try:
        with postgres.stopped():
            late = start_instance()
        until(lambda: "belongs to a newer release" in late.log.read_text(), "the instance to give up")
        late.kill()
    finally:
        postgres.execute("DELETE FROM migrations WHERE feature = 'future'")


@pytest.mark.parametrize("hours", [0, 30])
def test_the_message_that_continued_a_thread_is_not_doubled(stack, centre, postgres, hours):
    visitor = centre.visitor(centre.deployment(centre.queue(threadingHours={"message": 1}), mode="messaging"))
    first = visitor.say("Hello")
    centre.admin.post(f"/conversations/{first}/end")
    centre.wait_for_state(first, "ended")
    stack.advance(hours=hours)
    again = message("Again")
    sent = visitor.api.post("/widget/messages", again)["id"]
    assert sent.startswith(first) == (hours == 0)

    with postgres.stopped():
        response = attempt(visitor.api, again)
        assert response.status_code == 201 and response.json()["id"] == sent, response.text
        send(visitor.api, message("Later"))

    until_equal(visitor.texts, ["Hello", "Again", "Later"])


def test_files_and_new_chats_wait_and_an_ended_chat_stays_ended(centre, postgres):
    chat = centre.chat()
    newcomer = centre.visitor(chat.deployment)
    with_file, opening = message("See this", [chat.visitor.store("a.txt", b"text")]), message("Anyone?")
    settings = f"/widget/deployments/{chat.deployment}"

    with postgres.stopped():
        assert "files" in refused(attempt(chat.visitor.api, with_file), 503)["detail"]
        assert "are delayed" in centre.transcript(chat.id)[-1][1]
        assert "new conversation" in refused(attempt(newcomer.api, opening), 503)["detail"]
        until(lambda: newcomer.api.get(settings).get("degraded"), "the launcher's notice")
        refused(newcomer.api.request("POST", f"{settings}/sessions", {}), 503)
        assert newcomer.texts() == []
        chat.visitor.api.post("/widget/end")
        refused(attempt(chat.visitor.api, message("Too late")), 409, "chat-ended")

    newcomer.api.post("/widget/messages", opening)
    assert newcomer.texts() == ["Anyone?"]


@pytest.mark.parametrize(("seconds", "ending"), [(0, "completed"), (70, "completed"), (1000, "expired")])
def test_an_answer_to_a_flow_waits_and_is_then_concealed(stack, centre, apps, postgres, seconds, ending):
    flow = publish_flow(
        centre,
        step("pin", "ask", text="PIN?", sensitive=True, saveAs="pin", invalid="end", timeoutSeconds=60),
        step("end", "end"),
    )
    customer = Chatter(centre, flow, centre.queue())
    customer.question()
    answer = message("73914")

    with postgres.stopped():
        until(lambda: customer.visitor.status().get("degraded"), "the outage to be noticed")
        stack.advance(seconds=seconds)
        centre.wait_for_state(customer.conversation, "waiting" if ending == "expired" else "selfService")
        assert "flow" in refused(attempt(customer.visitor.api, answer), 503)["detail"]

    # Another run shows that the timers are working again.
    apps.wait_until_ready()
    Chatter(centre, flow, centre.queue()).question()
    customer.visitor.api.post("/widget/messages", answer)
    customer.ended(ending)
    assert ("are delayed" in str(customer.visitor.texts())) == (ending == "expired")
    assert "73914" not in str(centre.transcript(customer.conversation))


@pytest.mark.parametrize(("seconds", "ending"), [(70, "transferred"), (1000, "expired"), (None, "transferred")])
def test_a_very_late_answer_is_concealed(stack, centre, apps, postgres, seconds, ending):
    queue = centre.queue()
    exits = {"invalid": "agent", "timeout": "agent", "retries": 0}
    question = step("pin", "ask", text="PIN?", sensitive=True, saveAs="pin", timeoutSeconds=60, **exits)
    agent = step("agent", "transfer", queue=queue, failure="end")
    customer = Chatter(centre, publish_flow(centre, question, agent, step("end", "end")), queue)
    customer.question()
    if seconds:
        with postgres.stopped():
            until(lambda: customer.visitor.status().get("degraded"), "the outage to be noticed")
            stack.advance(seconds=seconds)
        apps.wait_until_ready()
    stack.advance(seconds=61)
    customer.ended(ending)
    answer = message("73914")

    customer.visitor.api.use_token(customer.visitor.status()["token"])
    with postgres.stopped():
        refused(attempt(customer.visitor.api, answer), 503)
    apps.wait_until_ready()
    stack.advance(seconds=310)
    sent = send(customer.visitor.api, answer)
    stack.advance(seconds=10)
    assert send(customer.visitor.api, answer) == sent
    with postgres.stopped():
        send(customer.visitor.api, message("Hello?"))

    said = [text for sender, text in centre.transcript(customer.conversation) if sender == "customer"]
    assert said == ["Hi", CONCEALED, "Hello?"]


def test_the_rate_limit_and_a_withdrawn_origin_still_apply(centre, postgres):
    moved = centre.chat(name="Bob")
    centre.deployment(moved.queue, "Shop of Bob", allowedOrigins=["https://new.example"])
    chat = centre.chat()

    with postgres.stopped():
        refused(attempt(moved.visitor.api, message("No")), 403, "origin-not-allowed")
        refused(attempt(chat.visitor.api, message("73914") | {"sensitive": True}), 503)
        more = message("More")
        assert count_until_limited(lambda: attempt(chat.visitor.api, more), 201, 300) >= 58


def test_an_erasure_during_the_outage_ends_the_session_and_leaves_no_row(centre, postgres):
    customer = centre.customer("Eve", emails=[centre.email("eve")])
    visitor = centre.visitor(centre.deployment(centre.queue()))
    conversation = visitor.say("Hello")
    centre.admin.put(f"/conversations/{conversation}/customer", {"customer": customer})
    visitor.api.use_token(visitor.status()["token"])

    with postgres.stopped():
        send(visitor.api, message("Forget me"))
        visitor.api.post("/widget/end")
        centre.admin.delete(f"/customers/{customer}")
        until_equal(lambda: visitor.api.request("GET", "/widget/messages").status_code, 410)
        refused(attempt(visitor.api, message("Hello?")), 410)

    until_equal(lambda: rows(postgres, conversation), [])
