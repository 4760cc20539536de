"""A new stack with the benchmark's queues, people, web deployments and mailbox."""

import contextlib
import logging
import resource
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from centre.settings import MEMBERSHIPS, NODES, QUEUES, SUPERVISORS
from figures import progress
from support.centre import Centre
from support.feed import sql
from support.providers.mail import Mail
from support.stack import Stack
from support.users import PASSWORD, User

SET_UP_CONCURRENCY = 8
WRAP_UP_CODE = "Solved"

# aiosmtpd warns about its own deprecated field at each login.
logging.getLogger("mail.log").setLevel(logging.ERROR)


class Installation:
    """Agent n is a member of queue n and of the next nine. The mailbox routes to the first queue."""

    def __init__(self, centre: Centre, mailbox: Mail, size: int) -> None:
        self.centre = centre
        self.stack = centre.stack
        self.mailbox = mailbox
        codes = [centre.wrap_up_code(WRAP_UP_CODE)]
        with ThreadPoolExecutor(SET_UP_CONCURRENCY) as pool:
            self.queues = list(pool.map(lambda n: centre.queue(f"Queue {n}", wrapUpCodes=codes), range(QUEUES)))
            self.agents = list(pool.map(self._add_agent, range(size)))
            self.supervisors = list(pool.map(lambda n: centre.user(f"Lead {n}", ["supervisor"]), range(SUPERVISORS)))
            self.deployments = list(
                pool.map(lambda queue: centre.deployment(queue, f"Shop {queue}"), self.queues[:size])
            )
        # Hashing the same password for each agent would take most of the set-up's time.
        hashed = f"SELECT password_hash FROM users WHERE id = '{self.agents[0].id}'"
        sql(self.stack, f"UPDATE users SET password_hash = ({hashed}) WHERE password_hash IS NULL")
        assign(centre, [agent.id for agent in self.agents], self.queues, MEMBERSHIPS)
        mailbox.connect(self.queues[0])

    def _add_agent(self, number: int) -> User:
        name = f"Agent {number}"
        self.centre.create("agents", name, division=self.centre.division)
        return self.centre.user(name, ["agent"], password=None if number else PASSWORD)

    def send_mail(self, customer: int) -> None:
        self.mailbox.send(f"c{customer}@customer.example", "Where is my parcel?")


def assign(centre: Centre, agents: list[str], queues: list[str], memberships: int) -> None:
    """Makes each agent a member of so many consecutive queues, so that the centre has no independent parts."""
    members: dict[str, list[dict[str, str]]] = {}
    for number, agent in enumerate(agents):
        for step in range(memberships):
            queue = queues[(number + step) % len(queues)]
            members.setdefault(queue, []).append({"agent": agent})
    for queue, items in members.items():
        centre.admin.put(f"/queues/{queue}/members", {"items": items})


@contextlib.contextmanager
def installed(size: int, origin: str) -> Iterator[Installation]:
    progress(f"Starting a centre: nodes {NODES}, queues {QUEUES}, agents {size}")
    with Stack(nodes=NODES, on_disk=True) as stack, Centre(stack, origin) as centre:
        # Raised after the start, so that the servers run under the limit that a user's shell would give them.
        _, highest = resource.getrlimit(resource.RLIMIT_NOFILE)
        resource.setrlimit(resource.RLIMIT_NOFILE, (highest, highest))
        # Ids start with the division, and those in a recording must be valid in every installation.
        centre.division = "bench"
        with Mail(centre, "Orders") as mailbox:
            try:
                yield Installation(centre, mailbox, size)
            except Exception:
                for name, tail in stack.log_tails().items():
                    progress(f"The end of {name}:\n{tail}")
                raise
