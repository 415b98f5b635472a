package tern.checker.tools.docs;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import tern.checker.tools.coverage.Coverage;
import tern.checker.tools.coverage.Matrix;
import tern.checker.tools.coverage.RuleReport;
import tern.checker.tools.coverage.Unreached;
import tern.checker.tools.rules.Reasons;
import tern.tla.UserError;
import tern.tla.support.OutputFile;
import tern.tla.support.TextFiles;

/// Generates `reports.md`, the maintainers' evidence that the models exercise the whole protocol.
/// The file is build output, and is not kept in the repository.
public final class CoverageReports {
  private CoverageReports() {}

  /// Returns the path of the report in `directory`, which is created if necessary. Throws a
  /// [UserError] if the report could not be written there.
  public static Path prepare(Path directory) {
    try {
      Files.createDirectories(directory);
    } catch (FileAlreadyExistsException e) {
      throw new UserError(e.getFile() + " is a file; give --reports a directory", e);
    } catch (IOException e) {
      throw new UserError(
          "cannot create the directory " + directory + ": " + TextFiles.reason(e), e);
    }
    var file = directory.resolve("reports.md");
    OutputFile.check(file);
    return file;
  }

  /// Writes the coverage reports to `file`, as Markdown. The hand-written explanations of what no
  /// model covers are read from `spec/coverage` in the repository at `home`.
  public static void write(Path file, Path home, Coverage coverage) {
    var spec = home.resolve("spec");
    var matrix = Matrix.of(coverage, Unreached.read(spec.resolve("coverage/unreached.json")));
    var rows = RuleReport.of(coverage, Reasons.read(spec.resolve("coverage/rows.json")));
    OutputFile.write(file, text(MatrixTables.of(matrix), RowsTable.of(rows), StateTable.of(spec)));
  }

  private static String text(String messages, String recovery, String state) {
    return """
    # Coverage reports

    `tern readme --reports DIR` generates this file. `tern coverage`, `tern coverage --rows` and \
    `tern coverage --state` print the three reports for any choice of models.

    ## Message coverage

    Each table crosses the message types with the receiver's phase: the phase of the dirfrag that \
    a migration message names, or the state of the session and caps between a client and a rank.

    - A cell names the smallest model that delivers the message in that phase, under both \
    protocols unless the cell names one. Models that are too large for TLC are left out.
    - `∅` is a receiver that has no migration of that dirfrag, or no such session or cap.
    - A number refers to the reason why no model reaches the cell. A number in parentheses means \
    that the cell is reachable, but only beyond the bounds of the models.
    - A session is *marked* while an import that carries one of its client's caps is in progress, \
    and *awaited* while a recovering rank waits for the client. If a client has caps on one file \
    from several ranks, the cap that *counts* is from the rank that it takes for the authority.

    %s
    ## Recovery coverage

    Each row is one rule about cancellation, failure, recovery, queueing or stopping, read from \
    Ceph's source. Either a step of some model exercises the row, or `spec/coverage/rows.json` \
    says why none does. The exhaustive tests fail if a row has neither or both. The section \
    numbers only group the rows.

    %s
    ## State coverage

    `tern coverage --state` gives one component of a reachable state a wrong value, and records \
    which invariant fails immediately, or which invariant or assertion fails a few steps later. \
    Either some property detects the change, or `spec/coverage/unnoticed.json` says why none \
    does. The tests fail if a component has neither or both.

    - The components are the fields of the records that make up ranks, clients and the monitor. A \
    set or a sequence is one component.
    - The states come from small models with all repairs, in which every property otherwise holds.
    - The table names only the first few properties that detect each change.

    %s\
    """
        .formatted(messages, recovery, state);
  }
}
