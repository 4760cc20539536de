"""Acceptance checks of search, sentiment and topics."""


def test_WE01_check_11_exact_search_finds_a_word_and_a_topic_exclusion_leaves_it_out(quality):
    topic = quality.topic("Cancellation", "cancel", strictness="exact")
    quality.program(topic)

    texts = ["I want to cancel my order", "Where is my parcel?", "Please CANCEL it!", "The flight was cancelled"]
    first, parcel, second, other_form = (each["id"] for each in quality.chats(*texts))

    assert sorted(quality.search(content=[{"text": "cancel", "match": "exact"}])) == sorted([first, second])
    assert sorted(quality.search(topics=[topic])) == sorted([first, second])
    assert sorted(quality.search(withoutTopics=[topic])) == sorted([parcel, other_form])


def test_WE01_check_12_a_conversation_that_starts_badly_and_ends_well_has_a_positive_trend(quality):
    bad = ["This is terrible and I am very angry.", "Your service is awful.", "I hate this broken product."]
    good = ["That is great, I am so happy.", "Excellent, I love it."]

    ids = [quality.play(*bad, "Agent: A new one is on its way.", *good), quality.play(*good, *bad)]
    improving, declining = map(quality.analysed, ids)

    markers = [line["markers"] for line in quality.detail(improving)["lines"]]
    assert markers == [[-1], [-1], [-1], [], [1], [1]]
    assert improving["trend"] > 0 > declining["trend"]
    assert improving["sentiment"] == declining["sentiment"] == 100 * (2 - 3) / (2 + 3)
    assert quality.search(minimumTrend=1) == [improving["id"]]
    assert quality.search(minimumSentiment=0) == []


def test_WE01_check_13_a_queue_without_a_program_gets_the_topics_of_the_default(centre, quality):
    refund, delivery = quality.topic("Refund", "money back"), quality.topic("Delivery", "parcel")
    mapped = centre.queue("Shipping")
    quality.program(refund, name="Default")
    quality.program(delivery, name="Shipping", queues=[mapped])
    quality.program(delivery, name="Draft", queues=[quality.queue], published=False)

    text = "My parcel is lost, and I want my money back"
    ids = [quality.play(text), quality.play(text, queue=mapped, agent=quality.staff(mapped, "Bob Ray"))]

    assert [quality.analysed(id)["topics"] for id in ids] == [[refund], [delivery]]
