#include "import/formats/images.h"

#include <string>

#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/component/component_kind.h"
#include "sim/scenario/product.h"

namespace napkin::traced {

namespace {

const std::vector<ImageProduct>& image_products() {
  static const std::vector<ImageProduct> kAll = collected(
      products(), [](const Product& one) { return ImageProduct{one.images, one.name, one.kind}; });
  return kAll;
}

}  // namespace

const ImageProduct* product_of_image(std::string_view image) {
  image = image.substr(0, image.find('@'));
  image.remove_prefix(image.rfind('/') + 1);
  const std::string name = lower_case(take_until(image, ":"));
  for (const ImageProduct& product : image_products()) {
    for (const std::string& beginning : product.images) {
      // `redis-exporter`, `kafka-ui` and `postgrest` are other programs.
      if (name.starts_with(beginning) &&
          (name == beginning || is_among(name.substr(beginning.size()),
                                         "ql db -server -alpine -cluster -stack -stack-server "
                                         "-unprivileged -ha -15 -16 -17"))) {
        return &product;
      }
    }
  }
  return nullptr;
}

}  // namespace napkin::traced
