#pragma once

namespace napkin::cli {

/// Handles Ctrl-C and similar signals. The first one stops the run and keeps partial results; the
/// second one ends the program at once.
class Interrupt {
 public:
  /// Installs handlers for SIGINT, SIGTERM and SIGHUP. They stay until the program ends.
  static void install();

  /// While this object exists, the first signal ends the program at once, because there are no
  /// results to save yet.
  class AtOnce {
   public:
    AtOnce();
    ~AtOnce();
    AtOnce(const AtOnce&) = delete;
    AtOnce& operator=(const AtOnce&) = delete;
  };

  /// From now on the command has results to save, also while it reads or builds a further system.
  static void keep_results();
  [[nodiscard]] static bool keeps_results();

  /// The signal that requested the end; 0 if there was none.
  [[nodiscard]] static int signal();

  /// The matching exit status: 128 + signal. SIGHUP counts as SIGTERM.
  [[nodiscard]] static int exit_status();
};

}  // namespace napkin::cli
