"""first_answers.py VERSION KIND SOURCE [COPY]: a user installs napkin, and gets answers. Prints the time that it took.

KIND is tarball, deb or npm, with the package as SOURCE; or clone, with a git URL. COPY gets the program of the clone.
Root runs the commands as the user nobody. The static program then sees only the files of its package.
"""
import os
import pwd
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

NOBODY = pwd.getpwnam("nobody") if os.geteuid() == 0 else None
SHARED_FILES = ["bash-completion/completions/napkin", "zsh/site-functions/_napkin",
                "fish/vendor_completions.d/napkin.fish", "napkin/scenarios/first/three_tier.yaml"]
PACKAGED_FILES = [*SHARED_FILES, "man/man1/napkin.1.gz", "doc/napkin/LICENSE", "doc/napkin/docs/tutorial.md",
                  "doc/napkin/index.html", "doc/napkin/llms.txt", "doc/napkin/search/offline.js"]
TUTORIAL = Path(__file__).resolve().parents[2] / "docs/tutorial.md"


class User:
    """Has a home folder in `top`, and no environment except the path."""

    def __init__(self, top):
        self.top, self.home = top, top / "home"
        self.home.mkdir()
        top.chmod(0o755)
        if NOBODY:
            os.chown(self.home, NOBODY.pw_uid, NOBODY.pw_gid)

    def run(self, *command, confined=False):
        """Returns the output, and requires status 0. With `confined`, `top` is the root folder of the command."""
        confined = confined and NOBODY

        def become_user():
            if confined:
                os.chroot(self.top)
            if NOBODY:
                os.setgroups([])
                os.setgid(NOBODY.pw_gid)
                os.setuid(NOBODY.pw_uid)

        program = Path("/") / command[0].relative_to(self.top) if confined else command[0]
        done = subprocess.run([program, *command[1:]], cwd=self.home, preexec_fn=become_user, check=False, text=True,
                              env={"PATH": os.environ["PATH"], "HOME": str(self.home)}, stdin=subprocess.DEVNULL,
                              capture_output=True)
        assert done.returncode == 0, f"status {done.returncode} of {command}:\n{done.stdout}{done.stderr}"
        return done.stdout

    def download(self, package):
        return shutil.copy(package, self.home)


def require_files(folder, names):
    for name in names:
        assert (folder / name).stat().st_size > 0, name


def install_tarball(user, package):
    user.run("tar", "--extract", "--file", user.download(package))
    [prefix] = user.home.glob("napkin-*/bin/..")
    require_files(prefix / "share", PACKAGED_FILES)
    return prefix.resolve() / "bin/napkin"


def install_deb(user, package):
    if NOBODY:
        database = user.top / "var/lib/dpkg"
        for name in ("info", "updates"):
            (database / name).mkdir(parents=True)
        (database / "status").touch()
        command = ["dpkg", f"--root={user.top}", f"--log={user.top}/dpkg.log", "--install", package]
    else:
        command = ["dpkg-deb", "--extract", package, user.top]
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
    require_files(user.top / "usr/share", PACKAGED_FILES)
    return user.top / "usr/bin/napkin"


def install_npm(user, package):
    user.run("npm", "install", "--global", "--prefix", "npm", "--offline", "--no-audit", user.download(package))
    require_files(user.home / "npm/lib/node_modules/napkin-sim",
                  ["napkin.1", "completions/napkin.bash", "completions/_napkin", "completions/napkin.fish", "LICENSE"])
    return user.home / "npm/bin/napkin"


def build_clone(url, clone, prefix):
    """Builds and installs as the manual says, and removes the clone."""
    subprocess.run(["git", "clone", "--quiet", url, clone], check=True)
    jobs = os.environ.get("CMAKE_BUILD_PARALLEL_LEVEL", str(os.cpu_count()))
    for arguments in (["-S", ".", "-B", "build"], ["--build", "build", "--parallel", jobs],
                      ["--install", "build", "--prefix", prefix]):
        done = subprocess.run(["cmake", *arguments], cwd=clone, check=False, text=True, capture_output=True)
        assert done.returncode == 0, done.stdout[-4000:] + done.stderr[-4000:]
    shutil.rmtree(clone)
    require_files(prefix / "share", [*SHARED_FILES, "man/man1/napkin.1"])
    return prefix / "bin/napkin"


def get_answers(napkin, home):
    napkin("init", "shop")
    assert re.match(r"\s*MET", napkin("run", "shop.yaml"))
    assert "The design carries" in napkin("plan", "shop.yaml", "--max", "load")
    assert "Your task" in napkin("learn", "queue", "--answer", "a")
    require_files(home, ["results/shop/report.html", "queue.yaml"])


def follow_tutorial(napkin, home):
    steps = re.findall(r"```yaml\n(# (shop-\S+).*?)```", TUTORIAL.read_text(encoding="utf-8"), re.DOTALL)
    assert len(steps) >= 4
    for text, name in steps:
        (home / name).write_text(text, encoding="utf-8")
        napkin("check", name, "--quiet", "--out", name.removesuffix(".yaml"))


def clocks():
    """Real time, and the CPU time of the commands so far."""
    times = os.times()
    return times.elapsed, times.children_user + times.children_system


def main(top, version, kind, source, copy=None):
    user = User(top)
    is_static = kind in ("tarball", "deb")
    started = clocks()
    if kind == "clone":
        program = build_clone(source, top / "clone", top / "prefix")
        if copy:
            shutil.copy(program, copy)
        started = clocks()
    else:
        program = {"tarball": install_tarball, "deb": install_deb, "npm": install_npm}[kind](user, source)

    def napkin(*arguments):
        return user.run(program, *arguments, confined=is_static)

    get_answers(napkin, user.home)
    seconds, cpu_seconds = (now - start for now, start in zip(clocks(), started))
    print(f"{kind}: init, run, plan and learn after {seconds:.1f} s, with {cpu_seconds:.1f} s of CPU time")
    assert napkin("--version") == f"napkin {version}\n"
    follow_tutorial(napkin, user.home)
    if kind != "clone":
        page = Path(user.run(program, "learn").splitlines()[-1].strip())
        assert top in page.parents and 'id="module"' in page.read_text(encoding="utf-8"), page


os.umask(0o022)
with tempfile.TemporaryDirectory() as scratch:
    main(Path(scratch).resolve(), *sys.argv[1:])
