#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "reports/call_graph.h"
#include "reports/html/markup.h"
#include "reports/html/run_view.h"

namespace napkin::reports::html {

/// A system with its components and calls, ready to be drawn. All texts are raw.
struct SystemPicture {
  struct Component {
    std::string name{};
    std::string kind{};         ///< "sql"
    std::size_t instances = 1;  ///< shown if there are several
    double per_second = 0;      ///< requests that arrive; not shown if 0
    /// The busy share of each server, 0 to 1; empty if the component has none. If there are many
    /// servers, only the busiest is drawn.
    std::vector<double> loads{};
    std::string tag{};   ///< above the box: "Busiest in the run"
    std::string note{};  ///< below it: "full at about 920/s"
    enum class Frame { kPlain, kStrong, kBad } frame = Frame::kPlain;
  };

  std::vector<Component> components{};
  CallGraph graph{};
  /// Calls to emphasise: caller and called component.
  std::set<std::pair<std::string, std::string>> path{};
};

/// The system of a run, coloured by load. If it has very many components, only the busiest are
/// kept.
[[nodiscard]] SystemPicture picture_of(const RunView& view);

/// An SVG element, for a file; the front end draws the system of a page. Its colours come from
/// picture.css.
[[nodiscard]] std::string draw_system(const SystemPicture& picture);

}  // namespace napkin::reports::html
