// What the manifests give to a program, and the product and the configuration that follow from it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "import/configs/configuration.h"
#include "import/configs/given_files.h"

namespace napkin::traced {

struct EnvironmentVariable {
  std::string name{};
  ConfigText value{};
  bool is_secret = false;  ///< a Secret has it
  bool is_chosen = false;  ///< a pod names it, so it is its own even if a shared map has the value
};

/// The last variable of each name.
[[nodiscard]] std::vector<EnvironmentVariable> variables_in_force(
    const std::vector<EnvironmentVariable>& all);

/// A file or a folder that a container sees, and that has not been read yet.
struct Mount {
  std::string path{};  ///< on the disk
  std::string target{};
  bool is_built_in = false;  ///< its Dockerfile copies it
};

struct Container {
  std::string image{};       ///< of a built one, that on which it is based
  std::string context{};     ///< the folder from which it is built; may be empty
  std::string dockerfile{};  ///< the path on the disk; empty if it is not built
  bool is_opaque = false;    ///< it may have files that the manifests do not show
  std::vector<EnvironmentVariable> variables{};  ///< a later one overrides an earlier one
  std::vector<ConfigText> commands{};            ///< the parts of one command line
  std::vector<ConfigText> files{};
  std::vector<Mount> mounts{};
};

/// Adds the base image, the variables, the copied files and the command of its Dockerfile.
void read_dockerfile(Container& container, GivenFiles& given);

/// The name of the product that it runs, as in `like`. Empty for an application.
[[nodiscard]] std::string product_in(Container& container, GivenFiles& given);

/// True if it only runs a tool of a product, such as one that creates topics.
[[nodiscard]] bool runs_only_tool(const Container& container);

/// Reads the mounted files that may be a configuration or a script. An application may mount all
/// its sources, so `with_folders` is for products.
void read_mounts(Container& container, bool with_folders, GivenFiles& given);

/// The names of the programs and files in its command, without their folders.
[[nodiscard]] std::vector<std::string> names_in_command(const Container& container);

/// Reads its files, then its variables, and then its scripts and its command.
[[nodiscard]] Configuration configuration_of(Container& container,
                                             const std::string& product,
                                             GivenFiles& given);

/// Replaces `$NAME`, `${NAME}` and `${NAME:-default}`. Leaves unknown variables and secrets.
[[nodiscard]] std::string with_values_of(std::string_view text,
                                         const std::vector<EnvironmentVariable>& variables);

}  // namespace napkin::traced
