"""Chats, messages and files through the API."""

from support.api import pointers, refused
from support.images import png
from support.marker import stored_files
from support.team import TeamChat, colleagues
from support.waiting import until, until_equal


def test_a_message_is_stored_once_and_only_members_read_it(centre, other_centre):
    ann, ben, cleo = colleagues(centre, "Ann", "Ben", "Cleo")
    tab = centre.connect(ben)
    chat = TeamChat(ann, ben)
    assert TeamChat(ben, ann).id == chat.id

    first = chat.send(ann, "Is VAT refunded?", clientId="one")
    assert chat.send(ann, "Is VAT refunded?", clientId="one") == first

    tab.expect("teamChat")
    assert chat.texts(ben) == ["Is VAT refunded?"]
    assert [user.api.get(chat.path)["unread"] for user in (ann, ben)] == [0, 1]
    for number in (99, 0):
        ben.api.put(f"{chat.path}/read-mark", {"number": number})
        assert ben.api.get(chat.path)["read"] == 1
    for api in (cleo.api, centre.admin):
        refused(api.request("GET", f"{chat.path}/messages"), 404)
    stranger = other_centre.user("Sam", ["businessUser"])
    assert pointers(stranger.api.request("POST", "/team-chats", {"members": [ann.id]})) == ["/members/0"]


def test_a_group_records_its_changes_and_ends_with_its_last_member(centre, other_centre, stack):
    ann, ben, cleo = colleagues(centre, "Ann", "Ben", "Cleo")
    group = TeamChat(ann, ben, name="Tax")
    file = group.upload(ann)
    group.send(ann, "Rates", files=[file])

    for _ in range(2):
        ben.api.put(f"{group.path}/members/{cleo.id}", None)
    ben.api.put(f"{group.path}/name", {"name": "VAT"})
    cleo.api.delete(f"{group.path}/members/{ann.id}")
    ben.api.delete(f"{group.path}/members/{ben.id}")

    events = [("created", "Tax"), ("text", "Rates"), ("added", "Cleo"), ("renamed", "VAT"), ("removed", "Ann")]
    assert [(each["kind"], each["text"]) for each in group.messages(cleo)] == [*events, ("left", "Ben")]
    refused(ann.api.request("GET", f"{group.path}/files/{file}"), 404)
    refused(cleo.api.request("PUT", f"{group.path}/members/{other_centre.user('Sam', ['businessUser']).id}"), 422)
    refused(ann.api.request("PUT", f"{TeamChat(ann, ben).path}/members/{cleo.id}"), 409)
    assert stored_files(stack, file)
    cleo.api.delete(f"{group.path}/members/{cleo.id}")
    assert cleo.api.get("/team-chats")["items"] == []
    until(lambda: not stored_files(stack, file), "the file to be deleted")


def test_a_file_belongs_to_one_message_of_one_chat(centre, stack):
    ann, ben = colleagues(centre, "Ann", "Ben")
    chat, other = TeamChat(ann, ben), TeamChat(ann, ben, name="Other")
    file = chat.upload(ann, "grey.png", png(9))
    path, body = f"{chat.path}/files/{file}", {"clientId": "again", "files": [file]}

    refused(ben.api.request("GET", path), 404)
    assert pointers(ben.api.request("POST", f"{chat.path}/messages", body)) == ["/files"]
    assert pointers(ann.api.request("POST", f"{other.path}/messages", body)) == ["/files"]
    message = chat.send(ann, "", files=[file])

    assert [each["contentType"] for each in message["files"]] == ["image/png"]
    assert ben.api.request("GET", path).content == png(9)
    assert pointers(ann.api.request("POST", f"{chat.path}/messages", body)) == ["/files"]
    refused(ben.api.request("GET", f"{other.path}/files/{file}"), 404)
    refused(ann.api.upload(f"{chat.path}/files", "page.html", b"<p>"), 415)
    refused(ann.api.upload(f"{chat.path}/files", "large.txt", b"a" * ((10 << 20) + 1)), 413)
    ann.api.delete(f"{chat.path}/messages/{message['number']}")
    refused(ben.api.request("GET", path), 404)
    until(lambda: not stored_files(stack, file), "the file to be deleted")


def test_a_deleted_users_messages_stay_and_a_new_user_with_the_id_gets_none(centre):
    ann, ben = colleagues(centre, "Ann", "Ben")
    chat = TeamChat(ann, ben)
    chat.send(ann, "Goodbye")

    centre.admin.delete(f"/users/{ann.id}")

    [message] = chat.messages(ben)
    assert (message.get("author"), message["authorName"], message["text"]) == (None, "Ann", "Goodbye")
    assert [member["id"] for member in ben.api.get(chat.path)["members"]] == [ben.id]
    [successor] = colleagues(centre, "Ann")
    assert successor.api.get("/team-chats")["items"] == []
    assert TeamChat(successor, ben).id != chat.id


def test_a_link_gives_no_right_and_its_message_is_erased_with_the_customer(centre, stack):
    email = centre.email("maya")
    customer = centre.customer("Maya", emails=[email])
    until(lambda: centre.admin.get("/customers", email=email)["items"], "the address to be known")
    body = {"mediaType": "chat", "queue": centre.queue(), "customer": {"email": email}}
    conversation = centre.admin.post("/conversations", body)["id"]
    sue, ben = centre.user("Sue", ["supervisor"]), centre.user("Ben", ["businessUser"])
    chat = TeamChat(sue, ben)
    file = chat.upload(sue)
    chat.send(sue, "Maya asks about VAT", conversation=conversation, files=[file])
    chat.send(ben, "Unrelated")

    refused(ben.api.request("GET", f"/conversations/{conversation}"), 403)
    link = {"clientId": "link", "conversation": conversation}
    assert pointers(ben.api.request("POST", f"{chat.path}/messages", link)) == ["/conversation"]
    centre.wait_for_state(conversation, "waiting")
    centre.admin.post(f"/conversations/{conversation}/abandon")
    centre.admin.delete(f"/customers/{customer}")

    until_equal(lambda: chat.texts(ben), ["Unrelated"])
    assert not chat.messages(ben)[0].get("conversation")
    until(lambda: not stored_files(stack, file), "the file to be deleted")
