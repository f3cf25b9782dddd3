"""What the Python programs for transactions share: where they work, and how commands reach them."""

import sys

bootstrap, topic = sys.argv[1:3]
output = f"{topic}-output"
# The transactional id and the consumer group of `move`.
mover = f"{topic}-mover"
partitions = range(3)


def run(client, line):
    """Calls the client's method for a command."""
    name, *numbers, end = line.split()
    return getattr(client, name)(*map(int, numbers), end == "commit")


def respond(words):
    print("=", *(words or []), flush=True)


def respond_error(error):
    print("!", repr(error).replace("\n", " "), flush=True)


def serve_transactions(client):
    """Handles each line of stdin with the client's method of that name."""
    for line in sys.stdin:
        try:
            respond(run(client, line))
        except Exception as error:
            respond_error(error)
