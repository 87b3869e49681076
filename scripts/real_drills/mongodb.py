"""A replica set of MongoDB with PyMongo. Both have their defaults."""

from dataclasses import dataclass
from functools import partial

from .clients import as_failure, library, until_ready
from .lab import HOST, Lab
from .load import Counts, Load, Timeline, faults_of


@dataclass(frozen=True)
class ReplicaSet:
    """Three members. Each request inserts a document."""

    load: Load
    timeline: Timeline

    async def __call__(self, lab: Lab) -> Counts:
        pymongo = library("pymongo")
        checked = partial(as_failure, pymongo.errors.PyMongoError)
        members = {}
        for port in [lab.port() for _ in range(3)]:
            await lab.run("mkdir", port)
            members[f"{HOST}:{port}"] = lab.start(
                "mongod", "--replSet=rows", f"--bind_ip={HOST}", f"--port={port}", "--nounixsocket", f"--dbpath={port}",
                "--wiredTigerCacheSizeGB=0.25", "--oplogSize=100", "--setParameter=diagnosticDataCollectionEnabled=0")
        for address in members:
            async with pymongo.AsyncMongoClient(address, directConnection=True) as one:
                await until_ready(lambda: checked(one.admin.command("ping")))
        async with pymongo.AsyncMongoClient(address, directConnection=True) as one:
            hosts = [{"_id": number, "host": host} for number, host in enumerate(members)]
            await checked(one.admin.command("replSetInitiate", {"_id": "rows", "members": hosts}))
        async with pymongo.AsyncMongoClient(list(members), replicaSet="rows") as client:
            rows = client.drill.rows
            on_all = rows.with_options(write_concern=pymongo.WriteConcern(w=3))
            await until_ready(lambda: checked(on_all.insert_one({"number": -1})))
            primary = members.pop((await checked(client.admin.command("hello")))["primary"])
            counts = await self.load.send(lambda number: checked(rows.insert_one({"number": number})),
                                          faults_of(self.timeline, [primary, *members.values()]))
            return counts.with_stored(await checked(rows.distinct("number")))
