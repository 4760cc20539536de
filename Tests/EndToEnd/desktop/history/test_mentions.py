"""A mention or a shared link notifies a colleague, and lets that colleague read this one conversation."""

from support.api import pointers, refused
from support.history import Regular, basic_agent, note, ready
from support.team import TeamChat


def alerts(user):
    return [(each["title"], each["link"]) for each in user.api.get("/alerts")["items"]]


def test_a_mention_notifies_once_and_opens_only_this_conversation(centre):
    chat, other = centre.chat("My parcel is late"), centre.chat(name="Bob Ray")
    chat.agent.api.put(f"{chat.path}/customer", {"customer": Regular(centre).id})
    file = chat.send_file("label.txt", b"label")
    sam = basic_agent(centre, "Sam Rivera")
    socket = centre.connect(sam)
    refused(sam.api.request("GET", f"{chat.path}/messages"), 404)
    body = note("@sam rivera, can you check?")

    added = chat.agent.api.post(f"{chat.path}/notes", body)

    assert added["mentions"] == [{"id": sam.id, "name": "Sam Rivera", "text": "@sam rivera"}]
    socket.expect("alerts")
    sam.api.delete("/session")
    sam.renew_session()
    [alert] = sam.api.get("/alerts")["items"]
    assert (alert["title"], alert["link"]) == ("Ann Lee mentioned you", chat.path)
    assert sam.api.get(f"{chat.path}/messages")["items"][-1]["text"] == "My parcel is late"
    assert sam.api.get(f"{chat.path}/customer")["name"] == "Maya Chen"
    assert sam.api.request("GET", f"{chat.path}/files/{file}").content == b"label"
    sam.api.post(f"{chat.path}/notes", note("It ships today"))
    for part in ("journey", "history"):
        refused(sam.api.request("GET", f"{chat.path}/{part}"), 403)
    refused(sam.api.request("GET", f"{other.path}/messages"), 404)
    refused(sam.api.request("PUT", f"{chat.path}/read-marks", {"number": 1}), 404)
    assert chat.agent.api.post(f"{chat.path}/notes", body) == added
    assert sam.api.get("/alerts", state="all")["items"] == [alert]
    [share] = centre.admin.get("/configuration-changes", kind="conversation-shares", user=chat.agent.id)["items"]
    assert (share["id"], share["after"]) == (chat.id, {"users": [sam.id]})
    assert [each["who"] for each in centre.admin.get("/audit", conversation=chat.id)["items"]] == [sam.id]


def test_neither_a_mention_nor_a_link_crosses_a_division(centre, other_centre):
    chat = centre.chat()
    otto = other_centre.agent("Otto Sam")
    sam = centre.agent("Sam Rivera")
    centre.user("Sam Sales", ["businessUser"])

    choices = chat.agent.api.get(f"{chat.path}/mention-choices", q="sam")["items"]
    added = chat.add_note(f"@Otto Sam @{otto.username} @Sam Sales")
    sue = centre.user("Sue", ["supervisor"], divisions=[centre.division, other_centre.division])
    TeamChat(sue, otto).send(sue, "Look", conversation=chat.id)

    assert choices == [{"id": sam.id, "name": "Sam Rivera", "handle": "Sam Rivera"}]
    assert "mentions" not in added and alerts(otto) == []
    refused(otto.api.request("GET", f"{chat.path}/messages"), 404)


def test_namesakes_are_mentioned_by_username(centre):
    chat, first = centre.chat(), centre.agent("Li Wei")
    second = centre.user("Twin", ["supervisor"])
    twin = {"name": "Li Wei", "username": second.username, "roles": ["supervisor"], "divisions": [centre.division]}
    centre.admin.put(f"/users/{second.id}", twin)

    choices = chat.agent.api.get(f"{chat.path}/mention-choices", q="li w")["items"]

    assert {each["handle"] for each in choices} == {first.username, second.username}
    assert "mentions" not in chat.add_note("@Li Wei")
    assert [each["id"] for each in chat.add_note(f"@{second.username}.")["mentions"]] == [second.id]


def test_a_link_in_a_team_chat_shares_the_conversation_if_the_sender_may(centre):
    queue, maya = centre.queue(), Regular(centre)
    bea = ready(centre, basic_agent(centre, "Bea", queue))
    conversation = maya.contact(queue, "Is VAT refunded?")
    centre.accept(bea)
    path, sam = f"/conversations/{conversation}", basic_agent(centre, "Sam")

    TeamChat(bea, sam).send(bea, "Do you know?", conversation=conversation)
    assert "mentions" not in bea.api.post(f"{path}/notes", note("@Sam"))
    refused(sam.api.request("GET", f"{path}/messages"), 404)

    ann = centre.agent("Ann Lee")
    TeamChat(ann, sam).send(ann, "Do you know?", conversation=conversation)
    assert sam.api.get(f"{path}/messages")["items"][0]["text"] == "Is VAT refunded?"

    centre.admin.delete(f"/users/{sam.id}")
    refused(basic_agent(centre, "Sam").api.request("GET", f"{path}/messages"), 404)


def test_a_note_mentions_at_most_twenty_colleagues(centre):
    chat = centre.chat()
    names = [f"Colleague {letter}" for letter in "ABCDEFGHIJKLMNOPQRSTU"]
    for name in names:
        centre.create("users", name, username=centre.id(name), roles=["supervisor"], divisions=[centre.division])

    response = chat.agent.api.request("POST", f"{chat.path}/notes", note(" ".join(f"@{name}" for name in names)))

    assert pointers(response) == ["/text"]
    assert len(chat.add_note(" ".join(f"@{name}" for name in names[1:]))["mentions"]) == 20


def test_a_share_is_withdrawn_with_its_alert_and_that_is_audited(centre, other_centre):
    chat, sam, tia = centre.chat(), basic_agent(centre, "Sam"), basic_agent(centre, "Tia")
    ann, path = chat.agent.api, f"{chat.path}/shares"
    chat.add_note("@Sam @Tia")
    listed = [(each["user"]["name"], each["sharedBy"]["name"]) for each in ann.get(path)["items"]]
    assert listed == [("Sam", "Ann Lee"), ("Tia", "Ann Lee")]
    refused(tia.api.request("DELETE", f"{path}/{sam.id}"), 403)
    refused(other_centre.user("Olga", ["supervisor"]).api.request("DELETE", f"{path}/{sam.id}"), 404)
    sam.api.get(f"{chat.path}/messages")

    for _ in range(2):
        ann.delete(f"{path}/{sam.id}")

    for part in ("messages", "notes"):
        refused(sam.api.request("GET", f"{chat.path}/{part}"), 404)
    assert (alerts(sam), alerts(tia)) == ([], [("Ann Lee mentioned you", chat.path)])
    assert [each["user"]["id"] for each in ann.get(path)["items"]] == [tia.id]
    tia.api.get(f"{chat.path}/messages")
    changes = centre.admin.get("/configuration-changes", kind="conversation-shares", id=chat.id)["items"]
    assert [each.get("before") for each in changes] == [{"users": [sam.id]}, None]


def test_a_reader_is_notified_of_changes_only_in_conversations_that_they_may_read(centre):
    chat, foreign, sam = centre.chat(), centre.chat(name="Bob Ray"), basic_agent(centre, "Sam")
    chat.add_note("@Sam")
    socket = centre.connect(sam)
    socket.send("follow", conversations=[chat.id, foreign.id])
    for id in (chat.id, foreign.id):
        socket.expect("changed", conversation=id)

    for _ in range(2):
        foreign.visitor.say("Secret")
        chat.visitor.say("Any news?")
        socket.expect("changed", conversation=chat.id)

    assert [frame for frame in socket.frames if foreign.id in str(frame)] == [
        {"type": "changed", "conversation": foreign.id}
    ]
    assert socket.watch(chat.id) == []
    socket.send("follow", conversations=[f"c-{number}" for number in range(11)])
    assert socket.close_code() == 4400
