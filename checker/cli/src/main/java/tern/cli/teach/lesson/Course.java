package tern.cli.teach.lesson;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import tern.binding.Binding;
import tern.binding.user.UserBinding;
import tern.binding.user.UserPage;
import tern.ceph.CephBinding;
import tern.ceph.codec.ConstantLines;
import tern.ceph.codec.ModelCodec;
import tern.ceph.model.file.ModelFile;
import tern.ceph.model.file.ModelPath;
import tern.checker.engine.InvalidProtocolException;
import tern.cli.html.PageFile;
import tern.engine.page.PageHtml;
import tern.engine.serve.PageGraph;
import tern.engine.serve.TooLargeForPageException;
import tern.engine.text.Warning;
import tern.support.UserError;
import tern.tla.trace.TraceHeader;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/// Checks lessons by search, and collects them with their protocols for the page.
public final class Course {
  private final @Nullable Binding<?, ?, ?> defaultProtocol;
  private final BiFunction<String, SortedMap<String, String>, Binding<?, ?, ?>> loader;
  private final Map<String, Path> filesById = new HashMap<>();
  private final List<Lesson> lessons = new ArrayList<>();
  private final Map<ClassKey, ClassTaskSolver> classes = new LinkedHashMap<>();
  private final Map<String, ModelFile> models = new LinkedHashMap<>();
  private final List<String> warnings = new ArrayList<>();

  /// A class with its settings, whose tasks share a solver.
  private record ClassKey(String name, String settings) {}

  /// Creates an empty course.
  ///
  /// @param defaultProtocol the protocol of the tasks that name none
  /// @param loader returns the class or model with a given name and settings
  public Course(
      @Nullable Binding<?, ?, ?> defaultProtocol,
      BiFunction<String, SortedMap<String, String>, Binding<?, ?, ?>> loader) {
    this.defaultProtocol = defaultProtocol;
    this.loader = loader;
    if (defaultProtocol instanceof CephBinding ceph) {
      models.put(ceph.name(), ceph.file());
    }
  }

  /// Reads and checks a lesson, and adds it. Throws a [UserError] with `FILE:LINE:` if it is wrong.
  public Lesson add(Path path, String label) {
    var file = LessonFile.read(path);
    var other = filesById.putIfAbsent(file.id(), path);
    if (other != null) {
      throw new UserError(
          "%s:1: %s has the same address, #lesson=%s; rename one of the files, or name it only once"
              .formatted(path, other, file.id()));
    }
    var parts = checked(path, file);
    lessons.add(new Lesson(file.id(), label, file.title(), file.idea(), parts, file.concept()));
    return lessons.getLast();
  }

  /// Returns the reasons to doubt the checks since the last call.
  public List<Warning> takeWarnings() {
    var taken = Warning.notes(warnings);
    warnings.clear();
    return taken;
  }

  /// Adds the states of a lesson's tasks, so that their addresses open, but not the lesson.
  public void addStates(Path path) {
    checked(path, LessonFile.read(path));
  }

  private Map<String, Task> checked(Path path, LessonFile file) {
    var parts = new LinkedHashMap<String, Task>();
    file.parts()
        .forEach((part, task) ->
            parts.put(part, task.checked(solverFor(path, task), part.equals("predict"))));
    return parts;
  }

  /// Returns the solver for the protocol that a task names, or else for the course's own.
  private TaskSolver solverFor(Path path, UncheckedTask task) {
    var model = task.get("model");
    var inherited = model.value().isEmpty() ? defaultProtocol : null;
    if (inherited == null && model.value().isEmpty()) {
      throw new UserError(
          task.place()
              + ": no model; add - model: NAME here, or name a class or model before --lesson");
    }
    var name =
        inherited == null
            ? ModelPath.resolve(model.value(), path, _ -> {} /* a lesson prints no notes */)
            : String.valueOf(inherited.head().model());
    var set =
        new LinkedHashMap<String, String>(inherited == null ? Map.of() : inherited.head().set());
    for (var change : task.list("set")) {
      change.attempt(() -> {
        TraceHeader.addChange(set, change.value());
        return set;
      });
    }
    var binding = load(name, new TreeMap<>(set), task);
    if (binding instanceof CephBinding ceph) {
      var known = models.computeIfAbsent(ceph.name(), _ -> ceph.file());
      if (!constants(known).equals(constants(ceph.file()))) {
        throw model.error("%s has the same name; rename one of the files".formatted(known.path()));
      }
      var repairs = inherited instanceof CephBinding it ? repairsSetting(it) : "";
      return CephTaskSolver.of(ceph, set.keySet(), repairs, task);
    }
    return classSolver((UserBinding) binding, task.place());
  }

  /// Returns the repairs of a model, as a task's setting `repairs` would list them.
  private static String repairsSetting(CephBinding model) {
    return model.isSound() ? "all" : model.model().repairs().mkString(" ");
  }

  /// Loads the protocol of a task, and blames an error on the setting that causes it.
  private Binding<?, ?, ?> load(String name, SortedMap<String, String> set, UncheckedTask task) {
    try {
      return loader.apply(name, set);
    } catch (UserError | InvalidProtocolException e) {
      var problem = String.valueOf(e.getMessage());
      try {
        var _ = loader.apply(name, new TreeMap<>());
      } catch (UserError | InvalidProtocolException withoutSettings) {
        if (problem.equals(withoutSettings.getMessage())) { // the settings are not the cause
          throw task.get("model").error(problem);
        }
      }
      throw task.get("set").error(problem);
    }
  }

  private ClassTaskSolver classSolver(UserBinding binding, String place) {
    return classes.computeIfAbsent(
        new ClassKey(binding.name(), UserPage.settings(binding)),
        _ -> new ClassTaskSolver(binding, new PageGraph<>(binding.system()), place, warnings::add));
  }

  /// Returns the constants of a model in the form that the page reads.
  public static String constants(ModelFile model) {
    return ConstantLines.write(model.config().constants(), ModelCodec.DEFAULTS);
  }

  /// Returns the page with these lessons in place of Tern's own. It has Ceph's kernel only if the
  /// course needs it.
  public String page() {
    var data = data();
    var subject =
        defaultProtocol == null
            ? lessons.getFirst().parts().values().iterator().next().setup().model()
            : defaultProtocol.name();
    data.put("title", models.containsKey(subject) ? subject : UserPage.shortName(subject));
    return models.isEmpty() ? PageFile.of(data) : pageWithKernel(data);
  }

  /// Returns Tern's own page, with `data` in place of its lessons and without its findings.
  private String pageWithKernel(ObjectNode data) {
    var page = PageFile.lessons();
    var all = PageFile.dataOf(page);
    var listed = all.withArrayProperty("models");
    models.forEach((name, file) -> putModel(listed, name, file));
    all.remove("findings");
    return PageHtml.with(page, "data", all.setAll(data).toString());
  }

  /// Adds a model to the page's list. Replaces an entry of the same name only if its constants
  /// differ.
  private static void putModel(ArrayNode listed, String name, ModelFile file) {
    listed.removeIf(it ->
        it.path("name").asString().equals(name)
            && !it.path("config").asString().equals(constants(file)));
    if (!listed.findValuesAsString("name").contains(name)) {
      listed
          .addObject()
          .put("name", name)
          .put("purpose", file.purpose())
          .put("config", constants(file))
          .putObject("repairs");
    }
  }

  /// Returns the page's `lessons` and `graphs`. The graph of the course's own class comes first and
  /// is whole, for free play, if it fits.
  public ObjectNode data() {
    var graphs = new LinkedHashMap<ClassTaskSolver, String>();
    classes.values().forEach(it -> graphs.put(it, it.json()));
    if (defaultProtocol instanceof UserBinding binding) {
      var freePlay = classSolver(binding, /* place= */ "");
      try {
        freePlay.graph().addStart(List.of());
        graphs.putFirst(
            freePlay, freePlay.graph().json(binding.name(), UserPage.settings(binding)));
      } catch (TooLargeForPageException _) {
        // The lessons work without free play.
      }
    }
    var data = JsonNodeFactory.instance.objectNode();
    data.set("lessons", JsonMapper.shared().valueToTree(lessons));
    var array = data.putArray("graphs");
    graphs.values().forEach(it -> array.addRawValue(new RawValue(it)));
    return data;
  }
}
