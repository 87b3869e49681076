#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "sim/schema/value.h"

namespace napkin {

/// Adds bounds, a default and a help text to a key. Use it only within one expression.
class KeyBuilder final {
 public:
  explicit KeyBuilder(KeyInfo& key) : key_(key) {}

  /// The scenario must give this key.
  KeyBuilder& required();

  /// The key is optional and has no default: the member keeps its initial value.
  KeyBuilder& optional();

  /// The default value, as a user would write it.
  KeyBuilder& otherwise(std::string_view text);

  /// The default does not apply if the map contains this key, which determines the value.
  KeyBuilder& unless(std::string_view other_key);

  /// The key has an effect only if another key has one of these values, or without values, if that
  /// key is given. Otherwise it gets a warning.
  KeyBuilder& acts_with(std::string other_key, std::vector<std::string> values = {});

  /// The opposite: these values of another key take its effect away.
  KeyBuilder& acts_unless(std::string other_key, std::vector<std::string> values = {});

  /// The last condition does not apply if this key is given with this value.
  KeyBuilder& except_with(std::string other_key, std::string value);

  /// One line, without a full stop: "objects kept".
  KeyBuilder& help(std::string_view text);

  /// How a slice of the system changes the value. By default it does not.
  KeyBuilder& scales_as(Scaling scaling);

  /// The fact that the key states, for planning and the advice.
  KeyBuilder& role(KeyRole stated);

  /// Whether and how the key can make a lump.
  KeyBuilder& lumps(Lumping lumping);

  /// The class of the key, see KeyClass. Each one drops the moves so far. A given is tried smaller
  /// if it is a time, a rate or a size, a capacity larger, and a setting with each value of its
  /// type.
  KeyBuilder& given();
  KeyBuilder& design();
  KeyBuilder& capacity(const char* signs = "");
  KeyBuilder& setting();

  /// The changes that are worth an early run, and their risks; see LeverMove. The texts must be
  /// literals.
  KeyBuilder& more(const char* signs = "", const char* risk = "");
  KeyBuilder& less(const char* signs = "", const char* risk = "");
  KeyBuilder& to(const char* value, const char* signs = "", const char* risk = "");
  KeyBuilder& add(const char* value, const char* signs = "", const char* risk = "");

  /// Further facts about the last of these changes.
  KeyBuilder& weakens();
  KeyBuilder& from(const char* values);
  KeyBuilder& even_without_map();
  KeyBuilder& guards(Danger danger, std::int64_t copies_min = 1);

  /// These words of a setting say what the system is, so no experiment takes or leaves them.
  KeyBuilder& structural(const char* words);

  /// Words of a setting by their guarantee, the weakest first. A weaker one has the `risk`.
  KeyBuilder& ranked(const char* words, const char* risk);

  /// Advice stays within the range in which an operator would set it. "" leaves a side open.
  KeyBuilder& usual(const char* least, const char* most);

  /// Bounds are scenario text in the unit of the key, or plain numbers. For a list or map they
  /// limit the number of items. Throw std::invalid_argument if the text is not a valid quantity.
  KeyBuilder& at_least(std::string_view text);
  KeyBuilder& more_than(std::string_view text);
  KeyBuilder& at_most(std::string_view text);
  KeyBuilder& less_than(std::string_view text);

  KeyBuilder& at_least(std::int64_t number) { return at_least(std::to_string(number)); }

  KeyBuilder& more_than(std::int64_t number) { return more_than(std::to_string(number)); }

  KeyBuilder& at_most(std::int64_t number) { return at_most(std::to_string(number)); }

  KeyBuilder& less_than(std::int64_t number) { return less_than(std::to_string(number)); }

 private:
  KeyBuilder& classify(KeyClass key_class);
  KeyBuilder& add_move(const LeverMove& move);
  LeverMove& last_move();

  KeyInfo& key_;
};

/// The positions of the keys of one map, for rules that involve several keys.
class KeyPlaces final {
 public:
  KeyPlaces(const Node& node, const ReadContext& context) : node_(node), context_(context) {}

  /// Reports a mistake at the value of a key, or at the map if the key is missing.
  void error(std::string_view key, std::string message, std::string hint = {}) const;

  /// A key, and the nearest time that would end its conflict with another key.
  struct FittingTime {
    std::string_view key;
    Duration time{0};
  };

  /// Reports a conflict of two times at the first one that the scenario writes, or else at the name
  /// of the product. The hint offers both corrections.
  void conflict(std::string message, FittingTime first, FittingTime second) const;

  /// Reports a mistake at a value whose node was kept.
  void error_at(const Node& value, std::string message, std::string hint = {}) const;

  /// Warns if the scenario, and not a product, writes `key`, and another value overrides it.
  void warn_if_overridden(std::string_view key, const Node& by, std::string_view name) const;

  /// Whether the scenario contains this key; false if the default applies.
  [[nodiscard]] bool given(std::string_view key) const { return node_.find(key) != nullptr; }

 private:
  const Node& node_;
  const ReadContext& context_;
};

/// The keys of one map of a scenario, each bound to a member of `Options`. The parser, the error
/// messages, the help and the JSON Schema all use this declaration.
///
///     void declare(Declaration<CacheOptions>& keys) {
///       keys.about("Keeps answers in memory");
///       keys.integer("capacity", &CacheOptions::capacity).otherwise("100k").help("objects kept");
///       keys.duration("ttl", &CacheOptions::ttl).more_than("0s").otherwise("60s");
///     }
///     const auto options = declaration_of<CacheOptions>().read(node, diagnostics);
///
/// A member of type `std::optional<T>` makes its key optional.
template <class Options>
class Declaration final {
 public:
  /// One sentence that describes the map.
  void about(std::string_view text) { info_.about = text; }

  /// The help topic that explains these keys, if many maps share them: `steps`.
  void topic(std::string_view word) { info_.topic = word; }

  /// A key with any type of value, see value.h. The functions below cover the usual types.
  template <class T, class Member>
  KeyBuilder key(std::string_view name, Member Options::* member, Value<T> value);

  template <class M>
  KeyBuilder text(std::string_view name, M Options::* member) {
    return key(name, member, values::text());
  }

  template <class M>
  KeyBuilder boolean(std::string_view name, M Options::* member) {
    return key(name, member, values::boolean());
  }

  template <class M>
  KeyBuilder address(std::string_view name, M Options::* member) {
    return key(name, member, values::address());
  }

  /// A signed whole number, `100k`, within the range of the member.
  template <class M>
  KeyBuilder integer(std::string_view name, M Options::* member) {
    return key(name, member, values::integer<Plain<M>>());
  }

  /// A whole number of at least 0.
  template <class M>
  KeyBuilder count(std::string_view name, M Options::* member) {
    return key(name, member, values::count<Plain<M>>());
  }

  template <class M>
  KeyBuilder number(std::string_view name, M Options::* member) {
    return key(name, member, values::number());
  }

  template <class M>
  KeyBuilder duration(std::string_view name, M Options::* member) {
    return key(name, member, values::duration());
  }

  /// Of type double: 20% is 0.2. From 0% to 100% unless bounded otherwise.
  template <class M>
  KeyBuilder ratio(std::string_view name, M Options::* member) {
    return key(name, member, values::ratio());
  }

  /// A distribution, of type Law, with values in base units. Bounds have no effect.
  template <class M>
  KeyBuilder law(std::string_view name,
                 M Options::* member,
                 QuantityKind unit = QuantityKind::kDuration) {
    return key(name, member, values::law(unit));
  }

  /// Of type double, per second; bits per second; dollars.
  template <class M>
  KeyBuilder rate(std::string_view name, M Options::* member) {
    return key(name, member, values::rate());
  }

  template <class M>
  KeyBuilder bandwidth(std::string_view name, M Options::* member) {
    return key(name, member, values::bandwidth());
  }

  template <class M>
  KeyBuilder money(std::string_view name, M Options::* member) {
    return key(name, member, values::money());
  }

  /// Bytes, at least 0.
  template <class M>
  KeyBuilder bytes(std::string_view name, M Options::* member) {
    return key(name, member, values::bytes<Plain<M>>());
  }

  template <class Enum, class M>
  KeyBuilder choice(std::string_view name,
                    M Options::* member,
                    std::initializer_list<std::pair<std::string_view, Enum>> choices) {
    return key(name, member, values::choice<Enum>(choices));
  }

  /// Members: `std::vector<T>`; `std::vector<std::pair<std::string, T>>` in the order written.
  template <class T, class M>
  KeyBuilder list_of(std::string_view name, M Options::* member, Value<T> element) {
    return key(name, member, values::list_of(std::move(element))).optional();
  }

  template <class T, class M>
  KeyBuilder map_of(std::string_view name, M Options::* member, Value<T> element) {
    return key(name, member, values::map_of(std::move(element))).optional();
  }

  /// The keys of a nested struct with its own `declare`. If the key is missing, the defaults of the
  /// struct apply; a member `std::optional<T>` stays empty.
  template <class M>
  KeyBuilder object(std::string_view name, M Options::* member);

  /// Any value, of type Node; absent if the key is missing.
  KeyBuilder node(std::string_view name, Node Options::* member) {
    return key(name, member, values::node()).optional();
  }

  /// Adds all keys of another struct to this map.
  template <class Part>
  void include(Part Options::* member);

  /// An included key, to declare what differs in this map. Requires: the key exists.
  KeyBuilder included(std::string_view name) {
    return KeyBuilder(*std::find_if(info_.keys.begin(),
                                    info_.keys.end(),
                                    [name](const KeyInfo& key) { return key.name == name; }));
  }

  /// Declares that earlier keys apply only if the map also contains one of some other keys.
  void go_with(std::initializer_list<std::string_view> names,
               std::initializer_list<std::string_view> others) {
    for (KeyInfo& key : info_.keys) {
      if (std::find(names.begin(), names.end(), key.name) != names.end()) {
        key.goes_with.assign(others.begin(), others.end());
      }
    }
  }

  /// A rule that involves several keys. It runs only if the map has no other mistakes.
  void check(std::function<void(const Options&, const KeyPlaces&)> rule) {
    rules_.push_back(std::move(rule));
  }

  /// Reads a map and reports every mistake. A member whose value is not valid keeps its initial
  /// value.
  [[nodiscard]] Options read(const Node& node,
                             const ReadContext& context,
                             const std::vector<std::string>& other_keys = {}) const;

  [[nodiscard]] const DeclarationInfo& info() const { return info_; }

 private:
  template <class M>
  struct Strip {
    using type = M;
  };

  template <class M>
  struct Strip<std::optional<M>> {
    using type = M;
  };
  template <class M>
  using Plain = typename Strip<M>::type;

  template <class>
  friend class Declaration;

  using Reader = std::function<void(Options&, const ValueInfo&, const Node&, const ReadContext&)>;

  DeclarationInfo info_;
  std::vector<Reader> readers_;  // one per key
  std::vector<std::function<void(const Options&, const KeyPlaces&)>> rules_;
};

template <class Options>
template <class T, class Member>
KeyBuilder Declaration<Options>::key(std::string_view name,
                                     Member Options::* member,
                                     Value<T> value) {
  info_.keys.push_back({.name = std::string(name), .value = std::move(value.info)});
  info_.keys.back().optional = !std::is_same_v<Member, Plain<Member>>;
  readers_.push_back(
      [member, read = std::move(value.read)](
          Options& options, const ValueInfo& info, const Node& node, const ReadContext& context) {
        if (std::optional<T> result = read(node, info, context)) {
          // NOLINTNEXTLINE(bugprone-optional-value-conversion): not every member is an optional.
          options.*member = std::move(*result);
        }
      });
  return KeyBuilder(info_.keys.back());
}

template <class Options>
template <class M>
KeyBuilder Declaration<Options>::object(std::string_view name, M Options::* member) {
  KeyBuilder builder = key(name, member, values::object<Plain<M>>());
  return std::is_same_v<M, Plain<M>> ? builder.otherwise("{}") : builder;
}

template <class Options>
template <class Part>
void Declaration<Options>::include(Part Options::* member) {
  const Declaration<Part>& part = declaration_of<Part>();
  for (std::size_t index = 0; index < part.info_.keys.size(); ++index) {
    info_.keys.push_back(part.info_.keys[index]);
    readers_.push_back(
        [member, read = part.readers_[index]](
            Options& options, const ValueInfo& info, const Node& node, const ReadContext& context) {
          read(options.*member, info, node, context);
        });
  }
  for (const auto& rule : part.rules_) {
    rules_.push_back([member, rule](const Options& options, const KeyPlaces& places) {
      rule(options.*member, places);
    });
  }
}

template <class Options>
Options Declaration<Options>::read(const Node& node,
                                   const ReadContext& context,
                                   const std::vector<std::string>& other_keys) const {
  Options options{};
  const std::size_t mistakes_before = context.diagnostics.count();
  const auto nodes = match_keys(info_, node, other_keys, context);
  for (std::size_t key = 0; nodes && key < nodes->size(); ++key) {
    if ((*nodes)[key]) {
      readers_[key](options, info_.keys[key].value, (*nodes)[key], context);
    }
  }
  if (context.diagnostics.count() == mistakes_before) {
    for (const auto& rule : rules_) {
      rule(options, KeyPlaces(node, context));
    }
  }
  return options;
}

/// Throws std::logic_error if the declaration breaks its own rules (see mistakes_of).
void check_declaration(const DeclarationInfo& declaration);

template <class Options>
const Declaration<Options>& declaration_of() {
  static const Declaration<Options> kDeclaration = [] {
    Declaration<Options> keys;
    declare(keys);  // found beside the struct
    check_declaration(keys.info());
    return keys;
  }();
  return kDeclaration;
}

}  // namespace napkin
