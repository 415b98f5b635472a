package tern.cli.check;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tern.binding.Binding;
import tern.binding.Installation;
import tern.ceph.CephBinding;
import tern.checker.engine.NodeSystem;
import tern.cli.command.AppliesTo;
import tern.cli.command.AppliesTo.ProtocolKind;
import tern.cli.command.ModelOptions;
import tern.cli.command.NotOnSpark;
import tern.cli.command.SkipOption;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.engine.explore.Checkpoints;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.engine.run.SearchSpace;
import tern.engine.store.CheckpointFile;
import tern.engine.text.Shell;
import tern.engine.text.Text;
import tern.harness.Check;
import tern.support.Cleanup;
import tern.support.FilesInUse;
import tern.support.OutputFile;
import tern.support.UserError;

/// The options of `tern explore` that save an exploration to a checkpoint file and resume it.
///
/// The command uses them in this order: [#check], [#resume] if there is a file to resume from,
/// [#begin], and then [#applyTo].
final class CheckpointOptions {
  @Topic(Heading.SAVED_STATE)
  @AppliesTo(ProtocolKind.CEPH_MODEL)
  @NotOnSpark
  @Option(
      names = "--checkpoint",
      paramLabel = "FILE",
      description =
          "Save the exploration to the new file FILE, periodically and when interrupted "
              + "(default: no checkpoint).")
  private @Nullable Path checkpoint;

  @Topic(Heading.SAVED_STATE)
  @AppliesTo(ProtocolKind.CEPH_MODEL)
  @NotOnSpark
  @Option(
      names = "--checkpoint-interval",
      paramLabel = "TIME",
      description = "Save a checkpoint every TIME (default: 5m).")
  private @Nullable Duration interval;

  @Topic(Heading.SAVED_STATE)
  @AppliesTo(ProtocolKind.CEPH_MODEL)
  @NotOnSpark
  @Option(
      names = "--resume",
      paramLabel = "FILE",
      description =
          "Continue the exploration saved in the checkpoint FILE, and keep saving to FILE. "
              + "The file records which model to explore. If another version of Tern wrote the "
              + "file, it is kept under a new name and the exploration starts again (default: start"
              + " from the initial state).")
  private @Nullable Path resumeFile;

  /// The [words][SkipOption#words] of `--skip`, which a resumed exploration must repeat.
  private String skips = "";

  /// The note that an outdated checkpoint was set aside; null if none was.
  private @Nullable String restartNote;

  /// The open checkpoint file; null if nothing is saved. The handler of an interrupt reads it.
  private volatile @Nullable CheckpointFile file;

  /// The writer of the checkpoints; null until the exploration starts.
  private volatile @Nullable Checkpoints<?, ?, ?> checkpoints;

  /// Validates the checkpoint options, and returns the file to resume from, if any.
  ///
  /// @param name the model on the command line; empty if there is none
  Optional<Path> check(String name, SkipOption skip) {
    skips = skip.words();
    if (resumeFile != null && checkpoint != null) {
      throw new UserError(
          "--resume keeps saving to the checkpoint that it reads; remove --checkpoint");
    }
    if (interval != null && resumeFile == null && checkpoint == null) {
      throw new UserError("--checkpoint-interval requires --checkpoint or --resume");
    }
    if (resumeFile == null && name.isEmpty()) {
      throw new UserError(
          "no model given; name a model (see tern models), or a checkpoint with --resume");
    }
    if (checkpoint != null) {
      if (Files.isRegularFile(checkpoint)) {
        throw new UserError(
            checkpoint + " already exists; continue from it with --resume, or delete it");
      }
      FilesInUse.writing(checkpoint);
    }
    return Optional.ofNullable(resumeFile);
  }

  /// Opens a checkpoint, and returns its model.
  CephBinding resume(ModelOptions models, String name, Path path) {
    FilesInUse.reading(path);
    var saved = CheckpointFile.open(path);
    SavedModel model;
    try {
      model = SavedModel.choose(models, name, path, skips, saved.identity());
    } catch (UserError e) {
      saved.close();
      throw e;
    }
    if (model.current()) {
      file = saved;
    } else {
      saved.close();
      var old = OutputFile.setAside(path);
      restartNote =
          path
              + " was written by another version of Tern, so the exploration starts again; the old checkpoint is kept as "
              + old;
      checkpoint = path;
    }
    return model.chosen();
  }

  /// Sets up checkpointing before an exploration starts. Creates a new checkpoint file if one is
  /// needed, and arranges for the exploration to be saved if the process is interrupted. Prints a
  /// note to `err` if an outdated checkpoint could not be resumed.
  void begin(Binding<?, ?, ?> binding, PrintWriter err) {
    if (restartNote != null) {
      err.println("tern: " + restartNote);
    }
    if (checkpoint != null) {
      file = CheckpointFile.create(checkpoint, SavedModel.identity(binding, checkpoint, skips));
    }
    Cleanup.onInterrupt(() -> {
      if (checkpoints != null) {
        checkpoints.saveNow();
      }
      return endEarly().map(command -> ". " + command).orElse("");
    });
  }

  /// Makes a check save its exploration periodically, if there is a file to save to.
  <S, E> Check<S, E> applyTo(
      Check<S, E> check, Binding<S, ?, E> binding, Consumer<String> warnings) {
    var target = file;
    if (target == null) {
      return check;
    }
    var every = interval == null ? Duration.ofMinutes(5) : interval;
    var encoding = binding.checkpointing().orElseThrow().encoding();
    var saver = new Checkpoints<>(target, encoding, every, warnings);
    checkpoints = saver;
    return check.searchedBy(
        (space, explorer, limits, progress) -> explore(space, explorer, limits, progress, saver));
  }

  @SuppressWarnings("unchecked") // the binding's encoding is for the values of its system
  private static <S, N, M, E> StateGraph<S, E> explore(
      SearchSpace<S, N, E> space,
      Explorer explorer,
      Limits limits,
      ExploreProgress progress,
      Checkpoints<?, M, E> saver) {
    var system = (NodeSystem<S, N, M, E>) space.system();
    return explorer.explore(
        system, space.questions(), limits, progress, (Checkpoints<N, M, E>) saver);
  }

  /// Ends an exploration that was cut short. Deletes the checkpoint file if nothing was saved, and
  /// otherwise returns a message that tells the user how to resume.
  Optional<String> endEarly() {
    if (file != null && file.isEmpty()) {
      file.delete();
      return Optional.empty();
    }
    return Optional.ofNullable(checkpoints)
        .map(saved ->
            path()
                + describeContents(saved.states())
                + ". To continue: %s explore --resume ".formatted(Installation.COMMAND)
                + Shell.quoted(path().toString())
                + skips);
  }

  private static String describeContents(int states) {
    return states == 0 ? " is unchanged" : Text.format(" holds %,d states", states);
  }

  private Path path() {
    return Objects.requireNonNull(resumeFile != null ? resumeFile : checkpoint);
  }
}
