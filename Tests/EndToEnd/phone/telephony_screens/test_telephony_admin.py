"""The administration's pages for telephony, on a stack without voice."""

import re
import secrets
import subprocess

from playwright.sync_api import expect

from support import admin_page
from support.author_page import AuthorPage
from support.browser import PHONE, assert_accessible

KINDS = ["trunks", "desk-phones", "phone-numbers", "number-plans", "outbound-routes", "voice-queues", "voice-prompts"]


def open_admin(centre, people, path, **options):
    return AuthorPage(people.signed_in(centre.user("Ada", ["admin"]), f"/admin/{path}", **options))


def upload(screen, path):
    with screen.page.expect_file_chooser() as chooser:
        screen.page.get_by_role("button", name=re.compile("(Upload|Replace) audio")).click()
    chooser.value.set_files(path)


def make_audio(path, seconds, *encoding):
    subprocess.run(["sox", "-n", *encoding, path, "synth", str(seconds), "sine", "440", "vol", "0.5"], check=True)
    return path


def test_a_route_keeps_the_order_of_its_trunks_and_the_dial_test_follows_it(centre, people):
    prefix = f"+3161{secrets.randbelow(10**5):05}"
    peer = {"host": "127.0.0.1", "authentication": "address", "addresses": ["127.0.0.1"]}
    backup, main = (centre.create("trunks", name, **peer) for name in ("Backup", "Main"))
    plan = centre.create("number-plans", centre.id("Mobile"), pattern=rf"\{prefix}\d+")
    screen = open_admin(centre, people, "outbound-routes/~new")
    page = screen.page
    screen.field("Name").fill(centre.id("Route"))
    screen.field(centre.id("Mobile")).check()
    for number, trunk in enumerate([main, backup], 1):
        screen.button("Add trunk").click()
        screen.field(f"Trunk {number}").select_option(trunk)
    admin_page.save(page)
    route = centre.admin.get(f"/outbound-routes/{centre.id('Route')}")
    assert (route["plans"], route["trunks"]) == ([plan], [main, backup])

    page.get_by_role("link", name="Phone status").click()
    expect(page.get_by_text("Phone calls are not set up")).to_be_visible()
    for number, finding in [
        ("", "Enter a number."),
        ("hello", '"hello" is not a phone number.'),
        ("+9991234567", "No number plan allows calls to +9991234567."),
        (f"{prefix} 12", "The call leaves through Main, then Backup."),
    ]:
        screen.field("Number").fill(number)
        screen.button("Test").click()
        expect(page.get_by_text(finding)).to_be_visible()
    assert_accessible(page)


def test_a_prompt_takes_audio_as_people_save_it_and_keeps_it_after_a_bad_file(centre, people, tmp_path):
    prompt = centre.create("voice-prompts", "Welcome", division=centre.division)
    screen = open_admin(centre, people, f"voice-prompts/{prompt}")
    page, player = screen.page, screen.page.locator(".telephony-player")
    files = {
        "studio.wav": ["-r", "44100", "-c", "2", "-b", "24"],
        "memo.MP3": ["-r", "44100", "-c", "2"],
        "Ansage für März.flac": ["-r", "48000"],
    }
    for seconds, (name, encoding) in enumerate(files.items(), 2):
        upload(screen, make_audio(tmp_path / name, seconds, *encoding))
        expect(player).to_have_text(f"0:0{seconds}")

    for name, content, reason in [
        ("notes.wav", b"Welcome to our shop", "WAV, MP3, FLAC or Ogg Vorbis"),
        ("empty.mp3", b"", "The file is empty."),
        ("cut.wav", (tmp_path / "studio.wav").read_bytes()[:30], "has no audio that can be read"),
        ("long.wav", bytes((20 << 20) + 1), "larger than 20 MB"),
    ]:
        (tmp_path / name).write_bytes(content)
        upload(screen, tmp_path / name)
        expect(page.get_by_role("alert").filter(has_text=f"Could not use {name}")).to_contain_text(reason)
    assert_accessible(page)

    page.goto(f"/admin/voice-prompts?q={centre.division}")
    screen.button("Play Welcome").click()
    expect(player).to_have_text("0:01 / 0:04")


def test_a_trunks_mistakes_appear_at_their_fields(centre, people):
    screen = open_admin(centre, people, "trunks/~new")
    screen.field("Name").fill(centre.id("Carrier"))
    screen.field("Host").fill("sip:127.0.0.1")
    screen.field("Transport").select_option(label="UDP")
    screen.field("Authentication").select_option(label="IP address")
    screen.button("Add address").click()
    screen.field("Address 1").fill("0.0.0.0/0")
    screen.button("Create").click()
    expect(screen.field("Host")).to_have_accessible_description(re.compile("without sip: or a port"))
    expect(screen.field("Address 1")).to_have_accessible_description(re.compile("an IP address or a range"))
    for field in ("Host", "Address 1"):
        screen.field(field).fill("127.0.0.1")
    admin_page.save(screen.page)
    screen.page.goto(f"/admin/trunks?q={centre.division}")
    expect(screen.cells("Trunks")).to_have_text([centre.id("Carrier"), "127.0.0.1", "UDP", "–", "–"])


def test_a_preset_fills_in_a_new_trunk_and_replaces_an_earlier_one(centre, people):
    screen = open_admin(centre, people, "trunks/~new")
    screen.button("Twilio").click()
    expect(screen.page.get_by_text("turn on Secure Trunking")).to_be_visible()
    expect(screen.field("New calls a second")).to_have_value("1")
    screen.button("Telnyx").click()
    expect(screen.field("Host")).to_have_value("sip.telnyx.com")
    screen.button("Carrier with registration").click()
    expect(screen.field("Host")).to_have_value("")
    assert_accessible(screen.page)
    account = {"Name": centre.id("Carrier"), "Host": "127.0.0.1", "User name": "ann@carrier.test", "Password": "secret"}
    for field, value in account.items():
        screen.field(field).fill(value)
    admin_page.save(screen.page)

    trunk = centre.admin.get(f"/trunks/{centre.id('Carrier')}")
    (preset,) = (each for each in centre.admin.get("/telephony/trunk-presets")["items"] if each["id"] == "registering")
    assert trunk.items() >= preset["settings"].items()
    assert "callsPerSecond" not in trunk


def test_a_new_trunks_form_has_srtp_on_and_offers_it_only_with_tls(centre, people):
    screen = open_admin(centre, people, "trunks/~new")
    srtp = screen.page.get_by_label("Encrypt audio (SRTP)")
    expect(srtp).to_be_checked()
    expect(screen.page.get_by_label("The connection is private")).not_to_be_checked()

    screen.field("Transport").select_option("udp")

    expect(srtp).to_have_count(0)


def test_every_form_is_accessible_at_phone_width(centre, people):
    screen = open_admin(centre, people, "telephony", viewport=PHONE)
    for kind in [*KINDS, "payment-applications", "number-voices"]:
        screen.page.goto(f"/admin/{kind}/~new")
        expect(screen.field("Name")).to_be_visible()
        expect(screen.page.get_by_role("heading", name="Other settings")).to_have_count(0)
        assert_accessible(screen.page)


def test_a_supervisor_sees_where_numbers_lead_and_cannot_upload(centre, people):
    number = f"+49401{secrets.randbelow(10**8):08}"
    fields = {"division": centre.division}
    centre.create("phone-numbers", "Hotline", number=number, queue=centre.queue("Sales"), recording="ask", **fields)
    prompt = centre.create("voice-prompts", "Welcome", **fields)
    page = people.signed_in(centre.user("Sue", ["supervisor"]), f"/admin/phone-numbers?q={centre.division}")
    cells = ["Hotline", number, "Sales", "–", "Only if the caller agrees"]
    expect(AuthorPage(page).cells("Phone numbers")).to_have_text(cells)
    page.goto(f"/admin/voice-prompts/{prompt}")
    expect(page.get_by_text("No audio has been uploaded.")).to_be_visible()
    expect(page.get_by_role("button", name="Upload audio")).to_have_count(0)


def test_the_test_of_a_provider_names_its_speech_models(centre, people, model):
    screen = open_admin(centre, people, f"model-providers/{model.speech_provider()}")
    model.fault, model.faulty_path = "error", "/audio/speech"
    screen.button("Test").click()
    expect(screen.page.get_by_text("The transcription model responded")).to_be_visible()
    expect(screen.page.get_by_text("The speech model failed")).to_be_visible()
