package tern.cli.command;

import java.util.Locale;
import java.util.ResourceBundle;

/// The release of Tern that is running.
public final class Release {
  public static final String VERSION =
      ResourceBundle.getBundle("tern.cli.build", Locale.ROOT).getString("version");

  private Release() {}
}
