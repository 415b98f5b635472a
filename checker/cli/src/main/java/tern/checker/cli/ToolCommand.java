package tern.checker.cli;

import java.util.concurrent.Callable;

/// A command for Tern's maintainers. The module `tools` provides these as services, so that this
/// module does not depend on it.
public interface ToolCommand extends Callable<Integer> {}
