"""Servers that stand for an application or a network link.

  stand_in.py web PORT SECONDS WORKERS   an HTTP server whose requests take this time; /health answers at once,
                                         and /work/SECONDS changes the time
  stand_in.py relay PORT TO              forwards TCP connections to another port

PORT may begin with a loopback address and a colon.
"""

import asyncio
import contextlib
import sys

HOST = "127.0.0.1"


async def copy(source: asyncio.StreamReader, target: asyncio.StreamWriter) -> None:
    with contextlib.closing(target):
        while data := await source.read(65536):
            target.write(data)


async def main(mode: str, port: str, *settings: str) -> None:
    workers = asyncio.Semaphore(int(settings[1]) if mode == "web" else 1)
    work = float(settings[0]) if mode == "web" else 0

    async def answer(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        nonlocal work
        path = (await reader.readuntil(b"\r\n\r\n")).decode().split()[1]
        if path.startswith("/work/"):
            work = float(path.removeprefix("/work/"))
        elif path != "/health":
            async with workers:
                await asyncio.sleep(work)
        writer.write(b"HTTP/1.0 200 OK\r\nContent-Length: 2\r\n\r\nok")

    async def relay(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        far_reader, far_writer = await asyncio.open_connection(HOST, int(settings[0]))
        await asyncio.gather(copy(reader, far_writer), copy(far_reader, writer))

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.closing(writer), contextlib.suppress(OSError, EOFError):
            await (answer if mode == "web" else relay)(reader, writer)

    host, _, number = port.rpartition(":")
    server = await asyncio.start_server(serve, host or HOST, int(number), backlog=2048)
    await server.serve_forever()


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
