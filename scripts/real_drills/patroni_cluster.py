"""PostgreSQL servers under Patroni, and a client that finds their primary."""

import asyncio
import contextlib
import json
import os
import signal
from collections.abc import Iterable, Mapping
from pathlib import Path

from .clients import FAILURES, ErrorReply, Link, Postgres
from .lab import HOST, Lab, family_of


class NoPrimary(ErrorReply):
    """No statement was sent, so the next server may get it."""


class WritablePostgres(Postgres):
    """Connects only to a primary, as libpq does with target_session_attrs=read-write."""

    def __init__(self, port: int, connect_timeout: float | None = None) -> None:
        super().__init__(port)
        self._connect_timeout = connect_timeout

    async def _connect(self) -> Link:
        try:
            return await asyncio.wait_for(super()._connect(), self._connect_timeout)
        except FAILURES as error:
            raise NoPrimary(str(error)) from error

    async def _greet(self, link: Link) -> None:
        await super()._greet(link)
        if await self._ask(link, "show transaction_read_only") == ["on"]:
            raise NoPrimary("the server is a standby")


class PrimaryFinder:
    """Tries the servers until one is the primary, and sends each statement once."""

    def __init__(self, servers: Iterable[WritablePostgres]) -> None:
        self._servers = list(servers)

    async def __call__(self, statement: str) -> list[str]:
        for server in list(self._servers):
            with contextlib.suppress(NoPrimary):
                rows = await server(statement)
                self._servers.sort(key=lambda other: other is not server)  # a pool keeps a connection that works
                return rows
        raise NoPrimary("no server takes writes")


class PatroniNode:
    """A Patroni with its PostgreSQL, which listens on `port`. `settings` are those that the cluster keeps in etcd."""

    def __init__(self, lab: Lab, name: str, port: int, etcd: Iterable[int],
                 settings: Mapping[str, object] | None = None) -> None:
        self.name, self.port, self.api, self._data = name, port, lab.port(), lab.folder / name
        self.patroni = lab.start("patroni", lab.write(f"{name}.yaml", json.dumps({
            "scope": "rows", "name": name,
            "restapi": {"listen": f"{HOST}:{self.api}", "connect_address": f"{HOST}:{self.api}"},
            "etcd3": {"hosts": [f"{HOST}:{member}" for member in etcd]},
            "watchdog": {"mode": "off"},
            "bootstrap": {"dcs": {"ttl": 30, "loop_wait": 10, "retry_timeout": 10, **(settings or {})},
                          "initdb": [{"auth": "trust"}, "no-sync"]},
            "postgresql": {
                "listen": f"{HOST}:{port}", "connect_address": f"{HOST}:{port}",
                "data_dir": str(self._data), "pgpass": str(lab.folder / f"{name}.pgpass"),
                "authentication": {"superuser": {"username": "postgres"}, "replication": {"username": "replicator"}},
                "basebackup": [{"checkpoint": "fast"}, "no-sync"],
                "parameters": {"unix_socket_directories": "", "shared_buffers": "16MB",
                               "dynamic_shared_memory_type": "mmap"}}})))

    def _signal_postgres(self, number: signal.Signals) -> None:
        """PostgreSQL is no child of Patroni. The file may name a process that has ended, so its folder is checked."""
        with contextlib.suppress(OSError, ValueError):
            postmaster = int((self._data / "postmaster.pid").read_text().partition("\n")[0])
            if Path(f"/proc/{postmaster}/cwd").samefile(self._data):
                for pid in family_of(postmaster):
                    with contextlib.suppress(ProcessLookupError):
                        os.kill(pid, number)

    def pause(self) -> None:
        self.patroni.pause()
        self._signal_postgres(signal.SIGSTOP)

    def resume(self) -> None:
        self._signal_postgres(signal.SIGCONT)
        self.patroni.resume()

    def crash(self) -> None:
        """Ends only PostgreSQL. Like SIGKILL, SIGQUIT saves nothing, but it leaves no shared memory behind."""
        self._signal_postgres(signal.SIGQUIT)
        self._signal_postgres(signal.SIGCONT)

    def kill(self) -> None:
        self.patroni.kill()
        self.crash()

    def restart(self) -> None:
        self.patroni.restart()
