package tern.cli.command;

import java.util.concurrent.Callable;

/// A command for Tern's maintainers. The module `tools` provides the implementations through
/// [java.util.ServiceLoader], so that this module does not depend on `tools`.
public interface ToolCommand extends Callable<Integer> {}
