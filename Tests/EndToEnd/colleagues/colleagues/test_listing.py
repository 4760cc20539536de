"""Whom a user finds in the directory, and with which presence. None of this needs calls."""

from support.api import refused
from support.calls import Calls
from support.colleagues import Colleagues
from support.waiting import until_equal


def names(reader, **query):
    return [entry["name"] for entry in reader.api.get("/directory", **query)["items"]]


def test_users_find_those_of_their_divisions_and_those_listed_for_everyone(centre, other_centre, colleagues):
    listings = {"Ann": "divisions", "Bob": "everyone", "Cleo": "hidden"}
    users = [
        colleagues.user(name, None, listing=listing, department=centre.division) for name, listing in listings.items()
    ]
    colleagues.ring_group(*users, name=f"Team {centre.division}")
    outsider = Colleagues(Calls(other_centre)).user("Dan", None, department=centre.division)

    assert names(users[0], q=centre.division) == [f"Team {centre.division}", "Ann", "Bob"]
    assert names(outsider, q=centre.division) == ["Bob", "Dan"]
    assert names(outsider, users=",".join(user.id for user in users)) == ["Bob"]
    assert names(outsider, q=users[0].extension) == []
    for path in ("/queues", "/conversations", "/staff-profiles", "/call-details"):
        refused(outsider.api.request("GET", path), 403)
    centre.admin.delete(f"/users/{users[1].id}")


def test_a_search_matches_every_word_in_any_field(centre, colleagues):
    jorg = colleagues.user("Jörg Müller", None, department="Finance", title="Adviser", expertise=["Tax"])
    ann = centre.agent("Ann Taxis", skills=[{"skill": centre.skill("Spanish"), "proficiency": 3}])
    bob = colleagues.user("Bob", None, department="Finance")
    ours = ",".join(user.id for user in (jorg, ann, bob))

    for words, expected in {
        "jorg MULLER": ["Jörg Müller"],
        "finance": ["Bob", "Jörg Müller"],
        "finance adviser": ["Jörg Müller"],
        "tax": ["Ann Taxis", "Jörg Müller"],
        "spanish": ["Ann Taxis"],
        bob.number: ["Bob"],
        "%": [],
    }.items():
        assert names(ann, q=words, users=ours) == expected, words


def test_presence_follows_the_users_own_status_and_an_agents_presence(centre, colleagues):
    ann, bob = centre.agent("Ann"), colleagues.user("Bob", None)
    assert colleagues.entry(bob, ann)["presence"] == "offline"

    bob.api.post("/directory/heartbeat")
    assert colleagues.entry(bob, ann)["presence"] == "available"
    bob.api.put("/directory/status", {"status": "inMeeting", "note": "Back at two"})
    assert colleagues.entry(bob, ann).items() >= {"presence": "inMeeting", "note": "Back at two"}.items()
    bob.handle_calls(doNotDisturb=True)
    until_equal(lambda: colleagues.entry(bob, ann)["presence"], "doNotDisturb")

    centre.connect(ann)
    ann.go_on_queue()
    until_equal(lambda: colleagues.entry(ann, bob)["presence"], "available")
