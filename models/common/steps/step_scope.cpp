#include "models/common/steps/step_scope.h"

#include <algorithm>
#include <array>

#include "models/structures/list.h"

namespace napkin::components {

namespace {

using Place = StepSlot::Place;
using structures::missing_keys;

struct RequestName {
  std::string_view name;
  Place place;
  QuantityKind kind;
};

constexpr std::array kRequestNames = {
    RequestName{"key", Place::kKey, QuantityKind::kNumber},
    RequestName{"user", Place::kUser, QuantityKind::kNumber},
    RequestName{"value", Place::kValue, QuantityKind::kNumber},
    RequestName{"bytes", Place::kBytes, QuantityKind::kBytes},
    RequestName{"now", Place::kNow, QuantityKind::kDuration},
};

/// Splits `row.value` into the reply and its field.
std::optional<StepSlot> reply_slot(std::string_view property, std::uint32_t reply) {
  if (property == "value" || property == "count") {
    return StepSlot{Place::kReplyValue, reply, QuantityKind::kNumber};
  }
  if (property == "version") {
    return StepSlot{Place::kReplyVersion, reply, QuantityKind::kNumber};
  }
  if (property == "bytes") {
    return StepSlot{Place::kReplyBytes, reply, QuantityKind::kBytes};
  }
  if (property == "missing") {
    return StepSlot{Place::kReplyMissing, reply, QuantityKind::kNumber};
  }
  return std::nullopt;
}

}  // namespace

std::optional<StepSlot> StepScope::find(std::string_view name) {
  const auto own = std::ranges::find(kRequestNames, name, &RequestName::name);
  if (own != kRequestNames.end()) {
    reads_clock_ = reads_clock_ || own->place == Place::kNow;
    return StepSlot{own->place, 0, own->kind};
  }
  for (std::uint32_t index = 0; index < variables_.size(); ++index) {
    if (variables_[index].first == name) {
      return StepSlot{Place::kVariable, index, variables_[index].second};
    }
  }
  const std::size_t dot = name.find('.');
  const std::optional<std::uint32_t> reply = find_reply(name.substr(0, dot));
  if (dot == std::string_view::npos) {
    return reply ? std::optional(StepSlot{Place::kReply, *reply, QuantityKind::kNumber})
                 : std::nullopt;
  }
  return reply ? reply_slot(name.substr(dot + 1), *reply) : std::nullopt;
}

std::optional<std::uint32_t> StepScope::find_reply(std::string_view name) {
  const auto found = std::ranges::find(replies_, name);
  if (found == replies_.end()) {
    return std::nullopt;
  }
  asks_ = true;
  return static_cast<std::uint32_t>(found - replies_.begin());
}

bool StepScope::is_taken(const std::string& name) const {
  return std::ranges::find(kRequestNames, name, &RequestName::name) != kRequestNames.end() ||
         std::ranges::find(replies_, name) != replies_.end() ||
         std::ranges::find(variables_, name, &std::pair<std::string, QuantityKind>::first) !=
             variables_.end();
}

std::optional<std::uint32_t> StepScope::add_variable(const std::string& name, QuantityKind kind) {
  for (std::uint32_t index = 0; index < variables_.size(); ++index) {
    if (variables_[index].first == name) {
      return variables_[index].second == kind ? std::optional(index) : std::nullopt;
    }
  }
  if (is_taken(name)) {
    return std::nullopt;
  }
  variables_.emplace_back(name, kind);
  return static_cast<std::uint32_t>(variables_.size() - 1);
}

std::optional<std::uint32_t> StepScope::add_reply(const std::string& name) {
  const auto known = std::ranges::find(replies_, name);
  if (known != replies_.end()) {
    return static_cast<std::uint32_t>(known - replies_.begin());
  }
  if (is_taken(name)) {
    return std::nullopt;
  }
  replies_.push_back(name);
  return static_cast<std::uint32_t>(replies_.size() - 1);
}

std::vector<std::string> StepScope::names() const {
  std::vector<std::string> names;
  for (const RequestName& own : kRequestNames) {
    names.emplace_back(own.name);
  }
  for (const auto& [name, kind] : variables_) {
    names.push_back(name);
  }
  for (const std::string& reply : replies_) {
    for (const char* const property : {"", ".value", ".count", ".version", ".bytes", ".missing"}) {
      names.push_back(reply + property);
    }
  }
  return names;
}

double number_at(const StepSlot& slot, const StepFrame& frame, Time now) {
  switch (slot.place) {
    case Place::kNow:
      return static_cast<double>(now.count());
    case Place::kVariable: {
      const StepValue& variable = frame.variables[slot.index];
      return variable.setting == nullptr ? variable.number : *variable.setting;
    }
    case Place::kKey:
    case Place::kUser:
    case Place::kValue:
    case Place::kBytes:
    case Place::kReply:
    case Place::kReplyValue:
    case Place::kReplyVersion:
    case Place::kReplyBytes:
    case Place::kReplyMissing:
      return static_cast<double>(whole_at(slot, frame, now));
  }
  return 0;
}

std::uint64_t whole_at(const StepSlot& slot, const StepFrame& frame, Time now) {
  switch (slot.place) {
    case Place::kKey:
      return frame.request.key;
    case Place::kUser:
      return frame.request.user;
    case Place::kValue:
      return frame.request.value;
    case Place::kBytes:
      return frame.request.bytes;
    case Place::kNow:
      return to_whole(number_at(slot, frame, now));
    case Place::kVariable: {
      const StepValue& variable = frame.variables[slot.index];
      return variable.setting == nullptr ? variable.whole : to_whole(*variable.setting);
    }
    case Place::kReply:
    case Place::kReplyValue:
      return frame.replies[slot.index].value;
    case Place::kReplyVersion:
      return frame.replies[slot.index].version;
    case Place::kReplyBytes:
      return frame.replies[slot.index].bytes;
    case Place::kReplyMissing:
      return missing_keys(frame.replies[slot.index]).size();
  }
  return 0;
}

std::uint64_t to_whole(double number) {
  constexpr double kMax = 0x1p63;
  // The order of the comparison turns NaN into 0 as well.
  return number > 0 ? static_cast<std::uint64_t>(number < kMax ? number : kMax) : 0;
}

}  // namespace napkin::components
