"""A share of the processor for one process: a cgroup beneath our own, where the machine lets us make one."""
import contextlib
import os

PERIOD = 100_000  # microseconds; the kernel's default


def read(*parts):
    with open(os.path.join(*parts), encoding="ascii") as file:
        return file.read()


def write(folder, name, text):
    # Never creates: a folder without this file is no cgroup that limits the processor.
    with open(os.path.join(folder, name), "r+", encoding="ascii") as file:
        file.write(text)


def own_group():
    """The folder of our cgroup for the processor, and whether it is one of version 1."""
    groups = [line.split(":", 2)[1:] for line in read("/proc/self/cgroup").splitlines()]
    for controllers, path in groups:
        if "cpu" in controllers.split(","):
            return f"/sys/fs/cgroup/{controllers}{path}", True
    return f"/sys/fs/cgroup{dict(groups).get('', '/')}", False


@contextlib.contextmanager
def limited(pid, percent):
    """Gives a function that says in how many periods the process was held back; `None` where there is no quota to be had."""
    own, is_first_version = own_group()
    group, share = os.path.join(own, f"tandem-chaos-{pid}"), PERIOD * percent // 100

    def throttled():
        return int(dict(line.split() for line in read(group, "cpu.stat").splitlines())["nr_throttled"])

    try:
        os.mkdir(group)
        write(group, *(("cpu.cfs_quota_us", f"{share}") if is_first_version else ("cpu.max", f"{share} {PERIOD}")))
        write(group, "cgroup.procs", f"{pid}")
        is_limited = True
    except OSError:
        is_limited = False
    try:
        yield throttled if is_limited else None
    finally:
        if is_limited:
            with contextlib.suppress(ProcessLookupError):
                write(own, "cgroup.procs", f"{pid}")
        if os.path.isdir(group):
            os.rmdir(group)
