"""Prints events for fastraft open. Call these functions while holding the node's lock."""

import itertools
import json
import sys
import threading

_lock = threading.Lock()
_numbers = itertools.count(1)


def trace(node, event, **fields):
    line = json.dumps({"node": node, "event": event, **fields}, default=str)
    with _lock:
        sys.stdout.write(f"@raft {line}\n")
        sys.stdout.flush()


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
