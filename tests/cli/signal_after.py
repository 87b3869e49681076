"""signal_after.py SECONDS SIGNAL COMMAND...: sends the signal if the command runs longer, and ends with its status.

The command is killed if it outlives the signal by 20 s. As in a shell, the status after a fatal signal is 128 plus its
number. This replaces `timeout`, which not every system has.
"""
import signal
import subprocess
import sys

GRACE_SECONDS = 20

command = subprocess.Popen(sys.argv[3:])
for seconds, number in ((float(sys.argv[1]), signal.Signals[f"SIG{sys.argv[2]}"]), (GRACE_SECONDS, signal.SIGKILL)):
    try:
        command.wait(seconds)
    except subprocess.TimeoutExpired:
        command.send_signal(number)
status = command.wait()
sys.exit(128 - status if status < 0 else status)
