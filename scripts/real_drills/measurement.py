"""One run of a drill, whose servers end with it."""

import asyncio
import signal
import sys
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import TypeVar

from .clients import FAILURES
from .lab import DrillError, Lab
from .load import Counts

Drill = Callable[[Lab], Awaitable[Counts]]
Result = TypeVar("Result")
ENDINGS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


def end_on_signals() -> None:
    """Makes these signals unwind the stack, which closes the lab."""
    for number in ENDINGS:
        signal.signal(number, lambda received, _: sys.exit(128 + received))


def measure(drill: Callable[[Lab], Awaitable[Result]], scratch: Path, seconds_max: float = 400) -> Result:
    lab = Lab(scratch)
    try:
        return asyncio.run(asyncio.wait_for(drill(lab), seconds_max))
    except (DrillError, *FAILURES) as error:
        logs = [server.last_words() for server in lab.servers if (server.process.poll() or 0) > 0]
        raise DrillError("\n".join([str(error) or type(error).__name__, *logs])) from error
    finally:
        held = signal.pthread_sigmask(signal.SIG_BLOCK, ENDINGS)
        lab.close()
        signal.pthread_sigmask(signal.SIG_SETMASK, held)
