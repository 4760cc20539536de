"""TandemMessenger, through its sample client."""

import threading

import httpx
import pytest

from support.backups import back_up, roll_back
from support.centre import Centre
from support.feed import sql
from support.json_server import JsonServer, Reply
from support.messenger_client import App
from support.providers.mobile_push import Fcm, mobile_app
from support.relay import Relay
from support.signed_identity import SIGNING, sign
from support.stack import Stack
from support.waiting import until, until_equal

# The first test compiles the client.
pytestmark = [pytest.mark.moves_clock, pytest.mark.timeout(600)]


class Shop:
    def __init__(self, centre, folder, **fields):
        self.centre, self.folder = centre, folder
        self.queue = centre.queue(afterContactWork="none")
        self.deployment = centre.deployment(self.queue, **{"mode": "messaging"} | fields)
        self.agent = centre.agent("Ann Lee", self.queue)
        self.socket = centre.connect(self.agent)
        self.agent.go_on_queue()

    def app(self, url=None, device="phone"):
        return App(url or self.centre.url, self.deployment, self.centre.origin, self.folder / device)

    def accept(self):
        self.conversation = self.centre.accept(self.agent)
        self.path = f"/conversations/{self.conversation}"

    def reply(self, text, **fields):
        self.agent.api.post(f"{self.path}/messages", {"text": text, **fields})

    def sign_in(self, user, **options):
        """Returns the client's command, and renews the identity that it reads."""
        (self.folder / user).write_text(sign(self.centre, user, **options))
        return f"/signin {user} {self.folder / user}"


class Proxy(JsonServer):
    """Passes requests on, except for sockets and the paths in `refusals`. It counts the answered polls."""

    def __init__(self, target, **refusals):
        super().__init__()
        self.target, self.refusals, self.polls = target, {"events": 502} | refusals, 0

    def respond(self, request):
        for part, status in self.refusals.items():
            if part in request.path.split("/"):
                return Reply(b"", status)
        headers = {name: value for name, value in request.headers.items() if name != "host"}
        url = self.target + request.path
        response = httpx.request(request.method, url, params=request.query, headers=headers, content=request.content)
        self.polls += "present" in request.query
        # On a reused connection, libcurl would repeat a lost request by itself.
        return Reply(response.content, response.status_code, {"Connection": "close"})


class LosingProxy(Proxy):
    """Loses the response to the first attempt of each message."""

    def __init__(self, target):
        super().__init__(target)
        self.lost = set()

    def respond(self, request):
        reply = super().respond(request)
        is_message = request.method == "POST" and request.path.endswith("/messages")
        if is_message and request.json["clientId"] not in self.lost:
            self.lost.add(request.json["clientId"])
            raise ConnectionError
        return reply


class SlowRegistration(Proxy):
    """Holds a device's registration until its removal has passed, or for three seconds."""

    def __init__(self, target):
        super().__init__(target)
        self.is_held, self.removed, self.answered = False, threading.Event(), []

    def respond(self, request):
        if "devices" not in request.path.split("/"):
            return super().respond(request)
        if request.method == "PUT":
            self.is_held = True
            self.removed.wait(3)
        reply = super().respond(request)
        self.answered.append(request.method)
        self.removed.set()
        return reply


def test_a_sign_out_does_not_overtake_a_slow_registration(centre, tmp_path):
    shop = Shop(centre, tmp_path)
    with Fcm() as fcm, SlowRegistration(centre.url) as proxy, shop.app(proxy.url) as app:
        app.enter(f"/fcm {mobile_app(centre, shop.deployment, fcm=fcm)} {fcm.new_token()}", "Hello")
        until(lambda: proxy.is_held, "the registration")

        app.enter("/signout")

        assert proxy.answered[:2] == ["PUT", "DELETE"]


def test_an_app_learns_that_nobody_is_on_queue_and_can_leave_a_message(stack, centre, tmp_path):
    queue = centre.queue()
    with App(centre.url, centre.deployment(queue, disconnectSeconds=60), centre.origin, tmp_path / "phone") as app:
        app.enter("/topics", "/leave", "Hello")
        app.expect("[topic] Help: away")
        app.expect("[nobody is on queue]")
    [chat] = centre.conversations(queue, 1)

    until(lambda: stack.advance(seconds=20) or len(centre.transcript(chat)) > 1, "the disconnect timeout")

    assert centre.transcript(chat)[-1] == ("system", "The visitor has left a message while nobody was available.")
    assert centre.conversation(chat)["state"] == "waiting"


def test_a_live_chat_without_a_socket_lasts_while_the_app_polls(stack, centre, tmp_path):
    shop = Shop(centre, tmp_path, mode="chat", disconnectSeconds=600, idleSeconds=3600)
    with Proxy(centre.url) as proxy, shop.app(proxy.url) as app:
        app.enter("Hello")
        shop.accept()
        for _ in range(2):
            stack.advance(seconds=400)
            # The first may have begun before the clock moved.
            count = proxy.polls + 2
            until(lambda count=count: proxy.polls >= count, "two polls")
        assert shop.agent.api.get(f"{shop.path}/visitor")["present"]
        assert centre.conversation(shop.conversation)["state"] == "connected"

    until(lambda: stack.advance(seconds=300) or centre.conversation(shop.conversation)["state"] == "ended", "the end")
    assert centre.transcript(shop.conversation)[-1] == ("system", "The visitor left the chat.")


def test_a_file_that_a_proxy_refuses_and_a_failing_registration_hold_nothing_up(centre, tmp_path):
    shop = Shop(centre, tmp_path)
    (file := tmp_path / "large.txt").write_text("large")
    with Proxy(centre.url, files=413, devices=503) as proxy, shop.app(proxy.url) as app:
        app.enter("/fcm app token", f"/file {file}", "Hello")
        shop.accept()
        shop.reply("Welcome")

        app.expect("[not sent] : A proxy has refused this message as too large.")
        until_equal(app.transcript, ["You: Hello", "Ann Lee: Welcome"])


def test_a_signed_in_chat_goes_on_while_no_identity_can_be_fetched(centre, tmp_path):
    shop = Shop(centre, tmp_path, **SIGNING)
    with shop.app() as app:
        app.enter(sign_in := shop.sign_in("maya"), "Hello")
        shop.accept()
        app.expect("You: Hello")
    (tmp_path / "maya").unlink()

    with shop.app() as app:
        app.enter(sign_in, "Still here")
        app.expect("You: Still here")
        shop.reply("Welcome back")
        app.expect("Ann Lee: Welcome back")


def test_lost_responses_neither_double_nor_reorder_messages(centre, tmp_path):
    shop = Shop(centre, tmp_path)
    texts = ["One", "Two", "Two", "Three"]
    with LosingProxy(centre.url) as proxy, shop.app(proxy.url) as app:
        app.enter(*texts, "End")
        shop.accept()

        until_equal(app.transcript, [f"You: {text}" for text in [*texts, "End"]])
        assert len(proxy.lost) == 5
        assert [text for _, text in centre.transcript(shop.conversation)] == [*texts, "End"]
        shop.reply("Without a socket")
        app.expect("Ann Lee: Without a socket")


def test_files_buttons_and_receipts(centre, tmp_path):
    shop = Shop(centre, tmp_path)
    (receipt := tmp_path / "a+b ü.txt").write_text("paid")
    (program := tmp_path / "run.exe").write_bytes(b"MZ")
    with shop.app() as app:
        assert app.enter(" ") == "[error] The message is empty."
        app.enter(f"/file {program}", f"/file {receipt}")
        shop.accept()
        app.expect("[not sent]")
        app.expect("You: <a+b ü.txt>")
        app.enter(f"/save {tmp_path / 'copy'}")
        assert (tmp_path / "copy").read_text() == "paid"

        card = {"title": "Tent", "buttons": [{"label": "Buy", "payload": "buy-1"}]}
        shop.reply("Which one?", cards=[card], quickReplies=[{"label": "Neither", "payload": "none"}])
        app.expect("Ann Lee: Which one? Tent (Buy) (Neither)")
        app.enter("/choose Buy")
        app.expect("You: Buy")
        newest = shop.agent.api.get(f"{shop.path}/messages")["items"][0]
        assert newest["choice"]["payload"] == "buy-1"
        shop.agent.api.put(f"{shop.path}/read-marks", {"number": newest["number"]})
        app.expect("[read] Buy")
    assert len(list((tmp_path / "phone").glob("file-*"))) == 1, "only the refused file stays"


def test_a_message_after_the_end_of_a_chat_starts_another(centre, tmp_path):
    shop = Shop(centre, tmp_path, mode="chat")
    with shop.app() as app:
        app.enter("Hello")
        shop.accept()
        app.expect("[connected]")
        app.enter("/end")
        app.expect("[ended]")

        app.enter("One more thing")

        second = centre.conversations(shop.queue, 2)[1]
        until_equal(lambda: centre.transcript(second), [("customer", "One more thing")])


def test_a_signed_in_customer_has_one_thread_and_an_expired_identity_is_renewed(stack, centre, tmp_path):
    shop = Shop(centre, tmp_path, **SIGNING)
    with shop.app() as phone, shop.app(device="tablet") as tablet:
        phone.enter("As a guest")
        shop.accept()
        phone.expect("[connected]")
        phone.enter(shop.sign_in("maya", seconds=600), "As Maya")
        phone.expect("You: As Maya")
        tablet.enter(shop.sign_in("maya", seconds=600))
        until_equal(tablet.transcript, ["You: As a guest", "You: As Maya"])

        shop.sign_in("maya")
        stack.advance(minutes=11)
        tablet.enter("Later")

        phone.expect("You: Later")
        assert centre.conversations(shop.queue, 1) == [shop.conversation]


def test_a_shared_device_that_signs_out_offline_keeps_nothing_and_gets_nothing_more(stack, centre, tmp_path):
    shop = Shop(centre, tmp_path, **SIGNING)
    with Fcm() as fcm, Relay(stack.port) as network:
        app_id, shared, own = mobile_app(centre, shop.deployment, fcm=fcm), fcm.new_token(), fcm.new_token()
        with shop.app(device="own") as app:
            app.enter(shop.sign_in("maya"), f"/fcm {app_id} {own}", "My secret")
            shop.accept()
            app.expect("You: My secret")
        with shop.app(network.url) as app:
            app.enter(f"/fcm {app_id} {shared}", shop.sign_in("maya"))
            app.expect("You: My secret")
            assert b"PUT /api/v1/widget/devices/" in network.sent
            network.cut()
            app.enter("My unsent secret", "/signout")
        assert "secret" not in (tmp_path / "phone/state").read_text()

        network.restore()
        with shop.app(network.url) as app:
            app.expect("[polling]")
            assert app.transcript() == []
        shop.reply("For Maya")
        stack.advance(minutes=4)
        fcm.wait(own)
        shop.reply("Again")
        fcm.wait(own, 2)
        assert fcm.received[shared] == []


def test_a_refused_origin_is_named(centre, tmp_path):
    deployment = centre.deployment(centre.queue())
    with App(centre.url, deployment, "https://other.example", tmp_path) as app:
        app.expect("[problem] The site https://other.example is not an allowed origin")


def test_typing_passes_both_ways(centre, tmp_path):
    shop = Shop(centre, tmp_path)
    with shop.app() as app:
        app.enter("Hello")
        shop.accept()
        app.expect("[live]")
        shop.socket.watch(shop.conversation)

        app.enter("/typing")
        shop.socket.send("typing", conversation=shop.conversation)

        shop.socket.expect("typing", **{"from": "customer"})
        app.expect("[typing]")


def test_an_app_that_returns_to_the_foreground_gets_the_missed_reply_and_the_end(centre, tmp_path):
    shop = Shop(centre, tmp_path, mode="chat")
    with shop.app() as app:
        app.enter("Hello")
        shop.accept()
        app.expect("[connected]")
        app.enter("/stop")
        shop.reply("Goodbye")
        shop.agent.api.post(f"{shop.path}/end")

        app.enter("/start")

        app.expect("Ann Lee: Goodbye")
        app.expect("[ended]")


def test_after_a_restore_devices_get_no_text_until_they_register_and_a_sign_out_is_repeated(site, tmp_path):
    with Stack(test_clock=True) as stack, Centre(stack, site.origin) as centre, Fcm() as fcm:
        shop = Shop(centre, tmp_path, **SIGNING)
        app_id = mobile_app(centre, shop.deployment, fcm=fcm, showsText=True)
        own, shared = fcm.new_token(), fcm.new_token()

        def launch(device, *lines, rows):
            with shop.app(device=device) as app:
                app.enter(*lines)
                counts = "SELECT count(*) FROM web_devices UNION ALL SELECT count(*) FROM web_confirmed_devices"
                until_equal(lambda: sql(stack, counts), rows)

        def pushed(text):
            count = len(fcm.received[own])
            until(
                lambda: (
                    stack.admin.request("POST", f"{shop.path}/messages", {"from": "system", "text": text}).is_success
                ),
                "the reply",
            )
            until(lambda: len(fcm.received[own]) > count or stack.advance(minutes=1), "the notification")
            return fcm.received[own][-1]["notification"]["body"]

        launch("own", shop.sign_in("maya"), f"/fcm {app_id} {own}", "Hello", rows=["1", "1"])
        launch("shared", shop.sign_in("maya"), f"/fcm {app_id} {shared}", rows=["2", "2"])
        shop.accept()
        server_key = shop.agent.api.get("/push/key")
        back_up(stack, tmp_path)
        launch("shared", "/signout", rows=["1", "1"])
        sql(stack, "DELETE FROM push_key")

        roll_back(stack, tmp_path)

        assert shop.agent.sign_in().get("/push/key") == server_key
        assert sql(stack, "SELECT count(*) FROM web_devices") == ["2"]
        launch("shared", "/read", rows=["1", "0"])
        assert pushed("Your code is 17") == "You have a new message."
        launch("own", shop.sign_in("maya"), rows=["1", "1"])
        assert pushed("Your code is 18") == "Your code is 18"
        assert fcm.received[shared] == []
