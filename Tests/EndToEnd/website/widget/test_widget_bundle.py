"""The widget's size."""

import gzip

from support.api import Api
from support.customer_texts import LANGUAGES
from support.processes import WEB


def test_the_script_with_any_one_language_is_at_most_30_kb_gzipped(centre):
    path = f"/widget/deployments/{centre.deployment(centre.queue(), language='en')}"
    site = Api(centre.url, origin=centre.origin)

    def settings_size(language):
        return len(gzip.compress(site.request("GET", path, headers={"Accept-Language": language}).content))

    script = len(gzip.compress((WEB / "widget.js").read_bytes()))
    sizes = {language: script + settings_size(language) - settings_size("en") for language in ["en", *LANGUAGES]}

    assert max(sizes.values()) <= 30_000, sizes
