#include "reports/text/lists.h"

namespace napkin::reports {

std::string listed(const std::vector<std::string>& items, const std::string& last) {
  std::string text;
  for (const std::string& item : items) {
    text += (text.empty() ? "" : &item == &items.back() ? " " + last + " " : ", ") + item;
  }
  return text;
}

}  // namespace napkin::reports
