-- Builds the globals of a script. Whatever takes time in proportion to its input is written in Lua,
-- so that the limit on instructions counts it.
local own = ...
local error, ipairs, next, select, tostring, type = error, ipairs, next, select, tostring, type
local getmetatable, setmetatable, rawget = getmetatable, setmetatable, rawget
local string, unpack, tointeger = string, table.unpack, math.tointeger

local function expect_table(value, name)
  if type(value) ~= "table" then error(name .. " expects a table, found " .. type(value), 0) end
end

local function less(a, b) return a < b end

-- A merge sort is stable, and draws no pivots.
local function sort(list, before)
  expect_table(list, "table.sort")
  before = before or less
  local count, from, to, width = #list, list, {}, 1
  while width < count do
    for first = 1, count, 2 * width do
      local left, right = first, first + width
      local middle, last = right - 1, right + width - 1
      if last > count then last = count end
      for place = first, last do
        if right > last or (left <= middle and not before(from[right], from[left])) then
          to[place], left = from[left], left + 1
        else
          to[place], right = from[right], right + 1
        end
      end
    end
    from, to, width = to, from, 2 * width
  end
  if from ~= list then
    for place = 1, count do list[place] = from[place] end
  end
end

local ranks = {number = 1, string = 2, boolean = 3}

local function rank(key)
  return ranks[type(key)] or error("keys of the type " .. type(key) .. " have no order; use numbers or strings", 0)
end

local function key_before(a, b)
  local of_a, of_b = rank(a), rank(b)
  if of_a ~= of_b then return of_a < of_b end
  if of_a == 3 then return b and not a end
  return a < b
end

local function ordered_pairs(entries)
  expect_table(entries, "pairs")
  own.charge_traversal(entries)
  local keys, count, place = {}, 0, 0
  for key in next, entries do
    rank(key)
    count = count + 1
    keys[count] = key
  end
  sort(keys, key_before)
  return function()
    while place < count do
      place = place + 1
      local value = rawget(entries, keys[place])
      if value ~= nil then return keys[place], value end
    end
  end
end

local function ordered_next(entries, last)
  expect_table(entries, "next")
  own.charge_traversal(entries)
  local least
  for key in next, entries do
    rank(key)
    if (last == nil or key_before(last, key)) and (least == nil or key_before(key, least)) then least = key end
  end
  if least == nil then return nil end
  return least, rawget(entries, least)
end

-- Lua refuses a position with a fraction, and a wrong number of arguments. Released scripts may have both.
local function check_position(name, place, count)
  if place < 1 or place > count + 1 then error(name .. ": the position is out of bounds", 0) end
  if not tointeger(place) then own.note_slip(name .. " got a position with a fraction, which breaks the list; use //") end
end

local function insert(list, ...)
  expect_table(list, "table.insert")
  local count, given, place, value = #list, select("#", ...), ...
  if given < 1 or given > 2 then own.note_slip("table.insert takes one value, and got " .. (given > 2 and "more" or "none")) end
  if given < 2 then place, value = count + 1, place else check_position("table.insert", place, count) end
  for index = count, place, -1 do list[index + 1] = list[index] end
  list[place] = value
end

local function remove(list, place)
  expect_table(list, "table.remove")
  local count = #list
  place = place or count
  if place ~= count then check_position("table.remove", place, count) end
  local value = list[place]
  for index = place, count do list[index] = list[index + 1] end
  return value
end

local function concat(list, separator, first, last)
  expect_table(list, "table.concat")
  first = first or 1
  local text = ""
  for index = first, last or #list do text = text .. (index > first and separator or "") .. list[index] end
  return text
end

local function bounded_unpack(list, first, last)
  first, last = first or 1, last or #list
  if last + 0.0 - first >= 32 then error("table.unpack returns at most 32 values", 0) end
  return unpack(list, first, last)
end

-- The text of a table or a function would show its address, and that of NaN a sign that depends on the machine.
local function plain_text(value)
  if value ~= value then return "nan" end
  return (ranks[type(value)] or value == nil) and tostring(value) or type(value)
end

-- Returns false when the line is full. Inside a table, a further table is only named.
local function write_value(value, is_inner)
  if type(value) ~= "table" or is_inner then return own.write(plain_text(value)) end
  own.charge_traversal(value)
  local keys, count = {}, 0
  for key in next, value do
    if ranks[type(key)] then count = count + 1; keys[count] = key end
  end
  sort(keys, key_before)
  own.write("{")
  for place, key in ipairs(keys) do
    if place > 1 then own.write(", ") end
    if key ~= place then write_value(key); own.write(" = ") end
    if not write_value(rawget(value, key), true) then return false end
  end
  return own.write("}")
end

local function print(...)
  for index = 1, select("#", ...) do
    if index > 1 then own.write(" ") end
    if not write_value((select(index, ...))) then break end
  end
  own.end_line()
end

local function format(pattern, ...)
  local values = {...}
  for index = 1, select("#", ...) do
    if type(values[index]) ~= "number" then values[index] = plain_text(values[index]) end
  end
  if string.find((string.gsub(pattern, "%%%%", "")), "%%[^%a]*p") then error("string.format has no %p", 0) end
  return string.format(pattern, unpack(values, 1, select("#", ...)))
end

local function rep(text, times, separator)
  if times > own.string_bytes then error("a string has at most " .. own.string_bytes .. " bytes", 0) end
  return string.rep(text, times, separator)
end

-- The script never gets the real metatable, so it cannot add a finaliser or a weak mode later.
local function set_index(object, written)
  if written == nil then return setmetatable(object, nil) end
  expect_table(written, "setmetatable")
  own.charge_traversal(written)
  for name in next, written do
    if name ~= "__index" and type(name) == "string" and string.sub(name, 1, 2) == "__" then
      error("a script has no metamethod " .. name .. ", only __index", 0)
    end
  end
  return setmetatable(object, {written = written, __index = function(self, key)
    local index = written.__index
    if type(index) == "function" then return index(self, key) end
    return index and index[key]
  end})
end

local function get_written(object)
  local real = type(object) == "table" and getmetatable(object)
  return real and real.written or nil
end

-- Copies the named members of a stock library, and explains why the others are missing.
local function library(prefix, stock, names, members)
  for name in string.gmatch(names, "%S+") do members[name] = stock[name] end
  return setmetatable(members, {__index = function(_, name)
    if stock[name] ~= nil then error(prefix .. name .. " is not available in a script", 0) end
  end})
end

local strings = library("string.", string, "byte char len lower reverse sub upper", {format = format, rep = rep})
getmetatable("").__index = strings
for name in string.gmatch("coroutine debug io os package require utf8", "%S+") do _G[name] = true end

return library("", _G, "assert error ipairs rawequal rawget rawlen rawset tonumber type", {
  getmetatable = get_written, hash = own.hash, next = ordered_next, pairs = ordered_pairs, print = print,
  report = own.report, setmetatable = set_index, string = strings, tostring = plain_text,
  math = library("math.", math, "abs ceil floor fmod huge max maxinteger min mininteger modf pi sqrt tointeger type ult",
    {exp = own.exp, log = own.log, pow = own.pow, random = own.random}),
  table = library("table.", table, "",
    {concat = concat, insert = insert, remove = remove, sort = sort, unpack = bounded_unpack}),
})
