"""An agent reads conversations of the division that were never theirs, and can do nothing else with them."""

from support.api import refused
from support.channels import ChannelAgent
from support.history import Regular, basic_agent, finish, note, ready
from support.providers.mail import Mail
from support.waiting import until, until_equal
from support.work import Work

PARTS = ["", "/messages", "/names", "/notes", "/summaries", "/spoken-messages", "/calls", "/mail"]


def history(user, conversation, **query):
    return user.api.get(f"/conversations/{conversation}/history", **query)


def ids(page):
    return [entry["conversation"]["id"] for entry in page["items"]]


def test_a_colleague_reads_every_part_and_the_audit_names_the_conversation(centre):
    chat = centre.chat("Where is my voucher?")
    file = chat.send_file("receipt.txt", b"paid")
    chat.add_note("Promised 20 euros")
    sam = centre.agent("Sam Rivera")

    assert {part: sam.api.request("GET", chat.path + part).status_code for part in PARTS} == dict.fromkeys(PARTS, 200)

    assert sam.api.get(f"{chat.path}/messages")["items"][-1]["text"] == "Where is my voucher?"
    assert [each["text"] for each in sam.api.get(f"{chat.path}/notes")["items"]] == ["Promised 20 euros"]
    assert sam.api.request("GET", f"{chat.path}/files/{file}").content == b"paid"
    chat.agent.api.get(f"{chat.path}/messages")
    entries = centre.admin.get("/audit", conversation=chat.id)["items"]
    assert {(each["who"], each["what"], each["outcome"]) for each in entries} == {(sam.id, "conversation.read", "done")}


def test_reading_gives_no_right_to_act(centre):
    chat = centre.chat()
    sam, maya = centre.agent("Sam Rivera"), Regular(centre)
    sam.api.get(f"{chat.path}/messages")

    for method, part, body in [
        ("POST", "messages", {"text": "Hello"}),
        ("POST", "end", None),
        ("PUT", "read-marks", {"number": 1}),
        ("PUT", "customer", {"customer": maya.id}),
        ("POST", "customer", {"name": "New"}),
        ("PUT", "mail-draft", {}),
        ("GET", "mail-draft", None),
        ("GET", "customer-search", None),
    ]:
        assert sam.api.request(method, f"{chat.path}/{part}", body).status_code in (403, 404), part
    refused(sam.api.upload(f"{chat.path}/files", "note.txt", b"text"), 404)
    assert centre.connect(sam).watch(chat.id) == []
    assert centre.transcript(chat.id) == [("customer", "Hello")]


def test_neither_another_division_nor_an_agent_without_the_permission_reads_anything(centre, other_centre):
    chat = centre.chat()
    chat.agent.api.put(f"{chat.path}/customer", {"customer": Regular(centre).id})
    file = chat.send_file("receipt.txt", b"paid")

    for user in (other_centre.agent("Otto"), basic_agent(centre, "Bea")):
        for part in [*PARTS, "/customer", "/journey", "/history", "/customer-notes", f"/files/{file}"]:
            refused(user.api.request("GET", chat.path + part), 404)
        refused(user.api.request("POST", f"{chat.path}/notes", note("Hello")), 404)
    assert centre.admin.get("/audit", conversation=chat.id)["items"] == []


def test_the_history_has_every_channel_with_open_work_first_and_nothing_of_another_division(centre, other_centre):
    solved = centre.wrap_up_code("Solved")
    queue = centre.queue(wrapUpCodes=[solved], afterContactWork="mandatory")
    maya, work = Regular(centre), Work(centre)
    ann = ChannelAgent(centre, queue)
    task = work.item(work.worktype(), "Send the voucher", customer={"email": maya.email})
    with Mail(centre) as mail:
        mail.connect(queue).send(maya.email, "The lamp arrived broken")
        letter = ann.accept()
        finish(centre, ann.user, letter, solved, "Asked for a photo")
        call = maya.contact(queue, media="voice")
        finish(centre, ann.user, centre.accept(ann.user), solved, "Promised a voucher")
        ann.user.go_off_queue()
        foreign = maya.contact(other_centre.queue(), "About my pension")
        sam = ready(centre, centre.agent("Sam Rivera", queue))
        current = maya.contact(queue, "Where is my voucher?")
        centre.accept(sam)

        until_equal(lambda: ids(history(sam, current)), [task, call, letter])

        page = history(sam, current)
        assert page["items"][2]["preview"].startswith("The lamp arrived broken")
        assert page["items"][1]["conversation"]["segments"][0]["notes"] == "Promised a voucher"
        assert page["names"]["agents"] == {ann.user.id: "Ann Lee"} and (page["total"], page["isComplete"]) == (3, True)
        first = history(sam, current, limit=2)
        assert ids(first) + ids(history(sam, current, limit=2, cursor=first["nextCursor"])) == ids(page)
        assert sam.api.get(f"/workitems/{task}")["name"] == "Send the voucher"
        original = sam.api.get(f"/conversations/{letter}/channel")["received"][0]["details"]["original"]
        assert b"Subject: My order" in sam.api.request("GET", f"/conversations/{letter}/files/{original}").content
    refused(sam.api.request("GET", f"/conversations/{foreign}/messages"), 404)
    audit = {each["what"] for each in centre.admin.get("/audit", customer=maya.id)["items"] if each["who"] == sam.id}
    assert {"customer.conversations", "customer.messages"} <= audit


def test_serving_a_customer_opens_no_history_without_the_permission(centre):
    queue, maya = centre.queue(), Regular(centre)
    earlier = maya.contact(centre.queue("Unstaffed"), "Yesterday")
    bea = ready(centre, basic_agent(centre, "Bea", queue))
    current = maya.contact(queue, "Today")
    centre.accept(bea)

    until(lambda: earlier in str(bea.api.get(f"/conversations/{current}/journey")), "the journey")
    refused(bea.api.request("GET", f"/conversations/{current}/history"), 403)
    refused(bea.api.request("GET", f"/conversations/{earlier}/messages"), 404)
