"""Draws a small system with one planted limit. The cores and pools of its other parts take at least twice as much."""

import random

from reference import Call, Give, Server, Sleep, Step, System, Take, Time, Work

# Twenty seeds in a row have each entry twice.
LIMITS = ("cores", "transaction_lock", "traced_callee", "pool", "event_loop",
          "update_lock", "untraced_callee", "service_lock", "database_cores", "pool")
SHAPES = ("narrow", "exponential", "lognormal", "two_speeds")


class Planted:
    """`system` is full at `ceiling` requests per second, or a little earlier, because of a limit in `owner`."""

    def __init__(self, seed: int) -> None:
        self.random = draw = random.Random(seed)
        self.limit = LIMITS[(seed - 1) % len(LIMITS)]
        self.ceiling = draw.uniform(60, 300)
        self.share = draw.choice((1, 1, 0.6, 0.3))  # of the requests that reach the limit
        self.shape = draw.choice(SHAPES)
        self.places = 1
        names = ("web", "orders", "stock")[:draw.randint(1, 2 if "callee" in self.limit else 3)]
        chain = [self.service(name) for name in names]
        self.last = self.owner = chain[-1]
        self.database = Server("db", cores=draw.choice((2, 4, 8)), traced=False, database=True)
        self.system = System(list(chain), [], [self.share], network=draw.uniform(0.05, 0.3))
        steps: list[Step] = getattr(self, self.limit)()
        if not self.last.pools and draw.random() < 0.5:
            steps = self.connected(self.query("SELECT * FROM users WHERE id = $1")) + steps
        for server in reversed(chain):
            call = Call(server, "POST /order", [self.light(server), *steps, self.light(server)])
            steps = [call]
        self.system.requests.append(call)
        if self.share < 1:
            self.system.requests.append(Call(chain[0], "GET /page", [self.light(chain[0])]))
            self.system.shares.append(1 - self.share)

    def service(self, name: str) -> Server:
        replicas = self.random.randint(1, 3)
        if self.random.random() < 0.25:
            return Server(name, replicas=replicas, event_loop=True)
        return Server(name, self.random.choice((1, 2, 4)), replicas, threads=self.random.choice((None, 200)))

    def light(self, server: Server) -> Work:
        """Work for 2% to 8% of one or two cores at the ceiling."""
        mean = self.random.uniform(0.02, 0.08) * min(server.cores, 2) * 1000 / self.ceiling
        return Work(Time(self.random.choice(SHAPES), mean))

    def filling(self, places: int) -> Time:
        """The time that fills these places at the ceiling."""
        self.places = places
        return Time(self.shape, places * 1000 / self.ceiling / self.share)

    def query(self, statement: str, *steps: Step) -> Call:
        return Call(self.database, statement, [self.light(self.database), *steps])

    def connected(self, *queries: Call, pool: int = 50) -> list[Step]:
        self.system.servers.append(self.database)
        self.last.pools["db"] = pool
        return [Take("pool", pool), *queries, Give("pool")]

    def cores(self) -> list[Step]:
        self.last.event_loop, self.last.cores = False, self.random.choice((2, 4))
        return [Work(self.filling(self.last.cores * self.last.replicas))]

    def event_loop(self) -> list[Step]:
        self.last.event_loop, self.last.cores, self.last.threads = True, 1, None
        return [Work(self.filling(self.last.replicas))]

    def database_cores(self) -> list[Step]:
        self.owner = self.database
        return self.connected(self.query("SELECT sum(price) FROM items", Work(self.filling(self.database.cores))))

    def pool(self) -> list[Step]:
        self.owner, size = self.database, self.random.randint(2, 6)
        disk = Sleep(self.filling(size * self.last.replicas))
        return self.connected(self.query("SELECT * FROM items WHERE id = $1", disk), pool=size)

    def transaction_lock(self) -> list[Step]:
        self.owner = self.database
        return self.connected(self.query("SELECT * FROM items WHERE id = $1 FOR UPDATE", Take("row", 1)),
                              self.query("COMMIT", Sleep(self.filling(1)), Give("row")))

    def update_lock(self) -> list[Step]:
        self.owner = self.database
        return self.connected(self.query("UPDATE items SET sold = sold + 1 WHERE id = $1", *self.held(1)))

    def service_lock(self) -> list[Step]:
        """Each replica has its own mutex."""
        return [Take("mutex", 1), Sleep(self.filling(self.last.replicas)), Give("mutex")]

    def traced_callee(self) -> list[Step]:
        return self.callee(traced=True)

    def untraced_callee(self) -> list[Step]:
        return self.callee(traced=False)

    def callee(self, traced: bool) -> list[Step]:
        self.owner = Server("payments", cores=2, traced=traced)
        self.system.servers.append(self.owner)
        return [Call(self.owner, "POST /charge", [self.light(self.owner), *self.held(self.random.randint(2, 8))])]

    def held(self, places: int) -> list[Step]:
        return [Take("places", places), Sleep(self.filling(places)), Give("places")]
