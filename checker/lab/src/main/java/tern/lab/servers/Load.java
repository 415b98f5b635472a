package tern.lab.servers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.function.Consumer;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.runtime.Answer;
import tern.runtime.Names;
import tern.runtime.Operation;
import tern.runtime.daemon.Setup;
import tern.runtime.local.Caller;
import tern.runtime.local.FileStorage;
import tern.runtime.wire.Bytes;

/// The write load of a run. Each writer reads a file, checks it, and writes the next number to it.
/// A file must contain the last acknowledged number, or a later number whose reply was lost.
final class Load {
  static final int WRITERS = 8;

  /// The number of files to create in each directory that is written to. The exception is the
  /// busiest directory, `settings.busiestDir()`, which gets `settings.files()` files.
  private static final int FILES_PER_OTHER_DIR = 20;

  private static final long RETRY_NANOS = 10_000_000;

  /// The number of times that a request follows a hint to another rank, before it starts again.
  private static final int MAX_HOPS = 3;

  private static final class TrackedFile {
    final Dir dir;
    final String name;

    /// The highest number that the file is known to have held.
    long acknowledged;

    /// The highest number that a writer has tried to write.
    long tried;

    boolean hasWriter;
    boolean reportedWrong;

    TrackedFile(Dir dir, String name) {
      this.dir = dir;
      this.name = name;
    }
  }

  private record Retry(long since, Runnable again) {}

  private final Caller caller;
  private final Path root;
  private final Random random;
  private final List<TrackedFile> files = new ArrayList<>();
  private final Map<Dir, Rank> owners = new HashMap<>();
  private final Queue<Retry> retries = new ArrayDeque<>();
  private final List<String> wrongContents = new ArrayList<>();
  private final int busiestFiles;
  private boolean running;
  private int busyWriters;
  private long writes;

  /// Creates the load and the files that it will write to. Each file initially contains the number
  /// 0.
  Load(RunSettings settings, Path home, Caller caller) throws IOException {
    this.caller = caller;
    root = Setup.files(home);
    random = new Random(settings.seed());
    busiestFiles = settings.files();
    create(settings.busiestDir(), busiestFiles);
    for (var d : settings.watched().remove(settings.busiestDir())) {
      create(d, FILES_PER_OTHER_DIR);
    }
  }

  /// Creates `count` files in directory `d`, skipping the names of its subdirectories.
  private void create(Dir d, int count) throws IOException {
    int wanted = files.size() + count;
    for (int i = 0; files.size() < wanted; i++) {
      var file = new TrackedFile(d, i + ".txt");
      if (!Files.isDirectory(path(file))) {
        files.add(file);
        Files.writeString(path(file), "0");
      }
    }
  }

  private Path path(TrackedFile file) {
    return FileStorage.path(root, file.dir).resolve(file.name);
  }

  void setRunning(boolean running) {
    this.running = running;
  }

  boolean isIdle() {
    return busyWriters == 0;
  }

  long writes() {
    return writes;
  }

  int size() {
    return files.size();
  }

  /// Returns a description of each file that had wrong contents.
  List<String> wrong() {
    return List.copyOf(wrongContents);
  }

  /// Retries failed requests, and assigns a file to each idle writer. Three in four writes go to
  /// `settings.busiestDir()`, the directory that migrates most often.
  void proceed() {
    while (!retries.isEmpty() && System.nanoTime() - retries.element().since() > RETRY_NANOS) {
      retries.remove().again().run();
    }
    while (running && busyWriters < Math.min(WRITERS, files.size())) {
      var file = randomFile();
      if (!file.hasWriter) {
        file.hasWriter = true;
        busyWriters++;
        readThenWrite(file);
      }
    }
  }

  /// Draws a file. The files of the busiest directory come first in `files`.
  private TrackedFile randomFile() {
    boolean inBusiest = random.nextInt(4) > 0 || busiestFiles == files.size();
    return files.get(
        inBusiest ? random.nextInt(busiestFiles) : random.nextInt(busiestFiles, files.size()));
  }

  /// Reads and checks a file, and then writes its next number.
  private void readThenWrite(TrackedFile file) {
    ask(
        file,
        new Operation.Read(file.dir, Bytes.of(file.name)),
        /* hops= */ 0,
        found -> {
          check(file, found.toString());
          write(file);
        });
  }

  private void write(TrackedFile file) {
    var next = FileStorage.write(file.name, Bytes.of(Long.toString(++file.tried)));
    ask(
        file,
        new Operation.Write(file.dir, next),
        /* hops= */ 0,
        _ -> {
          file.acknowledged = file.tried;
          file.hasWriter = false;
          busyWriters--;
          writes++;
        });
  }

  /// Sends an operation to the presumed owner of a file, and passes its result to `then`.
  ///
  /// @param hops the number of hints that the operation has followed so far
  private void ask(TrackedFile file, Operation operation, int hops, Consumer<Bytes> then) {
    caller.ask(
        Names.of(owners.getOrDefault(file.dir, Rank.ROOT)),
        operation,
        answer -> {
          if (answer instanceof Answer.Elsewhere(var hint)) {
            owners.put(file.dir, hint);
          }
          switch (answer) {
            case Answer.Done(var result) -> then.accept(result);
            case Answer.Elsewhere _ when hops < MAX_HOPS -> ask(file, operation, hops + 1, then);
            case Answer.Refused(var why) when !answer.equals(Caller.NOBODY) ->
                throw new RunFailure("a request in " + file.dir + " is refused: " + why);
            // The rank is down or the owner is unknown, so start again from the read.
            default -> retries.add(new Retry(System.nanoTime(), () -> readThenWrite(file)));
          }
        });
  }

  private void check(TrackedFile file, String text) {
    if (isPossibleContent(file, text)) {
      file.acknowledged = Long.parseLong(text);
    } else if (!file.reportedWrong) {
      file.reportedWrong = true;
      wrongContents.add(
          "%s contained write %s, although write %s had been acknowledged"
              .formatted(Path.of(file.dir.path(), file.name), text, file.acknowledged));
    }
  }

  /// Whether `text` is the file's last acknowledged number, or a later one that has been tried.
  private static boolean isPossibleContent(TrackedFile file, String text) {
    if (!text.matches("\\d{1,18}")) {
      return false;
    }
    long number = Long.parseLong(text);
    return number >= file.acknowledged && number <= file.tried;
  }

  /// Checks the contents of the files on disk. A file that its rank has not yet written back counts
  /// as wrong.
  void readBack() throws IOException {
    for (var file : files) {
      check(file, Files.readString(path(file)));
    }
  }
}
