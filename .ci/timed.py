"""timed.py FILE COMMAND...: runs the command, and writes its processor time.

The shell's `time` misses what outlives its parent, as browsers and database
servers do. On Linux this process adopts them, and so can count them.
"""

import ctypes
import os
import signal
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

PR_SET_CHILD_SUBREAPER: int = 36
ORPHANS_SECONDS: int = 10


def give_up(*_: object) -> None:
    raise TimeoutError


def run(command: list[str]) -> int:
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    child = subprocess.Popen(command)
    ended, status = 0, 0
    while ended != child.pid:
        ended, status = os.wait()
    signal.signal(signal.SIGALRM, give_up)
    signal.alarm(ORPHANS_SECONDS)
    with suppress(ChildProcessError, TimeoutError):
        while True:
            os.wait()
    signal.alarm(0)
    return os.waitstatus_to_exitcode(status)


code: int = run(sys.argv[2:])
used: os.times_result = os.times()
seconds: float = used.children_user + used.children_system
Path(sys.argv[1]).write_text(f"{seconds:.0f}")
sys.exit(code)
