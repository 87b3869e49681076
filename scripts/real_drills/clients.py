"""Minimal clients, which neither reconnect nor retry on their own, and the access to real client libraries."""

import asyncio
import contextlib
import importlib
import struct
import time
from collections.abc import Awaitable, Callable
from types import ModuleType
from typing import Any

from .lab import HOST, DrillError

Link = tuple[asyncio.StreamReader, asyncio.StreamWriter]


class ErrorReply(Exception):
    """The server answered with an error."""


FAILURES = (OSError, EOFError, asyncio.TimeoutError, ErrorReply)


def library(name: str) -> ModuleType:
    """Only the drills that use a library need it."""
    try:
        return importlib.import_module(name)
    except ImportError as error:
        raise DrillError(f"{error}; with micromamba in the path, scripts/drills gets it from conda-forge") from error


async def as_failure(errors: type[Exception] | tuple[type[Exception], ...], call: Awaitable[Any]) -> Any:
    """The result of a call of a library, whose errors become one of FAILURES."""
    try:
        return await call
    except errors as error:
        raise ErrorReply(str(error)) from error


async def is_listening(port: int) -> bool:
    (await asyncio.open_connection(HOST, port))[1].close()
    return True


async def until_ready(attempt: Callable[[], Awaitable[object]]) -> None:
    """Repeats `attempt` until its result is true."""
    end = time.monotonic() + 120
    while time.monotonic() < end:
        with contextlib.suppress(*FAILURES):
            if await asyncio.wait_for(attempt(), 3):
                return
        await asyncio.sleep(0.3)
    raise DrillError("the servers did not become ready")


async def http(port: int, method: str = "GET", path: str = "/", body: str = "", host: str = HOST,
               user: str | None = None) -> bytes:
    """`user` is a loopback address to send from. A user speaks HTTP/1.1, so a proxy may keep its own connections."""
    reader, writer = await asyncio.open_connection(host, port, local_addr=(user, 0) if user else None)
    version = "HTTP/1.1\r\nConnection: close" if user else "HTTP/1.0"
    with contextlib.closing(writer):
        writer.write(f"{method} {path} {version}\r\nHost: drill\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        reply = await reader.read()
    if reply[9:12] != b"200":
        raise ErrorReply(reply[9:12].decode())
    return reply.partition(b"\r\n\r\n")[2]


class Client:
    """Connections to one server. A failed or abandoned command closes its connection."""

    def __init__(self, port: int) -> None:
        self.port = port
        self._idle: list[Link] = []

    async def _greet(self, link: Link) -> None:
        """Prepares a new connection."""

    async def _ask(self, link: Link, command: str) -> list[str]:
        raise NotImplementedError

    async def _connect(self) -> Link:
        link = await asyncio.open_connection(HOST, self.port)
        try:
            await self._greet(link)
        except BaseException:
            link[1].close()
            raise
        return link

    async def __call__(self, command: str) -> list[str]:
        """Returns the values of the reply."""
        while self._idle and self._idle[-1][0].at_eof():
            self._idle.pop()[1].close()
        link = self._idle.pop() if self._idle else await self._connect()
        try:
            values = await self._ask(link, command)
        except BaseException:
            link[1].close()
            raise
        self._idle.append(link)
        return values

    async def until_reply_has(self, command: str, text: str = "") -> None:
        async def has_text() -> bool:
            return any(text in value for value in await self(command))
        await until_ready(has_text)


class Redis(Client):
    async def _ask(self, link: Link, command: str) -> list[str]:
        link[1].write(command.encode() + b"\r\n")
        return await self._read(link[0])

    async def _read(self, reader: asyncio.StreamReader) -> list[str]:
        line = (await reader.readuntil(b"\r\n")).decode()[:-2]
        kind, rest = line[0], line[1:]
        if kind == "-":
            raise ErrorReply(rest)
        if kind == "*":
            return [value for _ in range(int(rest)) for value in await self._read(reader)]
        if kind == "$":
            return [] if rest == "-1" else [(await reader.readexactly(int(rest) + 2))[:-2].decode()]
        return [rest]


class Postgres(Client):
    """For queries with at most one column."""

    async def _greet(self, link: Link) -> None:
        parameters = b"user\0postgres\0\0"
        link[1].write(struct.pack("!ihh", 8 + len(parameters), 3, 0) + parameters)  # protocol 3.0
        await self._read(link[0])

    async def _ask(self, link: Link, command: str) -> list[str]:
        link[1].write(b"Q" + struct.pack("!i", len(command) + 5) + command.encode() + b"\0")
        return await self._read(link[0])

    async def _read(self, reader: asyncio.StreamReader) -> list[str]:
        rows: list[str] = []
        while True:
            kind, size = struct.unpack("!ci", await reader.readexactly(5))
            body = await reader.readexactly(size - 4)
            if kind == b"E":
                raise ErrorReply(body.decode(errors="replace"))
            if kind == b"D":
                rows.append(body[6:].decode())
            if kind == b"Z":
                return rows


class MariaDb(Client):
    """For a server without passwords, values below 64 kB, and no NULL. Tabs separate the columns of a row."""

    async def _greet(self, link: Link) -> None:
        await self._packet(link[0])
        protocol_41, secure_connection, latin1 = 0x200, 0x8000, 8
        self._send(link[1], 1, struct.pack("<IIB23x", protocol_41 | secure_connection, 1 << 24, latin1) + b"root\0\0")
        await self._packet(link[0])

    async def _ask(self, link: Link, command: str) -> list[str]:
        query, ok, end = b"\x03", 0, 0xfe
        self._send(link[1], 0, query + command.encode())
        rows: list[str] = []
        if (await self._packet(link[0]))[0] != ok:
            while (await self._packet(link[0]))[0] != end:
                pass  # describes a column
            while (row := await self._packet(link[0]))[0] != end:
                rows.append(self._columns(row))
        return rows

    @staticmethod
    def _columns(row: bytes) -> str:
        values, at = [], 0
        while at < len(row):
            size, at = (row[at], at + 1) if row[at] < 0xfc else (int.from_bytes(row[at + 1:at + 3], "little"), at + 3)
            values.append(row[at:at + size])
            at += size
        return b"\t".join(values).decode()

    @staticmethod
    def _send(writer: asyncio.StreamWriter, sequence: int, body: bytes) -> None:
        writer.write(len(body).to_bytes(3, "little") + bytes([sequence]) + body)

    @staticmethod
    async def _packet(reader: asyncio.StreamReader) -> bytes:
        body = await reader.readexactly(int.from_bytes((await reader.readexactly(4))[:3], "little"))
        if body[0] == 0xff:
            raise ErrorReply(body[3:].decode(errors="replace"))
        return body
