"""A restore repeats no outside effect, revives no consent and leaves no file that an erasure would miss."""

import os
from functools import partial
from uuid import uuid4

from support.backups import back_up, roll_back, run_backup
from support.channels import ChannelAgent
from support.feed import sql
from support.fixtures import own_stack
from support.flow_runs import CONCEALED, publish_flow, step
from support.held_jobs import held_jobs
from support.listening import Listening
from support.notifications import signing_mailbox
from support.providers.open_social import OpenSocial
from support.providers.smpp import Smsc
from support.quality import Quality, path_of
from support.retention import hold, run_job
from support.sms import expect_received
from support.survey_links import survey_action
from support.triggers import call_trigger, create_trigger, item_flow, wait_for_runs
from support.waiting import until, until_equal
from support.work import Work

stack = own_stack()


def test_opt_outs_without_a_conversation_return_unless_they_were_lifted(stack, centre, tmp_path):
    def listed():
        return {item["address"]: item for item in centre.admin.get("/consents", state="optedOut")["items"]}

    with Smsc(centre) as smsc:
        smsc.connect(centre.queue())
        stopped, restarted, deleted = numbers = [smsc.new_customer() for _ in range(3)]
        customer = centre.customer("Zoe", phones=[stopped])
        back_up(stack, tmp_path)
        for number in numbers:
            smsc.write(number, "STOP")
        until_equal(lambda: set(listed()), set(numbers))
        smsc.write(restarted, "START")
        centre.admin.delete(f"/consents/{listed()[deleted]['id']}")
        until_equal(lambda: set(listed()), {stopped})

        roll_back(stack, tmp_path)

        assert {address: item["source"] for address, item in listed().items()} == {stopped: "keyword"}
        assert not centre.admin.get(f"/customers/{customer}").get("consents")


def test_the_erasure_of_a_social_author_outlasts_a_restore(stack, centre, tmp_path):
    listening = Listening(centre)
    listening.topic("Brand", "brandX")
    with OpenSocial(centre) as network:
        network.connect(centre.queue())
        author = network.new_customer()
        network.publish("brandX stays")
        network.publish("brandX goes", author, handle="@goes")
        until_equal(lambda: len(listening.texts()), 2)
        back_up(stack, tmp_path)
        centre.admin.post("/social-authors/erase", {"platform": "open-social", "author": "@goes"})

        roll_back(stack, tmp_path)

        assert listening.texts() == ["brandX stays"]


def test_a_repeated_sms_is_dropped_but_the_same_answer_to_a_new_question_is_not(stack, centre, tmp_path):
    def texts():
        return [message["text"] for message in agent.messages()]

    with Smsc(centre) as smsc:
        agent, zoe = ChannelAgent(centre, centre.queue()), smsc.new_customer()
        smsc.connect(centre.queue())
        back_up(stack, tmp_path)
        smsc.write(zoe, "Yes")
        smsc.write(zoe, "With an id", id=7)
        agent.accept()
        until_equal(texts, ["Yes", "With an id"])
        agent.expect_delivery(agent.reply("Sure?"), "sent", "delivered")
        smsc.write(zoe, "One moment")
        until(lambda: "One moment" in texts(), "the message")

        roll_back(stack, tmp_path, agent)

        smsc.write(zoe, "With an id", id=7)
        smsc.write(zoe, "One moment")
        smsc.write(zoe, "Yes")
        until_equal(texts, ["Yes", "With an id", "Sure?", "One moment", "Yes"])


def test_a_repeated_sms_is_dropped_after_a_late_bind_and_a_reply_that_it_cannot_answer(stack, centre, tmp_path):
    with Smsc(centre) as smsc:
        agent, zoe = ChannelAgent(centre, centre.queue()), smsc.new_customer()
        smsc.connect(centre.queue())
        back_up(stack, tmp_path)
        smsc.write(zoe, "Hello")
        agent.accept()
        smsc.settle()
        roll_back(stack, tmp_path, agent)
        # The restore was an hour before the next bind.
        sql(
            stack,
            "UPDATE database_rollbacks SET since = since - '1h'::interval, detected_at = detected_at - '1h'::interval",
        )
        sql(stack, "UPDATE channel_incoming SET time = time - '1h'::interval")
        smsc.drop()

        with held_jobs(partial(sql, stack), "channels.receive"):
            smsc.write(zoe, "Hello")
            smsc.settle()
            agent.expect_delivery(agent.reply("How can I help?"), "sent", "delivered")

        smsc.write(zoe, "My parcel is late")
        expect_received(agent, "Hello", "My parcel is late")


def test_a_repeated_secret_stays_masked_and_a_new_message_stays_readable(stack, centre, tmp_path):
    def texts():
        return [text for sender, text in centre.transcript(conversation) if sender == "customer"]

    queue = centre.queue()
    question = step("pin", "ask", text="Your PIN?", saveAs="pin", sensitive=True, invalid="agent")
    flow = publish_flow(centre, question, step("agent", "transfer", queue=queue))
    with Smsc(centre) as smsc:
        agent, zoe = ChannelAgent(centre, queue), smsc.new_customer()
        smsc.connect(queue, {"flow": flow})
        back_up(stack, tmp_path)
        smsc.write(zoe, "Hello")
        [conversation] = centre.conversations(queue, 1)
        until(smsc.sent, "the question")
        smsc.write(zoe, "73914")
        agent.accept()
        agent.expect_delivery(agent.reply("Thank you"), "sent", "delivered")

        roll_back(stack, tmp_path, agent)

        smsc.write(zoe, "73914")
        smsc.write(zoe, "10115")
        until(lambda: "10115" in texts(), "the new message")
        assert set(texts()) == {"Hello", CONCEALED, "10115"}


def test_calls_keep_their_ids_and_flows_wait_for_a_decision(stack, centre, receiver, tmp_path):
    work = Work(centre)
    worktype = work.worktype()
    receiver.subscribe(eventTypes=["workitem.created"])
    call_trigger(centre, receiver, "created")
    trigger = create_trigger(centre, "created", name="Flow", flow=item_flow(centre))
    back_up(stack, tmp_path)
    work.item(worktype)
    wait_for_runs(centre, "succeeded", trigger=trigger)
    ids = {request.headers["webhook-id"] for request in receiver.wait_for(2)}

    roll_back(stack, tmp_path)

    assert {request.headers["webhook-id"] for request in receiver.wait_for(4)} == ids
    work.item(worktype)
    replayed, _ = wait_for_runs(centre, "dead", "succeeded", trigger=trigger)
    assert "may have been performed" in replayed["result"]


def test_no_survey_is_repeated_and_accepting_deletes_only_stray_files_without_a_hold(stack, centre, tmp_path):
    def stored(key):
        path = folder / key[-2:] / key
        path.parent.mkdir(exist_ok=True)
        path.write_text("content")
        return path

    quality, folder = Quality(centre), stack.directory / "apps/files"
    with signing_mailbox(centre, centre.queue("Mail")) as mail:
        quality.policy(survey=survey_action(quality, mail), export=True)
        back_up(stack, tmp_path)
        conversation = quality.chat("Hello", customer={"email": mail.new_customer()})["conversation"]
        mail.expect(1)
        [export] = until(lambda: list(folder.glob(f"exports/{conversation}-*.json")), "the export")
        unheld = folder / f"exports/c-{'0' * 26}-1.json"
        unheld.touch()
        visitor = centre.visitor(centre.deployment(centre.queue("Web")))
        visitor.say("The scan", [used := visitor.store("scan.pdf", b"%PDF-")])
        stray, old, foreign = stored(uuid4().hex), stored(uuid4().hex), folder / "exports/sales-2027.json"
        os.utime(old, (0, 0))
        foreign.touch()

        roll_back(stack, tmp_path)

        survey = centre.admin.get(path_of(quality.interaction(conversation)))["survey"]
        assert "may have been invited" in str(survey)
    erasure = stack.admin.delete(f"/customers/{centre.customer('Zoe')}")["id"]
    operation = f"/cluster/operations/{erasure}"
    confirmation = f"SELECT run_at FROM jobs WHERE kind = 'erasure.confirm' AND key = '{erasure}'"
    first = until(lambda: sql(stack, confirmation), "the erasure to reach the applications")
    until(lambda: sql(stack, confirmation) != first, "an attempt to confirm it")
    assert stray.exists() and stack.admin.get(operation)["awaiting"] == ["tandem-apps"]
    release = hold(stack, centre.conversation(conversation)["customerId"])
    run_backup(stack, tmp_path, "accept", "--yes")
    until_equal(lambda: stack.admin.get(operation)["state"], "awaitingBackup")
    assert not unheld.exists()
    sweeps = "kind = 'recovery.sweepFiles'"
    until_equal(lambda: sql(stack, f"SELECT key FROM jobs WHERE {sweeps} AND run_at < now() + '1 hour'"), [])
    assert stray.exists() and export.exists()

    stack.admin.delete(release)
    sql(stack, f"UPDATE jobs SET run_at = now() WHERE {sweeps}")
    until_equal(lambda: sql(stack, f"SELECT key FROM jobs WHERE {sweeps}"), [])
    kept = [old, foreign, folder / used[-2:] / used]
    assert [path for path in (stray, export, *kept) if path.exists()] == kept


def test_an_id_that_was_in_use_before_a_restore_is_not_given_out_again(stack, tmp_path):
    sequence = "pg_get_serial_sequence('quality_interactions', 'id')"
    back_up(stack, tmp_path)
    [used] = sql(stack, f"SELECT setval({sequence}, nextval({sequence}) + 1000000000)")

    roll_back(stack, tmp_path)

    assert int(sql(stack, f"SELECT nextval({sequence})")[0]) > int(used)


def test_a_file_that_loses_its_row_stays_until_the_hold_is_released(stack, centre, tmp_path):
    def finish_repairs():
        for key in sql(stack, "SELECT id FROM database_rollbacks"):
            run_job(stack, "recovery.repair", key)

    deployment, customer = centre.deployment(centre.queue()), centre.customer("Zoe")
    back_up(stack, tmp_path)
    visitor = centre.visitor(deployment)
    centre.admin.put(f"/conversations/{visitor.say('Hello')}/customer", {"customer": customer})
    until(lambda: centre.admin.get("/conversations", customer=customer)["items"], "the customer's conversation")
    unsent = visitor.store("scan.pdf", b"%PDF-")
    file = stack.directory / "apps/files" / unsent[-2:] / unsent
    release = hold(stack, customer)

    roll_back(stack, tmp_path)
    finish_repairs()

    assert file.exists() and unsent in sql(stack, "SELECT id FROM replaced_files")
    stack.admin.delete(release)
    finish_repairs()
    until(lambda: not file.exists(), "the file to be deleted")
