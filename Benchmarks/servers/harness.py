"""Code shared by the server benchmarks: local clusters, an HTTP load generator, and Markdown tables."""
import contextlib
import json
import pathlib
import selectors
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import urllib.request

HERE = pathlib.Path(__file__).resolve().parent
NODE = HERE / "../../RealNodes/.build/release/fastraft-node"
PORT = 8000

# Turn SIGTERM into an exception, so that the `with` blocks stop the node processes.
signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))


def call(port, path, body=None, headers=None, method=None, timeout=10):
    request = urllib.request.Request(f"http://127.0.0.1:{port}{path}", None if body is None else body.encode(), headers or {}, method=method)
    return urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=timeout)


def require_program(program):
    if not shutil.which(program):
        sys.exit(f"{program}: no such program; see Documentation/Reference/Performance.md")


class Cluster:
    """Local fastraft-node processes. They and their data are removed when the `with` block ends.

    Node N listens at `port` plus N. Clusters that run at the same time need ports that are at least 10 apart.
    """

    def __init__(self, program, count, parent, options=(), port=PORT):
        self.port = port
        self.program, self.nodes, self.options = program, list(range(1, count + 1)), list(options)
        self.directory = pathlib.Path(tempfile.mkdtemp(prefix="servers-", dir=parent))
        self.processes = {}

    def __enter__(self):
        with contextlib.ExitStack() as stack:
            stack.push(self)
            for node in self.nodes:
                self.start(node)
            self.leader()
            stack.pop_all()
        return self

    def __exit__(self, *_):
        for process in self.processes.values():
            process.kill()
            process.wait()
        shutil.rmtree(self.directory)

    def client_port(self, node):
        return self.port + 100 + node

    def command(self, node):
        members = ",".join(f"{other}=127.0.0.1:{self.port + other}" for other in self.nodes)
        role = ["--members", members] if node in self.nodes else ["--join", f"127.0.0.1:{self.port + node}"]
        return [self.program, "--id", str(node), "--data", self.directory / str(node), *role, *self.options]

    def initialize(self, node, log):
        # The status is ignored, because releases before 0.11 neither know nor need the flag.
        if not (self.directory / str(node)).exists():
            subprocess.run([*self.command(node), "--init"], stdout=log, stderr=log, check=False)

    def start(self, node):
        # Check that the ports are free, so that the benchmark never writes to a server that it has not started.
        for port in (self.port + node, self.client_port(node)):
            try:
                socket.create_server(("127.0.0.1", port)).close()
            except OSError:
                sys.exit(f"port {port} is in use; expected free ports from {PORT} to {PORT + 340}")
        with open(self.directory / f"{node}.txt", "ab") as log:
            self.initialize(node, log)
            self.processes[node] = subprocess.Popen(self.command(node), stdout=log, stderr=log)

    def log(self, node):
        return (self.directory / f"{node}.txt").read_text(errors="replace")

    def status(self, node):
        return json.load(call(self.client_port(node), "/status"))

    def leads(self, node):
        return self.status(node)["role"] == "leader"

    def leader(self):
        for _ in range(200):
            with contextlib.suppress(OSError, IndexError):
                return [node for node in self.nodes if self.leads(node)][0]
            time.sleep(0.1)
        sys.exit(f"no leader was elected:\n{self.log(1)[-2000:]}")

    def inject(self, line):
        """Sends the fault command `line(node)` to each node. The nodes must run with --allow-faults."""
        for node in self.nodes:
            token = (self.directory / str(node) / "token").read_text().strip()
            call(self.port + 300 + node, "/orders", line(node), {"Authorization": f"Bearer {token}"})


class Etcd(Cluster):
    def initialize(self, node, log):
        pass

    def command(self, node):
        peers, clients = (f"http://127.0.0.1:{port}" for port in (self.port + node, self.client_port(node)))
        members = ",".join(f"n{other}=http://127.0.0.1:{self.port + other}" for other in self.nodes)
        return [self.program, "--name", f"n{node}", "--data-dir", self.directory / str(node), "--initial-cluster", members,
                "--listen-peer-urls", peers, "--initial-advertise-peer-urls", peers,
                "--listen-client-urls", clients, "--advertise-client-urls", clients]

    def leads(self, node):
        status = json.load(call(self.client_port(node), "/v3/maintenance/status", "{}"))
        return status.get("leader") == status["header"]["member_id"]


class Connections:
    """Keep-alive connections, spread over some ports, each with at most one request in flight."""

    def __init__(self, ports, count):
        # Unlike epoll, select has a timeout finer than a millisecond.
        self.selector = selectors.SelectSelector()
        self.sockets = [socket.create_connection(("127.0.0.1", ports[n % len(ports)])) for n in range(count)]
        self.idle, self.pending = list(range(count)), {}
        for number, connection in enumerate(self.sockets):
            connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            self.selector.register(connection, selectors.EVENT_READ, number)

    def close(self):
        for connection in self.sockets:
            connection.close()

    def send(self, number, method, path, body, since=None):
        """Sends a request on connection `number`. Its latency is measured from `since`, if given, and otherwise from now."""
        self.idle.remove(number)
        self.pending[number] = (since or time.monotonic(), bytearray())
        self.sockets[number].sendall(f"{method} {path} HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: {len(body)}\r\n\r\n".encode() + body)

    def receive(self, timeout):
        """Returns the connection, the status and the latency in milliseconds of each response that is complete."""
        responses = []
        for key, _ in self.selector.select(timeout):
            data = key.fileobj.recv(1 << 16)
            if not data:
                sys.exit("a node has closed a connection")
            start, buffer = self.pending[key.data]
            buffer += data
            head, gap, body = bytes(buffer).partition(b"\r\n\r\n")
            length = head.lower().partition(b"content-length:")[2].split()[:1]
            if gap and len(body) >= int(length[0] if length else 0):
                del self.pending[key.data]
                self.idle.append(key.data)
                responses.append((key.data, int(head.split()[1]), 1000 * (time.monotonic() - start)))
        return responses


def percentile(values, percent):
    return sorted(values)[min(int(len(values) * percent / 100), len(values) - 1)] if values else float("nan")


def row(*cells):
    print("| " + " | ".join(map(str, cells)) + " |", flush=True)


def heading(*cells):
    print()
    row(*cells)
    row(*["---"] * len(cells))
