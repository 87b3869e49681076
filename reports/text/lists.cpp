#include "reports/text/lists.h"

namespace napkin::reports {

std::string listed(const std::vector<std::string>& items, const std::string& last) {
  const std::string before_last = " " + last + " ";
  std::string text;
  for (const std::string& item : items) {
    text += text.empty() ? "" : &item == &items.back() ? before_last : ", ";
    text += item;
  }
  return text;
}

std::string before_requests(const std::string& operation) {
  return operation == "request" ? "the" : operation;
}

}  // namespace napkin::reports
