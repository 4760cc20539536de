"""Fixtures of all end-to-end tests. docs/contributor/end-to-end-tests.md explains them."""

import os
import re
import resource

import pytest

from support.assist import Assisted
from support.bank import Bank
from support.browser import People, chromium
from support.calls import Calls, require_asterisk
from support.capture import Capture
from support.centre import Centre
from support.colleagues import Colleagues
from support.crm import Crm
from support.dialer import Dialer
from support.engagement import Engagement
from support.feed import wait_for_consumers
from support.ivr import Ivr
from support.knowledge import Knowledge
from support.model_stand_in import EngineStandIn, ModelStandIn
from support.outbound import Outbound
from support.performance import Performance
from support.phone_systems import ScimPlatform
from support.ports import release_fixed_ports
from support.processes import ROOT
from support.providers.smpp import Smsc
from support.providers.stripe import Stripe
from support.quality import Quality
from support.receiver import Receiver
from support.released import RELEASES, ReleaseStack, absent_providers
from support.shared_stacks import SharedStacks
from support.site import Site
from support.speech_stand_in import SpeechStandIn
from support.stack import Stack
from support.telephony.pbx import Pbx
from support.users import PASSWORD
from support.work import Work
from support.workforce import Workforce
from support.zone import ZONE

FAILURES = ROOT / ".build/end-to-end"

# Each reserved port holds a descriptor, and a long run needs more than the usual 1,024.
resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)

Stack.shards = 4
Stack.time_zone = ZONE.key
Stack.is_prepared = True
Stack.restart_milliseconds = 0
# The applications hash this one password cheaply.
os.environ["TANDEM_TEST_PASSWORD"] = PASSWORD
# Flows and bots respond to each message at once. `test_turns.py` tests the wait for the rest of a turn.
os.environ["TANDEM_TURN_PAUSE_SECONDS"] = "0"


@pytest.fixture(scope="session")
def shared_stacks():
    with SharedStacks() as stacks:
        yield stacks


@pytest.fixture(scope="module", autouse=True)
def retire_old_stacks(shared_stacks):
    shared_stacks.retire()


@pytest.fixture(autouse=True)
def fixed_ports():
    """A worker lives until all others are done, and one of them may need the same ports."""
    yield
    release_fixed_ports()


@pytest.fixture(scope="module")
def shared_stack(shared_stacks):
    return shared_stacks.get()


@pytest.fixture(scope="module")
def stack(request, shared_stacks):
    """The stack of the test. A module with special needs replaces it: `stack = own_stack(...)`."""
    if request.node.get_closest_marker("voice"):
        require_asterisk()
        return shared_stacks.get(voice=True)
    return shared_stacks.get(test_clock=bool(request.node.get_closest_marker("moves_clock")))


@pytest.fixture(scope="session")
def site():
    with Site() as site:
        yield site


@pytest.fixture(scope="session")
def browser():
    with chromium() as browser:
        yield browser


@pytest.fixture
def centre(stack, site):
    """The test's own division."""
    with Centre(stack, site.origin) as centre:
        yield centre


@pytest.fixture
def other_centre(stack, site):
    """A second division, which must not see the first."""
    with Centre(stack, site.origin) as centre:
        yield centre


@pytest.fixture
def centre_at_floor_2(site, fixed_ports):
    """A division in the released data, before the version floor is raised."""
    release = RELEASES / "5f47f1c"
    with absent_providers(release), ReleaseStack(release) as stack, stack.at_released_floor():
        wait_for_consumers(stack.admin)
        with Centre(stack, site.origin) as centre:
            yield centre


@pytest.fixture
def work(centre):
    return Work(centre)


@pytest.fixture
def receiver(centre):
    with Receiver(centre) as receiver:
        yield receiver


@pytest.fixture
def crm(centre):
    with Crm(centre) as crm:
        yield crm


@pytest.fixture
def knowledge(centre):
    return Knowledge(centre)


@pytest.fixture
def bank(knowledge, crm):
    return Bank(knowledge, crm)


@pytest.fixture
def model(centre):
    with ModelStandIn(centre) as model:
        yield model


@pytest.fixture
def engine(centre):
    with EngineStandIn(centre) as engine:
        yield engine


@pytest.fixture
def smsc(centre):
    with Smsc(centre) as smsc:
        yield smsc


@pytest.fixture
def outbound(centre):
    with Outbound(centre) as outbound:
        yield outbound


@pytest.fixture
def capture(work, crm):
    return Capture(work, crm)


@pytest.fixture
def assisted(centre):
    return Assisted(centre)


@pytest.fixture
def engagement(centre):
    return Engagement(centre)


@pytest.fixture
def quality(centre):
    return Quality(centre)


@pytest.fixture
def workforce(centre):
    return Workforce(centre)


@pytest.fixture
def performance(centre):
    return Performance(centre)


@pytest.fixture
def calls(centre):
    """Needs `pytestmark = pytest.mark.voice` in the test's module, or a stack of its own with voice."""
    with Calls(centre) as calls:
        yield calls


@pytest.fixture
def colleagues(calls):
    return Colleagues(calls)


@pytest.fixture
def platform(centre):
    with ScimPlatform(centre) as platform:
        yield platform


@pytest.fixture
def pbx(calls):
    """Another phone system, with a trunk and a route towards it."""
    other = Pbx(calls.stack.sip_port, calls.outside_number(), calls.outside_number())
    calls.route(calls.trunk_to(other, "Head office", passesCallerId=True, maximumChannels=12), name="Head office")
    return other


@pytest.fixture
def dialer(calls, centre):
    # Campaigns stop before their carrier and phones do.
    with Outbound(centre) as outbound:
        yield Dialer(calls, outbound)


@pytest.fixture
def ivr(calls, centre):
    with SpeechStandIn(centre) as speech:
        yield Ivr(calls, speech)


@pytest.fixture
def stripe(centre):
    with Stripe(centre) as stripe:
        yield stripe


@pytest.fixture
def people(browser, stack, site):
    with People(browser, stack.url, site) as people:
        yield people


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item):
    """Fails a test whose pages had an uncaught error or violated a Content-Security-Policy."""
    result = yield
    if people := item.funcargs.get("people"):
        assert not people.errors, "\n".join(people.errors)
    return result


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    """Adds screenshots, page errors and the ends of the servers' logs to the report of a failure."""
    report = yield
    if not report.failed or report.when == "teardown":
        return report
    fixtures = getattr(item, "funcargs", {})
    if people := fixtures.get("people"):
        paths = people.save_screenshots(FAILURES / re.sub(r"\W+", "-", item.nodeid))
        report.sections.append(("Screenshots", "\n".join(map(str, paths))))
        report.sections.append(("Page errors", "\n".join(people.errors) or "none"))
    if stack := fixtures.get("stack"):
        report.sections.extend((f"End of {name}", tail) for name, tail in stack.log_tails().items())
    return report
