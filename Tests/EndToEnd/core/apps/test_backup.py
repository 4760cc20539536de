"""Backup of cluster, database and files, and their restore to a new installation."""

import os
import re
import shutil
from types import SimpleNamespace

import pytest

from support.api import Api, pointers, refused
from support.backups import restore, run_backup
from support.centre import Centre
from support.channels import ChannelAgent
from support.crm import Crm
from support.exports import download
from support.feed import postgres_client, sql, wait_for_consumers
from support.fixtures import own_stack
from support.flow_runs import Chatter, publish_flow, step
from support.images import png
from support.marker import RESTORED, marked_chat, stored_files, traces
from support.performance import Performance, store
from support.providers.mail import Mail
from support.providers.open_messaging import OpenMessaging
from support.quality import path_of
from support.relay import Relay
from support.stack import Stack
from support.waiting import until, until_equal

stack = own_stack()

AWKWARD_TEXT = 'Zoë said: "a\\b", (NULL) {1,2}\n\t🙂'
# Enough rows, bytes and blocks to end pages for each of the three reasons.
MANY_NOTES = """
    INSERT INTO notes (conversation, author, author_name, client_id, kind, text, time)
    SELECT conversation, author, '', n, kind, repeat('x', CASE WHEN n > 9000 THEN 9000 ELSE 1 END), time
    FROM notes, generate_series(1, 9300) AS n WHERE text LIKE 'Zo%'
"""


def contents(stack):
    """Returns the schema and the rows, without the rows that change by themselves or stay out of backups."""
    changing = "sessions|agent_status_times|jobs|feed_positions|erased_conversations|erasure_digests|restores"
    changing += "|report_(statuses|gaps|*_quarters)|customer_index*|flow_run_inputs|search_(conversations|queue|scan)"
    changing += "|journey_(events|conversations|customers|feed_starts|inbox)"
    changing += "|alerts|backup_runs|database_(heartbeats|rollbacks)|rollback_findings|replaced_files"
    changing += "|cluster_change(s|_marks)|cluster_changes_id_seq"
    changing += "|health_instances|contact_batches|routed_inputs|web_erased_visitors|web_flow_progress"
    changing += "|mention_searches|screen_coverage|web_confirmed_devices|request_keys"
    dump = postgres_client(stack, "pg_dump", f"--exclude-table-data=({changing})")
    # A job folds the growth of a list's batches into one row.
    batches = "SELECT id, list, position, size, sum(growth) OVER (PARTITION BY list) FROM contact_batches"
    dump += postgres_client(stack, "psql", "-Atc", batches)
    # A restore erases a visitor again, at a later time.
    dump += postgres_client(stack, "psql", "-Atc", "SELECT key FROM web_erased_visitors")
    return {line for line in dump.splitlines() if not re.match(r"\\(un)?restrict|SELECT pg_catalog.setval", line)}


@pytest.fixture(scope="module")
def lost(site, tmp_path_factory):
    """The backup of an installation that no longer exists. Ann was erased after the backup, and Ben was not."""
    folder, photo = tmp_path_factory.mktemp("backup"), b"\xff\xd8\xff" + os.urandom(1 << 20)
    with Stack() as old, Centre(old, site.origin) as centre:
        chat, ben, _ = marked_chat(centre, "Ben")
        _, ann, customer = marked_chat(centre, "Ann")
        chat.add_note(AWKWARD_TEXT)
        file = chat.agent.api.upload(f"{chat.path}/files", "photo.jpg", photo).json()["id"]
        performance = Performance(centre)
        lesson = [{"file": store(performance.supervisor.api, "lesson.jpg", photo)}]
        performance.assign(performance.module(content=lesson), chat.agent)
        postgres_client(old, "psql", "-c", MANY_NOTES)
        # A restore cannot rebuild the figures of an erased conversation that the backup lacks.
        reported = "SELECT count(ended) FROM report_interactions WHERE direction = 'outbound'"
        until_equal(lambda: sql(old, reported), ["6"])
        run_backup(old, folder, "create", "backup", "--keys", "keys")
        centre.admin.delete(customer)
        until_equal(lambda: traces(old, ann), [])
        run_backup(old, folder, "keys", "keys")
        return SimpleNamespace(folder=folder, chat=chat, ann=ann, ben=ben, file=file, photo=photo, rows=contents(old))


def test_a_restore_brings_back_everything_except_what_was_erased_since(stack, lost, tmp_path):
    part = lost.folder / "backup.applications"
    assert lost.ann in part.read_text() and part.stat().st_mode & 0o777 == 0o600
    shutil.copytree(lost.folder, tmp_path, dirs_exist_ok=True)
    os.truncate(tmp_path / part.name, part.stat().st_size - 100)
    assert "backup.applications is not whole" in restore(stack, tmp_path, status=1)
    assert "address of the applications" in restore(stack, lost.folder, status=1, server=stack.node_urls["n1"])
    assert stack.admin.get("/queues")["items"] == []

    assert "keys.secret differs" in restore(stack, lost.folder)

    until(lambda: stack.admin.get("/customer-search")["isIndexComplete"], "the search index to be rebuilt")
    until_equal(lambda: (traces(stack, lost.ann), traces(stack, lost.ben)), ([], RESTORED))
    # Quality looks again at conversations in which nothing was said, and then drops their rows.
    until_equal(lambda: contents(stack) ^ lost.rows, set())
    agent, path = lost.chat.agent.sign_in(stack.url), lost.chat.path
    assert agent.get("/session")["user"]["name"] == "Ben"
    assert lost.chat.id.encode() in download(agent, agent.get("/report-exports")["items"][0])
    assert stack.admin.get(f"{path}/messages")["items"][-1]["text"] == lost.ben
    assert stack.admin.request("GET", f"{path}/files/{lost.file}").content == lost.photo
    [assignment] = agent.get("/learning-assignments")["items"]
    [lesson] = agent.get(f"/learning-assignments/{assignment['id']}")["files"]
    assert agent.request("GET", f"/development-files/{lesson['id']}").content == lost.photo
    [found] = stack.admin.post("/quality-interactions/search", {"content": [{"text": lost.ben}]})["items"]
    [screen] = stack.admin.get(path_of(found["interaction"]))["screens"]
    assert len(stored_files(stack, screen["id"])) == 1
    wait_for_consumers(stack.admin)

    # A repeated restore keeps later changes, and supplies the files that an interrupted one left out.
    stack.admin.put("/standard-responses/later", {"name": "Later", "text": "Hello"})
    next(stack.directory.glob(f"apps/files/*/{lost.file}")).unlink()
    restore(stack, lost.folder)
    assert stack.admin.get("/standard-responses/later")["name"] == "Later"
    assert stack.admin.request("GET", f"{path}/files/{lost.file}").content == lost.photo

    run_backup(stack, tmp_path, "create", "second", "--keys", "second-keys")
    stale = run_backup(stack, tmp_path, "create", "second", "--keys", "second-keys", "--cluster-only", status=1)
    assert "older second.applications" in stale
    refusal = run_backup(stack, tmp_path, "restore", "second", "--keys", "second-keys", "--yes", status=1)
    assert "--replace-applications" in refusal and "users" in refusal
    restore(stack, lost.folder, "--replace-applications")
    refused(stack.admin.request("GET", "/standard-responses/later"), 404)
    until(lambda: agent.request("GET", "/session").status_code == 401, "the session to end")


def test_a_restore_sends_a_running_flow_to_its_fallback_queue_and_repeats_no_action(site, tmp_path):
    with Stack() as old, Centre(old, site.origin) as centre, Crm(centre) as crm, Stack() as new:
        case = {"action": crm.case_action(), "inputs": {"contactId": "c1", "subject": "{{topic}}"}}
        question = step("topic", "ask", text="Topic?", saveAs="topic", invalid="case")
        flow = publish_flow(centre, question, step("case", "dataAction", failure="end", **case), step("end", "end"))
        chat = Chatter(centre, flow, centre.queue(), mode="messaging")
        chat.question()
        run_backup(old, tmp_path, "create", "backup", "--keys", "keys")
        chat.answer("Refund")
        chat.ended("completed")

        assert "flow_run_states" not in (tmp_path / "backup.applications").read_text()
        restore(new, tmp_path)
        until_equal(lambda: new.admin.get(f"/flow-runs/{chat.run_id}")["state"], "expired")
        assert new.admin.get(f"/conversations/{chat.conversation}")["state"] == "waiting"
        assert len(crm.cases) == 1


def test_channel_threads_continue_after_a_restore(site, tmp_path):
    with Stack() as old, Centre(old, site.origin) as centre, Stack() as new, OpenMessaging(centre) as bridge:
        agent, (erased, kept, stopped) = ChannelAgent(centre, centre.queue()), (bridge.new_customer() for _ in "abc")
        bridge.connect(centre.queue()).write(erased, "Forget me")
        record = centre.conversation(agent.accept())["customerId"]
        agent.end()
        bridge.consent(stopped, False)
        bridge.write(kept, "Hello", id=1, image=png(1))
        agent.accept()
        agent.expect_delivery(agent.reply("Sent"), "sent")
        with bridge.failing():
            agent.reply("Pending")
            # Like a reply that was posted after the database's snapshot, it has no stored options.
            agent.user.api.post(messages := f"{agent.path}/messages", {"text": "Late"})
            run_backup(old, tmp_path, "create", "backup", "--keys", "keys")
            centre.admin.delete(f"/customers/{record}")
            until_equal(lambda: traces(old, erased), [])
            run_backup(old, tmp_path, "keys", "keys")
            document = centre.admin.get(account := f"/{bridge.kind}/{bridge.id}")
            centre.admin.delete(account)
            agent.expect_delivery(4, "failed")
        bridge.server.requests.clear()

        restore(new, tmp_path)

        # The old installation may have sent both pending replies after the backup.
        for item in new.admin.get(messages)["items"][:2]:
            assert item["delivery"]["state"] == "failed" and "may have been sent" in item["delivery"]["reason"]
        new.admin.put(account, {name: document[name] for name in ("name", "division", "routing")} | bridge.settings())
        bridge.outside = Api(new.url)
        for id, text in [(1, "Hello"), (2, "Again")]:
            assert bridge.write(kept, text, id=id).is_success
        until_equal(
            lambda: [item["text"] for item in new.admin.get(messages)["items"]],
            ["Again", "Late", "Pending", "Sent", "Hello"],
        )
        new.admin.post(messages, {"from": "system", "text": "Later"})
        until_equal(lambda: [request.json["text"] for request in bridge.server.requests], ["Later"])
        file = new.admin.get(messages)["items"][-1]["attachments"][0]["url"].rsplit("/")[-1]
        assert new.admin.request("GET", f"{agent.path}/files/{file}").content == png(1)
        assert new.admin.get("/consents", q=stopped)["items"][0]["state"] == "optedOut"
        assert traces(new, erased) == []


def slow_link(stack):
    """25 megabytes take longer here than the 10 s that an ordinary request of tandemctl gets."""
    return Relay(int(stack.url.rpartition(":")[2]), bytes_per_second=2 << 20)


def test_a_mail_of_25_megabytes_survives_a_restore_over_a_slow_link(site, tmp_path):
    content = png(1) + os.urandom(19 << 20)
    with Stack() as old, Centre(old, site.origin) as centre, Stack() as new, Mail(centre) as mail:
        agent = ChannelAgent(centre, centre.queue())
        mail.connect(centre.queue()).write(mail.new_customer(), "The scan", image=content)
        agent.accept()
        file = agent.messages()[0]["attachments"][0]["url"].rsplit("/")[-1]
        original = agent.user.api.get(f"{agent.path}/channel")["received"][0]["details"]["original"]
        with slow_link(old) as link:
            run_backup(old, tmp_path, "create", "backup", "--keys", "keys", server=link.url)

        with slow_link(new) as link:
            restore(new, tmp_path, server=link.url)

        assert new.admin.request("GET", f"{agent.path}/files/{file}").content == content
        assert len(new.admin.request("GET", f"{agent.path}/files/{original}").content) > 25 << 20


def test_only_administrators_can_be_given_backups(stack):
    role = {"name": "Backups", "clusterRoles": ["reporting"], "permissions": ["backups.manage"]}
    assert pointers(stack.admin.request("PUT", "/roles/backups", role)) == ["/permissions/0"]


def test_a_backup_shows_one_moment_until_it_ends(centre):
    admin = centre.admin
    admin.put("/standard-responses/moment", {"name": "before-the-backup", "text": "Hello"})
    path = f"/application-backups/{admin.post('/application-backups')['id']}"
    admin.put("/standard-responses/moment", {"name": "during-the-backup", "text": "Hello"})

    pages = [admin.get(f"{path}/rows")]
    while cursor := pages[-1].get("nextCursor"):
        pages.append(admin.get(f"{path}/rows", cursor=cursor))
    assert "before-the-backup" in str(pages) and "during-the-backup" not in str(pages)
    refused(admin.request("GET", f"{path}/rows?cursor=999-0-0"), 400)
    admin.delete(path)
    refused(admin.request("GET", f"{path}/rows"), 404)


def test_an_older_database_is_migrated_and_a_newer_or_damaged_one_changes_nothing(stack):
    admin, path = stack.admin, "/application-restores/example"

    def load(content):
        admin.put(path, {"versions": {"core": 2}, "replace": True})
        admin.call("POST", f"{path}/rows?table=configuration&batch=0", content=content)
        assert pointers(admin.request("POST", f"{path}/finish", {"batches": 2})) == ["/batches"]
        until(lambda: admin.post(f"{path}/finish", {"batches": 1})["state"] != "running", "the restore to end")
        return admin.post(f"{path}/finish", {"batches": 1})

    before = contents(stack)
    assert "newer release" in refused(admin.request("PUT", path, {"versions": {"core": 999}}), 409)["detail"]
    assert "malformed record" in load('{"(too,few)"}')["error"]
    assert contents(stack) == before

    # Version 2 has no column `secrets`.
    row = """SELECT ARRAY[ROW('standard-responses', 'old', 7, NULL, '{"name": "Old", "text": "Hi"}', '')]"""
    assert load(postgres_client(stack, "psql", "-Atc", row))["state"] == "done"
    assert [(item["id"], item["text"]) for item in admin.get("/standard-responses")["items"]] == [("old", "Hi")]
