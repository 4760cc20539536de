"""What makes life hard for one node: lost packets, little processor time, a wrong clock, a damaged log, bad connections,
and somebody else's disk."""
import os
import shutil
import struct
import subprocess
import time

import journeys
import quota
from cluster import Failed
from five import PEER_PORT
from proxy import Proxy

REFUSAL_LIMIT = 30.0
# Between how far a clock is off and what operators are told, in seconds.
CLOCK_ERROR = 0.5
# Where the identity file says how records are written (docs/log-format.md, "identity").
FORMS_OFFSET = 8
# What a node says of a disk that is not its own. One that once joined has used its token up.
EMPTY_REASONS = ("another data directory", "may not join")
FOREIGN_REASONS = ("the data directory belongs to",)
# Starts of a node behind the proxy, each for new connections, until every trouble has struck.
PROXY_STARTS = 5


def loss(stage, dice):
    """Some of the packets to and from one node are lost."""
    victim, percent = dice.choice(stage.cluster.names), dice.choice((5, 10, 20, 40))
    stage.tally.note(f"{percent} % of {victim}")
    with stage.losing("loss"):
        stage.net.lose(victim, percent)
        stage.wait(dice.uniform(5.0, 20.0))


def starve(stage, dice):
    """One node gets a fraction of the processor: by the quota of a cgroup, or else it is stopped again and again."""
    victim, percent = dice.choice(stage.cluster.names), dice.randint(1, 3)
    with quota.limited(stage.cluster.processes[victim].pid, percent) as throttled:
        if throttled is None:
            stutter(stage, dice, victim)
        else:
            stage.tally.note(f"{victim} has {percent} % of a processor, by a cgroup")
            stage.wait(dice.uniform(5.0, 20.0))
            stage.tally.struck("periods in which a quota held a node back", throttled())
    stage.cluster.heal()


def stutter(stage, dice, victim):
    still, runs = dice.uniform(0.02, 0.4), dice.uniform(0.01, 0.05)
    stage.tally.note(f"no cgroup to be had, so by SIGSTOP: {victim} runs for {runs * 1000:.0f} ms, then not for {still * 1000:.0f}")
    end = time.monotonic() + dice.uniform(5.0, 20.0)
    while time.monotonic() < end:
        stage.cluster.stop_clock(victim)
        time.sleep(still)
        stage.cluster.go_on(victim)
        time.sleep(runs)
        stage.wait(0)


def clock(stage, dice):
    """The clock of one node is up to three seconds off."""
    victim, offset = dice.choice(stage.cluster.names), dice.uniform(-3.0, 3.0)
    stage.tally.note(f"{victim} {offset:+.1f} s")
    for seconds in (offset, None):
        stage.cluster.kill([victim])
        stage.cluster.set_clock(victim, seconds)
        stage.cluster.heal()
        stage.cluster.wait_ready([victim])
        stage.wait(dice.uniform(6.0, 15.0))
        if seconds is not None:
            told = next((item.get("clockOffsetMs") for item in stage.cluster.read("/cluster/health")["items"]
                         if item["node"] == victim), None)
            if told is None or abs(told / 1000 - offset) > CLOCK_ERROR:
                stage.tally.broke(f"the clock of {victim} is {offset:+.1f} s off, and operators are told {told} ms")


def damage(stage, dice):
    """Log, snapshots and archives of a node are overwritten, flipped, cut and zeroed, one harm before each start.

    Always the same node, so that two good copies of everything are left.
    """
    victim = stage.cluster.names[-1]
    journeys.fill_archive(stage, victim)
    while True:
        stage.cluster.kill([victim])
        kind, has_hit, text = stage.cluster.damage(victim, dice)
        stage.tally.note(text)
        stage.tally.expect(f"{kind} files harmed")
        stage.tally.add(f"{kind} files harmed", has_hit)
        stage.wait(dice.uniform(0.2, 2.0))
        stage.cluster.heal()
        stage.cluster.wait_ready([victim])
        stage.wait(dice.uniform(0.5, 3.0))
        if not stage.cluster.harms:
            return


def proxy(stage, dice):
    """All connections of one node go through a proxy that delays, reorders, doubles, corrupts, silences and resets them."""
    victim = dice.choice(stage.cluster.names)
    others = [name for name in stage.cluster.names if name != victim]
    with Proxy(stage.net.root, dice.random()) as between:
        # New connections take the way through the proxy: the node's own, and those of others to it.
        for one, other in [(victim, name) for name in others] + [(name, victim) for name in others]:
            stage.net.redirect(one, other, PEER_PORT, between.route(stage.net.address(other), PEER_PORT))
        for _ in range(PROXY_STARTS):
            stage.cluster.kill([victim])
            stage.cluster.start([victim])
            stage.wait(dice.uniform(10.0, 25.0))
            if not between.lacking():
                break
        stage.cluster.heal()
    stage.tally.note(f"{victim}, {between.connections} connections")
    for trouble, connections in between.struck.items():
        stage.tally.struck(f"connections struck by the proxy: {trouble}", len(connections))


def stranger(stage, dice):
    """A node is started with an empty disk, or with that of another node: it must refuse, and leave the other's files alone."""
    victim, other = dice.sample(stage.cluster.names, 2)
    stage.cluster.kill([victim])
    own, aside = stage.cluster.path("data", victim), stage.cluster.path("data-aside")
    os.rename(own, aside)
    is_empty = dice.random() < 0.5
    try:
        if not is_empty:
            stage.cluster.run("cp", "-a", "--sparse=always", stage.cluster.path("data", other), own)
        stage.tally.note(f"{victim} with {'an empty disk' if is_empty else 'the disk of ' + other}")
        before = files(own)
        done = subprocess.run(stage.cluster.command(victim), capture_output=True, text=True, timeout=REFUSAL_LIMIT)
        said = done.stdout + done.stderr
        if done.returncode <= 0 or not any(reason in said for reason in (EMPTY_REASONS if is_empty else FOREIGN_REASONS)):
            stage.tally.broke(f"{victim} ended with {done.returncode} and said: {said[-500:]}")
        if not is_empty and files(own) != before:
            stage.tally.broke(f"{victim} changed the disk of {other}")
        stage.tally.count("strange disks refused")
    except subprocess.TimeoutExpired:
        raise Failed(f"{victim} runs with a disk that is not its own", is_violation=True) from None
    finally:
        shutil.rmtree(own, ignore_errors=True)
        os.rename(aside, own)
    stage.cluster.heal()


def version(stage, dice):
    """A node is started with a program that writes other records than its disk holds: it must refuse, and change nothing."""
    victim = dice.choice(stage.cluster.names)
    stage.cluster.kill([victim])
    folder = stage.cluster.path("data", victim)
    identity = os.path.join(folder, "identity")
    with open(identity, "rb") as file:
        own = file.read()
    forms, = struct.unpack_from("<I", own, FORMS_OFFSET)
    other = dice.choice([22, forms + 1])
    content = own[:FORMS_OFFSET] + struct.pack("<I", other) + own[FORMS_OFFSET + 4:-4]
    with open(identity, "wb") as file:
        file.write(content + struct.pack("<I", crc32c(content)))
    stage.tally.note(f"{victim}, a program of version {forms} with the disk of version {other}")
    before = files(folder)
    try:
        done = subprocess.run(stage.cluster.command(victim), capture_output=True, text=True, timeout=REFUSAL_LIMIT)
        said = done.stdout + done.stderr
        if done.returncode == 0 or f"written in version {other}" not in said:
            stage.tally.broke(f"{victim} ended with {done.returncode} and said: {said[-500:]}")
        if files(folder) != before:
            stage.tally.broke(f"{victim} changed a disk that it cannot read")
        stage.tally.count("disks of other versions refused")
    except subprocess.TimeoutExpired:
        raise Failed(f"{victim} runs with a disk that it cannot read", is_violation=True) from None
    finally:
        with open(identity, "wb") as file:
            file.write(own)
    stage.cluster.heal()


def files(folder):
    """Each file below a folder with its length and the time of its last change."""
    paths = [os.path.join(place, name) for place, _, names in os.walk(folder) for name in names]
    return {path: (os.stat(path).st_size, os.stat(path).st_mtime_ns) for path in paths}


def crc32c(data):
    """Castagnoli's checksum (RFC 3720, appendix B.4), of a few bytes."""
    value = 0xFFFFFFFF
    for byte in data:
        value ^= byte
        for _ in range(8):
            value = value >> 1 ^ (0x82F63B78 if value & 1 else 0)
    return value ^ 0xFFFFFFFF


def unheard(stage, dice):
    """A node dies and is back soon, and nobody hears that its connections are gone: the others hold theirs half open."""
    victim = dice.choice(stage.cluster.names)
    stage.tally.note(victim)
    stage.net.cut([(victim, other) for other in stage.cluster.names if other != victim])
    stage.cluster.kill([victim])
    # The system says good-bye for the process, for so long (`Net.build`).
    stage.wait(2.0)
    stage.cluster.heal()
    began = time.monotonic()
    stage.cluster.wait_ready([victim])
    stage.tally.longest("start to ready after an unheard death", time.monotonic() - began)


ALL = {
    "unheard": unheard, "loss": loss, "starve": starve, "clock": clock, "damage": damage, "proxy": proxy,
    "stranger": stranger, "version": version,
}
