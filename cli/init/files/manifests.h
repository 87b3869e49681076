// Compose files and Kubernetes manifests.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/yaml/node.h"

namespace napkin::traced {

/// A readiness probe. Times are in seconds.
struct Probe {
  double every = 10;
  double timeout = 1;
  double failures = 3;
};

/// A HorizontalPodAutoscaler that watches the CPU.
struct Autoscaler {
  double from = 1;
  double to = 1;
  double cores = 0;  ///< busy cores of a replica that it aims at
};

/// A service of Compose, or a Deployment or StatefulSet.
struct Deployed {
  std::string name{};
  std::string origin{};                 ///< "compose.yaml:12"
  std::vector<std::string> aliases{};   ///< further names, such as that in its traces
  std::vector<std::string> mentions{};  ///< dependencies, and the words in its environment
  std::string image{};
  std::optional<double> replicas{};
  std::optional<double> cores{};  ///< the CPU limit of a replica
  double requested_cores = 0;
  std::optional<Probe> probe{};
  std::optional<Autoscaler> autoscaler{};
};

/// A product that an image runs.
struct ImageProduct {
  std::string_view images;   ///< beginnings of the names of images, separated by spaces
  std::string_view product;  ///< as in `like`, and as the `db.system` of spans
  std::string_view kind;     ///< of a component
};

/// Null for the image of an application.
[[nodiscard]] const ImageProduct* product_of_image(std::string_view image);

/// The documents of a YAML file, without empty ones. Throws ScenarioError.
[[nodiscard]] std::vector<Node> read_yaml_documents(const std::filesystem::path& file);

/// Whether a document is a Compose file or an object of Kubernetes.
[[nodiscard]] bool is_manifest(const Node& document);

/// A later Compose file overrides an earlier one. Adds a sentence to `notes` for each setting that
/// cannot be used. Throws ScenarioError.
[[nodiscard]] std::vector<Deployed> read_manifests(const std::vector<Node>& documents,
                                                   std::vector<std::string>& notes);

}  // namespace napkin::traced
