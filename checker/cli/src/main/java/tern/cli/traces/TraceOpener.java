package tern.cli.traces;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.binding.user.ForeignTrace;
import tern.ceph.fuzz.generated.ClusterSize;
import tern.ceph.model.file.ModelPath;
import tern.ceph.trace.format.TraceFile;
import tern.cli.command.BindingCommand;
import tern.cli.command.ModelOptions;
import tern.cli.command.StepsFile;
import tern.support.UserError;
import tern.tla.trace.TraceReader;
import tern.tla.trace.TraceSpec;

/// Reads trace files for a command, and loads the model or class that each trace belongs to.
///
/// @param model the value of `--model`, which overrides the name in a trace; null if not given
public record TraceOpener(BindingCommand command, ModelOptions models, @Nullable String model) {
  public OpenTrace open(Path file) {
    var text = TraceReader.text(file);
    StepsFile.refuseAsTrace(file, text);
    if (TraceOrigin.beginsAsSavedPage(text)) {
      throw new UserError(
          file + " has the page of a failed test; open it with tern page or tern serve");
    }
    if (text.regionMatches(/* ignoreCase= */ true, 0, "<!doctype", 0, "<!doctype".length())) {
      throw new UserError(
          file + " is a page; open it in a browser, or take the .ndjson file of the same trace");
    }
    if (model == null && TraceOrigin.isForeign(text)) {
      return openForeign(file, text);
    }
    var name = Optional.ofNullable(model).or(() -> TraceOrigin.modelName(text));
    if (name.isPresent() && command.isUserProtocol(name.get())) {
      return openForClass(file, text, name.get());
    }
    command.refuseClassOptions();
    if (name.flatMap(ClusterSize::named).isPresent()) {
      throw new UserError(file + " is a trace of a generated cluster; check it with tern validate");
    }
    return openForCeph(file, text);
  }

  /// Opens a trace, and throws a [UserError] if its model or class is unknown.
  public OpenTrace.Bound openBound(Path file) {
    if (open(file) instanceof OpenTrace.Bound bound) {
      return bound;
    }
    throw missingModel(file);
  }

  static UserError missingModel(Path file) {
    return new UserError(file + " does not name its model; add --model MODEL");
  }

  private static OpenTrace openForeign(Path file, String text) {
    var trace = TraceReader.parse(file.toString(), text, new TraceSpec(Map.of(), _ -> true));
    TraceReader.requireRoom(file.toString(), trace);
    return new OpenTrace.Foreign(ForeignTrace.view(trace));
  }

  /// Parses the text twice: for the settings of the class, and then with the loaded class.
  private OpenTrace openForClass(Path file, String text, String name) {
    var head = TraceReader.parse(file.toString(), text, new TraceSpec(Map.of(), _ -> false)).head();
    var unescapedName =
        model == null && head.model() != null ? ModelPath.local(head.model()) : name;
    if (model == null && head.config() != null) {
      command.preferConfig(Path.of(ModelPath.local(head.config())));
    }
    var binding = command.load(unescapedName, models.set.over(head.set()));
    return new OpenTrace.Bound(binding.parse(file.toString(), text), binding);
  }

  private OpenTrace openForCeph(Path file, String text) {
    var trace = TraceFile.parse(file.toString(), text);
    var name = model != null ? model : trace.head().model();
    if (name == null) {
      return new OpenTrace.WithoutModel(trace);
    }
    var ceph = new TraceModel(models).bestFitting(name, trace);
    return new OpenTrace.Bound(trace, ceph.evaluableIn(trace, models::noteDoubt));
  }
}
