#include "planning/cost/bill.h"

#include <memory>
#include <string>

#include <gtest/gtest.h>

#include "planning/cost/fleet_cost.h"
#include "sim/scenario/product.h"

namespace napkin::planning {
namespace {

std::string machine_for(const std::string& component) {
  const auto source = std::make_shared<Source>(Source{
      .name = "bill.yaml", .text = "napkin: 1\nname: bill\ncomponents: {it: {" + component + "}}"});
  return fleet_cost(compile_scenario({.source = source}).plan).machines.at(0).type;
}

TEST(Bill, CountsACacheInsideAContainerOnce) {
  const std::string service =
      "kind: service, cores: 2, on: {go: [{call: near.get, not_found: []}]}, ";
  const std::string cache =
      "holds: {near: {kind: cache, memory: 10GiB}, far: {kind: cache, memory: ";
  EXPECT_EQ(machine_for(service + cache + "1GiB}}, memory: {limit: 14GiB, per_request: 1MB}"),
            "r7g.large");  // 16 GiB
  EXPECT_EQ(machine_for(service + cache + "10GiB}}"), "r7g.xlarge");
}

TEST(Bill, FindsThePriceOfEachProductInThePriceList) {
  const PriceBook prices;
  for (const Product& product : products()) {
    const ProductPrice& price = product.priced_as;
    for (const std::string& item : {price.storage, price.hour, price.unit}) {
      EXPECT_TRUE(item.empty() || prices.dollars(item) > 0) << product.name << ": " << item;
    }
    if (!price.machines.empty()) {
      const std::string type = machine_for("kind: " + product.kind + ", like: " + product.name);
      EXPECT_TRUE(type.starts_with(price.machines)) << product.name << ": " << type;
    }
  }
}

}  // namespace
}  // namespace napkin::planning
