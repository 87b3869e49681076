#include "models/common/caching/behind.h"

namespace napkin::components {

void declare(Declaration<BehindKeys>& keys) {
  keys.about("The store behind a cache, which the cache reads on a miss");
  keys.key("call", &BehindKeys::call, values::call_reference())
      .required()
      .help("operation to call on a miss, such as db.read");
  keys.key("write", &BehindKeys::write, values::call_reference())
      .help(
          "write-through: operation that a put calls first, such as db.write; the cache keeps the "
          "value when the store has it");
  keys.duration("write_back", &BehindKeys::write_back)
      .help(
          "with write: a put replies at once, and the store gets the newest value after this time; "
          "a crash of the cache loses what is not written")
      .setting()
      .less("", "the store gets more writes")
      .more("busy", "a crash loses more writes")
      .weakens();
  keys.bytes("bytes", &BehindKeys::bytes)
      .at_most("4095MiB")
      .otherwise("200B")
      .help("size of the request")
      .given()
      .lumps(Lumping::kSteady);
  declare_timeout(keys, &BehindKeys::timeout);
  keys.include(&BehindKeys::policy);
  keys.check([](const BehindKeys& options, const KeyPlaces& places) {
    options.policy.refuse_cancelling(places);
  });
  keys.check([](const BehindKeys& behind, const KeyPlaces& places) {
    if (behind.write_back && !behind.write) {
      places.error("write_back", "the cache writes to no store", "add write, such as db.write");
    }
  });
}

}  // namespace napkin::components
