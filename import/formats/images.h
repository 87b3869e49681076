// The products that container images run.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace napkin::traced {

/// A product that an image runs.
struct ImageProduct {
  std::vector<std::string> images;  ///< beginnings of the names of images
  std::string_view product;         ///< as in `like`, and as the `db.system` of spans
  std::string_view kind;            ///< of a component
};

/// Null for the image of an application.
[[nodiscard]] const ImageProduct* product_of_image(std::string_view image);

}  // namespace napkin::traced
