package tern.tla.child;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.server.RMISocketFactory;
import java.util.List;
import java.util.Locale;
import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;
import tern.support.Cleanup;
import tern.tla.child.patch.CommunityOperators;
import tern.tla.child.patch.LoopbackSockets;
import tern.tla.child.tree.FaultException;
import tern.tla.child.tree.TlcErrors;
import tern.tla.child.values.ModelValues;
import tern.tla.wire.Fault;
import tern.tla.wire.FrameStream;
import tern.tla.wire.GraphRequest;
import tern.tla.wire.ReplyKind;
import tern.tla.wire.RequestKind;
import tern.tla.wire.SpecLocation;

/// The main class of the child JVM that runs TLC. It reads jobs from standard input and runs them
/// in turn.
public final class ChildMain {
  private ChildMain() {}

  public static void main(String[] args) throws IOException {
    // TLC declares events for the flight recorder, which would load its metadata at every start.
    // As an option of the JVM, this would keep a JVM with a recording from starting.
    System.setProperty("jfr.unsupported.vm", "true");
    Locale.setDefault(Locale.ROOT); // for the numbers in TLC's messages
    FrameStream frames =
        new FrameStream(
            new FileInputStream(FileDescriptor.in), new FileOutputStream(FileDescriptor.out));
    // Standard output is reserved for frames.
    System.setOut(new Console());
    System.setIn(InputStream.nullInputStream());
    RMISocketFactory.setSocketFactory(new LoopbackSockets());
    // A signal to the process group also ends this JVM, so clean up in that case too.
    Runtime.getRuntime().addShutdownHook(new Thread(ChildMain::deleteDirectory, "delete"));
    // TLC exits by itself after some errors.
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> Console.error().ifPresent(System.err::println), "report"));
    // The parent would wait forever for the results of a thread that has died.
    Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
      System.err.println(failure);
      exit(1);
    });
    FrameQueue inbox = new FrameQueue(frames);
    while (true) {
      work(frames, inbox);
    }
  }

  /// Deletes the working directory and halts this JVM, without waiting for TLC's threads.
  static void exit(int status) {
    deleteDirectory();
    Runtime.getRuntime().halt(status);
  }

  /// Deletes this JVM's working directory, since the parent may already have exited.
  private static void deleteDirectory() {
    Path directory = Path.of("").toAbsolutePath();
    try {
      if (Files.isSameFile(directory, Path.of(System.getProperty("java.io.tmpdir")))) {
        Cleanup.delete(directory);
      }
    } catch (IOException ignored) {
      // The parent is deleting the directory too, or it cannot be deleted. Neither can be helped.
    }
  }

  /// Waits for the next job and runs it. A failure is sent to the parent as a fault.
  private static void work(FrameStream frames, FrameQueue inbox) throws IOException {
    ByteReader job = inbox.take();
    try {
      int request = job.readByte();
      SpecLocation location = SpecLocation.read(job);
      ModelValues.forget();
      // A TLC without this interface runs the community's overrides, and cannot even load ours.
      if (ClassLoader.getSystemResource("tlc2/value/impl/Applicable.class") != null) {
        CommunityOperators.installIfDropped(location);
      }
      if (request == RequestKind.CHECK) {
        check(frames, location, job).run();
      } else {
        new Service(frames, inbox, location, job).run();
      }
    } catch (FaultException failure) {
      fail(frames, failure.fault());
    } catch (LinkageError failure) {
      String message =
          "Tern cannot run with this version of TLC, which lacks " + failure.getMessage();
      fail(frames, new Fault(Fault.Kind.SYSTEM, message, List.of()));
    } catch (RuntimeException | Error failure) {
      fail(frames, new Fault(Fault.Kind.SYSTEM, TlcErrors.message(failure), List.of()));
    }
  }

  private static CheckJob check(FrameStream frames, SpecLocation location, ByteReader job) {
    int workers = job.readCount();
    boolean deadlocks = job.readBoolean();
    boolean wantsGraph = job.readBoolean();
    GraphWriter writer =
        wantsGraph ? new GraphWriter(frames, location, GraphRequest.read(job)) : null;
    return new CheckJob(frames, location, workers, deadlocks, writer);
  }

  private static void fail(FrameStream frames, Fault fault) throws IOException {
    ByteWriter out = new ByteWriter();
    out.writeByte(ReplyKind.FAILED);
    fault.write(out);
    frames.send(out);
  }
}
