"""What the Python programs share: where they work, and how commands reach them."""

import os
import sys

bootstrap, topic = sys.argv[1:3]
partitions = range(3)

# How it logs in over TLS; without a mechanism it does neither.
mechanism, user, password, authorities = (os.environ.get(f"CLIENT_{name}") for name in ("MECHANISM", "USER", "PASSWORD", "CA"))


def parse(line):
    """Splits a command into its name and its numbers."""
    name, *arguments = line.split()
    return name, [int(argument) for argument in arguments]


def respond(words):
    print("=", *(words or []), flush=True)


def respond_error(error):
    print("!", repr(error).replace("\n", " "), flush=True)


def serve_commands(client):
    """Handles each line of stdin with the client's method of that name."""
    for line in sys.stdin:
        name, arguments = parse(line)
        try:
            respond(getattr(client, name)(*arguments))
        except Exception as error:
            respond_error(error)
