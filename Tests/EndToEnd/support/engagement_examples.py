"""Example requests for the routes of predictive engagement."""

from datetime import UTC, datetime, timedelta

from support.engagement import Engagement, on, view

PARTS = ("/tracking-sites/{id}/", "/site-outcomes/{id}/", "/site-visits/", "/widget/sites/")


class EngagementExamples:
    """`documents` has an example of each kind. The site has a visit with a score and an offer."""

    def __init__(self, centre):
        engagement = Engagement(centre)
        site = engagement.track("Tracked", deployment=None)
        outcome = engagement.scored_outcome()
        engagement.action_map(goal=outcome)
        engagement.visitor().view("/cart")
        [visit] = engagement.visits()
        self._ids = {"tracking-sites": site, "widget": site, "site-outcomes": outcome, "site-visits": visit["id"]}
        named = {"name": "Example", "division": centre.division}
        self.documents = {
            "tracking-sites": named | {"allowedOrigins": [centre.origin]},
            "visitor-segments": named | {"site": site, "pattern": [on("search")]},
            "site-outcomes": named | {"site": site, "reachedBy": [on("quote")]},
            "action-maps": named | {"site": site, "action": "content", "trigger": {"events": [on("idle")]}},
        }
        started = (datetime.now(UTC) - timedelta(days=1)).isoformat(timespec="seconds")
        visitor = engagement.visitor()
        self._bodies = {
            "/tracking-sites/{id}/visit-imports": {
                "visits": [{"id": "1", "startedAt": started, "events": [view("/")]}]
            },
            "/widget/sites/{id}/events": visitor.body(view("/cart")),
            "/widget/sites/{id}/erasures": {"visitor": visitor.secret},
        }

    def covers(self, path):
        return path.startswith(PARTS)

    def request(self, method, path):
        """Returns the arguments of `Api.request`."""
        return {"method": method, "path": path.format(id=self._ids[path.split("/")[1]]), "body": self._bodies.get(path)}
