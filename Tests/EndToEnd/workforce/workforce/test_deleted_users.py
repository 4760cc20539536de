"""A deleted user's schedule, requests and development. A new user with the same id inherits none of them."""

from support.api import refused


def categories(workforce, user):
    return [entry["category"] for entry in workforce.own_schedule(user)["entries"]]


def test_an_agents_records_are_deleted_with_the_user(centre, workforce, performance):
    ann, ben, sue, day = workforce.agent("Ann"), workforce.agent("Ben"), performance.supervisor, workforce.start
    workforce.management_unit(trading={"enabled": True})
    workforce.published(workforce.shift(ann.id, day), workforce.shift(ben.id, day))
    performance.appointment(ann, start=workforce.at(day, "10:00").isoformat())
    performance.assign(performance.module(), ann, ben)
    for agent in (ann, ben):
        agent.api.post("/shift-trades", {"date": str(day)})
        agent.api.post("/time-off-requests", {"dates": [str(day)]})
    calendar = ann.api.post("/my-schedule/calendar-link")["url"]
    assert categories(workforce, sue) == ["coaching"]

    centre.admin.delete(f"/users/{ann.id}")

    successor = centre.user("Ann", ["agent"])
    assert categories(workforce, successor) == categories(workforce, sue) == []
    assert categories(workforce, ben) == ["onQueue"]
    assert sue.api.get("/coaching-appointments")["items"] == []
    for path in ("/learning-assignments", "/shift-trades", "/time-off-requests"):
        assert [item["agent"] for item in sue.api.get(path)["items"]] == [ben.id], path
    refused(successor.api.http.get(calendar), 404)


def test_a_facilitators_appointments_are_cancelled_and_their_private_notes_deleted(centre, workforce, performance):
    ann, ben, day = workforce.agent("Ann"), centre.agent("Ben"), workforce.start
    workforce.published(workforce.shift(ann.id, day))
    path = performance.appointment(ann, facilitator=ben.id, start=workforce.at(day, "10:00").isoformat())
    ben.api.post(f"{path}/notes", {"text": "Good openings"})
    ben.api.post(f"{path}/notes", {"text": "Seems tired", "isPrivate": True})

    centre.admin.delete(f"/users/{ben.id}")

    detail = ann.api.get(path)
    assert (detail["appointment"]["state"], detail["appointment"]["facilitatorName"]) == ("cancelled", "Ben")
    assert categories(workforce, ann) == ["onQueue"]
    refused(centre.user("Ben", ["agent"]).api.request("GET", path), 404)
    notes = centre.user("Ben", ["supervisor"]).api.get(path)["notes"]
    assert [(note["authorName"], note["text"]) for note in notes] == [("Ben", "Good openings")]
