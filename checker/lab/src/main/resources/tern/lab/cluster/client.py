"""A Ceph client that Tern controls. Each line of input is a JSON array: the name of a method of
Client, and its arguments. Each line of output is a JSON object with the "value" or the "error"."""
import contextlib
import json
import random
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import cephfs
import rados


class Client:
    def __init__(self, name):
        self.name = name
        self.cluster = None
        self.fs = None
        self.worker = None
        self.stopping = threading.Event()

    def connect(self):
        self.cluster = rados.Rados(conffile="", conf={"admin_socket": ""})
        self.cluster.connect()

    def monitor(self, command):
        status, output, reason = self.cluster.mon_command(json.dumps(command), b"")
        if status:
            raise RuntimeError(reason)
        return json.loads(output) if output.strip() else None

    def mount(self):
        self.fs = cephfs.LibCephFS(conffile="", auth_id=self.name)
        self.fs.mount()
        return self.fs.get_instance_id()

    def unmount(self):
        self.fs.unmount()
        self.fs.shutdown()

    def mkdir(self, path):
        self.fs.mkdir(path, 0o755)

    def rmdir(self, path):
        self.fs.rmdir(path)

    def create(self, path):
        self.fs.close(self.fs.open(path, "w", 0o644))

    def open(self, path, mode):
        return self.fs.open(path, mode, 0o644)

    def write(self, descriptor, text="x"):
        self.fs.write(descriptor, text.encode(), 0)

    def read(self, path):
        descriptor = self.fs.open(path, "r")
        text = self.fs.read(descriptor, 0, 4096).decode()
        self.fs.close(descriptor)
        return text

    def fsync(self, descriptor):
        self.fs.fsync(descriptor, 0)

    def fdatasync(self, descriptor):
        self.fs.fsync(descriptor, 1)

    def stat(self, path):
        return self.fs.stat(path).st_ino

    def rename(self, source, target):
        self.fs.rename(source, target)

    def chdir(self, path):
        self.fs.chdir(path)

    def quota(self, path):
        self.fs.setxattr(path, "ceph.quota.max_files", b"1000", 0)

    def pin(self, path, rank):
        self.fs.setxattr(path, "ceph.dir.pin", str(rank).encode(), 0)

    def chmod(self, path):
        self.fs.chmod(path, 0o775)

    def unlink(self, path):
        self.fs.unlink(path)

    def sync(self):
        self.fs.sync_fs()

    def drop_cache(self):
        """Makes the next tick drop every unused file, and release its caps."""
        self.fs.conf_set("client_cache_size", "0")

    def save(self, parent, name):
        """Writes a new file, and calls fsync on it and on its directory."""
        # A second look-up of the parent could go to a rank that has a replica.
        self.fs.chdir(parent)
        directory = self.fs.open(".", "r")
        file = self.fs.open(name, "w", 0o644)
        self.write(file)
        for descriptor in file, directory:
            self.fs.fsync(descriptor, 0)
            self.fs.close(descriptor)

    def entries(self, path):
        directory = self.fs.opendir(path)
        entries = list(iter(lambda: self.fs.readdir(directory), None))
        self.fs.closedir(directory)
        return [entry for entry in entries if not entry.d_name.startswith((b".", b"probe"))]

    def names(self, path):
        return sorted(entry.d_name.decode() for entry in self.entries(path))

    def start_work(self, seed, directories, parents):
        """Makes random requests in the background, at most 20 ms apart, until stop_work.
        New directories are made in the parents."""
        self.worker = ThreadPoolExecutor().submit(self.work, random.Random(seed), directories, parents)

    def work(self, choices, directories, parents):
        while not self.stopping.wait(choices.random() / 50):
            old = choices.choice(directories)
            new = "%s/d%d" % (choices.choice(parents), choices.randrange(2))
            file = "%s/f%d" % (choices.choice([old, old, new]), choices.randrange(2))
            operation, path = choices.choice([(self.create, file), (self.stat, file), (self.unlink, file),
                                              (self.chmod, old), (self.mkdir, new)])
            with contextlib.suppress(cephfs.ObjectNotFound, cephfs.ObjectExists):
                operation(path)

    def stop_work(self):
        self.stopping.set()
        self.worker.result()

    def probe(self, path=b"/"):
        """Creates a file in every directory, and returns the number of other files."""
        if not self.fs:
            self.mount()
        entries = self.entries(path)
        self.create(path + b"probe%d" % time.monotonic_ns())
        self.sync()
        return sum(self.probe(path + entry.d_name + b"/") if entry.is_dir() else 1 for entry in entries)


client = Client(sys.argv[1])
for line in sys.stdin:
    method, *arguments = json.loads(line)
    try:
        answer = {"value": getattr(client, method)(*arguments)}
    except Exception as error:
        answer = {"error": str(error)}
    print(json.dumps(answer), flush=True)
