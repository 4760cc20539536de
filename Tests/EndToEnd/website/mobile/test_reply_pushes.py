"""Push notifications of replies for customers' apps."""

import uuid

import pytest

from support.admin_page import save
from support.api import pointers, refused
from support.mobile_apps import APPLE, pem
from support.providers.mobile_push import Apns, Fcm, apns_error, fcm_error, mobile_app
from support.waiting import until

pytestmark = pytest.mark.moves_clock


@pytest.fixture
def apns():
    with Apns() as service:
        yield service


@pytest.fixture
def fcm():
    with Fcm() as service:
        yield service


@pytest.fixture
def chat(centre):
    return centre.chat(mode="messaging", title="Fjellwear")


def register(visitor, app, service):
    token, platform = service.new_token(), "apns" if isinstance(service, Apns) else "fcm"
    visitor.api.put(f"/widget/devices/{uuid.uuid4().hex}", {"app": app, "platform": platform, "token": token})
    return token


def close_app(visitor):
    visitor.connect().close()


def alerts(centre, app):
    return [alert for alert in centre.admin.get("/alerts", limit=500)["items"] if app in alert["key"]]


def advancing(stack, condition, what):
    until(lambda: condition() or stack.advance(seconds=30), what)


def test_both_platforms_get_the_text_only_if_the_app_asks(centre, chat, apns, fcm):
    app = mobile_app(centre, chat.deployment, apns, fcm)
    iphone, android = register(chat.visitor, app, apns), register(chat.visitor, app, fcm)
    close_app(chat.visitor)

    chat.reply("Your code is ready")
    plain = {"title": "Fjellwear", "body": "You have a new message."}
    assert apns.wait(iphone)[0]["aps"]["alert"] == fcm.wait(android)[0]["notification"] == plain
    assert fcm.received[android][0]["data"] == {"tandemConversation": chat.id, "tandemUnread": "1"}

    stored = centre.admin.get(f"/mobile-apps/{app}")
    assert not {"appleKey", "firebaseKey"} & set(stored)
    centre.admin.put(f"/mobile-apps/{app}", stored | {"showsText": True})
    chat.reply("😀" * 2000)
    assert apns.wait(iphone, 2)[1]["aps"]["alert"]["body"] == "😀" * 300
    assert fcm.wait(android, 2)[1]["notification"]["body"] == "😀" * 300
    assert len(apns.provider_tokens) == len(fcm.access_tokens) == 1


def test_firebase_reaches_a_device_by_its_installation_id_or_by_a_token(centre, chat, fcm):
    app = mobile_app(centre, chat.deployment, fcm=fcm)
    token, installation = register(chat.visitor, app, fcm), f"d-_{uuid.uuid4().hex[:19]}"
    fcm.received[installation] = []
    chat.visitor.api.put(f"/widget/devices/{uuid.uuid4().hex}", {"app": app, "platform": "fcm", "token": installation})
    close_app(chat.visitor)

    chat.reply("Your code is ready")

    until(lambda: len([each for each in fcm.requests if each.path.endswith(":send")]) >= 2, "both requests")
    sent = [each.json["message"] for each in fcm.requests if each.path.endswith(":send")]
    assert {(each.get("fid"), each.get("token")) for each in sent} == {(installation, None), (None, token)}
    assert fcm.wait(installation) and fcm.wait(token)


def test_a_notification_has_no_markup_and_is_never_empty(centre, chat, fcm):
    token = register(chat.visitor, mobile_app(centre, chat.deployment, fcm=fcm, showsText=True), fcm)
    close_app(chat.visitor)

    chat.reply("Your **tent** is _ready_: `A-17`")
    assert fcm.wait(token)[0]["notification"]["body"] == "Your tent is ready: A-17"
    file = chat.agent.api.upload(f"{chat.path}/files", "label.txt", b"A-17").json()
    chat.reply("", attachments=[{key: file[key] for key in ("name", "contentType", "url")}])
    assert fcm.wait(token, 2)[1]["notification"]["body"] == "You have a new message."


def test_a_connected_visitor_gets_no_push_for_a_reply_that_they_read(centre, chat, apns):
    token = register(chat.visitor, mobile_app(centre, chat.deployment, apns, showsText=True), apns)
    socket = chat.visitor.connect()
    chat.reply("Seen")
    chat.visitor.api.put("/widget/read-mark", {"message": chat.visitor.messages()[-1]["id"]})

    socket.close()
    chat.reply("Missed")

    assert [push["aps"]["alert"]["body"] for push in apns.wait(token)] == ["Missed"]


def test_dead_tokens_are_dropped_and_passing_failures_repeated(stack, centre, chat, apns, fcm):
    app = mobile_app(centre, chat.deployment, apns, fcm)
    faults = {
        apns: [apns_error(410, "Unregistered"), apns_error(410, "ExpiredToken")],
        fcm: [fcm_error(404, "UNREGISTERED")],
    }
    dead = {register(chat.visitor, app, service): (service, fault) for service in faults for fault in faults[service]}
    for token, (service, fault) in dead.items():
        service.faults[token] = [fault]
    iphone, android = register(chat.visitor, app, apns), register(chat.visitor, app, fcm)
    apns.faults[iphone] = [apns_error(403, "ExpiredProviderToken"), apns_error(503, "ServiceUnavailable")]
    fcm.faults[android] = [fcm_error(429, "QUOTA_EXCEEDED")]
    close_app(chat.visitor)

    chat.reply("First")
    advancing(stack, lambda: apns.received[iphone] and fcm.received[android], "the repetitions")
    fcm.access_tokens.clear()
    chat.reply("Second")

    assert len(apns.wait(iphone, 2)) == len(fcm.wait(android, 2)) == 2
    assert [service.attempts.count(token) for token, (service, _) in dead.items()] == [1] * 3


def test_tokens_outlast_wrong_settings_which_raise_an_alert(centre, chat, apns, fcm):
    app = mobile_app(centre, chat.deployment, apns, fcm)
    faults = [(apns, apns_error(400, "BadDeviceToken"))] * 4
    faults += [(apns, apns_error(400, "DeviceTokenNotForTopic")), (fcm, fcm_error(403, "SENDER_ID_MISMATCH"))]
    devices = {register(chat.visitor, app, service): (service, fault) for service, fault in faults}
    for token, (service, fault) in devices.items():
        service.faults[token] = [fault]
    close_app(chat.visitor)

    chat.reply("Refused")
    until(lambda: alerts(centre, app), "the alert")
    until(lambda: fcm.attempts, "the refusal of FCM")
    chat.reply("After the correction")

    for token, (service, _) in devices.items():
        service.wait(token)
    until(lambda: not [alert for alert in alerts(centre, app) if not alert.get("resolvedAt")], "the alert's end")


def test_a_revoked_key_raises_an_alert_and_the_reply_follows_its_correction(stack, centre, chat, apns):
    with Apns() as other:
        app = mobile_app(centre, chat.deployment, apns, appleKey=pem(other.key))
    token = register(chat.visitor, app, apns)
    close_app(chat.visitor)

    chat.reply("Hello")

    assert "InvalidProviderToken" in until(lambda: alerts(centre, app), "the alert")[0]["detail"]
    mobile_app(centre, chat.deployment, apns, appleKey=pem(apns.key).replace("\n", ""))
    advancing(stack, lambda: apns.received[token], "the notification")


def test_a_token_belongs_to_the_visitor_who_registered_it_last(centre, chat, fcm):
    app = mobile_app(centre, chat.deployment, fcm=fcm)
    shared, own = register(chat.visitor, app, fcm), register(chat.visitor, app, fcm)
    device = {"app": app, "platform": "fcm", "token": shared}
    centre.visitor(chat.deployment).api.put(f"/widget/devices/{uuid.uuid4().hex}", device)
    close_app(chat.visitor)

    for count in (1, 2):
        chat.reply("Hello")
        fcm.wait(own, count)

    assert fcm.received[shared] == []


def test_bad_credentials_and_registrations_are_refused(centre, chat, apns, fcm):
    document = {"name": "App", "deployment": chat.deployment, "division": centre.division}
    faulty = {"appleKey": pem(fcm.key), "firebaseKey": "{}", "apple": APPLE | {"bundleId": "a b"}, "appleUrl": "x"}
    response = centre.admin.request("PUT", f"/mobile-apps/{centre.id('faulty')}", document | faulty)
    assert sorted(pointers(response)) == ["/apple/bundleId", "/appleKey", "/appleUrl", "/firebaseKey"]

    device = {"app": mobile_app(centre, chat.deployment, apns), "platform": "apns", "token": "ab"}
    path, api = f"/widget/devices/{uuid.uuid4().hex}", chat.visitor.api
    assert pointers(api.request("PUT", path, device | {"token": "../x"})) == ["/token"]
    assert pointers(api.request("PUT", path, device | {"platform": "fcm"})) == ["/platform"]
    refused(api.request("PUT", "/widget/devices/1", device), 400)
    stranger = centre.visitor(centre.deployment(chat.queue, "Other"))
    assert pointers(stranger.api.request("PUT", path, device)) == ["/app"]


def test_the_form_saves_an_app_for_android_alone(centre, people, chat, fcm):
    page = people.signed_in(centre.user("Push admin", ["admin"]), "/admin/mobile-apps/~new")
    page.get_by_label("Name", exact=True).fill(centre.division)
    page.get_by_label("Division").fill(centre.division)
    page.get_by_label("Chat widget").select_option(chat.deployment)
    page.get_by_label("Firebase key").fill(fcm.key_file)

    save(page)

    [app] = centre.admin.get("/mobile-apps", q=centre.division)["items"]
    assert app["deployment"] == chat.deployment and "apple" not in app
