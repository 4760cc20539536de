"""Rules, queries and the open social interface beyond the acceptance checks."""

from support.api import pointers, refused
from support.channels import ChannelAgent
from support.flow_runs import publish_flow, step
from support.listening import Listening, days_ago
from support.providers.facebook import FacebookPosts
from support.providers.google_business import GoogleBusiness
from support.providers.open_social import OpenSocial
from support.waiting import until, until_equal


def test_an_ingestion_rule_applies_all_its_filters(centre, listening, network):
    listening.topic("Brand", "brandX", "brand x", exclusions=["job ad"], languages=["en"])
    listening.topic("Elsewhere", "kettle", platforms=["mastodon"])
    listening.topic("Off", "toaster", active=False)
    listening.topic("Inbox")
    with OpenSocial(centre, "Other") as other:
        listening.topic("Other", "mixer", accounts=[f"{other.kind}/{other.connect(centre.queue()).id}"])
        other.publish("A mixer")
    network.publish("Brand  X", language="en-GB")
    network.publish("brandX", language="de")
    network.publish("Job ad: brandX")
    network.publish("kettle toaster mixer")
    network.publish("brandX long ago", time=days_ago(91).isoformat())
    network.publish("Hello", addressed=True, time="2999-01-01T00:00:00Z")

    year = {"period": None, "from": days_ago(365).isoformat(), "to": days_ago(-1).isoformat()}
    assert listening.texts(**year) == ["A mixer", "Brand  X", "Hello"]
    assert network.post({"type": "searchTerms"}).json() == {"terms": ["brandX", "brand x"]}


def test_the_senders_sentiment_comes_before_the_rating_and_the_text(listening, network):
    network.publish("I love brandX", rating=1)
    network.publish("I love brandX", rating=1, sentiment="neutral")

    assert [post["sentiment"] for post in listening.posts(contentTypes=["review"])] == ["negative", "neutral"]


def test_a_found_post_that_arrives_again_as_addressed_is_routed_and_counts_once(centre, listening, network):
    author = network.new_customer()
    listening.escalate(centre.queue("Care"), sentiments=["negative"], keywords=["refund"], match="all")
    network.publish("brandX is awful", author, id=1)
    assert listening.counts()["routed"] == 0

    network.publish("brandX is awful", author, id=1, addressed=True)

    conversations = centre.conversations(centre.queue(), 1)
    until_equal(lambda: [post.get("conversation") for post in listening.posts()], conversations)


def test_only_a_rules_flow_answers_an_author_who_did_not_write_to_us(centre, listening, network):
    queue = centre.queue()
    network.connect(queue, {"acknowledgement": "Thanks for writing"})
    listening.escalate(queue, keywords=["refund"])
    network.publish("brandX refund")
    (unanswered,) = centre.conversations(queue, 1)
    network.connect(queue)
    flow = publish_flow(centre, step("hello", "say", text="Can we help?"), step("agent", "transfer", queue=queue))
    listening.escalate(None, flow=flow, keywords=["refund"])
    network.publish("brandX refund")

    until_equal(lambda: [message.text for message in network.sent()], ["Can we help?"])
    assert centre.transcript(unanswered) == [("customer", "brandX refund")]


def test_a_returning_author_is_escalated_to_the_rules_queue(centre, listening, network):
    agent, author, care = ChannelAgent(centre, centre.queue()), network.new_customer(), centre.queue("Care")
    network.connect(centre.queue(), {"lastAgent": False})
    listening.escalate(care, keywords=["refund"])
    network.write(author, "Hello")
    agent.accept()
    agent.end()

    network.publish("brandX refund", author)

    conversation = centre.conversation(until(lambda: listening.posts()[0].get("conversation"), "the escalation"))
    assert (conversation["queue"], conversation["attributes"].get("category")) == (care, "Brand")


def test_platforms_count_apart_and_an_edit_replaces_a_review(centre, listening):
    with FacebookPosts(centre) as page, GoogleBusiness(centre) as shop:
        page.connect(centre.queue()).write(page.new_customer(), "brandX is awful")
        reviewer = shop.connect(centre.queue()).new_customer()
        for stars, sentiment in {1: "negative", 5: "positive"}.items():
            shop.write(reviewer, "brandX", stars=stars)
            until_equal(lambda: [post["sentiment"] for post in listening.posts(platforms=[shop.channel])], [sentiment])

    assert [listening.counts(platform=each.channel)["netSentiment"] for each in (page, shop)] == [-100, 100]


def test_divisions_keep_rules_and_posts_apart(centre, other_centre, listening, network):
    other, author = Listening(other_centre), network.new_customer()
    other.topic("Theirs", "brandX")
    other.escalate(other_centre.queue(), keywords=["brandX"])
    network.publish("brandX", author)

    officer = other_centre.user("Olga Berg", ["compliance", "rulesAuthor"]).api
    named = {"platform": "open-social", "author": author}
    assert officer.post("/social-authors/export", named)["items"] == officer.get("/social-accounts")["items"] == []
    assert officer.post("/social-authors/erase", named) == {"posts": 0}
    assert other.posts() == [] and other.counts()["mentions"] == 0
    assert centre.id("Brand") not in [
        topic["id"] for topic in other.api.post("/social-listening/summary", {})["topics"]
    ]
    assert [(post["topics"], post["isRouted"]) for post in listening.posts()] == [([centre.id("Brand")], False)]


def test_intervals_follow_summer_time(listening):
    def starts(interval, to):
        filter = {"from": "2025-10-26", "to": to, "timeZone": "Europe/Berlin"}
        return [
            start[5:13]
            for start in listening.api.post("/social-listening/summary", {"filter": filter, "interval": interval})[
                "intervals"
            ]
        ]

    assert len(set(starts("hour", "2025-10-27"))) == 25
    assert starts("day", "2025-10-28") == ["10-25T22", "10-26T23"]
    assert starts("month", "2025-11-03") == ["10-25T22", "10-31T23"]


def test_bad_input_names_its_field(centre, other_centre, listening, network):
    def rule(kind, **fields):
        document = {"name": "Bad", "division": centre.division} | fields
        return pointers(centre.admin.request("PUT", f"/social-{kind}-rules/{centre.id('Bad')}", document))

    def query(path, **body):
        return pointers(centre.admin.request("POST", f"/social-listening/{path}", body))

    foreign = Listening(other_centre).topic("Theirs")
    assert rule("ingestion", topic=foreign, accounts=["no/such"]) == ["/accounts/0", "/topic"]
    assert rule("ingestion", topic="a", keywords=[" "], languages=["EN"]) == ["/keywords/0", "/languages/0"]
    assert rule("escalation") == ["/queue", "/sentiments"]
    assert rule("escalation", keywords=["a"], queue=other_centre.queue(), topics=["none"]) == ["/queue", "/topics/0"]
    refused(centre.admin.request("DELETE", f"/social-topics/{centre.id('Brand')}"), 409)
    assert query("summary", filter={"timeZone": "Mars/Base"}) == ["/filter/timeZone"]
    assert query("summary", filter={"from": "2025-01-01", "to": "2025-06-01"}, interval="hour") == ["/interval"]
    assert query("posts", cursor="99999999999999999.1") == ["/cursor"]
    for field, value in {"rating": 6, "sentiment": "angry", "time": "soon", "addressed": False, "mood": 1}.items():
        assert pointers(network.write(network.new_customer(), "brandX", **{field: value})) == [f"/{field}"]
