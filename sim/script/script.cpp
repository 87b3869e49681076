#include "sim/script/script.h"

#include <algorithm>
#include <cmath>
#include <exception>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <lua.hpp>

#include "sim/base/printable.h"
#include "sim/base/script_error.h"
#include "sim/kernel/kernel.h"
#include "sim/kernel/running_kernel.h"
#include "sim/script/script_text.h"
#include "sim/stats/script_log.h"

namespace napkin {

namespace {

using ScriptType = ScriptValue::Type;

constexpr int kGlobalsOfScript = 1;
/// The places on the stack that one level of a table takes.
constexpr int kPlacesOfTable = 4;

void push_value(lua_State* state, const ScriptValue& value) {
  luaL_checkstack(state, kPlacesOfTable, nullptr);
  switch (value.type) {
    case ScriptType::kBoolean:
      lua_pushboolean(state, static_cast<int>(value.integer));
      break;
    case ScriptType::kInteger:
      lua_pushinteger(state, value.integer);
      break;
    case ScriptType::kNumber:
      lua_pushnumber(state, value.number);
      break;
    case ScriptType::kText:
      lua_pushlstring(state, value.text.data(), value.text.size());
      break;
    case ScriptType::kTable:
      lua_newtable(state);
      for (std::size_t index = 0; index < value.entries.size(); index += 2) {
        push_value(state, value.entries[index]);
        push_value(state, value.entries[index + 1]);
        lua_rawset(state, -3);
      }
      break;
    case ScriptType::kNil:
    case ScriptType::kOther:
      lua_pushnil(state);
      break;
  }
}

void push_argument(lua_State* state, const Script::Argument& argument) {
  if (const auto* const table = std::get_if<Script::Table>(&argument)) {
    lua_rawgeti(state, LUA_REGISTRYINDEX, static_cast<int>(*table));
  } else if (const auto* const number = std::get_if<double>(&argument)) {
    lua_pushnumber(state, *number);
  } else if (const auto* const integer = std::get_if<std::int64_t>(&argument)) {
    lua_pushinteger(state, *integer);
  } else if (const auto* const text = std::get_if<std::string_view>(&argument)) {
    lua_pushlstring(state, text->data(), text->size());
  } else {
    lua_pushnil(state);
  }
}

/// A table has no entries. A float with a whole value counts as an integer, unless `is_exact`.
ScriptValue plain_value_at(lua_State* state, int index, bool is_exact) {
  switch (lua_type(state, index)) {
    case LUA_TNIL:
      return {};
    case LUA_TBOOLEAN:
      return {.type = ScriptType::kBoolean, .integer = lua_toboolean(state, index)};
    case LUA_TNUMBER: {
      int is_whole = 0;
      const lua_Integer integer = lua_tointegerx(state, index, &is_whole);
      const bool is_integer = is_exact ? lua_isinteger(state, index) != 0 : is_whole != 0;
      return {.type = is_integer ? ScriptType::kInteger : ScriptType::kNumber,
              .integer = integer,
              .number = lua_tonumber(state, index)};
    }
    case LUA_TSTRING: {
      std::size_t size = 0;
      const char* const text = lua_tolstring(state, index, &size);
      return {.type = ScriptType::kText, .text = std::string(text, size)};
    }
    case LUA_TTABLE:
      return {.type = ScriptType::kTable};
    default:
      return {.type = ScriptType::kOther};
  }
}

/// Reads the value on top of the stack. A table that occurs twice would not be one table in a copy.
bool read_plain_data(lua_State* state, int depth, std::set<const void*>& seen, ScriptValue& value) {
  constexpr int kDepthOfStateMax = 16;
  value = plain_value_at(state, -1, true);
  if (value.type != ScriptType::kTable) {
    return value.type != ScriptType::kOther;
  }
  luaL_checkstack(state, kPlacesOfTable, nullptr);
  if (depth > kDepthOfStateMax || !seen.insert(lua_topointer(state, -1)).second ||
      lua_getmetatable(state, -1) != 0) {
    return false;
  }
  for (lua_pushnil(state); lua_next(state, -2) != 0; lua_pop(state, 1)) {
    const ScriptType key = value.entries.emplace_back(plain_value_at(state, -2, true)).type;
    if (key >= ScriptType::kTable ||
        !read_plain_data(state, depth + 1, seen, value.entries.emplace_back())) {
      return false;
    }
  }
  return true;
}

std::string result_text(const ScriptValue& value) {
  switch (value.type) {
    case ScriptType::kNil:
      return "nothing";
    case ScriptType::kBoolean:
      return value.integer != 0 ? "true" : "false";
    case ScriptType::kInteger:
      return std::to_string(value.integer);
    case ScriptType::kNumber:
      return std::isnan(value.number) ? "nan" : fmt::format("{:g}", value.number);
    case ScriptType::kText:
      return "the string " + quote(value.text);
    case ScriptType::kTable:
      return value.integer < 0 ? "a table" : fmt::format("the table of number {}", value.integer);
    case ScriptType::kOther:
      break;
  }
  return "a function";
}

}  // namespace

Script::Script(Unchecked /*tag*/,
               std::shared_ptr<const ScriptSource> source,
               std::optional<std::uint64_t> seed)
    : source_(std::move(source)), sandbox_(seed), is_shared_(!seed) {}

Script::Script(std::shared_ptr<const ScriptSource> source, std::optional<std::uint64_t> seed)
    : Script(Unchecked{}, std::move(source), seed) {
  // The text has been checked, but other random numbers may take it elsewhere.
  if (const std::optional<Sandbox::Failure> failure = load()) {
    end_run(failure->line, failure->message);
  }
}

std::optional<Sandbox::Failure> Script::load() {
  lua_State* const state = sandbox_.state();
  push_value(state, source_->with);
  lua_setfield(state, kGlobalsOfScript, "with");
  sandbox_.lend_instructions(kInstructionsOfStart);
  return sandbox_.load(source_->text);
}

std::optional<Diagnostic> Script::check(const std::shared_ptr<const ScriptSource>& source,
                                        std::span<const std::string_view> functions,
                                        bool has_random) {
  if (std::optional<Diagnostic> refused = find_refused_syntax(*source)) {
    return refused;
  }
  Script script(Unchecked{}, source, has_random ? std::optional<std::uint64_t>(1) : std::nullopt);
  if (const std::optional<Sandbox::Failure> failure = script.load()) {
    return source->mistake_at(failure->line, printable(failure->message));
  }
  for (const std::string_view function : functions) {
    if (const std::string_view name = function.substr(0, function.find('('));
        !script.defines(name)) {
      return source->mistake_at(0,
                                fmt::format("the script defines no function {}", name),
                                fmt::format("write function {}, without local", function));
    }
  }
  return std::nullopt;
}

void Script::push_global(std::string_view name) const {
  lua_pushlstring(sandbox_.state(), name.data(), name.size());
  lua_rawget(sandbox_.state(), kGlobalsOfScript);
}

bool Script::defines(std::string_view function) const {
  push_global(function);
  const bool is_function = lua_isfunction(sandbox_.state(), -1);
  lua_pop(sandbox_.state(), 1);
  return is_function;
}

int Script::parameters_of(std::string_view function) const {
  lua_Debug definition{};
  if (defines(function)) {
    push_global(function);
    lua_getinfo(sandbox_.state(), ">u", &definition);
  }
  return definition.nparams;
}

std::optional<Sandbox::Failure> Script::run(std::string_view function,
                                            std::initializer_list<Argument> arguments) {
  push_global(function);
  for (const Argument& argument : arguments) {
    push_argument(sandbox_.state(), argument);
  }
  sandbox_.add_instructions(kInstructionsOfCall);
  std::optional<Sandbox::Failure> failure = sandbox_.call(static_cast<int>(arguments.size()));
  if (!sandbox_.outputs().empty()) [[unlikely]] {
    pass_outputs_on();
  }
  if (failure) [[unlikely]] {
    lua_pop(sandbox_.state(), 1);
  }
  return failure;
}

void Script::allow_set_up(std::size_t servers) {
  constexpr std::int64_t kInstructionsOfServer = 200'000;
  constexpr std::int64_t kInstructionsMax = 300'000'000;
  constexpr std::size_t kBytesOfServer = 32'000;
  sandbox_.lend_instructions(
      std::min(kInstructionsOfServer * static_cast<std::int64_t>(servers), kInstructionsMax));
  sandbox_.allow_further_bytes(kBytesOfServer * servers);
}

void Script::note_slip(std::string text) {
  sandbox_.outputs().push_back({Sandbox::Output::Type::kSlip, std::move(text)});
  pass_outputs_on();
}

/// Those from before the run wait for the first call in it.
void Script::pass_outputs_on() {
  using Type = Sandbox::Output::Type;
  constexpr std::size_t kLastLines = 5;
  const Kernel* const kernel = RunningKernel::find();
  ScriptLog* const log = kernel == nullptr ? log_ : kernel->script_log();
  const Time now = kernel == nullptr ? now_.value_or(Time{0}) : kernel->now();
  if (log == nullptr && sandbox_.outputs().size() <= ScriptLog::kLinesMax) {
    return;
  }
  for (Sandbox::Output& output : sandbox_.outputs()) {
    if (output.type == Type::kLine) {
      output.text = printable(output.text);
      last_lines_.push_back(output.text);
    }
    if (last_lines_.size() > kLastLines) {
      last_lines_.pop_front();
    }
    if (log != nullptr && output.type == Type::kSlip) {
      log->note_slip(std::move(output.text));
    } else if (log != nullptr && !is_shared_ && output.type == Type::kLine) {
      log->print(now, std::move(output.text));
    } else if (log != nullptr && !is_shared_) {
      log->report(now, output.text, output.value);
    }
  }
  sandbox_.outputs().clear();
}

std::optional<ScriptValue> Script::call(std::string_view function,
                                        std::initializer_list<Argument> arguments) {
  if (has_failed_) {
    return std::nullopt;
  }
  if (const auto failure = run(function, arguments)) [[unlikely]] {
    const bool hides_hash =
        failure->message.find("call a number value (local 'hash')") != std::string::npos;
    end_run(
        failure->line,
        fmt::format("{} failed: {}{}",
                    function,
                    printable(failure->message),
                    hides_hash ? "; give that parameter another name than the function hash" : ""));
    return std::nullopt;
  }
  return take_result();
}

std::optional<ScriptValue> Script::try_call(std::string_view function,
                                            std::initializer_list<Argument> arguments) {
  return has_failed_ || run(function, arguments) ? std::nullopt : std::optional(take_result());
}

ScriptValue Script::take_result() {
  lua_State* const state = sandbox_.state();
  ScriptValue result = plain_value_at(state, -1, false);
  if (result.type == ScriptType::kTable) {
    lua_pushstring(state, "number");
    lua_rawget(state, -2);
    result.integer = lua_isinteger(state, -1) != 0 ? lua_tointeger(state, -1) : -1;
    lua_pop(state, 1);
  }
  lua_pop(state, 1);
  return result;
}

void Script::reject(std::string_view function,
                    const ScriptValue& result,
                    std::string_view expected) {
  fail(function, fmt::format("returned {}, but must return {}", result_text(result), expected));
}

void Script::fail(std::string_view function, const std::string& message) {
  lua_Debug definition{};
  push_global(function);
  if (lua_isfunction(sandbox_.state(), -1)) {
    lua_getinfo(sandbox_.state(), ">S", &definition);
  } else {
    lua_pop(sandbox_.state(), 1);
  }
  end_run(static_cast<std::uint32_t>(std::max(definition.linedefined, 0)),
          fmt::format("{} {}", function, message));
}

void Script::end_run(std::uint32_t line, const std::string& message) {
  has_failed_ = true;
  Kernel* const kernel = RunningKernel::find();
  const std::optional<Time> now = kernel == nullptr ? now_ : kernel->now();
  const std::string when =
      now ? fmt::format("at {:.3f}s of simulated time", to_seconds(*now)) : "outside the run";
  const std::string printed =
      last_lines_.empty() ? "" : fmt::format("it last printed: {}", fmt::join(last_lines_, " | "));
  const ScriptError error(render(source_->mistake_at(line, when + ", " + message, printed)));
  if (kernel == nullptr) {
    throw ScriptError(error);
  }
  kernel->fail(std::make_exception_ptr(error));
}

Script::Table Script::make_table(const ScriptValue& content) {
  push_value(sandbox_.state(), content);
  return Table{luaL_ref(sandbox_.state(), LUA_REGISTRYINDEX)};
}

void Script::release(Table table) {
  luaL_unref(sandbox_.state(), LUA_REGISTRYINDEX, static_cast<int>(table));
}

/// A script can give a table no __newindex, so this runs none of its code.
void Script::set(Table table, const char* field, Argument value) {
  lua_State* const state = sandbox_.state();
  push_argument(state, table);
  push_argument(state, value);
  lua_setfield(state, -2, field);
  lua_pop(state, 1);
}

void Script::set_item(Table table, std::int64_t key, Argument value) {
  lua_State* const state = sandbox_.state();
  push_argument(state, table);
  push_argument(state, value);
  lua_rawseti(state, -2, key);
  lua_pop(state, 1);
}

std::size_t Script::length_of(Table list) const {
  push_argument(sandbox_.state(), list);
  const lua_Unsigned length = lua_rawlen(sandbox_.state(), -1);
  lua_pop(sandbox_.state(), 1);
  return static_cast<std::size_t>(length);
}

void Script::assign(Table list, std::span<const Table> items) {
  lua_State* const state = sandbox_.state();
  lua_createtable(state, static_cast<int>(items.size()), 0);
  lua_Integer place = 0;
  for (const Table item : items) {
    push_argument(state, item);
    lua_rawseti(state, -2, ++place);
  }
  lua_rawseti(state, LUA_REGISTRYINDEX, static_cast<int>(list));
}

double Script::number_at(Table table, const char* field) const {
  lua_State* const state = sandbox_.state();
  push_argument(state, table);
  lua_pushstring(state, field);
  const double number =
      lua_rawget(state, -2) == LUA_TNUMBER ? lua_tonumber(state, -1) : std::nan("");
  lua_pop(state, 2);
  return number;
}

std::optional<ScriptValue> Script::content_of(Table table) const {
  lua_State* const state = sandbox_.state();
  const int top = lua_gettop(state);
  push_argument(state, table);
  std::set<const void*> seen;  // never iterated
  ScriptValue content;
  const bool is_plain = read_plain_data(state, 0, seen, content);
  lua_settop(state, top);
  return is_plain ? std::optional(std::move(content)) : std::nullopt;
}

}  // namespace napkin
