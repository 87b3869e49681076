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

}  // namespace napkin::reports
