// The configuration of a real product, such as nginx. A reader knows only the syntax. The tables of
// the products say what a setting means; see product_settings.h.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace napkin::traced {

/// A file, a value of a ConfigMap, or a command.
struct ConfigText {
  std::string text{};
  std::string file{};  ///< its name in comments and notes
  std::uint32_t first_line = 1;
  bool is_one_line = false;  ///< all of it stands in its first line, as with "\n" in quotes
  std::string path{};        ///< on the disk; empty for a text inside a manifest
  std::string target{};      ///< the path under which its program sees it

  /// "nginx.conf:12" for a line of the text, counted from 1.
  [[nodiscard]] std::string origin(std::uint32_t line) const {
    return file + ":" + std::to_string(is_one_line ? first_line : first_line + line - 1);
  }
};

struct ConfigSetting {
  std::string name{};
  std::string value{};
  std::string origin{};
  std::string scope{};      ///< the section around it; a product may know it as `scope.name`
  bool is_section = false;  ///< it only has other settings inside
  std::string owner{};      ///< the one of several servers that has it; may be empty
  bool has_meaning = true;  ///< false for a variable that its product does not read by itself
};

/// The servers to which a proxy gives some requests, and the settings for these requests.
struct ProxyRoute {
  /// Further servers are taken to have the options of these.
  static constexpr std::size_t kServersWithOptionsMax = 100;

  struct Server {
    std::string host{};
    std::int64_t weight = 1;
    bool is_backup = false;
    std::int64_t count = 1;  ///< of a template for several servers
  };

  /// A further route that each request of this one uses, or may use.
  struct Detour {
    enum class Sort : std::uint8_t {
      kBefore,    ///< a request needs its approval
      kOptional,  ///< the same, but a request goes on if that route fails
      kMirror,    ///< it gets a copy, for which nothing waits
      kFallback,  ///< it answers after a failure
      kErrorPage  ///< it only writes the text of a failure
    };

    Sort sort = Sort::kBefore;
    std::string label{};     ///< of that route
    std::string evidence{};  ///< "mirror in nginx.conf:3"
  };

  std::string name{};
  std::string origin{};
  bool is_default = false;    ///< it gets the requests that no other route takes
  bool lacks_checks = false;  ///< its product usually has health checks, but not here
  std::vector<Server> servers{};
  std::vector<ConfigSetting> settings{};  ///< a later one overrides an earlier one
  std::string label{};                    ///< by which detours find it
  bool is_inner = false;                  ///< only detours lead here
  double weight = 1;                      ///< its share, if several routes divide the same requests
  bool uses_one_backup = false;  ///< a further backup serves only when those before it are down
  std::vector<Detour> detours{};
};

struct Configuration {
  /// A real proxy has a few dozen, and each one has a copy of the settings that it inherits.
  static constexpr std::size_t kRoutesMax = 200;

  std::vector<ConfigSetting> settings{};  ///< a later one overrides an earlier one
  std::vector<ProxyRoute> routes{};
  std::vector<std::string> unread{};  ///< sentences about the parts that could not be read

  /// The last value of a setting, by the letters and digits of its name; empty without one.
  [[nodiscard]] std::string value_of(std::string_view name) const;

  /// False, after a note, if there are too many.
  bool has_room_for_route(const std::string& origin);

  /// Keeps the last setting of each name. Beyond a few hundred names, it notes the rest as unread.
  void bound(std::vector<ConfigSetting>& inherited);
};

/// Gives the files that an include of `from` names. It ends loops, and notes a missing file.
using Includer = std::function<std::vector<ConfigText>(
    const ConfigText& from, std::uint32_t line, const std::string& pattern)>;

/// Each reader adds to `into`. It throws nothing, whatever the text is.
void read_nginx(const ConfigText& text, const Includer& include, Configuration& into);
void read_haproxy(const ConfigText& text, const Includer& include, Configuration& into);
void read_envoy(const ConfigText& text, const Includer& include, Configuration& into);
/// For Patroni, etcd and MongoDB.
void read_nested_keys(const ConfigText& text, const Includer& include, Configuration& into);
void read_postgresql(const ConfigText& text, const Includer& include, Configuration& into);
void read_mysql(const ConfigText& text, const Includer& include, Configuration& into);
/// Also for Sentinel.
void read_redis(const ConfigText& text, const Includer& include, Configuration& into);
void read_properties(const ConfigText& text, const Includer& include, Configuration& into);

/// Reads the options of a command or a shell script, such as `--max-connections=20`, and those of
/// the other words for which `is_setting` is true, with the value that follows.
void read_arguments(const ConfigText& text,
                    const std::function<bool(std::string_view)>& is_setting,
                    Configuration& into);

}  // namespace napkin::traced
