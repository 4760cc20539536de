"""Neither a crash nor an older backup undoes a redaction."""

import contextlib
import shutil
from concurrent.futures import ThreadPoolExecutor

from support.api import Api, refused
from support.backups import back_up, restore, roll_back, run_backup
from support.centre import Centre
from support.channels import ChannelAgent
from support.feed import sql
from support.fixtures import own_stack
from support.marker import new_marker, traces
from support.nodes import Nodes
from support.providers.mail import Mail, html_of, parse
from support.stack import Stack
from support.waiting import until, until_equal

stack = own_stack()
REDACTED = "[Redacted]"
KEPT_OF_MAIL = ("<b>Scans</b>", ["Receipt.txt"])


class NodesWithBackups(Nodes):
    records_redactions = True


def texts(api, id):
    found, query = [], {}
    while True:
        page = api.get(f"/conversations/{id}/messages", limit=70, **query)
        found += [message["text"] for message in page["items"]]
        if "nextCursor" not in page:
            return found[::-1]
        query = {"cursor": page["nextCursor"]}


def mail_with(api, messages):
    """Returns a conversation whose subject repeats its first message. The subject goes when the copy is complete."""
    api.put("/queues/mail", {"name": "Mail"})
    mail = {"mediaType": "email", "queue": "mail", "attributes": {"subject": messages[0]}}
    id = api.post("/conversations", mail)["id"]
    for text in messages:
        api.post(f"/conversations/{id}/messages", {"text": text, "from": "customer"})
    return id


def mail_with_files(centre, marker):
    """Returns the path of a mail's conversation. Its second file has the marker."""
    with Mail(centre) as mail:
        message = mail.connect(centre.queue("Mail")).compose(mail.new_customer(), "Scans")
        message.add_alternative("<b>Scans</b>", subtype="html")
        for content in ("Receipt", marker):
            message.add_attachment(content, filename=f"{content}.txt")
        mail.deliver(message)
        agent = ChannelAgent(centre, centre.queue("Mail"), name="Ben Ode")
        agent.accept()
    return agent.path


def original_of(stack, path):
    """Returns the HTML of the conversation's mail, and the names of its files."""
    [id] = sql(stack, f"SELECT details->>'original' FROM channel_incoming WHERE conversation = '{path.split('/')[-1]}'")
    original = parse(stack.admin.request("GET", f"{path}/files/{id}").content)
    return html_of(original), [part.get_filename() for part in original.iter_attachments()]


def files_with(nodes, marker):
    found = []
    for file in nodes.directory.rglob("*"):
        with contextlib.suppress(FileNotFoundError, IsADirectoryError):
            found += [file.name] * (marker.encode() in file.read_bytes())
    return found


def test_the_nodes_finish_an_interrupted_redaction_and_purge_their_disks():
    marker = new_marker()
    messages = [marker, *(f"{number} " + "x" * 30_000 for number in range(200))]
    with Nodes(1, 2) as nodes, ThreadPoolExecutor() as pool:
        api = nodes.apis["n1"]
        id = mail_with(api, messages)
        assert files_with(nodes, marker)
        pool.submit(api.request, "POST", f"/conversations/{id}/redactions", {"message": 1})
        until(lambda: api.get(f"/conversations/{id}/redactions")["items"], "the redaction to begin")
        nodes.kill("n1")
        nodes.start("n1")

        until_equal(lambda: api.get(f"/conversations/{id}")["attributes"], {"subject": REDACTED})
        assert texts(api, id) == [REDACTED, *messages[1:]]
        until_equal(lambda: files_with(nodes, marker), [], 25)


def test_cached_responses_lose_the_text_and_retries_still_have_no_effect():
    marker = new_marker()
    with Nodes(1, 2) as nodes:
        api = nodes.apis["n1"]
        api.put("/queues/mail", {"name": "Mail"})

        def post(key, path, body):
            return api.call("POST", path, body, headers={"Idempotency-Key": key})

        mail = {"mediaType": "email", "queue": "mail", "attributes": {"subject": marker}}
        id = post("create", "/conversations", mail)["id"]
        path, message = f"/conversations/{id}/messages", {"text": "Hello", "from": "customer"}
        post("say", path, message)

        api.post(f"/conversations/{id}/redactions", {"message": 1})

        until_equal(lambda: files_with(nodes, marker), [], 25)
        nodes.kill("n1")
        nodes.start("n1")
        repeated = api.request("POST", "/conversations", mail, headers={"Idempotency-Key": "create"})
        assert (repeated.status_code, repeated.json()["attributes"]) == (201, {"subject": REDACTED})
        assert post("say", path, message)["number"] == 1 and texts(api, id) == [REDACTED]


def test_any_machines_backups_have_a_redaction_once_it_is_acknowledged(tmp_path):
    with NodesWithBackups(3, 2) as old:
        api = old.apis["n1"]
        id = mail_with(api, ["First", "Second", "Third"])
        old.backup("create", tmp_path)
        for name in ("n2", "n3"):
            shutil.copytree(tmp_path, old.backups(name))
        path, blocked = f"/conversations/{id}/redactions", old.backups("n3") / "redactions"
        blocked.touch()
        assert "n3 cannot write" in refused(api.request("POST", path, {"message": 1}), 409)["detail"]
        blocked.unlink()
        api.post(path, {"message": 1})

        old.backup("create", old.backups("n3"))
        assert list(blocked.iterdir()) == []
        old.kill("n3")
        api.post(path, {"message": 3})
        survivor = shutil.copytree(old.backups("n2"), tmp_path / "survivor")

    with Nodes(1, 2) as new:
        new.backup("restore", survivor, "--yes")
        assert texts(new.apis["n1"], id) == [REDACTED, "Second", REDACTED]


def test_a_cluster_without_applications_repeats_redactions_after_a_restore(tmp_path):
    messages = [f"Message {number}" for number in range(1, 251)]
    expected = [REDACTED, REDACTED, *messages[2:]]
    with Nodes(1, 2) as old:
        api = old.apis["n1"]
        id = mail_with(api, messages)
        api.post(f"/conversations/{id}/redactions", {"message": 2})
        old.backup("create", tmp_path)
        backup = (tmp_path / "backup.jsonl").read_bytes()
        api.post(f"/conversations/{id}/messages", {"text": "After the backup", "from": "customer"})
        for number in (1, 251):
            api.post(f"/conversations/{id}/redactions", {"message": number})
        old.backup("create", tmp_path)
        (tmp_path / "backup.jsonl").write_bytes(backup)
        old.backup("restore", tmp_path, "--yes")
        assert texts(api, id) == [*expected, REDACTED]

    with Nodes(1, 4) as new:
        api = new.apis["n1"]
        new.backup("restore", tmp_path, "--yes")
        assert texts(api, id) == expected
        until_equal(lambda: api.get(f"/conversations/{id}")["attributes"], {"subject": REDACTED}, 10)
        api.post(f"/conversations/{id}/messages", {"text": "A new one", "from": "customer"})
        new.backup("restore", tmp_path, "--yes")
        assert texts(api, id) == [*expected, "A new one"]


def test_the_applications_finish_after_a_crash_and_no_restore_brings_anything_back(stack, site, tmp_path):
    marker = new_marker()
    with Stack() as old, Centre(old, site.origin) as centre:
        chat = centre.chat()
        chat.visitor.say(marker, [chat.visitor.store(f"{marker}.txt", marker.encode())])
        kept = chat.send_file("kept.txt", b"Receipt")
        note = chat.add_note(marker)["id"]
        until_equal(lambda: traces(old, marker), ["file content", "files", "notes", "search_conversations"])
        mail = mail_with_files(centre, marker)
        back_up(old, tmp_path)
        node = Api(old.node_urls["n1"], old.token("compliance"))
        with old.without("apps"):
            for part in [{"message": 2}, {"record": f"note/{note}"}]:
                node.post(f"{chat.path}/redactions", part)
            node.post(f"{mail}/redactions", {"message": 1, "file": 1})
        until_equal(lambda: traces(old, marker), [])

        roll_back(old, tmp_path)
        assert traces(old, marker) == [] and original_of(old, mail) == KEPT_OF_MAIL
        run_backup(old, tmp_path, "keys", "keys")

    restore(stack, tmp_path, "--replace-applications")
    assert traces(stack, marker) == [] and texts(stack.admin, chat.id) == ["Hello", REDACTED, ""]
    assert until(lambda: stack.admin.request("GET", f"{chat.path}/files/{kept}").content, "the file") == b"Receipt"
    assert original_of(stack, mail) == KEPT_OF_MAIL
