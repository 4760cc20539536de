"""Counts what running nodes do: decisions, messages, log entries, syncs, frames, bytes, system calls and wake-ups."""

import os
import signal
import subprocess
import urllib.request
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

# Only the leader of a shard times a commit, so each entry counts once.
METRICS = {
    "tandem_commit_seconds_count": "log_entries",
    "tandem_fsync_seconds_count": "syncs",
    "tandem_frames_received_total": "frames",
    "tandem_sent_bytes_total": "link_bytes",
    "tandem_log_bytes_total": "log_bytes",
    "tandem_decisions_total": "decisions",
    "tandem_local_messages_total": "local_messages",
    "tandem_stream_messages_total": "stream_messages",
    "tandem_stream_acknowledgements_total": "acknowledgements",
    "tandem_event_encodings_total": "event_encodings",
}
SYSTEM_CALL_EVENT = "raw_syscalls:sys_enter"


class Counters:
    """Counts from its creation until `stop`, summed over the nodes."""

    def __init__(self, servers: list[str], pids: list[int]) -> None:
        self.servers, self.pids = servers, pids
        self.start = self.read()
        command = ["perf", "stat", "-x", ",", "-e", SYSTEM_CALL_EVENT, "-p", ",".join(map(str, pids))]
        self.perf: subprocess.Popen[str] | None
        try:
            self.perf = subprocess.Popen(command, stdin=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)
        except FileNotFoundError:
            self.perf = None

    def stop(self) -> dict[str, int]:
        """Returns the counts. `system_calls` is missing if perf is, or if it may not read the kernel's tracepoints."""
        counts = self.system_calls()
        return {name: count - self.start[name] for name, count in self.read().items()} | counts

    def read(self) -> Counter[str]:
        counts = read_metrics(self.servers)
        counts["wake_ups"] = sum(wake_ups(pid) for pid in self.pids)
        return counts

    def system_calls(self) -> dict[str, int]:
        if self.perf is None:
            return {}
        self.perf.send_signal(signal.SIGINT)
        rows = [line.split(",") for line in self.perf.communicate()[1].splitlines()]
        counts = [int(row[0]) for row in rows if SYSTEM_CALL_EVENT in row and row[0].isdigit()]
        return {"system_calls": counts[0]} if counts else {}


def read_metrics(servers: list[str]) -> Counter[str]:
    """Returns the sums of METRICS over the nodes."""
    counts: Counter[str] = Counter()
    # At the same moment, because a busy node responds late.
    with ThreadPoolExecutor(len(servers)) as pool:
        responses = pool.map(lambda server: urllib.request.urlopen(f"{server}/metrics", timeout=30), servers)
    for response in responses:
        with response:
            for line in response.read().decode().splitlines():
                name, _, value = line.partition(" ")
                if name in METRICS:
                    counts[METRICS[name]] += round(float(value))
    return counts


def cpu_seconds(pid: int) -> float:
    fields = Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def wake_ups(pid: int) -> int:
    """Returns how often the live threads of a process have gone to sleep, each time to be woken again."""
    count = 0
    for status in Path(f"/proc/{pid}/task").glob("*/status"):
        try:
            lines = status.read_text().splitlines()
        except (FileNotFoundError, ProcessLookupError):
            continue
        count += sum(int(line.split()[1]) for line in lines if line.startswith("voluntary_ctxt_switches"))
    return count
