"""Times a real PostgreSQL that builds a standby under load, as standby_copy.yaml describes it.

It needs Debian's postgresql-15. In the folder scripts, run: python3 -m real_drills.standby_copy
"""

import asyncio
import tempfile
import time
from pathlib import Path

from .clients import Postgres
from .lab import HOST, DrillError, Lab, Server
from .stores import start_postgres

ROWS = 400_000
SECONDS_MAX = 400


def check_load(load: Server) -> None:
    if load.process.poll() is not None or "error" in load.last_words():
        raise DrillError(f"the load has failed:\n{load.last_words()}")


async def measure(lab: Lab) -> None:
    primary = Postgres(lab.port())
    address = [f"--host={HOST}", f"--port={primary.port}", "--username=postgres"]
    await lab.run("initdb", "--no-sync", "--auth=trust", "--username=postgres", "primary")
    start_postgres(lab, "primary", primary.port)
    await primary.until_reply_has("select 1")
    await primary("create table rows (id int primary key, version int, body text)")
    await primary(f"insert into rows select id, 0, repeat('x', 992) from generate_series(1, {ROWS}) id")
    await primary("vacuum analyze")
    await primary("checkpoint")
    script = lab.write("load.sql",
                       f"\\set id random(1, {ROWS})\nupdate rows set version = version + 1 where id = :id;\n")
    load = lab.start("pgbench", *address, "--no-vacuum", "--client=8", "--rate=300", f"--time={SECONDS_MAX}",
                     f"--file={script}", "postgres")
    loaded = time.monotonic()
    await asyncio.sleep(10)
    check_load(load)
    size = await primary("select sum(pg_database_size(oid)) from pg_database")
    began = time.monotonic()
    await lab.run("pg_basebackup", *address, "--write-recovery-conf", "--checkpoint=fast", "--max-rate=8M",
                  "--pgdata=standby")
    copied = time.monotonic()
    start_postgres(lab, "standby", lab.port())
    # It has caught up when it lacks the log of less than about 0.1 s.
    while not await primary("select 1 from pg_stat_replication where pg_current_wal_lsn() - replay_lsn < 200000"):
        await asyncio.sleep(0.05)
    ended = time.monotonic()
    check_load(load)
    writes = await primary("select sum(version) from rows")
    print(f"{int(size[0]) / 1e6:.0f} MB, {int(writes[0]) / (ended - loaded):.0f} writes/s: "
          f"copy {copied - began:.1f} s, start and catch-up {ended - copied:.1f} s")


def main() -> None:
    with tempfile.TemporaryDirectory() as scratch:
        Path(scratch).chmod(0o755)  # under root, the servers run without privileges
        lab = Lab(Path(scratch))
        try:
            asyncio.run(asyncio.wait_for(measure(lab), SECONDS_MAX))
        finally:
            lab.close()


if __name__ == "__main__":
    main()
