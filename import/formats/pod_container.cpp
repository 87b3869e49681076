// The variables, the command, the files and the times that Kubernetes gives to a container.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "import/formats/manifest_reader.h"
#include "import/formats/yaml_documents.h"
#include "sim/base/parse_number.h"
#include "sim/base/ranges.h"

namespace napkin::traced {

namespace {

/// Skips the signs that are no digits of Base64.
std::string from_base64(std::string_view text) {
  constexpr std::string_view kDigits =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  std::string bytes;
  std::uint32_t bits = 0;
  std::uint32_t count = 0;
  for (const char letter : text) {
    if (const std::size_t digit = kDigits.find(letter); digit != kDigits.npos) {
      bits = bits << 6U | static_cast<std::uint32_t>(digit);
      count += 6;
    }
    if (count >= 8) {
      count -= 8;
      bytes += static_cast<char>(bits >> count & 0xFFU);
    }
  }
  return bytes;
}

/// A Secret has its values as text, or in Base64.
Node values_of_secret(const Node& secret) {
  std::vector<NodeEntry> entries = secret.at("stringData").entries();
  const Node encoded = secret.at("data");
  for (const NodeEntry& one : encoded.entries()) {
    if (find_in(entries, one.key, &NodeEntry::key) == nullptr) {
      entries.push_back({one.key, one.mark, Node::scalar(from_base64(one.value.text()), one.mark)});
    }
  }
  return Node::map(std::move(entries), secret.mark());
}

}  // namespace

/// The values of a ConfigMap or a Secret; absent if the manifests lack it.
Node ManifestReader::data_of(const std::string& kind, const Node& name, const Deployed& deployed) {
  for (const Node& object : others_[kind]) {
    if (name && at_path(object, "metadata.name").text() == name.text() &&
        is_in_space(object, deployed)) {
      return kind == "Secret" ? values_of_secret(object) : object.at("data");
    }
  }
  if (name) {
    ignored_.insert("the missing " + kind + " " + name.text());
  }
  return {};
}

void ManifestReader::read_volumes(const Node& container,
                                  const Deployed& deployed,
                                  Container& into) {
  const Node mounts = container.at("volumeMounts");
  for (const Node& volume : source_of(deployed).volumes.items()) {
    const Node name = at_path(volume, "configMap.name");
    const Node data = data_of("ConfigMap", name, deployed);
    into.is_opaque = into.is_opaque || (name && !data) || volume.at("secret");
    const auto is_of_it = [&volume](const Node& one) {
      return one.at("name").text() == volume.at("name").text();
    };
    std::vector<Node> own;
    std::ranges::copy_if(mounts.items(), std::back_inserter(own), is_of_it);
    // A manifest without mounts is abridged, so it gets all files.
    for (const Node& mount : mounts ? own : std::vector{Node()}) {
      for (const NodeEntry& file : data.entries()) {
        std::string path = file.key;
        const Node items = at_path(volume, "configMap.items");
        for (const Node& item : items.items()) {
          path = item.at("key").text() == file.key ? item.at("path").text() : path;
        }
        const std::string part = mount.at("subPath").text();
        if (part.empty() || part == path) {
          into.files.push_back(text_of(file.value));
          into.files.back().target =
              mount.at("mountPath").text() + (part.empty() ? "/" + path : "");
        }
      }
    }
  }
}

Container ManifestReader::contents_of(const Node& container, const Deployed& deployed) {
  Container contents{.image = container.at("image").text()};
  const Node sources = container.at("envFrom");
  for (const Node& source : sources.items()) {
    const bool is_secret = static_cast<bool>(source.at("secretRef"));
    const Node data = data_of(is_secret ? "Secret" : "ConfigMap",
                              source.at(is_secret ? "secretRef" : "configMapRef").at("name"),
                              deployed);
    for (const NodeEntry& entry : data.entries()) {
      contents.variables.push_back({entry.key, text_of(entry.value), is_secret});
    }
  }
  const Node environment = container.at("env");
  for (const Node& variable : environment.items()) {
    const std::string name = variable.at("name").text();
    const Node secret = at_path(variable, "valueFrom.secretKeyRef");
    const Node reference = secret ? secret : at_path(variable, "valueFrom.configMapKeyRef");
    if (secret && names_secret(name)) {
      continue;
    }
    const Node value =
        reference ? data_of(secret ? "Secret" : "ConfigMap", reference.at("name"), deployed)
                        .at(reference.at("key").text())
                  : variable.at("value");
    contents.variables.push_back(
        {name, text_of(value ? value : variable), static_cast<bool>(secret), true});
  }
  contents.commands = {command_of({container.at("command"), container.at("args")})};
  read_volumes(container, deployed, contents);
  return contents;
}

void ManifestReader::read_life(const Node& pod, const Node& container, Deployed& deployed) {
  if (const Node probe = container.at("readinessProbe")) {
    const auto given = [&](std::string_view key, double usual) {  // 0 means the default
      const double value = number(probe.at(key)).value_or(0);
      return value > 0 ? value : usual;
    };
    deployed.probe = {given("periodSeconds", Probe().every),
                      given("timeoutSeconds", Probe().timeout),
                      given("failureThreshold", Probe().failures),
                      probe,
                      parse_number<double>(probe.at("initialDelaySeconds").text()).value_or(0)};
  }
  const auto seconds = [](const std::string& text, const Node& place) {
    return parse_number<std::uint32_t>(text)
               ? std::optional(Citation{origin_of(place.mark()), Node::scalar(text, place.mark())})
               : std::nullopt;
  };
  const Node grace = pod.at("terminationGracePeriodSeconds");
  deployed.grace = seconds(grace.text(), grace);
  if (const Node hook = at_path(container, "lifecycle.preStop")) {
    const std::vector<std::string> words =
        split_at(command_of({at_path(hook, "exec.command")}).text, " \t\n;&\"'");
    const auto sleep =
        std::ranges::find_if(words, [](const auto& one) { return one.ends_with("sleep"); });
    std::string time = words.end() - sleep > 1 ? sleep[1] : at_path(hook, "sleep.seconds").text();
    time.resize(time.size() - (time.ends_with('s') ? 1 : 0));
    deployed.pre_stop = seconds(time, hook);
    if (!deployed.pre_stop) {
      ignored_.insert("the preStop hook of " + deployed.name + ", which is no sleep");
    }
  }
}

}  // namespace napkin::traced
