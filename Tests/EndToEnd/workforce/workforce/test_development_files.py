"""Files of learning modules and coaching appointments."""

from support.api import pointers, refused
from support.images import png
from support.performance import store, today
from support.quality_examples import WEBM
from support.telephony import tones


def readers(file, *users):
    """Returns the names of the users who can read the file. For the others it must not exist."""
    statuses = {user.name: user.api.request("GET", f"/development-files/{file}").status_code for user in users}
    assert set(statuses.values()) <= {200, 404}
    return [name for name, status in statuses.items() if status == 200]


def test_a_modules_file_is_for_its_editors_and_assignees(centre, other_centre, performance):
    ann, sue, sam = centre.agent("Ann"), performance.supervisor, centre.user("Sam", ["supervisor"])
    users = [ann, centre.agent("Ben"), sue, sam, other_centre.user("Olga", ["supervisor"])]
    file = store(sue.api, "rules.txt", b"Be kind")
    assert readers(file, *users) == ["Sue Park"]

    [assignment] = performance.assign(performance.module(content=[{"file": file}]), ann)

    assert readers(file, *users) == ["Ann", "Sue Park", "Sam"]
    assert ann.api.get(assignment)["files"] == [
        {"id": file, "name": "rules.txt", "contentType": "text/plain", "size": 7}
    ]
    sue.api.delete(assignment)
    assert readers(file, ann) == []


def test_an_appointments_file_is_for_its_attendees_and_the_divisions_coaches(centre, other_centre, performance):
    ann, ben, sue = centre.agent("Ann"), centre.agent("Ben"), performance.supervisor
    users = [ann, ben, centre.agent("Cleo"), centre.user("Sam", ["supervisor"])]
    file = store(sue.api, "goals.txt", b"Listen more")

    path = performance.appointment(ann, facilitator=ben.id, files=[file])

    assert readers(file, *users, other_centre.user("Olga", ["supervisor"])) == ["Ann", "Ben", "Sam"]
    sue.api.put(path, ann.api.get(path)["appointment"]["plan"] | {"files": []})
    assert readers(file, *users) == []


def test_an_appointment_cannot_take_another_users_file(centre, other_centre, performance):
    ann, sue = centre.agent("Ann"), performance.supervisor
    file = store(other_centre.user("Olga", ["supervisor"]).api, "warning.txt", b"Confidential")
    plan = {"title": "Openings", "agent": ann.id, "date": str(today()), "files": [file]}

    assert pointers(sue.api.request("POST", "/coaching-appointments", plan)) == ["/files/0"]
    assert readers(file, sue) == []


def test_documents_pictures_sound_and_video_come_back_with_their_type(performance):
    api = performance.supervisor.api

    for name, type, content in [
        ("guide.pdf", "application/pdf", b"%PDF-1.7\n"),
        ("screen.png", "image/png", png(1)),
        ("call.wav", "audio/wav", tones.wav_of(tones.tone(tones.Tone.PROMPT, 0.1))),
        ("call.mp3", "audio/mpeg", b"ID3\4\0\0"),
        ("call.opus", "audio/ogg", b"OggS\0\2"),
        ("tour.MP4", "video/mp4", b"\0\0\0\x18ftypmp42"),
        ("tour.webm", "video/webm", WEBM),
    ]:
        response = api.request("GET", f"/development-files/{store(api, name, content)}")
        assert (response.headers["Content-Type"], response.content) == (type, content)
        assert "sandbox" in response.headers["Content-Security-Policy"]


def test_active_disguised_and_empty_files_are_refused(performance):
    for name, content, reason in [
        ("page.html", b"<p>Hello</p>", "Allowed types"),
        ("logo.svg", b"<svg/>", "Allowed types"),
        ("tour.mp4", b"<p>Hello</p>", "does not match"),
        ("guide.pdf", b"", "empty"),
    ]:
        response = performance.supervisor.api.upload("/development-files", name, content)
        assert reason in refused(response, 415, "file-type-not-allowed")["detail"]
