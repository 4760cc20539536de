"""What was kept of customers: each event once, whatever happened to the nodes."""
import collections
import glob
import os
import time
import urllib.parse

from cluster import Failed

# Events may be on their way for so long after the last fault.
ARRIVAL_LIMIT = 60.0
PAGE = 500
ENDS = ("customerStartEvent", "customerEndEvent")
# So many visits with these attributes are more than a part of an archive (256 KiB).
FILLING = 80
PADDING = {f"padding{number}": "." * 200 for number in range(19)}
# A node keeps the shard of three customers in five.
FILLED_CUSTOMERS = 10
REPAIR_LIMIT = 30.0


def events(cluster, customer):
    """All of a customer, as type and what it is about: a conversation or a visit."""
    found, cursor = collections.Counter(), None
    while True:
        query = {"limit": PAGE} | ({"cursor": cursor} if cursor else {})
        page = cluster.read(f"/customers/{customer}/journey?" + urllib.parse.urlencode(query))
        for item in page["items"]:
            found[item["type"], item.get("conversation") or item["attributes"].get("name")] += 1
        cursor = page.get("nextCursor")
        if not cursor:
            return found


def judge(cluster, owners, visits):
    """Broken promises, and how many events were looked for.

    `owners`: whose each ended conversation is; `visits`: what customers were told to have done, by their ids.
    """
    expected = collections.defaultdict(set)
    for conversation, customer in owners.items():
        expected[customer].update((kind, conversation) for kind in ENDS)
    for customer, names in visits.items():
        expected[customer].update(("visit", name) for name in names)
    deadline = time.monotonic() + ARRIVAL_LIMIT
    broken = []
    for customer, wanted in sorted(expected.items()):
        while True:
            found = events(cluster, customer)
            missing = [event for event in wanted if event not in found]
            if not missing or time.monotonic() > deadline:
                break
            time.sleep(0.5)
        doubled = [event for event, count in found.items() if count > 1 and event[0] in ENDS + ("visit",)]
        broken += [f"the journey of {customer} lacks {len(missing)} events, as {missing[0]}"] if missing else []
        broken += [f"the journey of {customer} has {len(doubled)} events twice, as {doubled[0]}"] if doubled else []
    return broken, sum(len(wanted) for wanted in expected.values())


def fill_archive(stage, name):
    """Gives customers long journeys until the node has an archive file: the load takes long to make one."""
    def post(path, body):
        answer = stage.cluster.ask("POST", path, body)
        if answer.status != 201:
            raise Failed(f"POST {path} was answered {answer.status} {answer.body}", is_violation=True)
        return answer.body

    for _ in range(FILLED_CUSTOMERS):
        if glob.glob("archive/*/*.arc", root_dir=stage.cluster.path("data", name)):
            return
        customer = post("/customers", {"name": "Ada"})["id"]
        stage.visits[customer] = [f"visit-{number}" for number in range(FILLING)]
        for visit in stage.visits[customer]:
            post(f"/customers/{customer}/journey", {"type": "visit", "attributes": {"name": visit} | PADDING})
        stage.wait(1.0)


def lead_with_damage(cluster):
    """Only who reads finds damage in an archive, and the leader is asked first: the node that has some is to lead there.

    Returns the folders of these archives; a shard may have left the node meanwhile.
    """
    folders = []
    for item in cluster.shards():
        if item["shard"] in cluster.harmed_archives and any(one["node"] in cluster.spared for one in item["replicas"]):
            if item.get("leader") not in cluster.spared:
                cluster.control("shards", "transfer", str(item["shard"]), "--to", cluster.spared[0])
            folders.append(cluster.path("data", cluster.spared[0], "archive", f"{item['shard']:08x}"))
    return folders


def parts(file):
    """The numbers of the parts in an archive file, by its name (docs/log-format.md, "Archive")."""
    level, first = (int(word, 16) for word in file.removesuffix(".arc").split("-"))
    return range(first, first + 8 ** level)


def judge_repairs(cluster, folders, tally):
    """Each file that was found damaged must be there again, or within one of a higher level."""
    def is_back(folder, file):
        wanted = parts(file)
        return any(wanted[0] in parts(other) and wanted[-1] in parts(other) for other in glob.glob("*.arc", root_dir=folder))

    deadline = time.monotonic() + REPAIR_LIMIT
    for folder in folders:
        tally.count("damaged archives whose node led for the last reads")
        for file in (name.removesuffix(".damaged") for name in glob.glob("*.arc.damaged", root_dir=folder)):
            tally.count("archive files found damaged")
            while not is_back(folder, file) and time.monotonic() < deadline:
                cluster.check()
                time.sleep(0.5)
            if not is_back(folder, file):
                tally.broke(f"{os.path.join(folder, file)} was found damaged, and not fetched within {REPAIR_LIMIT:.0f} s")
