"""Reads latency.hlog, the HdrHistogram log of the successful requests of a run."""

import base64
import struct
import zlib

STEPS = 1024  # for each power of two, as the histogram has three significant digits


def count_above(log: str, seconds: float) -> int:
    """Of the last histogram in the log."""
    encoded = log.rpartition(",")[2].strip()
    if not encoded.startswith("HIST"):  # no request succeeded
        return 0
    data = zlib.decompress(base64.b64decode(encoded)[8:])
    unit = struct.unpack(">q", data[16:24])[0].bit_length() - 1
    index = number = shift = above = 0
    for byte in data[40:]:  # the counts, as ZigZag LEB128
        number, shift = number | (byte & 127) << shift, shift + 7
        if byte < 128:
            count, number, shift = (number >> 1) ^ -(number & 1), 0, 0  # a negative count skips empty steps
            nanoseconds = (index if index < STEPS else (index % STEPS + STEPS) << (index // STEPS - 1)) << unit
            above += count if count > 0 and nanoseconds > seconds * 1e9 else 0
            index += max(1, -count)
    return above
