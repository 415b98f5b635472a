package tern.cli.check;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tern.cli.command.BindingCommand;
import tern.cli.command.FormatOptions;
import tern.cli.command.KnownModels;
import tern.cli.command.ModelOptions;
import tern.cli.command.ResultPrinter;
import tern.cli.command.SpecOption;
import tern.cli.command.TimeOption;
import tern.cli.command.TlcOption;
import tern.engine.explore.Limits;
import tern.harness.Verdict;

/// The command `tern conform`, which compares the state graphs of spec and kernel.
@Command(
    name = "conform",
    description = {
      "Runs only the comparison of spec and Java from tern check.",
      "Compares the transitions and property values of the TLA+ spec and the Java kernel "
          + "in every state of a model. If a .cfg file names properties that only the spec "
          + "defines, also checks those with TLC. The result says what was not compared.",
      "Exit code: 0 spec and kernel are equal; 1 they differ, or a property that only the "
          + "spec defines is violated; 2 bad input, or a limit cut the search short.",
    },
    footer = {
      "  tern conform attempts",
      "  tern conform handover --protocol sound --set MaxPins=2",
      "  tern conform org.example.Commit --spec Commit.tla --config Small.cfg",
    })
public final class ConformCommand extends BindingCommand {
  @Parameters(
      paramLabel = "MODEL",
      completionCandidates = KnownModels.class,
      description =
          "A model name that 'tern models' lists, a .cfg file, or the name of a Java class "
              + "that implements your own protocol.")
  private String name = "";

  @Mixin private ModelOptions models = new ModelOptions();
  @Mixin private TimeOption time = new TimeOption();
  @Mixin private TlcOption tlc = new TlcOption();
  @Mixin private SpecOption module = new SpecOption();
  @Mixin private FormatOptions formats = new FormatOptions();

  @Override
  protected Verdict run() {
    if (!isUserProtocol(name)) {
      formats.checkClassOnly(this);
    }
    formats.check(json);
    var result =
        bind(models, name)
            .conform(tlc.jar(), time.limits(Limits.NONE).time(), module.file, module.options());
    new ResultPrinter(this, formats).print(result);
    return conclude(result.judgement());
  }
}
