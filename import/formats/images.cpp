#include "import/formats/images.h"

#include <string>

#include "sim/base/text.h"
#include "sim/base/units.h"

namespace napkin::traced {

namespace {

constexpr ImageProduct kImageProducts[] = {
    {"patroni spilo", "patroni", "sql"},
    {"postgres postgis timescaledb pgvector", "postgresql", "sql"},
    {"mysql mariadb percona-server", "mysql", "sql"},
    {"redis valkey", "redis", "cache"},
    {"memcached", "memcached", "cache"},
    {"kafka cp-kafka", "kafka", "queue"},
    {"rabbitmq", "rabbitmq", "queue"},
    {"cassandra scylla", "cassandra", "key_value"},
    {"etcd", "etcd", "sql"},
    {"mongo", "mongodb", "sql"},
    {"nginx", "nginx", "balancer"},
    {"haproxy", "haproxy", "balancer"},
    {"envoy", "envoy", "balancer"},
};

}  // namespace

const ImageProduct* product_of_image(std::string_view image) {
  image = image.substr(0, image.find('@'));
  image.remove_prefix(image.rfind('/') + 1);
  const std::string name = lower_case(take_until(image, ":"));
  for (const ImageProduct& product : kImageProducts) {
    for (std::string_view beginnings = product.images; !beginnings.empty();) {
      const std::string_view beginning = take_until(beginnings, " ");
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
