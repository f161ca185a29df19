"""Prints events for fastraft open. Call these functions while holding the node's lock."""

import enum
import itertools
import json
import os
import sys
import threading
import time

# Where events go. None means standard output, or standard error if RAFT_TRACE=stderr.
output = None

_lock = threading.Lock()
_numbers = itertools.count(1)


def trace(node, event, **fields):
    if isinstance(fields.get("role"), enum.Enum):
        fields["role"] = fields["role"].name
    now = round(time.time() * 1000, 3)
    line = json.dumps(
        {"node": node, "event": event, "time": now, **fields}, default=str
    )
    usual = sys.stderr if os.environ.get("RAFT_TRACE") == "stderr" else sys.stdout
    stream = output or usual
    with _lock:
        stream.write(f"@raft {line}\n")
        stream.flush()


def trace_log(node, first_index, entries):
    """The log from first_index on is now exactly these (term, value) pairs."""
    entries = [{"term": term, "value": value} for term, value in entries]
    trace(node, "log", entries=entries, **{"from": first_index})


def trace_send(node, to, kind, **fields):
    """Returns the message's ID. Put it into the message, for the receive event."""
    # The node's name keeps IDs unique when each node is its own process.
    message_id = f"{node}-{next(_numbers)}"
    trace(node, "send", id=message_id, to=to, type=kind, **fields)
    return message_id
