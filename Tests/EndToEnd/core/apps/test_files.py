"""Files in conversations: their types, their size, and how they are served."""

import pytest

from support.api import refused

PNG = b"\x89PNG\r\n\x1a\n" + bytes(range(256))
LIMIT = 10 * 2**20


@pytest.fixture
def chat(centre):
    return centre.chat()


@pytest.fixture(params=["visitor", "agent"])
def upload(request, chat):
    if request.param == "visitor":
        return chat.visitor.upload
    return lambda name, content: chat.agent.api.upload(f"{chat.path}/files", name, content)


def test_a_forbidden_type_is_refused_with_the_reason(upload):
    for name, content, reason in [
        ("setup.exe", b"MZ\x90\x00", "not allowed"),
        ("page.html", b"<script>alert(1)</script>", "not allowed"),
        ("drawing.svg", b"<svg onload='alert(1)'/>", "not allowed"),
        ("photo.png.exe", PNG, "not allowed"),
        ("photo", PNG, "not allowed"),
        ("photo.png", b"<script>alert(1)</script>", "does not match"),
        ("letter.txt", b"MZ\x90\x00", "does not match"),
        ("letter.pdf", b"", "empty"),
    ]:
        assert reason in refused(upload(name, content), 415, "file-type-not-allowed")["detail"], name


def test_a_file_may_have_10_megabytes_and_no_more(upload):
    assert upload("photo.png", PNG.ljust(LIMIT)).json()["size"] == LIMIT

    assert "10 MB" in refused(upload("photo.png", PNG.ljust(LIMIT + 1)), 413)["detail"]
    # In chunks, so that the server cannot know the size beforehand.
    assert "10 MB" in refused(upload("photo.png", iter([PNG, bytes(LIMIT)])), 413)["detail"]


def test_a_name_loses_folders_and_disguising_characters(upload):
    assert upload("../../etc/Grüße\r\n\u202e.txt", b"text").json()["name"] == "Grüße.txt"


def test_files_go_both_ways_and_a_browser_never_runs_them(chat):
    letter = chat.send_file("letter.txt", b"<script>alert(1)</script>")
    photo = chat.agent.api.upload(f"{chat.path}/files", "photo.png", PNG).json()
    chat.reply("Here it is", attachments=[{key: photo[key] for key in ("name", "contentType", "url")}])

    received = chat.agent.api.request("GET", f"{chat.path}/files/{letter}")
    assert received.content == b"<script>alert(1)</script>"
    assert received.headers["Content-Type"].startswith("text/plain")
    assert received.headers["Content-Disposition"].startswith("attachment")
    assert received.headers["X-Content-Type-Options"] == "nosniff"
    assert "sandbox" in received.headers["Content-Security-Policy"]
    [attachment] = chat.visitor.messages()[-1]["attachments"]
    assert attachment == {"name": "photo.png", "contentType": "image/png", "file": photo["id"]}
    assert chat.visitor.api.request("GET", f"/widget/files/{photo['id']}").content == PNG


def test_a_deployment_can_forbid_files(centre):
    visitor = centre.visitor(centre.deployment(centre.queue(), allowFiles=False))

    assert "does not accept files" in refused(visitor.upload("photo.png", PNG), 403)["detail"]
