#include "import/traces/requests.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "import/formats/span_meaning.h"
#include "import/traces/missing_spans.h"
#include "import/traces/request_list.h"
#include "import/traces/span_tree.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/base/units.h"

namespace napkin::traced {

namespace {

constexpr std::size_t kSpanDepthMax = 200;
constexpr std::size_t kSearchedMax = 1000;  // bounds the searches within one trace
constexpr std::int64_t kMillisecond = 1'000'000;

/// The first label of a host name; empty for a numeric or local address.
std::string label_of(std::string_view peer) {
  std::string_view host = take_until(peer, ":");
  const bool is_numeric = host.find_first_not_of("0123456789.[") == host.npos;
  const std::string_view label = take_until(host, ".");
  return is_numeric || label == "localhost" ? "" : std::string(label);
}

/// The surroundings of a span in its trace.
struct Above {
  std::size_t request = kNoIndex;
  std::uint32_t service = 0;      ///< of that request, or of the producer
  std::size_t client = kNoIndex;  ///< the span that leads to the next request
  std::size_t queue = kNoIndex;   ///< the component that leads to the next request
  std::size_t depth = 0;
  bool is_detached = false;  ///< that request does not wait for the span
};

class Linker {
 public:
  explicit Linker(Spans& spans) : spans_(spans) {
    std::map<std::uint32_t, std::pair<std::size_t, std::size_t>> whole;  // and all, by service
    for (const Span& span : spans.all) {
      whole[span.service].first += span.start % kMillisecond == 0 ? 1U : 0U;
      ++whole[span.service].second;
      if (span.kind == SpanKind::kConsumer) {
        processors_.insert(span.service);
      }
      if (span.kind != SpanKind::kClient) {
        programs_.insert(span.service);
      }
    }
    for (const auto& [service, counts] : whole) {
      rounding_[service] = 2 * counts.first > counts.second ? kMillisecond : 0;
    }
  }

  void add_trace(const std::vector<Span>& spans) {
    if (std::ranges::any_of(spans, &Span::is_probe)) {
      probes_ += spans.size();
      return;
    }
    if (std::ranges::any_of(spans, &Span::is_connection)) {
      connections_ += spans.size();
      return;
    }
    tree_ = tree_of(spans);
    duplicates_ += spans.size() - tree_.spans.size();
    epoch_ = std::ranges::min(tree_.spans, {}, &Span::start).start;
    first_request_ = result_.all.size();
    visited_ = 0;
    for (const std::size_t root : tree_.roots) {
      visit(root, {});
    }
    for (const std::size_t orphan : tree_.orphans) {
      adopt(orphan);
    }
    for (const auto& [request, span] : std::exchange(pool_waits_, {})) {
      add_pool_wait(result_, request, tree_.spans[span], spans_.texts[tree_.spans[span].system]);
    }
    for (const auto& [request, messages] : std::exchange(batches_, {})) {
      split_batch(result_, request, messages);
    }
    spans_.impossible += tree_.spans.size() - visited_;  // in a cycle, or too deep
    ++result_.traces;
  }

  Requests finish() {
    result_.log = spans_.log;
    result_.notes = std::move(spans_.notes);
    result_.texts = std::move(spans_.texts);
    find_lost_servers(result_, clients_);
    const std::size_t fragments = remove_requests(result_, fragments_of(result_, callerless_));
    note(duplicates_, "Left out: {} duplicate {}.");
    note(spans_.impossible, "Left out: {} impossible {} (without identifier, time or root).");
    note(outside_, "Left out: {} client {} outside of any request.");
    note(fragments, "Left out: {} {} of traces whose first span is missing.");
    note(probes_, "Left out: {} {} of health checks and scrapes, which do not grow with the load.");
    note(connections_, "Left out: {} {} of WebSockets and tunnels, which are no requests.");
    note(remove_requests(result_, begun_earlier(result_)),
         "Left out: {} {} of requests that began long before the recording, such as streams.");
    note(adopted_, "Placed by time: {} {} with a missing parent.");
    complete_components(result_);
    measure_interval(result_);
    note_unnamed_probes(result_);
    return std::move(result_);
  }

 private:
  void note(std::size_t count, std::string_view text) {
    if (count > 0) {
      result_.notes.push_back(
          fmt::format(fmt::runtime(text), reports::grouped(count), count == 1 ? "span" : "spans"));
    }
  }

  std::size_t component_of(Role role,
                           std::uint32_t key,
                           std::uint32_t system,
                           const std::string& name) {
    const auto [found, is_new] =
        components_.try_emplace({role, key, system}, result_.components.size());
    if (is_new) {
      result_.components.push_back(
          {.role = role, .traced_name = name, .system = spans_.texts[system]});
    }
    return found->second;
  }

  std::size_t service_of(const Span& span) {
    const std::size_t index =
        component_of(Role::kService, span.service, 0, spans_.texts[span.service]);
    Component& service = result_.components[index];
    service.rounding = static_cast<double>(rounding_[span.service]);
    service.language = spans_.languages[span.service];
    return index;
  }

  /// The component that a client span without a server span calls.
  std::size_t callee_of(const Span& span, const Above& above) {
    const std::string& system = spans_.texts[span.system];
    const Role role = system.empty()            ? Role::kExternal
                      : is_cache_system(system) ? Role::kCache
                                                : Role::kDatabase;
    // Some programs report a call under the name of the called component.
    const bool is_callee =
        span.service != above.service &&
        (!programs_.contains(span.service) || label_of(spans_.texts[span.peer]).empty());
    const std::uint32_t peer = is_callee ? span.service : span.peer;
    const std::string label = label_of(spans_.texts[peer]);
    return component_of(role,
                        peer,
                        span.system,
                        !label.empty()   ? label
                        : system.empty() ? "external"
                                         : system);
  }

  std::size_t add_request(const Span& span, std::size_t component, const Above& above) {
    const Span& call = above.client == kNoIndex ? span : tree_.spans[above.client];
    Request request{.component = component,
                    .caller = above.request,
                    .epoch = epoch_,
                    .start = static_cast<double>(span.start - epoch_),
                    .duration = static_cast<double>(span.duration),
                    .call_start = static_cast<double>(call.start - epoch_),
                    .call_end = static_cast<double>(call.start + call.duration - epoch_),
                    .instance = span.instance,
                    .process = span.process,
                    .name = span.name,
                    .failed = span.failed,
                    .call_failed = call.failed,
                    .has_client_span = above.client != kNoIndex,
                    .access = span.access};
    if (above.request != kNoIndex) {
      Request& caller = result_.all[above.request];
      const double slack = result_.components[caller.component].rounding + 0.05 * caller.duration;
      const double end = caller.start + caller.duration;
      // Two clocks may differ, so a late end of another service's span alone proves nothing.
      request.is_awaited = request.call_end <= end + slack ||
                           (call.service != above.service && request.call_start < end &&
                            request.duration <= caller.duration);
      request.is_awaited = request.is_awaited && !span.is_detached && !above.is_detached;
      caller.calls.push_back(result_.all.size());
    }
    result_.all.push_back(std::move(request));
    return result_.all.size() - 1;
  }

  /// Whether a span below this client span shows the callee better.
  [[nodiscard]] bool leads_on(std::size_t client, std::size_t index, std::size_t depth) const {
    return depth < kSpanDepthMax &&
           std::ranges::any_of(
               tree_.children[index],
               [&](std::size_t child) {
                 const Span& span = tree_.spans[child];
                 return span.kind == SpanKind::kServer || span.kind == SpanKind::kProducer ||
                        span.service != tree_.spans[client].service ||
                        (span.system != 0 && tree_.spans[client].system == 0) ||
                        leads_on(client, child, depth + 1);
               });
  }

  void visit_client(std::size_t index, Above& above) {
    const Span& span = tree_.spans[index];
    if (leads_on(index, index, above.depth)) {
      above.client = tree_.children[index].size() == 1 ? index : kNoIndex;
      return;
    }
    if (above.request == kNoIndex) {
      ++outside_;
    } else if (span.system != 0 ||
               !is_among(spans_.texts[span.name], "dns.lookup tcp.connect tls.connect")) {
      above.client = kNoIndex;
      const std::size_t request = add_request(span, callee_of(span, above), above);
      if (span.system == 0) {
        clients_[{span.service, span.name, span.peer}].unanswered.push_back(request);
      }
    }
    skip_below(index, above.depth);
  }

  void skip_below(std::size_t index, std::size_t depth) {
    for (const std::size_t child : std::exchange(tree_.children[index], {})) {
      if (depth < kSpanDepthMax) {
        ++visited_;
        skip_below(child, depth + 1);
      }
    }
  }

  void visit_server(const Span& span, Above& above) {
    const bool is_message = span.kind == SpanKind::kConsumer || span.kind == SpanKind::kReceiver;
    if (above.queue != kNoIndex && span.kind == SpanKind::kInternal &&
        span.service == above.service) {
      return;  // a part of the producer's work
    }
    if (is_message || above.queue != kNoIndex) {
      const std::size_t queue =
          above.queue != kNoIndex
              ? above.queue
              : component_of(Role::kQueue, span.peer, 0, spans_.texts[span.peer]);
      const std::size_t request = add_request(span, service_of(span), {});
      result_.all[request].queue = queue;
      result_.all[request].has_producer = above.queue != kNoIndex || span.link != 0;
      batches_.emplace_back(request, span.messages);
      result_.all[request].name =
          spans_.texts.number_of("process " + result_.components[queue].traced_name +
                                 (span.group == 0 ? "" : " for " + spans_.texts[span.group]));
      above = {.request = request, .service = span.service, .depth = above.depth};
      return;
    }
    const bool is_called = span.kind == SpanKind::kServer && above.client != kNoIndex;
    if (above.request == kNoIndex || span.service != above.service || is_called) {
      const std::size_t request = add_request(span, service_of(span), above);
      if (above.client != kNoIndex) {
        const Span& client = tree_.spans[above.client];
        ++clients_[{client.service, client.name, client.peer}]
              .answered[{result_.all[request].component, span.name}];
      }
      above = {.request = request, .service = span.service, .depth = above.depth};
    }
  }

  [[nodiscard]] bool has_span_per_message(std::size_t batch) const {
    return tree_.spans[batch].messages > 0 &&
           std::ranges::any_of(tree_.children[batch], [this](std::size_t child) {
             return tree_.spans[child].kind == SpanKind::kConsumer;
           });
  }

  void visit(std::size_t index, Above above) {
    if (++above.depth > kSpanDepthMax) {
      return;
    }
    ++visited_;
    const Span& span = tree_.spans[index];
    above.is_detached = above.is_detached || span.is_detached;
    if (span.kind == SpanKind::kPoolWait) {
      if (above.request != kNoIndex) {
        pool_waits_.emplace_back(above.request, index);
      }
      skip_below(index, above.depth);
    } else if (span.kind == SpanKind::kClient) {
      visit_client(index, above);
    } else if (span.kind == SpanKind::kProducer) {
      if (above.queue == kNoIndex) {  // a producer below a producer sends the same message
        above.client = kNoIndex;
        const std::size_t queue = component_of(Role::kQueue, span.peer, 0, spans_.texts[span.peer]);
        result_.all[add_request(span, queue, above)].name = spans_.texts.number_of("publish");
        batches_.emplace_back(result_.all.size() - 1, span.messages);

        above = {.service = span.service, .queue = queue, .depth = above.depth};
      }
    } else if ((span.kind != SpanKind::kReceiver || !processors_.contains(span.service)) &&
               !has_span_per_message(index)) {
      visit_server(span, above);
    }
    for (const std::size_t child : tree_.children[index]) {
      visit(child, above);
    }
  }

  /// Gives a span with a missing parent to the shortest request that was in progress all its time.
  void adopt(std::size_t orphan) {
    const Span& span = tree_.spans[orphan];
    const auto start = static_cast<double>(span.start - epoch_);
    const std::size_t own = service_of(span);
    const std::size_t end = std::min(result_.all.size(), first_request_ + kSearchedMax);
    std::size_t found = kNoIndex;
    for (std::size_t index = first_request_; index < end; ++index) {
      const Request& request = result_.all[index];
      const Component& component = result_.components[request.component];
      if (component.role == Role::kService &&
          (request.component == own) != (span.kind == SpanKind::kServer) &&
          request.start <= start &&
          start + static_cast<double>(span.duration) <=
              request.start + request.duration + component.rounding &&
          (found == kNoIndex || request.duration < result_.all[found].duration)) {
        found = index;
      }
    }
    if (found != kNoIndex) {
      ++adopted_;
      const std::string& caller = result_.components[result_.all[found].component].traced_name;
      visit(orphan, {.request = found, .service = spans_.texts.number_of(caller)});
      return;
    }
    const std::size_t before = result_.all.size();
    visit(orphan, {});
    if (before < result_.all.size() && result_.all[before].is_entry()) {
      callerless_.emplace(before, span.kind == SpanKind::kServer);
    }
  }

  Spans& spans_;
  Requests result_;
  std::map<std::tuple<Role, std::uint32_t, std::uint32_t>, std::size_t> components_;
  std::map<std::uint32_t, std::int64_t> rounding_;  // by service
  std::set<std::uint32_t> processors_;              // services with spans for processed messages
  std::set<std::uint32_t> programs_;                // services with more than client spans
  ClientSpans clients_;
  std::map<std::size_t, bool> callerless_;  // by request: whether it is a server span
  std::size_t duplicates_ = 0;
  std::size_t outside_ = 0;
  std::size_t adopted_ = 0;
  std::size_t probes_ = 0;
  std::size_t connections_ = 0;

  // Of the current trace:
  SpanTree tree_;
  std::int64_t epoch_ = 0;
  std::size_t first_request_ = 0;
  std::size_t visited_ = 0;
  std::vector<std::pair<std::size_t, std::size_t>> pool_waits_;  // request and span
  std::vector<std::pair<std::size_t, std::size_t>> batches_;     // a request and its messages
};

}  // namespace

Requests link_spans(Spans spans) {
  const std::size_t count = spans.all.size() + spans.impossible;
  std::ranges::sort(spans.all, [](const Span& one, const Span& other) {
    return std::tie(one.trace, one.id, one.kind, one.start, one.duration) <
           std::tie(other.trace, other.id, other.kind, other.start, other.duration);
  });
  Linker linker(spans);
  while (!spans.all.empty()) {
    std::vector<Span> trace;
    while (!spans.all.empty() &&
           (trace.empty() || spans.all.front().trace == trace.front().trace)) {
      trace.push_back(spans.all.front());
      spans.all.pop_front();
    }
    linker.add_trace(trace);
  }
  Requests requests = linker.finish();
  requests.spans = count;
  return requests;
}

}  // namespace napkin::traced
