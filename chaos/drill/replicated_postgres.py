"""Three PostgreSQL servers with streaming replication, which the test fails over as an operator would."""

import contextlib
import signal

import psutil

from support.postgres import PASSWORD, Postgres
from support.waiting import until, until_equal


class Member(Postgres):
    def configure(self, **settings: str) -> None:
        statements = [f"ALTER SYSTEM SET {name} = '{value}'" for name, value in settings.items()]
        self.execute(*statements, "SELECT pg_reload_conf()")
        until_equal(lambda: {name: self.execute(f"SHOW {name}") for name in settings}, settings)

    def kill(self) -> None:
        """Ends all sessions before any can respond. The main process then releases the shared memory, and exits."""
        server = psutil.Process(self._server.pid)
        server.suspend()
        for process in server.children():
            with contextlib.suppress(psutil.NoSuchProcess):
                process.kill()
        self._server.stop(signal.SIGQUIT, signal.SIGCONT)

    def copy_from(self, primary: Postgres) -> None:
        """Starts again at the same address, as a new standby."""
        self.__exit__()
        self._directory.mkdir()
        self._primary = primary
        self.__enter__()

    def __exit__(self, *_: object) -> None:
        with contextlib.suppress(psutil.NoSuchProcess):
            self.kill()
        super().__exit__()


class ReplicatedPostgres:
    def __init__(self, cleanup: contextlib.ExitStack, is_synchronous: bool) -> None:
        self.primary = cleanup.enter_context(Member())
        self.primary.configure(synchronous_standby_names="ANY 1 (*)" if is_synchronous else "", wal_keep_size="256MB")
        with self.primary.stopped():
            pass
        self.members = [self.primary, *(cleanup.enter_context(Member(standby_of=self.primary)) for _ in range(2))]
        addresses = ",".join(member.address for member in self.members)
        self.url = f"postgresql://tandem:{PASSWORD}@{addresses}/postgres?target_session_attrs=read-write"

    def hold_replication(self) -> None:
        for pid in self.primary.execute("SELECT pid FROM pg_stat_replication").split():
            psutil.Process(int(pid)).suspend()

    def fail_over_from(self, member: Member) -> None:
        """Detaches both standbys from a failed primary, and promotes the one that has received more."""
        if member is not self.primary:
            return

        def detach(standby: Member) -> int:
            standby.configure(primary_conninfo="")
            until_equal(lambda: standby.execute("SELECT count(*) FROM pg_stat_wal_receiver"), "0")
            return int(standby.execute("SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0'"))

        behind, self.primary = sorted((other for other in self.members if other is not member), key=detach)
        assert self.primary.execute("SELECT pg_promote()") == "t", "The standby was not promoted"
        behind.configure(primary_conninfo=self.primary.url)

    def wait_for_standbys(self) -> None:
        query = "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'"
        until(lambda: self.primary.execute(query) == "2", "two streaming standbys")
