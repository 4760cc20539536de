"""Files and images in both directions."""

import struct
import zlib
from pathlib import Path

from playwright.sync_api import expect

from support.browser import assert_accessible

# Builds the event that a browser fires when a file is pasted or dropped.
TRANSFER = """(target, [type, name]) => {
    const data = new DataTransfer();
    data.items.add(new File(["Some notes"], name));
    const options = {bubbles: true, cancelable: true, clipboardData: data, dataTransfer: data};
    target.dispatchEvent(type === "paste" ? new ClipboardEvent(type, options) : new DragEvent(type, options));
}"""


def png(size):
    def chunk(content):
        return struct.pack(">I", len(content) - 4) + content + struct.pack(">I", zlib.crc32(content))

    header = struct.pack(">IIBBBBB", size, size, 8, 0, 0, 0, 0)
    pixels = zlib.compress(bytes((size + 1) * size))
    return b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR" + header) + chunk(b"IDAT" + pixels) + chunk(b"IEND")


def payload(name, content):
    return {"name": name, "mimeType": "application/octet-stream", "buffer": content}


def test_picked_pasted_and_dropped_files_reach_the_agent(start_chat):
    chat = start_chat()
    widget = chat.widget
    widget.attach(payload("tent & pole.png", png(60)))
    widget.composer.evaluate(TRANSFER, ["paste", "pasted.txt"])
    widget.log.evaluate(TRANSFER, ["drop", "dropped.txt"])
    widget.composer.evaluate(TRANSFER, ["paste", "unwanted.txt"])
    widget.panel.get_by_role("button", name="Remove unwanted.txt").click()
    widget.send("Here they are")

    expect(widget.log.get_by_role("img", name="tent & pole.png")).to_have_js_property("naturalWidth", 60)
    message = chat.agent.api.get(f"/conversations/{chat.id}/messages")["items"][0]
    received = {
        file["name"]: chat.agent.api.request("GET", f"/conversations/{chat.id}/files/{Path(file['url']).name}").content
        for file in message["attachments"]
    }
    assert received == {"tent & pole.png": png(60), "pasted.txt": b"Some notes", "dropped.txt": b"Some notes"}


def test_the_agents_image_is_shown_and_a_document_can_be_saved(start_chat):
    chat = start_chat()
    widget = chat.widget
    files = {"map.png": png(80), "invoice.pdf": b"%PDF-1.4\n%%EOF\n"}
    stored = [chat.agent.api.upload(f"/conversations/{chat.id}/files", *file).json() for file in files.items()]
    chat.reply("", attachments=[{key: file[key] for key in ("name", "contentType", "url")} for file in stored])

    expect(widget.log.get_by_role("img", name="map.png")).to_have_js_property("naturalWidth", 80)
    with widget.page.expect_download() as download:
        widget.log.get_by_role("button", name="Download invoice.pdf").click()
    assert download.value.suggested_filename == "invoice.pdf"
    assert download.value.path().read_bytes() == files["invoice.pdf"]
    assert_accessible(widget.page)


def test_a_refused_file_shows_the_reason_and_keeps_the_draft(start_chat, tmp_path):
    widget = start_chat().widget
    widget.composer.fill("My draft")

    widget.attach(payload("setup.exe", b"MZ"))
    expect(widget.error).to_contain_text("setup.exe was not attached. Allowed types are")
    (tmp_path / "huge.txt").write_bytes(b"x" * (10 * 2**20 + 1))
    widget.attach(tmp_path / "huge.txt")
    expect(widget.error).to_have_text("huge.txt was not attached. The file is larger than 10 MB.")
    with widget.page.expect_response("**/widget/files?*") as upload:
        widget.attach(payload("fake.png", b"Not an image"))
    assert upload.value.status == 415
    expect(widget.error).to_have_text(f"fake.png was not attached. {upload.value.json()['detail']}")

    expect(widget.panel.get_by_role("button", name="Remove")).to_have_count(0)
    expect(widget.composer).to_have_value("My draft")
