"""All families of generated drills."""

from .family import Family
from .patroni import Patroni
from .proxies import Proxies
from .sentinel import Sentinel

FAMILIES: list[Family] = [
    Proxies(),
    Sentinel(),
    Patroni(),
]
