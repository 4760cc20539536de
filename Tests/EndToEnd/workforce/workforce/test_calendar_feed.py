"""An agent's calendar feed, read with the icalendar package."""

from icalendar import Calendar

from support.api import Api, refused
from support.workforce import days, request_time_off


def new_link(agent):
    return agent.api.post("/my-schedule/calendar-link")["url"].removeprefix(f"{agent.url}/api/v1")


def test_the_feed_has_the_published_shifts_and_time_off_under_stable_ids(workforce, stack):
    workforce.business_unit(timeZone="Asia/Tokyo")
    ann, bob = workforce.agent("Ann"), workforce.agent("Bob")
    monday, tuesday, wednesday = days(workforce.start, 3)
    name = "Schulung; Größen, C:\\Maße " + 12 * "研修📞"
    course = workforce.create("activity-codes", "Course", category="training")
    workforce.admin.put(
        f"/activity-codes/{course}", {"name": name, "category": "training", "division": workforce.centre.division}
    )
    schedule = workforce.published(
        workforce.shift(ann.id, monday, "22:00", ("on-queue", 180), (course, 60)),
        workforce.shift(ann.id, tuesday),
        workforce.shift(bob.id, wednesday),
    )
    workforce.time_off_plan(16)
    request_time_off(ann, tuesday)
    request_time_off(ann, wednesday, **{"from": "10:00", "to": "11:30"})
    link = new_link(ann)

    def events():
        response = Api(stack.url).request("GET", link)
        assert response.headers["Content-Type"].startswith("text/calendar")
        assert all(len(line) <= 75 and "\n" not in line.decode() for line in response.content.split(b"\r\n"))
        calendar = Calendar.from_ical(response.content)
        assert not any(component.errors for component in calendar.walk())
        return {
            event.uid: (event.summary, event.start, event.end, event.description or "") for event in calendar.events
        }

    before = events()
    assert set(before.values()) == {
        ("Shift", workforce.at(monday, "22:00"), workforce.at(tuesday, "02:00"), f"22:00 On queue\n01:00 {name}"),
        ("Time off", tuesday, wednesday, ""),
        ("Time off", workforce.at(wednesday, "10:00"), workforce.at(wednesday, "11:30"), ""),
    }
    schedule.change([workforce.shift(ann.id, monday, "08:00")])
    assert events() == before
    schedule.publish()
    after = events()
    assert after.keys() == before.keys()
    assert [event[1] for event in after.values() if event[0] == "Shift"] == [workforce.at(monday, "08:00")]


def test_a_link_ends_when_it_is_replaced_or_stopped_or_its_user_is_deleted(workforce, stack):
    ann = workforce.agent("Ann")

    for end in (
        lambda: new_link(ann),
        lambda: ann.api.delete("/my-schedule/calendar-link"),
        lambda: workforce.admin.delete(f"/users/{ann.id}"),
    ):
        link = new_link(ann)
        assert Api(stack.url).request("GET", link).is_success
        end()
        refused(Api(stack.url).request("GET", link), 404)
