#include "import/formats/span_links.h"

#include <map>
#include <set>

namespace napkin::traced {

std::uint64_t link_to(std::uint64_t trace, std::uint64_t span) {
  return 3 * trace + 2 * span;
}

void find_producers(Spans& spans) {
  std::unordered_map<std::uint64_t, std::uint32_t> queue_of_link;
  std::set<std::uint32_t> published;
  for (const Span& span : spans.all) {
    if (span.kind == SpanKind::kProducer) {
      queue_of_link[link_to(span.trace, span.id)] = span.peer;
      published.insert(span.peer);
    }
  }
  const auto consumes = [](const Span& span) {
    return span.kind == SpanKind::kConsumer || span.kind == SpanKind::kReceiver;
  };
  std::map<std::uint32_t, std::uint32_t> origins;  // for messages whose producer was not recorded
  for (Span& span : spans.all) {
    const auto found = consumes(span) ? queue_of_link.find(span.link) : queue_of_link.end();
    span.link = found == queue_of_link.end() ? 0 : span.link;
    if (span.link != 0) {
      origins[span.peer] = found->second;
    }
  }
  for (Span& span : spans.all) {
    if (!consumes(span) || published.contains(span.peer)) {
      continue;
    }
    // A consumer of RabbitMQ appends its queue to the name of the exchange.
    const std::string& name = spans.texts[span.peer];
    const std::uint32_t origin = span.link != 0 ? queue_of_link.at(span.link)
                                 : origins.contains(span.peer)
                                     ? origins.at(span.peer)
                                     : spans.texts.number_of(name.substr(0, name.rfind(':')));
    if (published.contains(origin)) {
      span.group =
          span.group != 0 ? span.group : spans.texts.number_of(name.substr(name.rfind(':') + 1));
      span.peer = origin;
    }
  }
}

}  // namespace napkin::traced
