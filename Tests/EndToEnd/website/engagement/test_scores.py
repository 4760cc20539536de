"""The outcome score, learned from generated journeys and checked on others that the server has never seen."""

import json
import math
import subprocess
from collections import defaultdict
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from statistics import fmean

import pytest

from support.api import pointers
from support.centre import Centre
from support.engagement import Engagement, event, journeys, on
from support.processes import ROOT

PEER = [ROOT / ".build/scikit-learn/bin/python", Path(__file__).with_name("scikit_learn_peer.py")]
TRAINING = journeys(4_000, seed=1)


@dataclass
class Moment:
    """The start of a visit, whether each fresh visit that starts so goes on to buy, and Tandem's score there."""

    origin: dict
    events: list
    buys: list
    score: float = 0

    @property
    def signs(self):
        names = [each["attributes"].get("path", each["type"]) for each in self.events]
        return [*self.origin.values(), *names, f"latest {names[-1]}"]


def moments_of(made):
    found = {}
    for journey in made:
        for length in range(1, len(journey.events) + 1):
            start = (journey.origin, journey.events[:length])
            found.setdefault(repr(start), Moment(*start, [])).buys.append(journey.buys)
    return list(found.values())


def log_loss(moments, scores):
    pairs = zip(moments, scores, strict=True)
    return fmean(-math.log(score if buys else 1 - score) for moment, score in pairs for buys in moment.buys)


@pytest.fixture(scope="module")
def learned(stack, site):
    """Returns the training's report and the moments of 20,000 fresh visits. One live visitor plays each moment."""
    with Centre(stack, site.origin) as centre:
        engagement = Engagement(centre)
        outcome = engagement.outcome()
        engagement.import_journeys(TRAINING)
        report = engagement.train(outcome)
        moments = moments_of(journeys(20_000, seed=2))
        for moment in moments:
            engagement.visitor(origin=moment.origin).send(*moment.events)
            moment.score = engagement.visits(limit=1)[0]["scores"][0]["score"]
        return report, moments


def test_the_score_is_calibrated_on_fresh_visits(learned):
    report, moments = learned
    bands = defaultdict(list)
    for moment in moments:
        bands[int(moment.score * 10)] += [moment.score - buys for buys in moment.buys]

    error = sum(abs(sum(band)) for band in bands.values()) / sum(map(len, bands.values()))
    worst = max(abs(fmean(band)) for band in bands.values())
    print(f"Calibration error {error:.4f}; worst of {len(bands)} bands {worst:.4f}")

    assert len(bands) >= 5 and error < 0.02 and worst < 0.06
    # No score can do better than the share of buyers at each moment.
    best = log_loss(moments, [fmean(moment.buys) for moment in moments])
    assert log_loss(moments, [moment.score for moment in moments]) < best + 0.005
    assert (report["visits"], report["reached"]) == (len(TRAINING), sum(journey.buys for journey in TRAINING))
    assert report["accuracy"]["visits"] == len(TRAINING) / 5 and report["accuracy"]["calibrationError"] < 0.06


def test_the_reasons_point_the_way_of_the_rule(learned):
    odds = {reason["text"]: reason["oddsFactor"] for reason in learned[0]["reasons"]}

    assert odds["Came from the source newsletter"] > 1.5 and odds["Had the event addToCart"] > 1.5
    assert odds["Viewed /returns"] < 0.5


def test_the_score_is_as_good_as_that_of_scikit_learn(learned):
    subprocess.run([ROOT / "Scripts/setup", "scikit-learn"], check=True)
    _, moments = learned
    signs, reached = zip(*((each.signs, buys) for each in moments_of(TRAINING) for buys in each.buys), strict=True)
    given = {"signs": signs, "reached": reached, "queries": [moment.signs for moment in moments]}

    peer = json.loads(subprocess.run(PEER, input=json.dumps(given), capture_output=True, text=True, check=True).stdout)

    ours, theirs = log_loss(moments, [moment.score for moment in moments]), log_loss(moments, peer)
    print(f"Log loss {ours:.4f}; scikit-learn {theirs:.4f}")
    assert ours < theirs + 0.003


def test_there_is_no_score_from_too_few_visits_or_for_a_changed_outcome(engagement):
    outcome, visitor = engagement.outcome(), engagement.visitor()

    def scores():
        visitor.view("/")
        return engagement.visits()[0]["scores"]

    engagement.import_journeys(journeys(40))
    assert "needs 30 ended visits" in engagement.train(outcome)["problem"] and scores() == []
    engagement.scored_outcome()
    assert len(scores()) == 1
    engagement.outcome(reachedBy=[on("quote")])
    assert scores() == []


def test_an_import_is_all_or_nothing_and_can_be_repeated(engagement, centre):
    path = f"/tracking-sites/{engagement.site}/visit-imports"

    def visit(id, days=1, type="search"):
        started = (datetime.now(UTC) - timedelta(days)).isoformat(timespec="seconds")
        return {"id": id, "startedAt": started, "events": [event(type)]}

    def refusal(*visits):
        return pointers(centre.integration.request("POST", path, {"visits": visits}))

    assert refusal(visit("a"), visit("old", days=61)) == ["/visits/1/startedAt"]
    assert refusal(visit("a", type="outcomeReached")) == ["/visits/0/events/0/type"]
    assert centre.integration.post(path, {"visits": [visit("a")]}) == {"stored": 1, "repeated": 0}
    assert centre.integration.post(path, {"visits": [visit("a"), visit("b")]}) == {"stored": 1, "repeated": 1}
    assert engagement.visits() == []
